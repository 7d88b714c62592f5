#!/bin/bash
# provisioner.sh FOLDER: give each claim that the scheduler has placed a new directory in FOLDER, and delete it with the claim.
# Runs in the node of node.sh, in place of the drivers of OpenEBS. Like them, it refuses a claim with a selector. Needs jq.
set -uo pipefail
folder=$1

create() { # VOLUME CLAIM
  mkdir -p "$folder/$1"
  chmod 777 "$folder/$1"
  jq --arg name "$1" --arg folder "$folder" '{apiVersion: "v1", kind: "PersistentVolume",
    metadata: {name: $name, annotations: {"pv.kubernetes.io/provisioned-by": .metadata.annotations["volume.kubernetes.io/storage-provisioner"]}},
    spec: {storageClassName: .spec.storageClassName, capacity: .spec.resources.requests, accessModes: .spec.accessModes,
      persistentVolumeReclaimPolicy: "Delete", claimRef: (.metadata | {namespace, name, uid}), local: {path: "\($folder)/\($name)"},
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: "kubernetes.io/hostname", operator: "Exists"}]}]}}}}' <<<"$2" |
    kubectl apply -f -
}

while sleep 3; do
  objects=$(kubectl get pvc,pv --all-namespaces -o json) || continue
  jq -c '.items[] | select(.status.phase == "Pending" and .metadata.annotations["volume.kubernetes.io/selected-node"] and (.spec.selector | not))' \
    <<<"$objects" | while read -r claim; do create "pvc-$(jq -r .metadata.uid <<<"$claim")" "$claim"; done
  jq -r '.items[] | select(.status.phase == "Released" and .spec.persistentVolumeReclaimPolicy == "Delete").metadata.name' <<<"$objects" |
    while read -r volume; do rm -rf "${folder:?}/$volume" && kubectl delete pv "$volume"; done
done
