# shellcheck shell=bash
# lib.sh: common functions and variables of the scripts. Sourced by them.
set -euo pipefail
# Without this, a function in $(…) goes on after a command has failed.
shopt -s inherit_errexit
export PATH=$PATH:$HOME/.cargo/bin:/usr/sbin:/sbin
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"
: "${GJALLARHORN_CACHE:=$HOME/.cache/gjallarhorn}"
export GJALLARHORN_CACHE
# The data for incremental compilation makes the first build slower, and takes gigabytes.
export CARGO_INCREMENTAL=${CARGO_INCREMENTAL:-0}

say() { printf '%s\n' "$@" >&2; }
fail() { say "$1"; exit "${2:-1}"; }

# Runs ignored tests with a profile of .config/nextest.toml. Fails if none is selected. --workspace selects the same features as
# `make test`, so that nothing is compiled twice.
ignored_tests() { # PROFILE [ARGUMENT...]
  tests/rig/peers/conda.sh cargo-nextest nextest run --locked --workspace --run-ignored only --profile "$@"
}

# Downloads the programs of other projects. A test that starts one in a network namespace cannot do that.
unpack_peers() {
  local package
  for package in prometheus prometheus-alertmanager prometheus-node-exporter postfix libfaketime nut-server dnsmasq-base udev; do
    tests/rig/peers/debian.sh "$package" || return
  done
  tests/rig/restic/restic.sh bookworm version && tests/rig/restic/restic.sh trixie version && tests/rig/peers/conda.sh rclone version
}
