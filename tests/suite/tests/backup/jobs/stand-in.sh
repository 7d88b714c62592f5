#!/bin/bash
# What a machine of machine.sh has under these names. Directories stand in for datasets. restic and rsync are the real ones.
# `kill_at` names the program, or the command of restic, during which the machine is killed.
set -eu

kill_machine() {
  echo 137 >/run/end
  sleep infinity
}

zfs() {
  case $* in
    'list -H '*) cat /test/mounts ;;
    get*) cd /test && printf '%s\t-\t-\n' tank/kubernetes tank/kubernetes/* ;;
    snapshot*) test -d /test/tank/kubernetes ;;
    *) return 1 ;;
  esac
}

# restic reads the snapshots when it has its lock, and then waits at this pipe.
locked_restic() {
  pipe=$RESTIC_REPOSITORY/snapshots/$(printf %064d 0)
  mkfifo "$pipe"
  /opt/restic "$@" &
  exec 3>"$pipe"
  rm "$pipe"
  kill_machine
}

ssh() {
  while [[ $1 == -* ]]; do shift 2; done
  shift
  cd /test/nas
  if [ "${kill_at:-}" != ssh ]; then exec sh -c "$*"; fi
  { dd bs=1 count=200000 status=none && kill_machine; } | sh -c "$*"
}

# The real date, at the time in the file `now` if a test has written one.
date() {
  if [ ! -e /test/now ]; then exec /bin/date "$@"; fi
  if [ "${2:-}" = -d ]; then exec /bin/date "$1" -d "$(</test/now) $3"; fi
  exec /bin/date -d "$(</test/now)" "$@"
}

# The Secret, the claim and the location of a new cluster.
microk8s() {
  case $* in
    *RESTIC_REPOSITORY*) printf /test/repository | base64 ;;
    *'get secret restic'*) printf right | base64 ;;
    *'get pvc minio'*) printf pvc-new ;;
    *'get backupstoragelocation default'*) cat /test/access-mode ;;
    *) return 1 ;;
  esac
}

case ${0##*/} in
  apk) ;;
  chroot) zfs "${@:3}" ;;
  date) date "$@" ;;
  microk8s) microk8s "$@" ;;
  mount) dataset=${*: -2:1} && /bin/mount --bind "/test/${dataset%@*}" "${@: -1}" ;;
  pg_dump) cat /test/database && if [ "${kill_at:-}" = pg_dump ]; then kill_machine; fi ;;
  restic) if [ "$1" = "${kill_at:-}" ]; then locked_restic "$@"; else exec /opt/restic "$@"; fi ;;
  ssh) ssh "$@" ;;
esac
