#!/bin/bash
# Functions that print objects of a cluster as their controllers write them, for `apply`. They run where `kubectl` is the
# administrator's. NOW: the time, in seconds since 1970. A CLAIM is `namespace/name`.
set -euo pipefail
ago() { date -u -d "@$((NOW - $1 * 3600))" +%FT%TZ; } # HOURS
uid() { kubectl -n "$1" get "$2" -o 'jsonpath={.metadata.uid}'; } # NAMESPACE KIND/NAME
apply() { kubectl apply --server-side -f -; }
object() { printf -- '---\n{apiVersion: %s, kind: %s, metadata: {%s}, %s}\n' "$@"; } # VERSION KIND METADATA REST

namespace() { object v1 Namespace "name: $1" 'spec: {}'; }

# A claim and its volume on the node `odin`. PLACE: a path, `pool/dataset` (zfs), or `server:/path` (nfs).
claim() { # CLAIM hostPath|local|zfs|nfs PLACE [ANNOTATION]
  local source key=kubernetes.io/hostname name=${1/\//-} usual='accessModes: [ReadWriteOnce], storageClassName: ""'
  case $2 in
    zfs)
      source="csi: {driver: zfs.csi.openebs.io, volumeHandle: ${3##*/}, volumeAttributes: {openebs.io/poolname: ${3%/*}}}"
      key=openebs.io/nodeid
      ;;
    nfs) source="nfs: {server: ${3%%:*}, path: ${3#*:}}" ;;
    *) source="$2: {path: $3}" ;;
  esac
  [ "$2" = nfs ] ||
    source+=", nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: $key, operator: In, values: [odin]}]}]}}"
  object v1 PersistentVolume "name: $name" \
    "spec: {$usual, capacity: {storage: 1Gi}, claimRef: {namespace: ${1%/*}, name: ${1#*/}}, $source}"
  object v1 PersistentVolumeClaim "name: ${1#*/}, namespace: ${1%/*}, annotations: {${4:-}}" \
    "spec: {$usual, resources: {requests: {storage: 1Gi}}, volumeName: $name}"
}

# Deletes a claim at once. No controller runs that would remove its finalizer.
delete_claim() { # CLAIM
  kubectl -n "${1%/*}" patch pvc "${1#*/}" --type=merge -p '{"metadata": {"finalizers": null}}'
  kubectl -n "${1%/*}" delete pvc "${1#*/}"
}

location() { # S3-URL
  object velero.io/v1 BackupStorageLocation 'name: default, namespace: velero' \
    "spec: {provider: aws, objectStorage: {bucket: velero}, config: {s3Url: '$1'}}, status: {phase: Available}"
}

schedule() { object velero.io/v1 Schedule "name: $1, namespace: velero" "spec: {schedule: '$2', template: {}}"; } # NAME TIMES

# A Completed Backup, named `SCHEDULE-HOURS`.
backup() { # SCHEDULE HOURS-AGO [STATUS [SPEC]]
  object velero.io/v1 Backup "name: $1-$2, namespace: velero, labels: {velero.io/schedule-name: $1}" \
    "spec: {storageLocation: default, ${4:-}},
     status: {phase: Completed, startTimestamp: $(ago "$2"), completionTimestamp: $(ago "$2"), progress: {itemsBackedUp: 900}, ${3:-}}"
}

# The metadata of the copy of a claim. Its Backup must have been applied.
copy_of() { # BACKUP CLAIM
  echo "name: $1-${2/\//-}, namespace: velero, labels: {velero.io/backup-name: $1,
    velero.io/backup-uid: $(uid velero "backup/$1"), velero.io/pvc-uid: $(uid "${2%/*}" "pvc/${2#*/}")}"
}

pod_volume_backup() { # BACKUP CLAIM BYTES
  object velero.io/v1 PodVolumeBackup "$(copy_of "$1" "$2"), annotations: {velero.io/pvc-name: ${2#*/}}" \
    "spec: {backupStorageLocation: default, node: odin, repoIdentifier: '', pod: {namespace: ${2%/*}, name: app-$1}, volume: data},
     status: {phase: Completed, progress: {totalBytes: $3, bytesDone: $3}}"
}

data_upload() { # BACKUP CLAIM BYTES [BYTES-DONE]
  object velero.io/v2alpha1 DataUpload "$(copy_of "$1" "$2")" \
    "spec: {backupStorageLocation: default, operationTimeout: 10m, snapshotType: CSI, sourceNamespace: ${2%/*}, sourcePVC: ${2#*/}},
     status: {phase: Completed, progress: {totalBytes: $3, bytesDone: ${4:-$3}}}"
}

cronjob() { # NAME TIMES
  object batch/v1 CronJob "name: $1, namespace: home, labels: {backup: 'yes'}" \
    "spec: {schedule: '$2', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: dump, image: postgres}]}}}}}"
}

# Creates a VolumeSnapshot that is ready, named like its claim.
take_snapshot() { # CLAIM HOURS-AGO
  object snapshot.storage.k8s.io/v1 VolumeSnapshot "name: ${1#*/}, namespace: ${1%/*}" \
    "spec: {source: {persistentVolumeClaimName: ${1#*/}}}" | apply
  kubectl -n "${1%/*}" patch volumesnapshot "${1#*/}" --subresource=status --type=merge \
    -p "{\"status\": {\"readyToUse\": true, \"creationTime\": \"$(ago "$2")\"}}"
}
