#!/bin/bash
# run.sh: run exporter, Prometheus, Alertmanager and router in the foreground. Nothing is installed; all files are in .state/run.
# Ctrl-C stops everything.
#
# INCIDENT=1 replays recorded states of a real pool in two minutes: a disk is lost, a spare replaces it, the disk returns. To send
# real notifications to Discord or by mail, set the variables in scripts/run/chain.sh.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=scripts/run/chain.sh
. scripts/run/chain.sh
# shellcheck source=scripts/run/incident.sh
. scripts/run/incident.sh

exporter() { # ROOT: folder of the machine that it reads
  start exporter target/debug/gjallarhorn-exporter serve --web.listen-address 127.0.0.1:19134 \
    --state-dir "$state/exporter" --root "$1"
  ready exporter 19134 /-/ready
}

# The result of `discover` in one line, without the hint behind it.
discovered() {
  target/debug/gjallarhorn-exporter discover --state-dir "$state/exporter" --root "$1" |
    sed '/: nothing on this machine$/d; /^$/,$d' | paste -sd ';' | sed 's/;/ · /g; s/^$/Nothing to monitor on this machine./'
}

scripts/setup.sh build lists
say "Compiling the exporter and the router. The first time this takes some minutes."
cargo build --locked -p gjallarhorn-exporter -p gjallarhorn-router
if [ -n "${INCIDENT:-}" ]; then
  prepare yes
  set_state healthy
  exporter "$state/machine"
  chain odin 2s 1s 5s 10s 0s 2s
  greet "Replaying an incident with recorded states of a real pool: tank on odin."
  run_incident
else
  prepare no
  exporter /
  chain "$(hostname)" 15s 10s 1m 4h 10s 1m
  greet "$(discovered /)"
fi
wait_for_end
