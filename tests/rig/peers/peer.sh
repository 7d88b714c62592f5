#!/bin/bash
# peer.sh PROGRAM ARG...: run a real peer as Debian built it, unpacked into the cache when it is not there yet.
#
# PROGRAM: prometheus, promtool, alertmanager, amtool, node_exporter, victoria-metrics, vmalert. With GJALLARHORN_PEERS=newest those of Debian
# unstable are run instead. The program replaces this process. Give absolute paths: the two daemons of Debian run in a
# folder of their own.
set -euo pipefail
# serve ROOT PROGRAM ARG...: where the program looks for its pages (debian.sh says why)
serve() { cd "$1/usr/share/prometheus" && exec "$1/usr/bin/$2" "${@:3}"; }
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
[ $# -ge 1 ] || { sed -n '2,5s/^# \{0,1\}//p' "$0" >&2; exit 64; }
program=$1
shift
# promtool spends a third of a long test collecting garbage, hence GOGC.
suite=() promtool=prometheus
[ "${GJALLARHORN_PEERS:-debian}" != newest ] || { suite=(sid) promtool=promtool; }
unpacked() { "$here/debian.sh" "$1" "${suite[@]}"; }
case $program in
  prometheus) root=$(unpacked prometheus); serve "$root" prometheus "$@" ;;
  promtool) root=$(unpacked $promtool); GOGC=${GOGC:-800} exec "$root/usr/bin/promtool" "$@" ;;
  alertmanager) root=$(unpacked prometheus-alertmanager); serve "$root" prometheus-alertmanager "$@" ;;
  amtool) root=$(unpacked prometheus-alertmanager); exec "$root/usr/bin/amtool" "$@" ;;
  node_exporter) root=$(unpacked prometheus-node-exporter); exec "$root/usr/bin/prometheus-node-exporter" "$@" ;;
  victoria-metrics | vmalert) root=$(unpacked victoria-metrics); exec "$root/usr/bin/$program" "$@" ;;
  *) echo "peer.sh: no recipe for $program" >&2; exit 64 ;;
esac
