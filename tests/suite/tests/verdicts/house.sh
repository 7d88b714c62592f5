#!/bin/bash
# house.sh FIFO: starts the house of `make run HOUSE=1`. Then it takes the names of its steps from FIFO, one in each line.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../../../scripts/lib.sh"
unset DISCORD_WEBHOOK_URL_FILE MAIL_TO
# shellcheck source=scripts/run/chain.sh
. scripts/run/chain.sh
# shellcheck source=scripts/run/house.sh
. scripts/run/house.sh
own=tests/suite/tests/verdicts

# The UPS and the websites of the house, with the faults that have a file in this folder.
services() {
  mkdir -p "$state/faults"
  start services "$own/services_with_faults.py" "$here" "$state/faults"
  ready services "$here:19080" /
}

failed_backup() {
  local run
  record_run photos backup rsync 0 5
  run=$(find "$state/exporter/odin/runs/photos" -type f | sort | tail -n 1)
  sed -i 's/^exit-code: 0/exit-code: 23/; s/^result: ok/result: failed/' "$run"
}

# The replica is no longer watched, so nothing has a copy of its source.
no_copy() {
  stop odin
  # No recording shows the end of the resilver of the step before, so the exporter forgets it.
  rm "$state"/exporter/odin/zfs*.yaml
  sed -i '/^    usb-disk:/,+2d; /^  coverage:/,$d' "$state/odin.yml"
  start odin env LD_PRELOAD="$state/space.so" "$programs/gjallarhorn-exporter" serve --config "$state/odin.yml" \
    --role={zfs,smart,backup,host,house} --web.listen-address "$here:19134" --state-dir "$state/exporter/odin" --root "$state/machines/odin"
}

# The pool is ONLINE again, and a disk that is back waits for its resilver.
resilver() {
  machines pool offline
  sleep 10
  machines pool healthy
}

compile
prepare yes
house
more_settings=$own/alerts.yaml chain pi-1 2s 1s 5s 10s 0s 2s

# Open for writing too, so that it never ends.
exec 5<>"$1"
say "done: start"
while read -r step <&5; do
  case $step in
    resilver) resilver ;;
    'stopped Alertmanager') stop alertmanager ;;
    'restarted Alertmanager') alertmanager ;;
    'bad sectors') machines sectors 24 ;;
    'lost disk') machines pool disk-gone ;;
    'failed backup') failed_backup ;;
    'no copy') no_copy ;;
    'full host') machines disk pi-4 99.5 ;;
    'lost voter') stop etcd-pi-3 ;;
    'power cut') touch "$state/faults/power" ;;
    'broken website') touch "$state/faults/wiki" ;;
    'stopped exporter') stop odin ;;
    'stopped Prometheus') stop prometheus ;;
    'restarted Prometheus') prometheus 2s ;;
    *) fail "There is no step $step." ;;
  esac
  say "done: $step"
done
