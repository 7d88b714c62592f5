#!/bin/bash
# velero.sh ARG...: run the Velero in the folder GJALLARHORN_VELERO: its client, or with `server` the server with its plugin for S3.
set -euo pipefail
folder=${GJALLARHORN_VELERO:?see tests/rig/peers/README.md}
[ "${1:-}" != server ] || set -- server --plugin-dir "$folder/plugins" "${@:2}"
exec "$folder/velero" "$@"
