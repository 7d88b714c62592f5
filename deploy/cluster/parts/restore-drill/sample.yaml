# The test claim, with 1 MiB of random bytes. Velero copies the files of a claim only while a pod uses it.
apiVersion: v1
kind: Namespace
metadata: {name: restore-drill}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: sample, namespace: restore-drill, annotations: {gjallarhorn/backup: none}}
spec:
  storageClassName: openebs-hostpath
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 16Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: sample, namespace: restore-drill}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: sample}}
  template:
    metadata: {labels: {app: sample}, annotations: {backup.velero.io/backup-volumes: data}}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534}
      containers:
        - name: sample
          image: alpine:3.22
          command: [sh, -ec]
          # The drill compares the copy with the checksum in the log.
          args:
            - |
              [ -s /data/sample ] || head -c 1048576 /dev/urandom >/data/sample
              sha256sum /data/sample
              exec sleep infinity
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: sample}}]
