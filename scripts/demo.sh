#!/bin/bash
# demo.sh: like `make run`, but with the exporter in a virtual machine with a real pool. A disk is removed, a spare replaces it, and
# the disk returns. Builds the image of the virtual machine if it is missing (five minutes).
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=scripts/run/chain.sh
. scripts/run/chain.sh
guest=$root/.state/demo

rig() { tests/rig/zfs/rig.sh "$@"; }
scenario() { rig exec "$guest" -- /rig/scenario "$@"; }
log() { say "$(date +%T)  $1"; }
pause() { sleep "$1" & wait $!; }

machine() {
  rig start --suite "${SUITE:-trixie}" --port 19134:19134 "$guest"
  scenario tank
  rig put "$guest" target/debug/gjallarhorn-exporter /usr/local/bin/gjallarhorn-exporter
  rig spawn "$guest" -- gjallarhorn-exporter serve --web.listen-address 0.0.0.0:19134 --state-dir /run/gjallarhorn >/dev/null
  local until=$((SECONDS + 60))
  until answers "$here:19134" /-/ready; do
    [ $SECONDS -lt $until ] || fail "The exporter in the guest does not answer; see $guest/console"
    sleep 0.5
  done
}

run_incident() {
  log "tank is healthy: raidz2 of six disks, a spare, log and cache"
  pause 15
  scenario pull 3
  log "disk 3 was removed: a notification follows"
  pause 45
  scenario push 3
  scenario home 3 8
  log "the disk is back and resilvered: the message shows the end of the alert"
  pause 30
  log "done; see the preview, and stop with Ctrl-C"
}

scripts/setup.sh build lists guest
compile
prepare yes
trap 'rig stop "$guest"; stop_all' EXIT
rm -rf "$guest"
machine
scrape odin "$here"
chain odin 5s 1s 10s 10s 0s 5s
greet "A real pool: tank on odin, a virtual machine with OpenZFS."
run_incident
wait_for_end
