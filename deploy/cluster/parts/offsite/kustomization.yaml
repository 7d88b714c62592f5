resources: [restic.yaml, restic-secret.yaml, rsync.yaml, rsync-secret.yaml]
configMapGenerator:
  - {name: offsite, namespace: velero, files: [restic.sh, rsync-verify]}
