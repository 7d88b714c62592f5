#!/bin/bash
# velero.sh ARG...: run the Velero in the folder GJALLARHORN_VELERO: its client, or with `server` the server with its plugin for S3.
set -euo pipefail
folder=${GJALLARHORN_VELERO:?see tests/rig/peers/README.md}
[ "${1:-}" != server ] || set -- server --plugin-dir "$folder/plugins" "${@:2}"
# AWS' library must not ask for the metadata of a cloud machine.
export AWS_EC2_METADATA_DISABLED=true
exec "$folder/velero" "$@"
