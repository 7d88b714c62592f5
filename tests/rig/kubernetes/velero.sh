#!/bin/bash
# velero.sh FOLDER MINIO MC: install the Velero of GJALLARHORN_VELERO with its node agent in the node of node.sh, with a MinIO beside it.
# Runs in the node. Needs jq. The bucket is the folder /var/lib/minio/velero there.
set -euo pipefail
folder=$1 minio=$2 mc=$3 velero=${GJALLARHORN_VELERO:?see tests/rig/peers/README.md}
address=10.90.0.1:9000

export MINIO_ROOT_USER=velero MINIO_ROOT_PASSWORD=velero-secret MINIO_UPDATE=off MINIO_BROWSER=off
setsid "$minio" server --address $address /var/lib/minio >"$folder/minio.log" 2>&1 </dev/null &
echo $! >"$folder/minio.pid"
export MC_HOST_minio=http://$MINIO_ROOT_USER:$MINIO_ROOT_PASSWORD@$address
until "$mc" --config-dir "$folder/mc" mb minio/velero; do sleep 1; done

printf '[default]\naws_access_key_id=%s\naws_secret_access_key=%s\n' $MINIO_ROOT_USER $MINIO_ROOT_PASSWORD >"$folder/aws"
"$velero/velero" install --crds-only
# The plugin is in the image. AWS' library must not ask for the metadata of a cloud machine.
"$velero/velero" install --image localhost/velero:1 --plugins localhost/velero:1 --provider aws --bucket velero --secret-file "$folder/aws" \
  --use-node-agent --use-volume-snapshots=false --velero-pod-cpu-request 10m --garbage-collection-frequency 10s \
  --backup-location-config region=minio,s3ForcePathStyle=true,s3Url=http://$address --dry-run -o json |
  jq '.items |= map(select(.kind != "CustomResourceDefinition")) | (.items[].spec.template.spec | objects) |= (
        .containers[0].env += [{name: "AWS_EC2_METADATA_DISABLED", value: "true"}, {name: "HOME", value: "/tmp"}]
        | .initContainers[]?.command = ["cp", "/plugins/velero-plugin-for-aws", "/target"])' | kubectl create -f -
kubectl -n velero rollout status deployment/velero daemonset/node-agent
kubectl -n velero wait backupstoragelocation/default --for 'jsonpath={.status.phase}=Available' --timeout 200s
