# A second app without Helm. It has a claim of the default class, and a share of which Velero copies no files.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: notes, namespace: media}
spec:
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, runAsUser: 1000}
      containers:
        - name: notes
          image: alpine:3.22
          command: [sleep, infinity]
          volumeMounts: [{name: text, mountPath: /data/text}, {name: share, mountPath: /share}]
      volumes: [{name: share, persistentVolumeClaim: {claimName: share}}]
  volumeClaimTemplates:
    - {metadata: {name: text}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: share, namespace: media}
spec: {storageClassName: "", volumeName: share, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: share}
spec: {accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, hostPath: {path: /var/lib/share, type: DirectoryOrCreate}}
