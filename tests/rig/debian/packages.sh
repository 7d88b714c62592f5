#!/bin/bash
# packages.sh PROGRAMS FOLDER [CHECKOUT]: pack the two programs in PROGRAMS, such as target/debug, as Debian packages in FOLDER.
#
# That takes seconds, where `make deb` takes minutes. CHECKOUT has the units and scripts of another version.
# The tests of whole hosts take their packages from GJALLARHORN_DIST.
set -euo pipefail
[ $# -ge 2 ] || { sed -n '2,5s/^# \{0,1\}//p' "$0" >&2; exit 64; }
folder=$(realpath -m "$2") checkout=${3:-$(dirname "${BASH_SOURCE[0]}")/../../..}
mkdir -p "$folder/x86_64-unknown-linux-musl"
rm -f "$folder"/gjallarhorn-*_amd64.deb
for program in gjallarhorn-exporter gjallarhorn-router; do
  strip -o "$folder/x86_64-unknown-linux-musl/$program" "$1/$program"
done
DPKG_DEB_COMPRESSOR_TYPE=none GJALLARHORN_DIST=$folder "$checkout/scripts/deb.sh" amd64
