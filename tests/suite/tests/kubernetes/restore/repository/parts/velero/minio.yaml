# What MinIO's chart makes, with the same names.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: minio, namespace: velero}
spec: {storageClassName: zfs, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: minio, namespace: velero}
spec: {selector: {app: minio}, ports: [{port: 9000}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: minio, namespace: velero}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: minio}}
  template:
    metadata: {labels: {app: minio}}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000}
      initContainers:
        - {name: bucket, image: "alpine:3.22", command: [mkdir, -p, /export/velero], volumeMounts: [{name: export, mountPath: /export}]}
      containers:
        - name: minio
          image: localhost/minio:1
          args: [server, /export, --certs-dir, /export/.certs]
          env:
            - {name: MINIO_ROOT_USER, valueFrom: {secretKeyRef: {name: minio, key: rootUser}}}
            - {name: MINIO_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: minio, key: rootPassword}}}
            - {name: MINIO_UPDATE, value: "off"}
            - {name: MINIO_BROWSER, value: "off"}
            - {name: HOME, value: /export/.home}
          readinessProbe: {httpGet: {path: /minio/health/ready, port: 9000}, periodSeconds: 2}
          volumeMounts: [{name: export, mountPath: /export}]
      volumes: [{name: export, persistentVolumeClaim: {claimName: minio}}]
