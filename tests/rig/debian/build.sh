#!/bin/bash
# build.sh SUITE: make the root folder of a fresh Debian (bookworm or trixie) with systemd in the cache, and print its path.
#
# Its only source for apt is a folder in it with what we recommend and what `setup` installs, so it needs no network. trixie+docker adds Docker.
# Run as root. Packages: mmdebstrap dpkg-dev debian-archive-keyring. GJALLARHORN_MIRROR names another mirror.
# shellcheck source=tests/rig/peers/cache.sh
. "$(dirname "${BASH_SOURCE[0]}")/../peers/cache.sh"
[ $# -eq 1 ] || { sed -n '2,5s/^# \{0,1\}//p' "$0" >&2; exit 64; }
suite=${1%+docker}
export packages='prometheus prometheus-alertmanager prometheus-node-exporter prometheus-ipmi-exporter smartmontools libnss-systemd adduser'
[ "$suite" = "$1" ] || packages+=' docker.io docker-cli docker-compose'
# Another list gets another folder, because a running test may use the old one.
target=$cache/debian-$1-$(sha256sum <<<"$packages" | cut -c1-8)

build() {
  local root=$target/root proxies=() key value
  while read -r key value; do proxies+=("--aptopt=$key ${value%;}"); done \
    < <(apt-config dump | grep -iE '^Acquire::https?::proxy ' || true)
  rm -rf "$root"
  # shellcheck disable=SC2016 # the hook's own $1
  mmdebstrap --quiet --mode=root --variant=apt --include=systemd,systemd-sysv,dbus,sudo,iproute2,curl,tzdata,adduser \
    --aptopt='Acquire::Languages "none"' --dpkgopt=force-unsafe-io "${proxies[@]}" \
    --customize-hook='mkdir -p "$1/srv/packages/partial" && APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get -qq install --download-only --reinstall \
      -o Dir::Cache::archives="$1/srv/packages" $packages' \
    "$suite" "$root" "${GJALLARHORN_MIRROR:-http://deb.debian.org/debian}"
  (cd "$root/srv/packages" && rm -r partial lock && dpkg-scanpackages . >Packages)
  rm -f "$root"/etc/apt/sources.list.d/* "$root/etc/apt/apt.conf.d/99mmdebstrap"
  echo 'deb [trusted=yes] file:/srv/packages ./' >"$root/etc/apt/sources.list"
  : >"$root/etc/resolv.conf"
}

build_once "$target"
echo "$target/root"
