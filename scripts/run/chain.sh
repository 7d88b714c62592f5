# shellcheck shell=bash
# chain.sh: functions to start and stop exporter, Prometheus, Alertmanager and router. Sourced by run.sh, demo.sh and pictures.sh.
#
# State, logs, the token and the configuration are in .state/run. Every program is a child of this shell and always ends with it.
#
# For a second copy, such as that of a test:
#   RUN_NETWORK            the first three numbers of its loopback addresses, such as 127.0.1
#   RUN_FOLDER             an absolute path to use instead of .state
#   GJALLARHORN_PROGRAMS   a folder with the exporter and the router, which are then not compiled
here=${RUN_NETWORK:-127.0.0}.1
state=${RUN_FOLDER:-${root:?}/.state}/run
programs=${GJALLARHORN_PROGRAMS:-target/debug}
declare -A part_of=()

free() { # NAME ADDRESS:PORT
  if (exec 3<>"/dev/tcp/${2/://}") 2>/dev/null; then
    fail "Port ${2#*:} ($1) is busy. See who has it: ss -ltnp 'sport = :${2#*:}'" 75
  fi
}

start() { # NAME COMMAND...
  local name=$1
  shift
  setsid setpriv --pdeathsig TERM "$@" >"$state/$name.log" 2>&1 &
  part_of[$!]=$name
}

http() { # ADDRESS:PORT PATH: status and body
  local line
  exec 4<>"/dev/tcp/${1/://}" || return
  printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$2" >&4
  read -r -t 5 line <&4 || return
  printf '%s\n' "$line"
  timeout 5 cat <&4
  exec 4>&-
}

answers() { http "$1" "$2" 2>/dev/null | head -n1 | grep -q ' 200'; } # ADDRESS:PORT PATH

ready() { # NAME ADDRESS:PORT PATH
  local until=$((SECONDS + 60))
  say "Waiting for $1 on $2. Its log is $state/$1.log."
  until answers "$2" "$3"; do
    alive "$1" || broken "$1"
    [ $SECONDS -lt $until ] || broken "$1"
    sleep 0.2
  done
}

alive() {
  local pid
  for pid in "${!part_of[@]}"; do
    if [ "${part_of[$pid]}" = "$1" ]; then kill -0 "$pid" 2>/dev/null; return; fi
  done
  return 1
}

broken() { # NAME: shows the end of its log and exits
  say "" "$1 does not run. The end of $state/$1.log:"
  tail -n 15 "$state/$1.log" >&2
  exit 1
}

stop() { # PATTERN: ends the programs whose names match
  local pid pids=()
  for pid in "${!part_of[@]}"; do
    # shellcheck disable=SC2053 # a pattern
    [[ ${part_of[$pid]} == $1 ]] || continue
    pids+=("$pid")
    # The leader of etcd would wait for a successor, and the next run deletes its data.
    if [[ ${part_of[$pid]} == etcd-* ]]; then kill -KILL "$pid"; else kill "$pid"; fi || true
  done 2>/dev/null
  for pid in "${pids[@]}"; do
    wait "$pid" || true
    unset "part_of[$pid]"
  done 2>/dev/null
}

stop_all() {
  trap - EXIT INT TERM
  stop '*'
}

# Waits until a program ends or Ctrl-C is pressed.
wait_for_end() {
  local ended
  wait -n -p ended "${!part_of[@]}" || true
  broken "${part_of[${ended:-0}]:-something}"
}

fill() { # TEMPLATE TARGET NAME=VALUE...
  local target=$2 script=(-e "s|@HERE@|$here|g" -e "s|@STATE@|$state|g") pair
  for pair in "${@:3}"; do script+=(-e "s|@${pair%%=*}@|${pair#*=}|g"); done
  sed "${script[@]}" "$1" >"$target"
}

# The router's configuration: the preview, and the targets in the environment.
#   DISCORD_WEBHOOK_URL_FILE   a file with a webhook's address
#   MAIL_TO, MAIL_FROM, SMTP_HOST [SMTP_PORT, SMTP_TLS=starttls|tls|none, SMTP_USERNAME, SMTP_PASSWORD_FILE]
router_config() { # SETTLE
  local target=$state/router.yml
  fill scripts/run/router.yml "$target" SETTLE="$1"
  if [ -n "${DISCORD_WEBHOOK_URL_FILE:-}" ]; then
    printf 'discord:\n  discord:\n    webhook_url_file: %s\n' "$(realpath "$DISCORD_WEBHOOK_URL_FILE")" >>"$target"
  fi
  [ -z "${MAIL_TO:-}" ] || mail_config >>"$target"
}

mail_config() {
  : "${SMTP_HOST:?set SMTP_HOST, the mail server, beside MAIL_TO}" "${MAIL_FROM:=gjallarhorn@localhost}"
  printf 'mail:\n  from: %s\n  to:\n    mail: %s\n  server:\n    host: %s\n    tls: %s\n' \
    "$MAIL_FROM" "$MAIL_TO" "$SMTP_HOST" "${SMTP_TLS:-starttls}"
  [ -z "${SMTP_PORT:-}" ] || printf '    port: %s\n' "$SMTP_PORT"
  [ -z "${SMTP_USERNAME:-}" ] || printf '    username: %s\n    password_file: %s\n' "$SMTP_USERNAME" "$(realpath "$SMTP_PASSWORD_FILE")"
}

# Alertmanager's configuration, with the receiver, routes and inhibitions from deploy/. For a replay its intervals are shorter.
# A changed annotation, such as the progress of a resilver, reaches the router when Alertmanager repeats the alert.
alertmanager_config() { # WAIT INTERVAL REPEAT
  sed -e "s|/etc/alertmanager/gjallarhorn-token|$state/token|; s|127.0.0.1:19193|$here:19193|" \
    -e "s|group_wait: 1s|group_wait: $1|; s|^  group_interval: 1m|  group_interval: $2|" \
    -e "s|^  repeat_interval: 4h|  repeat_interval: $3|" \
    deploy/alertmanager/alertmanager.yml >"$state/alertmanager.yml"
}

# Adds an exporter to the targets of Prometheus. Alerts show the label `instance`, so it is the name of the machine.
scrape() { # HOST ADDRESS
  printf -- "- {targets: ['%s:19134'], labels: {instance: '%s'}}\n" "$2" "$1" >>"$state/exporters.yml"
}

# The rules for the settings of the package. The variable `more_settings` can name a file to append.
rules() {
  cat deploy/debian/alerts.yaml ${more_settings:+"$more_settings"} >"$state/alerts.yaml"
  "$programs/gjallarhorn-router" alerts apply --config /dev/null --settings "$state/alerts.yaml" "$state/rules" >"$state/rules.log" 2>&1 ||
    broken rules
  # A demonstration does not wait a minute for an evaluation.
  sed -i '/^  interval: 1m$/d' "$state"/rules/*.yaml
}

# Starts everything after the exporters. HOST is the name of the machine with the router. Prometheus sends a firing alert again after
# RESEND, which delays a changed annotation.
chain() { # HOST INTERVAL WAIT GROUP_INTERVAL REPEAT SETTLE RESEND
  router_config "$6"
  alertmanager_config "$3" "$4" "$5"
  fill scripts/run/prometheus.yml "$state/prometheus.yml" INTERVAL="$2" HOST="$1"
  rules
  start router "$programs/gjallarhorn-router" serve --config "$state/router.yml"
  ready router "$here:19193" /-/ready
  alertmanager
  prometheus "$7"
}

alertmanager() {
  start alertmanager tests/rig/peers/peer.sh alertmanager --config.file="$state/alertmanager.yml" \
    --storage.path="$state/alertmanager" --web.listen-address="$here:19093" --cluster.listen-address=
  ready alertmanager "$here:19093" /-/ready
}

prometheus() { # RESEND
  start prometheus tests/rig/peers/peer.sh prometheus --config.file="$state/prometheus.yml" \
    --storage.tsdb.path="$state/prometheus" --web.listen-address="$here:19090" \
    --rules.alert.resend-delay="$1"
  ready prometheus "$here:19090" /-/ready
}

compile() {
  [ -z "${GJALLARHORN_PROGRAMS:-}" ] || return 0
  say "Compiling the exporter and the router. The first time this takes some minutes."
  # With -p, cargo would select other features than `make test`, and compile their crates again.
  cargo build --locked --workspace --bin gjallarhorn-exporter --bin gjallarhorn-router
}

# Checks that all ports are free, and creates the folders.
prepare() { # FRESH: yes to delete the state of earlier runs
  free exporter "$here:19134"
  free Prometheus "$here:19090"
  free Alertmanager "$here:19093"
  free router "$here:19193"
  say "Getting Prometheus and Alertmanager, if they are not in $GJALLARHORN_CACHE yet."
  tests/rig/peers/debian.sh prometheus >/dev/null
  tests/rig/peers/debian.sh prometheus-alertmanager >/dev/null
  # The rules would report the machines of the recorded house as gone.
  if [ "$1" = yes ] || [ -d "$state/machines" ]; then rm -rf "$state"; fi
  mkdir -p "$state"/{exporter,router,alertmanager,prometheus}
  : >"$state/exporters.yml"
  [ -s "$state/token" ] || (umask 077; head -c 24 /dev/urandom | base64 >"$state/token")
  trap stop_all EXIT
  trap 'say "" "Stopping."; exit 0' INT TERM
}

greet() { # TEXT
  say "" "$1" "" \
    "  preview of the notifications    http://$here:19193/preview" \
    "  what is wrong now               http://$here:19193/" \
    "  page for a display on the wall  http://$here:19193/wall" \
    "  metrics of the exporter         http://$here:19134/metrics" \
    "  Prometheus                      http://$here:19090" \
    "  Alertmanager                    http://$here:19093" \
    "  logs and configuration          ${state#"$root"/}" "" \
    "Ctrl-C stops everything." ""
}
