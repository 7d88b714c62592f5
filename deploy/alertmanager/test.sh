#!/bin/bash
# test.sh: checks alertmanager.yml and rules/inhibitions.yaml with a real Alertmanager: it loads them, routes alerts as written, and
# inhibits what rules/tests/inhibitions.txt says and nothing else. Needs no network; takes a few seconds.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/lib.sh"
config=deploy/alertmanager/alertmanager.yml
port=19493
url=http://127.0.0.1:$port
work=$(mktemp -d "${TMPDIR:-/tmp}/alertmanager.XXXXXX")

amtool() { tests/rig/peers/peer.sh amtool "$@"; }

cases=$(grep -v '^#' rules/tests/inhibitions.txt)

routes() {
  amtool check-config "$config" >/dev/null
  goes_to gjallarhorn alertname=ZfsPoolSuspended
  goes_to gjallarhorn alertname=Watchdog
  goes_to mail-without-router,gjallarhorn alertname=RouterDown
  goes_to mail-without-router,gjallarhorn alertname=AlertmanagerNotSending
}

goes_to() { # RECEIVERS LABEL=VALUE...
  tests/rig/peers/peer.sh amtool config routes test --config.file="$config" --verify.receivers="$1" "${@:2}" >/dev/null 2>"$work/route" ||
    fail "${*:2} does not go to $1: $(cat "$work/route")"
}

fire() { # HOST ALERT,LABEL=VALUE...
  local host=$1 alert
  for alert in "${@:2}"; do
    # The labels are words of their own.
    # shellcheck disable=SC2046
    amtool --alertmanager.url="$url" alert add instance="$host" alertname="${alert%%,*}" $(words "$alert")
  done
}

words() { case $1 in *,*) tr ',' ' ' <<<"${1#*,}" ;; esac; }

explained() { # what the running Alertmanager holds back, one alert a line
  amtool --alertmanager.url="$url" alert query --inhibited -o extended | grep alertname= | while read -r line; do
    grep -oE '[a-z_]+="[^"]*"' <<<"$line" | tr -d '"' | one_line
  done | sort
}

one_line() { sort | tr '\n' ' '; echo; }

expected() {
  local host hidden alert
  while IFS='|' read -r host _ hidden; do
    for alert in $hidden; do
      {
        echo "alertname=${alert%%,*}"
        [[ $alert == *,instance=* ]] || echo "instance=${host// /}"
        words "$alert" | tr ' ' '\n'
      } | grep . | one_line
    done
  done <<<"$cases" | sort
}

answers() { amtool --alertmanager.url="$url" alert query >/dev/null 2>&1; }

until_true() { # COMMAND...: within ten seconds
  local until=$((SECONDS + 10))
  until "$@"; do [ $SECONDS -lt $until ] || return 1; sleep 0.1; done
}

# shellcheck disable=SC2310 # `explained` is one pipeline
as_expected() { explained >"$work/seen" && cmp -s "$work/expected" "$work/seen"; }

routes
echo token >"$work/token"
sed "s|/etc/alertmanager/gjallarhorn-token|$work/token|" "$config" rules/inhibitions.yaml >"$work/alertmanager.yml"
tests/rig/peers/peer.sh alertmanager --config.file="$work/alertmanager.yml" --storage.path="$work/data" \
  --web.listen-address=127.0.0.1:$port --cluster.listen-address= >"$work/log" 2>&1 &
alertmanager=$!
trap 'kill $alertmanager 2>/dev/null; wait $alertmanager 2>/dev/null; rm -rf "$work"' EXIT
# shellcheck disable=SC2310 # it checks its command
until_true answers || fail "Alertmanager does not answer: $(tail -n 3 "$work/log")"

while IFS='|' read -r host told hidden; do
  # shellcheck disable=SC2086
  fire "${host// /}" $told $hidden
done <<<"$cases"
expected >"$work/expected"
# shellcheck disable=SC2310 # it checks its command
until_true as_expected || fail "inhibitions: < expected, > seen
$(diff "$work/expected" "$work/seen")"
echo "alertmanager: $(wc -l <"$work/expected") alerts explained by others, $(wc -l <<<"$cases") hosts, routes as written"
