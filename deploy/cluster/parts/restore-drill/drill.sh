#!/bin/sh
# drill.sh SCHEDULE: restore the test claim from the newest Backup of a Schedule, compare it with the original, and delete the copy.
set -eu
schedule=$1 original=restore-drill scratch=restore-drill-scratch
# The label of the Restores that this script makes.
own=gjallarhorn/restore-drill

fail() { echo "FAILED: $*" >&2; exit 1; }

# Runs a command until it prints something, for about 15 minutes.
await() {
  for _ in $(seq 180); do
    if "$@" 2>/dev/null | grep .; then return; fi
    sleep 5
  done
  return 1
}

checksum() { kubectl -n "$1" logs --selector app=sample --container sample | sort -u; }
ending() { kubectl -n velero get restores.velero.io "$1" -o 'jsonpath={.status.phase}' | grep -E '^(Completed|PartiallyFailed|Failed)'; }

# Velero labels what it restores with the name of the Restore.
delete_copies() {
  for made in $(kubectl -n velero get restores.velero.io --selector $own -o name); do
    kubectl -n $scratch delete pods,persistentvolumeclaims --selector "velero.io/restore-name=${made#*/}" --timeout=5m
  done
}
delete_restores() { kubectl -n velero delete restores.velero.io --selector $own --wait=false; }

delete_copies
delete_restores

backup=$(kubectl -n velero get backups.velero.io --selector "velero.io/schedule-name=$schedule" \
  -o 'jsonpath={range .items[*]}{.status.startTimestamp} {.status.phase} {.metadata.name}{"\n"}{end}' |
  grep -E ' (Completed|PartiallyFailed) ' | sort | tail -n 1 | cut -d ' ' -f 3)
[ -n "$backup" ] || fail "the Schedule $schedule has no Backup to restore. See: velero backup get"

# Without its files in the Backup, Velero may give the copy the volume of the original.
kubectl -n velero get podvolumebackups.velero.io --selector "velero.io/backup-name=$backup" \
  -o "jsonpath={.items[?(@.spec.pod.namespace==\"$original\")].status.snapshotID}" | grep -q . ||
  fail "the Backup $backup has no files of the test claim. See: velero backup describe $backup --details"
expected=$(await checksum $original) || fail "the pod of the test claim does not run. See: kubectl -n $original describe pods"

# After a failure the Restore stays until the next drill, because it has Velero's log.
trap delete_copies EXIT
restore=$(kubectl create -o 'jsonpath={.metadata.name}' -f - <<END
apiVersion: velero.io/v1
kind: Restore
metadata: {generateName: restore-drill-, namespace: velero, labels: {$own: "true"}}
spec:
  backupName: "$backup"
  includedNamespaces: [$original]
  includedResources: [pods, persistentvolumeclaims, persistentvolumes]
  namespaceMapping: {$original: $scratch}
END
)
see="See: velero restore describe $restore --details"
phase=$(await ending "$restore") || fail "the restore of $backup does not end. $see"
[ "$phase" = Completed ] || fail "the restore of $backup is $phase. $see"
kubectl -n velero get podvolumerestores.velero.io --selector "velero.io/restore-name=$restore" -o 'jsonpath={.items[*].status.phase}' |
  grep -q Completed || fail "the restore of $backup has brought back no files. $see"
found=$(await checksum $scratch) || fail "the restored pod does not start. $see"
[ "$found" = "$expected" ] || fail "the file from $backup differs from the original. $see"

trap - EXIT
delete_copies
delete_restores
echo "The test claim came back whole from $backup."
