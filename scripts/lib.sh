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

say() { printf '%s\n' "$@" >&2; }
fail() { say "$1"; exit "${2:-1}"; }

# Runs ignored tests with a profile of .config/nextest.toml. Fails if none is selected. --workspace selects the same features as
# `make test`, so that nothing is compiled twice.
ignored_tests() { # PROFILE [ARGUMENT...]
  tests/rig/peers/conda.sh cargo-nextest nextest run --locked --workspace --run-ignored only --profile "$@"
}
