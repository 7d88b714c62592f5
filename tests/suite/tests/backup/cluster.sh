#!/bin/bash
# Objects of a cluster as Velero, CronJobs and the CSI snapshot controller leave them behind. Runs after cluster-objects.sh.
status() { kubectl -n home patch "$1" --subresource=status --type=merge -p "{\"status\": $2}"; }

# Velero's objects have no subresource for their status.
kubectl apply --server-side -f - <<END
apiVersion: velero.io/v1
kind: Schedule
metadata: {name: nightly, namespace: velero}
spec: {schedule: "@every 24h", template: {}}
---
apiVersion: velero.io/v1
kind: Backup
metadata: {name: nightly-1, namespace: velero, labels: {velero.io/schedule-name: nightly}}
spec: {}
status:
  phase: Completed
  startTimestamp: $(ago 3)
  completionTimestamp: $(ago 2)
  expiration: $(ago 1)
  progress: {itemsBackedUp: 1204, totalItems: 1204}
---
apiVersion: velero.io/v1
kind: Schedule
metadata: {name: photos, namespace: velero}
spec: {schedule: "@every 24h", template: {}}
---
apiVersion: velero.io/v1
kind: Backup
metadata: {name: photos-1, namespace: velero, labels: {velero.io/schedule-name: photos}}
spec: {}
status: {phase: Completed, startTimestamp: $(ago 5), completionTimestamp: $(ago 4), progress: {itemsBackedUp: 20}}
---
apiVersion: velero.io/v1
kind: Schedule
metadata: {name: shop, namespace: velero}
spec: {schedule: "@every 6h", paused: true, template: {}}
---
apiVersion: velero.io/v1
kind: Backup
metadata: {name: shop-1, namespace: velero, labels: {velero.io/schedule-name: shop}}
spec: {}
status: {phase: FailedValidation, validationErrors: [the BackupStorageLocation default is Unavailable]}
---
apiVersion: velero.io/v1
kind: Backup
metadata: {name: by-hand, namespace: velero}
spec: {}
status: {phase: InProgress, startTimestamp: $(ago 1)}
---
apiVersion: velero.io/v1
kind: BackupStorageLocation
metadata: {name: default, namespace: velero}
spec: {provider: aws, objectStorage: {bucket: velero}}
status: {phase: Unavailable, message: no such host}
---
apiVersion: velero.io/v1
kind: BackupStorageLocation
metadata: {name: offsite, namespace: velero}
spec: {provider: aws, objectStorage: {bucket: velero}}
status: {phase: Available}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: postgres-dump, namespace: home}
spec:
  schedule: "@every 24h"
  jobTemplate:
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: dump, image: postgres, command: [pg_dump, shop]}]}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: home}
spec:
  schedule: 0 8 * * *
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: mail}]}}}}
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: photos-1, namespace: home}
spec: {source: {persistentVolumeClaimName: photos}}
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: shop-1, namespace: home}
spec: {source: {persistentVolumeClaimName: shop}}
END

# What belongs to one of them names its uid.
job() { # NAME
  cat <<END
---
apiVersion: batch/v1
kind: Job
metadata:
  name: $1
  namespace: home
  ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: postgres-dump, uid: $(uid home cronjob/postgres-dump)}]
spec: {template: {spec: {restartPolicy: Never, containers: [{name: dump, image: postgres}]}}}
END
}
kubectl apply --server-side -f - <<END
apiVersion: velero.io/v1
kind: PodVolumeBackup
metadata: {name: nightly-1-a, namespace: velero, labels: {velero.io/backup-uid: $(uid velero backup/nightly-1)}}
spec: {backupStorageLocation: default, node: odin, pod: {}, repoIdentifier: s3, volume: photos}
status: {phase: Completed, progress: {bytesDone: 8000000, totalBytes: 8000000}}
---
apiVersion: velero.io/v2alpha1
kind: DataUpload
metadata: {name: photos-1-a, namespace: velero, labels: {velero.io/backup-uid: $(uid velero backup/photos-1)}}
spec: {backupStorageLocation: default, operationTimeout: 10m, snapshotType: CSI, sourceNamespace: home, sourcePVC: photos}
status: {phase: Failed, progress: {bytesDone: 4000000, totalBytes: 9000000}}
$(job dump-1)
$(job dump-2)
END

ended() { # TYPE REASON-TYPE HOURS: the conditions of a Job
  printf '[{"type": "%s", "status": "True", "lastTransitionTime": "%s"}, {"type": "%s", "status": "True", "lastTransitionTime": "%s"}]' \
    "$2" "$(ago "$3")" "$1" "$(ago "$3")"
}
status job/dump-1 "{\"startTime\": \"$(ago 27)\", \"completionTime\": \"$(ago 26)\", \"succeeded\": 1,
  \"conditions\": $(ended Complete SuccessCriteriaMet 26)}"
status job/dump-2 "{\"startTime\": \"$(ago 3)\", \"failed\": 1, \"conditions\": $(ended Failed FailureTarget 2)}"
status cronjob/postgres-dump "{\"lastSuccessfulTime\": \"$(ago 26)\"}"
status volumesnapshot/photos-1 "{\"readyToUse\": true, \"creationTime\": \"$(ago 2)\"}"
status volumesnapshot/shop-1 "{\"readyToUse\": false, \"error\": {\"time\": \"$(ago 1)\", \"message\": \"no space\"}}"
