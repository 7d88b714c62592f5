#!/bin/bash
# manifests.sh: print a folder in the cache with what the checks of deploy/ need: helm, kubectl, python/bin/python with the module
# kubernetes_validate, and the definitions of other projects' kinds in crds/, addon/ and backups/ (see definitions.py).
# shellcheck source=tests/rig/peers/cache.sh
. "$(dirname "${BASH_SOURCE[0]}")/cache.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# A change of these scripts makes a new folder, so that a running test keeps its own.
target=$cache/manifests-$(cat "$here"/{manifests.sh,definitions.py,conda.sh} | sha256sum | head -c 8)

build() {
  local program path
  python3 "$here/definitions.py" "$target"
  for program in helm kubectl; do
    path=$("$here/conda.sh" which $program)
    ln -sf "$path" "$target/"
  done
  python3 -m venv --clear "$target/python"
  "$target/python/bin/pip" --quiet --disable-pip-version-check install kubernetes-validate==1.37.0
}

build_once "$target"
echo "$target"
