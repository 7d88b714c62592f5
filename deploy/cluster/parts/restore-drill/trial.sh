#!/bin/sh
# trial.sh BACKUP NAMESPACE: restore the files of a namespace's claims from a Backup of Velero into the namespace NAMESPACE-scratch.
# No app starts there, and the copy gets new volumes only.
set -eu
[ $# = 2 ] || { sed -n '2,3s/^# //p' "$0" >&2; exit 64; }
backup=$1 original=$2 copy=$2-scratch rules=trial-$2 velero=${VELERO_NAMESPACE:-velero}

fail() { echo "FAILED: $*" >&2; exit 1; }
in_velero() { kubectl --namespace "$velero" "$@"; }

# Velero writes files only through a pod, to which it adds the container `restore-wait`. Nothing else of the app's pod may run or mount
# something. Velero goes on after a rule that has failed, so whatever takes away is a merge patch, which always applies.
common_rules() {
  cat <<'END'
version: v1
resourceModifierRules:
- conditions: &has_files {groupResource: pods, matches: [{path: /spec/initContainers/0/name, value: restore-wait}]}
  patches: [{operation: copy, from: /spec/initContainers/0, path: /wait}]
- conditions: {groupResource: "*"}
  mergePatches:
  - patchData: 'metadata: {labels: null, annotations: null, finalizers: null, managedFields: null}'
  - patchData: 'metadata: {labels: {velero.io/exclude-from-backup: "true"}, annotations: {gjallarhorn/backup: none}}'
- conditions: {groupResource: pods}
  mergePatches:
  - patchData: |
      spec:
        containers:
        - {name: files, image: "alpine:3.22", command: [sleep, infinity], volumeMounts: [{name: trial-root, mountPath: /restores}]}
        volumes: [{name: trial-root, emptyDir: {}}]
        initContainers: null
        ephemeralContainers: null
        securityContext: null
        hostNetwork: null
        hostPID: null
        hostIPC: null
        serviceAccount: null
        serviceAccountName: null
        automountServiceAccountToken: false
        priorityClassName: null
        preemptionPolicy: null
        affinity: {podAffinity: null}
        terminationGracePeriodSeconds: 1
  # Only root can read the files of all owners.
  - patchData: 'spec: {securityContext: {runAsUser: 0}}'
- conditions: *has_files
  patches:
  - {operation: add, path: /spec/initContainers, value: "[]"}
  - {operation: move, from: /wait, path: /spec/initContainers/0}
  - {operation: copy, from: /spec/containers/0/volumeMounts, path: /spec/initContainers/0/volumeMounts}
  - {operation: add, path: /spec/initContainers/0/securityContext, value: "{}"}
# No volume has the label of this selector, so a claim without files gets none.
- conditions: {groupResource: persistentvolumeclaims}
  mergePatches:
  - patchData: 'spec: {volumeName: null, dataSource: null, dataSourceRef: null, selector: {matchLabels: {gjallarhorn/trial: no-files}}}'
# A claim without a class could only get a volume that was made by hand, such as a share. It takes the default class.
- conditions: {groupResource: persistentvolumeclaims, matches: [{path: /spec/storageClassName, value: ""}]}
  mergePatches: [{patchData: 'spec: {storageClassName: null}'}]
END
}

# The copy has another name, because some provisioners name the folder after the claim.
claim_rules() { # POD VOLUME CLAIM
  cat <<END
- conditions: {groupResource: persistentvolumeclaims, matches: [{path: /metadata/name, value: '"$3"'}]}
  mergePatches: [{patchData: '{metadata: {name: "copy-$3"}, spec: {selector: null, accessModes: [ReadWriteOnce]}}'}]
- conditions: {groupResource: pods, matches: [{path: /metadata/name, value: '"$1"'}]}
  patches:
  - {operation: add, path: /spec/volumes/-, value: '{"name": "$2", "persistentVolumeClaim": {"claimName": "copy-$3"}}'}
  - {operation: add, path: /spec/initContainers/0/volumeMounts/-, value: '{"name": "$2", "mountPath": "/restores/$2"}'}
  - {operation: add, path: /spec/containers/0/volumeMounts/-, value: '{"name": "$2", "mountPath": "/claims/$3"}'}
END
}

# A pod's own volume may be a share that the original uses. Velero writes no files to a volume of this kind.
own_volume_rule() { # POD VOLUME
  cat <<END
- conditions: {groupResource: pods, matches: [{path: /metadata/name, value: '"$1"'}]}
  patches: [{operation: add, path: /spec/volumes/-, value: '{"name": "$2", "downwardAPI": {}}'}]
END
}

all_rules() {
  common_rules
  echo "$volumes" | while read -r pod volume claim; do
    if [ -n "$claim" ]; then claim_rules "$pod" "$volume" "$claim"; else own_volume_rule "$pod" "$volume"; fi
  done
}

# Prints the phase in which the Restore has ended. Velero itself gives up after four hours.
ending() {
  for _ in $(seq 3600); do
    if in_velero get restores.velero.io "$restore" -o 'jsonpath={.status.phase}' | grep -E '^(Completed|PartiallyFailed|Failed)'; then return; fi
    sleep 5
  done
  return 1
}

# Velero skips what exists, so an earlier copy would pass for this one.
earlier=$(kubectl -n "$copy" get pods,persistentvolumeclaims --selector velero.io/restore-name -o name)
[ -z "$earlier" ] || fail "the namespace $copy has an earlier copy. Delete it first."

# A line `POD VOLUME CLAIM` for each volume whose files were copied. A pod's own volume has no claim.
columns=':spec.tags.backup,:spec.pod.namespace,:status.snapshotID,:spec.pod.name,:spec.volume,:metadata.annotations.velero\.io/pvc-name'
listed=$(in_velero get podvolumebackups.velero.io --no-headers -o "custom-columns=$columns")
volumes=$(echo "$listed" | awk -v backup="$backup" -v namespace="$original" \
  '$1 == backup && $2 == namespace && $3 != "<none>" { print $4, $5, ($6 == "<none>" ? "" : $6) }')
claims=$(echo "$volumes" | awk 'NF == 3')
[ -n "$claims" ] || fail "the Backup $backup has no files of a claim in $original. See: kubectl -n $velero get podvolumebackups"

# Without its rules, Velero refuses the Restore.
delete_rules() { in_velero delete configmap "$rules" --ignore-not-found --wait=false >/dev/null; }
trap delete_rules EXIT
delete_rules
all_rules | in_velero create configmap "$rules" --from-file=rules=/dev/stdin >/dev/null

# Velero restores files only if the list has `persistentvolumes`. Without the cluster's resources, it still restores no such object.
restore=$(in_velero create -o 'jsonpath={.metadata.name}' -f - <<END
apiVersion: velero.io/v1
kind: Restore
metadata: {generateName: trial-, labels: {gjallarhorn/trial: "$original"}}
spec:
  backupName: "$backup"
  includedNamespaces: ["$original"]
  namespaceMapping: {"$original": "$copy"}
  includedResources: [pods, persistentvolumeclaims, persistentvolumes]
  includeClusterResources: false
  restorePVs: false
  resourceModifier: {kind: ConfigMap, name: "$rules"}
END
)
echo "Waiting for the Restore $restore. To watch it: kubectl -n $copy get pods,pvc"
# The client of Velero cannot show the errors if only the cluster reaches the bucket.
see="See: kubectl -n $velero logs deployment/velero | grep 'level=error.*$restore'"
phase=$(ending) || fail "the restore of $backup does not end. $see"
[ "$phase" = Completed ] || fail "the restore of $backup is $phase. $see"

# A Restore is also Completed if it has skipped a pod.
restored=$(in_velero get podvolumerestores.velero.io --selector "velero.io/restore-name=$restore" \
  -o 'jsonpath={range .items[*]}{.status.phase} {.spec.pod.name} {.spec.volume}{"\n"}{end}')
echo "$claims" | while read -r pod volume claim; do
  echo "$restored" | grep -qxF "Completed $pod $volume" || fail "the restore of $backup has brought back no files of the claim $claim. $see"
  kubectl -n "$copy" wait --for condition=Ready --timeout 5m "pod/$pod" >/dev/null || fail "the pod $pod of the copy does not start. $see"
  echo "Restored $claim: kubectl -n $copy exec $pod -c files -- ls -la /claims/$claim"
done
kubectl -n "$copy" get persistentvolumeclaims --selector velero.io/restore-name \
  -o 'jsonpath={range .items[?(@.spec.selector)]}NOT restored {.metadata.name}: the Backup has no files of this claim. Did a pod use it then?{"\n"}{end}'
