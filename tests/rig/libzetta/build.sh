#!/bin/bash
# build.sh: build libzetta-check in the cache, and print its path.
#
# libzetta links three libraries of OpenZFS. Those of Debian 12 (contrib) are unpacked into the cache, never installed: the program
# runs with the libraries of the virtual machine, which have the same names in Debian 12 and 13. Needs no root.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cache=${GJALLARHORN_CACHE:-$HOME/.cache/gjallarhorn}/libzetta
mkdir -p "$cache"
exec 9>"$cache/.lock"
flock 9

if [ ! -d "$cache/lib" ]; then
  work=$(mktemp -d "$cache/.work.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  mkdir -p "$work/apt/lists/partial" "$work/lib"
  echo "deb [arch=amd64 signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${GJALLARHORN_MIRROR:-http://deb.debian.org/debian} bookworm contrib" \
    >"$work/contrib.list"
  apt=(apt-get -qq -o APT::Sandbox::User="$(id -un)" -o Dir::State="$work/apt" -o Dir::State::status=/dev/null -o Dir::Cache="$work/apt"
    -o Acquire::Languages=none -o Dir::Etc::sourcelist="$work/contrib.list" -o Dir::Etc::sourceparts=/dev/null)
  (cd "$work" && "${apt[@]}" update && "${apt[@]}" download libzfs4linux libnvpair3linux) >&2
  for deb in "$work"/*.deb; do dpkg-deb --extract "$deb" "$work/root"; done
  for library in libzfs_core libnvpair libzfs; do cp -L "$(find "$work/root" -name "$library.so.[0-9]")" "$work/lib/$library.so"; done
  mv "$work/lib" "$cache/lib"
fi
LIBZFS_CORE_LIBDIR=$cache/lib cargo build --locked --quiet --manifest-path "$here/Cargo.toml" --target-dir "$cache/target" >&2
echo "$cache/target/debug/libzetta-check"
