#!/bin/bash
# test-system.sh: the tests with real programs of other projects. Needs root. All steps run, even after a failure.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
export CARGO_TERM_COLOR=never
# Backtraces would hide the error messages in a long log.
export RUST_BACKTRACE=0
scripts/setup.sh root conda build peers dumps restic hosts dqlite browser push
rm -rf .state/test
mkdir -p .state/test

step() { # NAME COMMAND...
  local from=$SECONDS result=passed
  say "== $1: ${*:2}"
  "${@:2}" || result=FAILED
  printf '%5d s  %s: %s\n' $((SECONDS - from)) "$1" $result >>.state/test/results
}

# `set -e` has no effect in the functions of the steps, so commands are joined with &&.
rules() {
  # The order is reversed, because a slow file about ZFS would come last and leave the other cores idle.
  tests/rig/peers/peer.sh promtool check rules --lint-fatal rules/essential/*.yaml rules/house/*.yaml rules/optional/*.yaml rules/plain/*/*.yaml &&
    printf '%s\n' rules/tests/*.yaml | tac | xargs -P "$(nproc)" -n 1 tests/rig/peers/peer.sh promtool test rules &&
    deploy/alertmanager/test.sh
}

charts() {
  deploy/helm/test.sh && deploy/kustomize/render.sh --check && deploy/cluster/test.sh
}

addresses() {
  local tools
  tools=$(tests/rig/peers/manifests.sh) && "$tools/python/bin/python" scripts/addresses_test.py
}

# Runs a step while others run, with the lowest priority. `joined` waits for it and shows its output.
declare -A running
beside() { # NAME COMMAND...
  { renice --priority 19 --pid $BASHPID >/dev/null && step "$@"; } >.state/test/"$1".out 2>&1 &
  running[$1]=$!
}

joined() { # NAME
  wait "${running[$1]}" || fail "the step $1 ended early: $(tail -n 3 .state/test/"$1".out)"
  cat .state/test/"$1".out
}

beside rules rules
beside hosts tests/rig/debian/build.sh trixie
step peers unpack_peers
step cluster tests/rig/dqlite/build.sh
step build cargo build --locked --workspace
export GJALLARHORN_DIST=.state/test/dist
step packages tests/rig/debian/packages.sh "${CARGO_TARGET_DIR:-target}/debug" "$GJALLARHORN_DIST"
beside charts charts
joined hosts
step tests ignored_tests system
step addresses addresses
joined charts
joined rules

say "" "Time per step:"
cat .state/test/results >&2
[ "$(grep -c FAILED .state/test/results)" = 0 ]
