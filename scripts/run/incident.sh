# shellcheck shell=bash
# incident.sh: replays an incident with recorded states of a real pool. Sourced by run.sh.

state_after() { # SECONDS STATE TEXT
  sleep "$1" &
  wait $!
  machines pool "$2"
  say "$(date +%T)  $3"
}

# Waits for a green wall. It stays yellow if the real disk is nearly full, which must not hold up the replay.
when_green() { # TEXT
  local until=$((SECONDS + 120))
  until [[ $(http "${here:?}:19193" /wall) == *'<h1 class="ok">'* ]]; do
    [ $SECONDS -lt $until ] || { say "$(date +%T)  the wall is not green; it says why"; return; }
    sleep 1
  done
  say "$(date +%T)  $1"
}

run_incident() {
  when_green 'all is green; the pool tank is a raidz2 of six disks, with a spare, log and cache'
  state_after 15 disk-gone 'a disk is lost: a notification follows within half a minute (warning, can lose 1 more)'
  state_after 35 spare-resilvering 'the spare is resilvering: the message is edited without a sound'
  state_after 20 spare-resilvered 'the spare has replaced the disk'
  state_after 20 healed 'the disk is back: the message shows the end of the alert'
  when_green 'all is green again'
  say "$(date +%T)  done; see the preview, and stop with Ctrl-C"
}
