# An encrypted backup in another house, of every claim of the class `zfs` and of the photos. It runs on the node with the pool.
apiVersion: batch/v1
kind: CronJob
metadata: {name: restic, namespace: velero, labels: {backup: "yes"}}
spec:
  schedule: 0 3 * * *
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        spec:
          restartPolicy: Never
          nodeSelector: {zfs: "true"}
          containers:
            - name: restic
              image: restic/restic:0.18.0
              # MinIO's claim is among them, with the backups that Velero made at 01:00.
              command: [sh, /script/restic.sh, tank/kubernetes, /tank/photos]
              env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
              envFrom: [{secretRef: {name: restic}}]
              # It makes snapshots, and mounts them.
              securityContext: {privileged: true}
              volumeMounts:
                - {name: photos, mountPath: /tank/photos, readOnly: true}
                - {name: host, mountPath: /host, readOnly: true, mountPropagation: HostToContainer}
                - {name: script, mountPath: /script}
          volumes:
            - {name: photos, hostPath: {path: /tank/photos, type: Directory}}
            - {name: host, hostPath: {path: /, type: Directory}}
            - {name: script, configMap: {name: offsite}}
