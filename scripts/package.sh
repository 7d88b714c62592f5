#!/bin/bash
# package.sh [ARCHITECTURE...]: build the static programs, Debian packages, images and lists of dependencies in dist/, for amd64 and
# arm64 or those that are named. GJALLARHORN_HOME is the URL of the published repository, if there is one.
# shellcheck source=scripts/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/release.sh"
[ $# -gt 0 ] || set -- amd64 arm64
set -- "${@/x86_64/amd64}"
set -- "${@/aarch64/arm64}"
wanted=()
for architecture; do
  [ -n "${targets[$architecture]:-}" ] || fail "ARCH must be amd64 or arm64, not $architecture" 64
  wanted+=("${targets[$architecture]}")
done
[[ ${GJALLARHORN_HOME:-} =~ ^(https?://[A-Za-z0-9._~:/-]+)?$ ]] || fail "GJALLARHORN_HOME must be a URL such as https://git.example.org/gjallarhorn" 64
scripts/setup.sh build package

say "[1/4] Compiling for $*. The first time this takes several minutes for each."
scripts/static-build.sh "${wanted[@]}"
# The documented commands name the files by a pattern, which must match one version.
for file in dist/gjallarhorn-*; do
  if [[ -e $file && $file != *_"$version"[_.]* ]]; then mkdir -p dist/previous && mv "$file" dist/previous/; fi
done
say "[2/4] Debian packages"
scripts/deb.sh "$@"
say "[3/4] Container images"
scripts/image.py "$@"
say "[4/4] Lists of dependencies"
scripts/sbom.sh
(cd dist && sha256sum gjallarhorn-* >SHA256SUMS)
say "Version $version is in $root/dist."
