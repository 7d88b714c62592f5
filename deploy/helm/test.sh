#!/bin/bash
# test.sh: check the Helm chart. For each file in ci/, the manifests must fit the schemas of Kubernetes 1.31 to 1.35 and of the
# Prometheus operator, also in the addon of MicroK8s 1.32, and the programs must accept their configuration. Needs the programs in
# target/debug.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/lib.sh"
chart=deploy/helm/gjallarhorn
tools=$(tests/rig/peers/manifests.sh)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

tools_of_git=(--api-versions kustomize.toolkit.fluxcd.io/v1 --api-versions argoproj.io/v1alpha1/Application)

helm() { "$tools/helm" "$@" 2> >(grep -v 'found symbolic link' >&2); }

# Writes each configuration file of the programs to FOLDER/CONFIGMAP/. The secrets that they name are made in the temporary folder.
configurations() { # MANIFESTS FOLDER
  "$tools/python/bin/python" - "$@" <<'PYTHON'
import re, sys, yaml
from pathlib import Path
manifests, folder = sys.argv[1:]
maps = [one for one in yaml.load_all(Path(manifests).read_text(), yaml.CSafeLoader) if one and one["kind"] == "ConfigMap"]
files = [(one, key) for one in maps for key in ["exporter.yaml", "router.yaml"] if key in one["data"]]
if not files:
    sys.exit("no ConfigMap has a configuration file")
for one, key in files:
    text = one["data"][key].replace("/etc/gjallarhorn/secrets", f"{folder}/secrets")
    for secret in re.findall(rf"{folder}/secrets/\S+", text):
        Path(secret).parent.mkdir(parents=True, exist_ok=True)
        Path(secret).write_text("https://discord.com/api/webhooks/1/secret")
        Path(secret).chmod(0o600)
    Path(folder, one["metadata"]["name"]).mkdir()
    Path(folder, one["metadata"]["name"], key).write_text(text)
PYTHON
}

check_exporter() { # FILE
  # The exit code is 1 if a role finds nothing on this machine, so the verdict about the file is read.
  NODE_NAME=odin target/debug/gjallarhorn-exporter check --config "$1" --state-dir "$work" --root "$work" >"$work/out" 2>&1 || [ $? = 1 ] ||
    { cat "$work/out" >&2; fail "the exporter refuses $1"; }
  grep -qxF "configuration: $1 is good" "$work/out" || { cat "$work/out" >&2; fail "the exporter does not call $1 good"; }
}

check() { # VALUES
  local manifests=$work/manifests.yaml folder file
  helm lint --quiet --strict --values "$1" "$chart"
  helm template gjallarhorn "$chart" --namespace gjallarhorn --values "$1" "${tools_of_git[@]}" >"$manifests"
  "$tools/python/bin/python" deploy/helm/validate.py "$tools/crds" 1.31 1.32 1.33 1.34 1.35 <"$manifests"
  deploy/helm/validate-addon.sh <"$manifests"
  folder=$(mktemp -d -p "$work")
  configurations "$manifests" "$folder"
  for file in "$folder"/gjallarhorn*/*.yaml; do
    case $file in
      */exporter.yaml) check_exporter "$file" ;;
      *) target/debug/gjallarhorn-router check --offline --config "$file" --state-dir "$work" --allow-unauthenticated ;;
    esac
  done
}

# Puts the manifests into `out`. Inside a comparison, a failure of Helm would look like a text that lacks something.
render() { out=$(helm template "$chart" "$@"); } # HELM ARGUMENTS...
router() { render --show-only templates/router.yaml "$@"; }
has() { [[ $out == *"$1"* ]] || fail "$2"; } # TEXT COMPLAINT
lacks() { [[ $out != *"$1"* ]] || fail "$2"; } # TEXT COMPLAINT

refused() { # REASON HELM ARGUMENTS...: Helm fails, and for this reason
  ! out=$("$tools/helm" template "$chart" "${@:2}" 2>&1) || fail "the chart accepts ${*:2}"
  has "$1" "the chart refuses ${*:2}, but not with \"$1\": $out"
}

outside=deploy/monitoring-host/chart-values.yaml
for values in "$chart"/ci/*.yaml "$outside"; do
  say "== $values"
  check "$values"
done
refused 'privilegd is not allowed' --set exporter.privilegd=true
refused 'monitoring.namespace' --set 'monitoring.namespace=My Stack'
for values in nodePort=30193 config.external_url=http://pi.lan standby.enabled=true,router.standby.nodePort=30194; do
  refused 'router.login=false needs router.tokenSecret' --set "router.login=false,router.$values"
done
refused 'networkPolicy.enabled=false needs router.tokenSecret' --set networkPolicy.enabled=false
router --set 'router.config.external_url=http://pi.lan,router.config.endpoint.bearer_token_files={/etc/gjallarhorn/secrets/own/token}'
has secrets/own/token "a token in the router's own configuration is lost"
render --set router.enabled=false,router.config.external_url=http://pi.lan,networkPolicy.enabled=false,monitoring.rules.enabled=false
has '"http://pi.lan/runbooks/' "the dashboards cannot link to a router outside the cluster"

render --set 'monitoring.rules.disabled={PiThrottled}' --set monitoring.dashboards.enabled=false
lacks PiThrottled "a disabled alert leaves a rule behind"
has 'alert: PiTooHot' "a disabled alert takes others with it"

router
has 'login: true' "everybody who reaches the router can mute alerts"
has 'expect_rules: true' "a Prometheus that does not select the rules is not reported"
has 'watchdog_after: 10m' "a router that has never got a Watchdog alert is silent"
has allow-unauthenticated "the webhooks of a stack without the token are refused"
lacks standby "one router is not the default"
first=$out
router
[ "$out" = "$first" ] || fail "each render differs, so GitOps would restart the router"
router --set monitoring.rules.alerts.ZfsPoolCapacity=95
has 'ZfsPoolCapacity: 95' "the command alerts in the pod does not know the settings"
[ "${out#*kind: StatefulSet}" = "${first#*kind: StatefulSet}" ] || fail "a threshold restarts the router"
router --set router.login=false
has 'login: false' "the login cannot be turned off"
for values in image.tag=0.7.0 image.tag=latest monitoring.enabled=false; do
  router --set $values
  has 'expect_rules: true' "with $values, rules that are not loaded are not reported"
done
router --values "$chart/ci/router-values.yaml"
lacks expect_rules "a router for the alerts of other projects expects our rules"
router --set monitoring.rules.enabled=false
lacks expect_rules "rules are expected that the user has turned off"
router --set router.standby.enabled=true,router.tokenSecret=token --set router.config.external_url=http://pi.lan
[[ $out == *'role: primary'*'role: standby'*podAntiAffinity* && $out != *pi.lan*pi.lan* ]] ||
  fail "the standby is not on another node, or has the links of the primary"

router --set monitoring.namespace=stack
has 'prometheus: http://prometheus-operated.stack:9090' "the router does not know Prometheus"
has 'http://alertmanager-operated.stack:9093' "the router does not know Alertmanager"
has 'watchdog_after: 10m' "a Watchdog alert that neither way brings does not ring"
router --set monitoring.namespace=stack,router.config.prometheus=http://mine:9090
lacks prometheus-operated "the URL of the user does not win"
render --show-only templates/networkpolicy.yaml --set monitoring.namespace=stack
has '"stack"' "the stack may not reach the router"
render --values "$chart/ci/addon-values.yaml" --show-only templates/monitoring.yaml
has 'namespace: observability' "the Grafana of the addon does not see the dashboards"

for values in router.enabled=true router.enabled=false; do
  render --set "backup.enabled=true,monitoring.enabled=false,$values"
  lacks '{name: state, emptyDir' "with $values, a new pod loses its state"
done
refused 'needs backup.nodeSelector' --set backup.enabled=true,backup.hostNetwork=true
render --set backup.enabled=true --show-only templates/backup.yaml
lacks hostNetwork "the pod for backups opens a port of its node by default"
render --values "$outside" --show-only templates/backup.yaml
has 'hostNetwork: true' "a monitoring host cannot reach the pod for backups"
render --values "$outside"
lacks 'kind: PodMonitor' "the cluster scrapes what the monitoring host scrapes"
for alert in ExporterDown RouterDown HostDiskFull; do lacks "alert: $alert" "$alert fires in the cluster too"; done
for alert in Watchdog AppDown; do has "alert: $alert" "the cluster beside a monitoring host lacks $alert"; done

render --set router.standby.enabled=true,monitoring.enabled=false
has 'replace-stuck-pods, release-name-gjallarhorn-router, release-name-gjallarhorn-router-standby]' "nothing repairs both routers"

for file in deploy/gitops/*.yaml; do
  [ "$(wc -l <"$file")" -le 35 ] || fail "$file has more than 35 lines"
  "$tools/python/bin/python" deploy/helm/validate.py "$tools/crds" 1.32 <"$file"
  sed -En '/^ *values(Object)?:/,$p' "$file" | tail -n +2 >"$work/values.yaml"
  [[ $file != */argo-cd.yaml ]] || refused 'cannot see whether Prometheus has a volume' --values "$work/values.yaml"
  render --values "$work/values.yaml" --set monitoring.acceptMetricsLoss=true --namespace home
  has secrets/discord/url "$file does not name the webhook"
  has 'alert: AppDown' "with $file, a dead app does not ring"
  has 'kind: AlertmanagerConfig' "with $file, a dead router does not ring"
  [ "$(grep -c '^ *namespace: home$' <<<"$out")" = 2 ] || fail "with $file, not just the two rules of RouterDown have the namespace"
done
render --set discordSecret=discord
lacks AlertmanagerConfig "a stack with the Secret router-down tells twice of a dead router"
for name in gjallarhorn-flux gjallarhorn-argo-cd; do lacks "$name" "a cluster without Flux and Argo CD gets $name"; done
render "${tools_of_git[@]}"
for name in gjallarhorn-flux gjallarhorn-argo-cd; do has "replacement: $name" "nothing scrapes $name"; done

render --show-only templates/networkpolicy.yaml --set router.nodePort=30193
[[ $out == *'{port: 19193}]'*from:*'{port: 19194}]' ]] || fail "a node port does not open just the port of the pages"
router --set router.nodePort=30193
has 'port: 19194, targetPort: pages, nodePort: 30193' "the node port does not lead to the pages"
has 'port: 19193, targetPort: http}' "a stack without a token cannot send webhooks while the pages are open"
router --set router.nodePort=30193,router.tokenSecret=token
has 'port: 19193, targetPort: pages, nodePort: 30193' "a sender with the token is kept out by the NetworkPolicy"

render --show-only templates/quorum.yaml
has '/host/snap, readOnly: true, mountPropagation: HostToContainer' "the pod does not see a refreshed snap"
has 'name: hidden, mountPath: /host/var/snap/microk8s/common,' "the pod sees the volumes of other pods"

for values in smart.enabled=false exporter.enabled=false exporter.privileged=false smart.enabled=true,exporter.enabled=false; do
  render --set "monitoring.enabled=false,$values"
  lacks gjallarhorn-smart "with $values, the pod for SMART or its folder is there"
done
render --set smart.enabled=true,exporter.privileged=false
has 'read-smart' "the pod for SMART is left out although it is asked for"
render --show-only templates/smart.yaml --set exporter.nodeSelector.disks=many --set-json 'exporter.tolerations=[{"key": "nas"}]'
has 'disks: many' "the pod for SMART runs on nodes without an exporter"
has 'key: nas' "the pod for SMART lacks a toleration of the exporter"
lacks Exists "the pod for SMART tolerates more than the exporter"
terms=affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms
term() { echo "{\"matchExpressions\": [{\"key\": \"$1\", \"operator\": \"Exists\"}]}"; }
render --show-only templates/smart.yaml --set smart.nodeSelector.a=x \
  --set-json "exporter.$terms=[$(term b), $(term c)]" --set-json "smart.$terms=[$(term d)]"
[ "$(sed -n 's/.*- key: //p' <<<"$out" | xargs)" = 'a b d a c d' ] || fail "the values of smart do not narrow those of the exporter"

render
out=$(grep ' image: ' <<<"$out") || fail "the chart has no image"
! grep -v ' image: localhost/' <<<"$out" || fail "an image is pulled from a registry that nobody named"

render --set router.config.external_url=http://pi.lan,router.tokenSecret=token
has '"http://pi.lan/runbooks/' "no dashboard links to the router's runbooks"

mention() { echo "router: {config: {discord: {phone: {mentions: {critical: {roles: [$1]}}}}}}" >"$work/mention.yaml"; }
mention '"1234567890123456789"'
render --values "$work/mention.yaml"
has 1234567890123456789 "an id of Discord is changed"
mention 1234567890123456789
refused 'put each id in quotes' --values "$work/mention.yaml"
echo 'router: {config: {discord_commands: {users: [1234567890123456789]}}}' >"$work/users.yaml"
refused 'put each id in quotes' --values "$work/users.yaml"
render --set discordSecret=mine
has /etc/gjallarhorn/secrets/mine/bot-token "the router does not look for the token of a bot"

# A copy as Flux has it, with the commit in its version, and after `make package`.
cp -rL "$chart" "$work/copy"
chart=$work/copy
render
first=$out
sed -i 's/^version: .*/&+0123456789ab/' "$chart/Chart.yaml"
render
[ "$out" = "$first" ] || fail "a commit in the version of the chart changes its objects"
mkdir -p "$chart/files/checksums"
for program in exporter router; do echo "rebuilt-$program" >"$chart/files/checksums/gjallarhorn-$program"; done
render --set backup.enabled=true,router.standby.enabled=true,monitoring.enabled=false
# A pod has one checksum, also if it has two containers.
out=$(sed '/name: own-state/{n;d}' <<<"$out")
for program in exporter router; do
  [ "$(grep -c "checksum/image: .rebuilt-$program" <<<"$out")" = "$(grep -c " image: .*$program:" <<<"$out")" ] ||
    fail "a rebuilt image of the $program does not restart all its pods"
done

# `helm template` prints no notes, so the copy gets a manifest that has them.
echo 'notes: {{ include (print .Template.BasePath "/NOTES.txt") . | toJson }}' >"$chart/templates/notes.yaml"
render --show-only templates/notes.yaml --set monitoring.namespace=stack
lacks 'add these values' "a router that fetches its alerts asks for values of the stack"
render --show-only templates/notes.yaml --set monitoring.namespace=stack,web.secret=web
has 'https://release-name-gjallarhorn-router' "a stack that sends webhooks is not told the receiver with TLS"
render --show-only templates/notes.yaml --set discordSecret=discord,discordSlackKey=slack,monitoring.enabled=false
has 'create secret generic router-down' "without the operator, nothing tells of a router that is down"
for values in router.enabled=true router.enabled=false; do
  render --show-only templates/notes.yaml --set $values
  lacks 'can lose data' "with $values, a new installation is warned of earlier jobs"
  render --show-only templates/notes.yaml --set $values --is-upgrade
  for words in 'can lose data' 'touch /tank/photos/.mounted' --backup-dir 'rsync --delete' '--keep-sync-snap --no-rollback' pg_dump canary; do
    has "$words" "with $values, the notes of an upgrade lack \"$words\""
  done
done
