# An example: a plain copy on a NAS. It deletes nothing there, and each run keeps the files that it replaces in photos-replaced/TIME.
# Mark the photos once, on their node and while they are mounted: sudo touch /tank/photos/.mounted
apiVersion: batch/v1
kind: CronJob
metadata: {name: rsync, namespace: velero, labels: {backup: "yes"}}
spec:
  schedule: 0 4 * * *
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
            - name: rsync
              image: alpine:3.22
              command: [sh, -ec]
              args:
                - |
                  if [ ! -e /data/photos/.mounted ]; then
                    echo "FAILED: the photos have no file .mounted. Is their dataset mounted and unlocked? If so, create that file." >&2
                    exit 1
                  fi
                  apk add --quiet rsync openssh-client
                  rsync --archive --backup --backup-dir=../photos-replaced/$(date -uIseconds | tr -d :) --timeout=300 \
                    --rsh="ssh -i /ssh/id_ed25519 -o BatchMode=yes -o UserKnownHostsFile=/ssh/known_hosts" /data/photos/ backup@nas.lan:photos/
              volumeMounts:
                - {name: photos, mountPath: /data/photos, readOnly: true}
                - {name: ssh, mountPath: /ssh, readOnly: true}
          volumes:
            - {name: photos, hostPath: {path: /tank/photos, type: Directory}}
            - {name: ssh, secret: {secretName: rsync, defaultMode: 0400}}
---
# Compares another part of the copy with the photos each night. The label tells Gjallarhorn what it verifies.
apiVersion: batch/v1
kind: CronJob
metadata: {name: rsync-verify, namespace: velero, labels: {gjallarhorn/verifies-cronjob: rsync}}
spec:
  schedule: 0 6 * * *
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
            - name: rsync-verify
              image: alpine:3.22
              command: [sh, -ec]
              args:
                - |
                  apk add --quiet bash findutils rsync openssh-client
                  bash /script/rsync-verify /state/photos /data/photos/ backup@nas.lan:photos/ \
                    --rsh="ssh -i /ssh/id_ed25519 -o BatchMode=yes -o UserKnownHostsFile=/ssh/known_hosts -o ServerAliveInterval=60"
              volumeMounts:
                - {name: photos, mountPath: /data/photos, readOnly: true}
                - {name: ssh, mountPath: /ssh, readOnly: true}
                - {name: script, mountPath: /script}
                - {name: state, mountPath: /state}
          volumes:
            - {name: photos, hostPath: {path: /tank/photos, type: Directory}}
            - {name: ssh, secret: {secretName: rsync, defaultMode: 0400}}
            - {name: script, configMap: {name: offsite}}
            - {name: state, hostPath: {path: /var/lib/gjallarhorn-rsync, type: DirectoryOrCreate}}
