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

helm() { "$tools/helm" "$@" 2> >(grep -v 'found symbolic link' >&2); }

# Writes the configuration of a component to a file. The secrets that it names are empty files in the temporary folder.
configuration() { # MANIFESTS COMPONENT KEY
  "$tools/python/bin/python" - "$@" "$work" <<'PYTHON'
import re, sys, yaml
from pathlib import Path
manifests, component, key, work = sys.argv[1:]
maps = (one for one in yaml.safe_load_all(Path(manifests).read_text()) if one and one["kind"] == "ConfigMap")
text = next((one["data"][key] for one in maps if one["metadata"]["name"].endswith(component) and key in one["data"]), "")
text = text.replace("/etc/gjallarhorn/secrets", f"{work}/secrets")
for secret in re.findall(rf"{work}/secrets/\S+", text):
    Path(secret).parent.mkdir(parents=True, exist_ok=True)
    Path(secret).write_text("https://discord.com/api/webhooks/1/secret")
    Path(secret).chmod(0o600)
Path(work, key).write_text(text)
PYTHON
}

check() { # VALUES
  local manifests=$work/manifests.yaml component
  helm lint --quiet --strict --values "$1" "$chart"
  helm template gjallarhorn "$chart" --namespace gjallarhorn --values "$1" >"$manifests"
  "$tools/python/bin/python" deploy/helm/validate.py "$tools/crds" 1.31 1.32 1.33 1.34 1.35 <"$manifests"
  deploy/helm/validate-addon.sh <"$manifests"
  for component in exporter quorum backup; do
    configuration "$manifests" "$component" exporter.yaml
    NODE_NAME=odin target/debug/gjallarhorn-exporter check --config "$work/exporter.yaml" --state-dir "$work" --root "$work" >"$work/out" 2>&1 ||
      [ $? = 1 ] || { cat "$work/out"; return 1; }
  done
  for component in router router-standby; do
    configuration "$manifests" "$component" router.yaml
    target/debug/gjallarhorn-router check --offline --config "$work/router.yaml" --state-dir "$work" --allow-unauthenticated
  done
}

for values in "$chart"/ci/*.yaml; do
  say "== $values"
  check "$values" || fail "$values: failed"
done
! helm template "$chart" --set exporter.privilegd=true >/dev/null 2>&1 || fail "a misspelt value is accepted"
! helm template "$chart" --set router.nodePort=30193 >/dev/null 2>&1 || fail "the router is opened to the network without a token"
rules=$(helm template "$chart" --set 'monitoring.rules.disabled={PiThrottled}' --set monitoring.dashboards.enabled=false)
[[ $rules != *PiThrottled* && $rules == *'alert: PiTooHot'* ]] || fail "a disabled alert leaves a rule behind, or takes others with it"
router() { helm template "$chart" --show-only templates/router.yaml "$@"; }
[[ $(router) == *'login: true'* ]] || fail "everybody who reaches the router can mute alerts"
[[ $(router --set router.login=false) == *'login: false'* ]] || fail "the login cannot be turned off"
[[ $(router --set router.login=null; router --set image.tag=0.1.0) != *login:* ]] || fail "values or an image of 0.1.0 get a login"
[[ $(router) == "$(router)" ]] || fail "each render differs, so GitOps would restart the router"
[[ $(router) == *'expect_rules: true'* ]] || fail "a Prometheus that does not select the rules is not reported"
[[ $(router --set monitoring.enabled=false) != *expect_rules* ]] || fail "rules are expected that the chart does not install"
[[ $(router; router --set router.standby=null) != *standby* ]] || fail "one router is not the default"
two=$(router --set router.standby.enabled=true --set router.config.external_url=http://pi.lan)
[[ $two == *'role: primary'*'role: standby'*podAntiAffinity* && $two != *pi.lan*pi.lan* ]] ||
  fail "the standby is not on another node, or has the links of the primary"
quorum=$(helm template "$chart" --show-only templates/quorum.yaml)
[[ $quorum == *'/host/snap, readOnly: true, mountPropagation: HostToContainer'* ]] || fail "the pod does not see a refreshed snap"
[[ $quorum == *'name: hidden, mountPath: /host/var/snap/microk8s/common,'* ]] || fail "the pod sees the volumes of other pods"
images=$(helm template "$chart" | grep ' image: '; helm template "$chart" --set image.registry=ghcr.io/gjallarhorn | grep ' image: ')
! grep -v ' image: localhost/' <<<"$images" || fail "an image is pulled from a registry that nobody named"
[[ $(helm template "$chart" --set router.config.external_url=http://pi.lan) == *'"http://pi.lan/runbooks/'* ]] ||
  fail "no dashboard links to the router's runbooks"
mention() { helm template "$chart" --values - <<<"router: {config: {discord: {phone: {mentions: {critical: {roles: [$1]}}}}}}"; }
[[ $(mention '"1234567890123456789"') == *1234567890123456789* ]] || fail "an id of Discord is changed"
! mention 1234567890123456789 >/dev/null 2>&1 || fail "an id of Discord that Helm has rounded is accepted"
