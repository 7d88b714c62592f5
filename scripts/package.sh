#!/bin/bash
# package.sh [ARCHITECTURE...]: build the static programs in dist/, for amd64 and arm64 or those that are named, and pack them.
# PARTS selects among deb, images and sbom; the default is all. GJALLARHORN_HOME is the URL of the published repository, if there is one.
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
parts=${PARTS:-deb images sbom}
scripts/setup.sh build package
# The programs write their own man pages, so they must run here.
if [[ $parts == *deb* && ${wanted[*]} != *"$(uname -m)"* ]]; then
  scripts/setup.sh emulator || say "Without QEMU, the programs are compiled for this machine too."
fi

if [ "$parts" != sbom ]; then
  say "Compiling for $*. The first time this takes several minutes for each."
  scripts/static-build.sh "${wanted[@]}"
fi
# The documented commands name the files by a pattern, which must match one version.
for file in dist/gjallarhorn-*; do
  if [[ -e $file && $file != *_"$version"[_.]* ]]; then mkdir -p dist/previous && mv "$file" dist/previous/; fi
done
for part in $parts; do
  case $part in
    deb) say "Debian packages" && scripts/deb.sh "$@" ;;
    images) say "Container images" && scripts/image.py "$@" ;;
    sbom) say "Lists of dependencies" && scripts/sbom.sh ;;
    *) fail "PARTS may have deb, images and sbom, not $part" 64 ;;
  esac
done
(cd dist && sha256sum gjallarhorn-* >SHA256SUMS)
say "Version $version is in $root/dist."
