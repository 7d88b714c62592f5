#!/bin/sh
# drill.sh SCHEDULE: restore the test claim from the newest Backup of a Schedule, compare it with the original, and delete the copy.
set -eu
schedule=$1 original=restore-drill scratch=restore-drill-scratch

fail() { echo "FAILED: $*" >&2; exit 1; }

# Velero labels what it restores with the name of the Restore.
delete_copies() { kubectl -n $scratch delete pods,persistentvolumeclaims --selector velero.io/restore-name --timeout=5m; }
delete_restores() { kubectl -n velero delete restores.velero.io --selector gjallarhorn/trial=$original --wait=false; }

delete_copies
delete_restores

backup=$(kubectl -n velero get backups.velero.io --selector "velero.io/schedule-name=$schedule" \
  -o 'jsonpath={range .items[*]}{.status.startTimestamp} {.status.phase} {.metadata.name}{"\n"}{end}' |
  grep -E ' (Completed|PartiallyFailed) ' | sort | tail -n 1 | cut -d ' ' -f 3)
[ -n "$backup" ] || fail "the Schedule $schedule has no Backup to restore. See: velero backup get"

kubectl -n $original wait --for condition=Ready --timeout 15m pods --selector app=sample >/dev/null ||
  fail "the pod of the test claim does not run. See: kubectl -n $original describe pods"
expected=$(kubectl -n $original logs --selector app=sample --container sample | sort -u)

# After a failure the Restore stays until the next drill, because it has Velero's log.
trap delete_copies EXIT
sh "$(dirname "$0")/trial.sh" "$backup" $original
pod=$(kubectl -n $scratch get pods --selector velero.io/restore-name -o name | head -n 1)
found=$(kubectl -n $scratch exec "$pod" -c files -- sha256sum /claims/sample/sample) || fail "the copy from $backup lacks the file."
[ "${found%% *}" = "${expected%% *}" ] || fail "the file from $backup differs from the original."

trap - EXIT
delete_copies
delete_restores
echo "The test claim came back whole from $backup."
