#!/bin/bash
# debian.sh PACKAGE [sid]: unpack PACKAGE of this distribution, or of Debian unstable, into the cache, and print the folder.
#
# No service is installed or started; nothing outside ${GJALLARHORN_CACHE:-~/.cache/gjallarhorn}/peers is changed.
# Packages: prometheus (with promtool), prometheus-alertmanager (with amtool), prometheus-node-exporter, postfix, libfaketime,
# nut-server, dnsmasq-base, udev, smartmontools, gdisk, libpopt0, sudo, docker-registry, docker-compose, victoria-metrics (with vmalert).
# A newer version in the archive is taken when the folder is removed.
# Needs apt's lists (apt-get update), no root.
set -euo pipefail
fail() { echo "debian.sh: $2" >&2; exit "$1"; }

# Alertmanager wants its template and Prometheus its pages in /usr/share/prometheus, and neither has a flag for it. The path
# is overwritten in the copy by one of the same length that starts at the working folder, which peer.sh sets.
unbind() { # ROOT
  find "$1/usr" -path '*/bin/prometheus*' -type f -exec \
    sed -i 's|/usr/share/prometheus|/proc/self/cwd///////|g' {} +
}

# Makes apt use Debian unstable, with lists of its own. Only programs that need nothing but the C library run from there.
use_sid() {
  mkdir -p "$work/apt/lists/partial"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${GJALLARHORN_MIRROR:-http://deb.debian.org/debian} sid main" >"$work/sid.list"
  apt+=(-o Dir::State="$work/apt" -o Dir::State::status=/dev/null -o Dir::Cache="$work/apt" -o Acquire::Languages=none
    -o Dir::Etc::sourcelist="$work/sid.list" -o Dir::Etc::sourceparts=/dev/null)
  "${apt[@]}" update >&2
}

[ $# -eq 1 ] || [ "${2:-}" = sid ] || { sed -n '2,8s/^# \{0,1\}//p' "$0" >&2; exit 64; }
package=$1
cache=${GJALLARHORN_CACHE:-$HOME/.cache/gjallarhorn}/peers${2:+-$2}
apt=(apt-get -qq -o APT::Sandbox::User="$(id -un)")
target=$cache/$package
mkdir -p "$cache"
exec 9>"$cache/.$package.lock"
flock 9
if [ ! -d "$target" ]; then
  work=$(mktemp -d "$cache/.$package.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  wanted=("$package")
  if [ $# -eq 2 ]; then
    use_sid
  else
    # with the libraries (postfix) and the scripts of its pages (Prometheus) that this machine lacks
    apt-get install --simulate --no-install-recommends "$package" >"$work/plan" || fail 69 "cannot find what $package needs; run: apt-get update"
    mapfile -t -O 1 wanted < <(sed -n 's/^Inst \(lib[^ ]*\) .*/\1/p' "$work/plan")
  fi
  mkdir "$work/root"
  (cd "$work" && "${apt[@]}" download "${wanted[@]}" >&2) ||
    fail 69 "cannot download $package; run: apt-get update"
  for deb in "$work"/*.deb; do dpkg-deb --extract "$deb" "$work/root"; done
  chmod 755 "$work/root"
  unbind "$work/root"
  mv "$work/root" "$target"
fi
echo "$target"
