# What the backup role of gjallarhorn-exporter may see of a cluster: the lists below, and no Secrets. It changes nothing.
# Leave out the rules of kinds that you do not watch. Apply with: kubectl apply -f backup-rbac.yaml
apiVersion: v1
kind: Namespace
metadata:
  name: gjallarhorn
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gjallarhorn-backup
  namespace: gjallarhorn
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gjallarhorn-backup
rules:
  # Targets of the kind `velero`.
  - apiGroups: [velero.io]
    resources: [schedules, backups, backupstoragelocations, backuprepositories, podvolumebackups, datauploads]
    verbs: [get, list]
  # `cronjobs`.
  - apiGroups: [batch]
    resources: [cronjobs, jobs]
    verbs: [get, list]
  # `volumesnapshots`.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [get, list]
  # Which claims have no backup, and which were deleted on purpose.
  - apiGroups: [""]
    resources: [persistentvolumeclaims, persistentvolumes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gjallarhorn-backup
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gjallarhorn-backup
subjects:
  - kind: ServiceAccount
    name: gjallarhorn-backup
    namespace: gjallarhorn
