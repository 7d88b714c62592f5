#!/bin/bash
# validate-addon.sh: checks the manifests on standard input against the definitions of the addon `observability` of MicroK8s 1.32.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/lib.sh"
tools=$(tests/rig/peers/manifests.sh)
# The copy of the addon's definitions lacks that of AlertmanagerConfig.
awk -v RS='---\n' '!/\nkind: AlertmanagerConfig\n/ { printf "---\n%s", $0 }' |
  "$tools/python/bin/python" deploy/helm/validate.py "$tools/addon" 1.32
