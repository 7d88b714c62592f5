# shellcheck shell=bash
# cache.sh: functions of the scripts in this folder that put a program into the cache. Sourced by them.
set -euo pipefail
# shellcheck disable=SC2034 # for the scripts that source this one
cache=${GJALLARHORN_CACHE:-$HOME/.cache/gjallarhorn}

# Runs the function `build`, unless this folder has its result already. Another process that needs it waits.
build_once() { # FOLDER
  [ ! -e "$1/whole" ] || return 0
  mkdir -p "$1"
  exec 9>"$1.lock"
  flock 9
  if [ ! -e "$1/whole" ]; then
    (build) >&2
    touch "$1/whole"
  fi
  exec 9>&-
}
