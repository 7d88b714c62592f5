# shellcheck shell=bash
# backups.sh: makes the backups that scripts/run/house/odin.yml watches. The replica on usb-disk is in the recording of the pools.
# Sourced by house.sh.
srv=${state:?}/machines/odin/srv

# A real repository with a snapshot of each of the last nights, which the exporter reads back.
back_up_documents() {
  local hours restic
  restic=("$(tests/rig/peers/debian.sh restic)/usr/bin/restic" --quiet --no-cache --repo "$srv/restic"
    --password-file "$state/restic-password")
  (umask 077; echo demo >"$state/restic-password")
  "${restic[@]}" init
  for hours in 35 11; do
    seq 500000 |
      "${restic[@]}" backup --host odin --stdin --stdin-filename documents.tar --time "$(date -d "$hours hours ago" '+%F %T')"
    # restic stores when a backup began. The time of its file says when it ended.
    find "$srv/restic/snapshots" -type f -mmin -60 -exec touch -d "$hours hours ago 4 minutes" {} +
  done
}

# The files are sparse, so they take no room.
back_up_databases() {
  local minutes dump
  mkdir -p "$srv/dumps"
  for minutes in 1120 760 400 40; do
    dump=$srv/dumps/postgres-$(date -d "$minutes minutes ago" +%Y%m%d-%H%M).dump
    echo PGDMP >"$dump"
    truncate --size "$((840000 - minutes))KB" "$dump"
    touch -d "$minutes minutes ago" "$dump"
  done
  record_run databases verify pg_restore 30 95
}

# What `gjallarhorn-exporter run` would have recorded of a job that has ended well. That verb cannot record the past.
record_run() { # TARGET EVENT PROGRAM HOURS_AGO SECONDS
  local folder=$state/exporter/odin/runs/$1 form=+%FT%TZ ended=$((EPOCHSECONDS - $4 * 3600))
  mkdir -p "$folder"
  printf '%s\n' "started: $(date -u -d "@$((ended - $5))" $form)" "program: $3" "event: $2" 'reported-by: run' \
    "ended: $(date -u -d "@$ended" $form)" "seconds: $5" 'exit-code: 0' 'result: ok' >"$folder/$((ended - $5)).000000000"
}

back_up() {
  say "Getting restic, if it is not in $GJALLARHORN_CACHE yet, and making backups."
  back_up_documents >/dev/null
  back_up_databases
  record_run photos backup rsync 100 2460
  record_run photos verify rsync-verify 76 840
  # Their disk, for scripts/run/house/space.c.
  echo 4000000000000 2600000000000 | tee "$srv/restic/.space" >"$srv/dumps/.space"
}
