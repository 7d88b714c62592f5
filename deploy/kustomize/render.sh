#!/bin/bash
# render.sh [--check]: write the manifests in parts/ from the Helm chart, or check that they are up to date and that every overlay is valid.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/lib.sh"
here=deploy/kustomize
tools=$(tests/rig/peers/manifests.sh)

chart() { # HELM ARGUMENTS...: a part of the chart. Kustomize, and not Helm, manages what is applied.
  "$tools/helm" template gjallarhorn deploy/helm/gjallarhorn --namespace gjallarhorn \
    --set discordSecret=discord,monitoring.dashboards.enabled=false "$@" 2> >(grep -v 'found symbolic link' >&2) |
    grep -v -e '^# Source: ' -e 'app.kubernetes.io/managed-by: Helm' -e 'helm.sh/chart: '
}

render() { # FOLDER [HELM ARGUMENTS...]
  local folder=$1 part
  shift
  for part in exporter quorum router networkpolicy monitoring; do
    mkdir -p "$folder/$part"
    chart --show-only "templates/$part.yaml" "$@" >"$folder/$part/manifests.yaml"
  done
}

render_house() { # FOLDER: the rules for other exporters
  local files
  files=$(cd rules/house && printf '%s,' *.yaml | sed 's/\.yaml//g; s/,$//')
  mkdir -p "$1/house"
  chart --show-only templates/monitoring.yaml --set "monitoring.rules.house={$files}" |
    awk -v RS='---\n' '/name: gjallarhorn-rules-house-/ { printf "---\n%s", $0 }' >"$1/house/manifests.yaml"
}

# The component `web` must change the same as the value `web.secret` of the chart.
check_web() {
  render "$work/web" --set web.secret=web
  mkdir "$work/component"
  (cd "$work/web" && printf 'namespace: gjallarhorn\nresources: [%s]\n' "$(printf '%s, ' ./*/manifests.yaml)" >kustomization.yaml)
  printf 'resources: [%s]\ncomponents: [%s]\n' "$(realpath --relative-to "$work/component" "$here/microk8s")" \
    "$(realpath --relative-to "$work/component" "$here/web")" >"$work/component/kustomization.yaml"
  diff -u <("$tools/kubectl" kustomize "$work/web") <("$tools/kubectl" kustomize "$work/component") -I checksum/config ||
    fail "$here/web differs from the Helm chart with web.secret"
}

if [ "${1:-}" != --check ]; then
  render "$here/parts"
  render_house "$here/parts"
  exit
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
render "$work"
render_house "$work"
for part in "$work"/*/; do
  diff -u "$here/parts/$(basename "$part")/manifests.yaml" "$part/manifests.yaml" || fail "$here is out of date. Run: $here/render.sh"
done
check_web
for overlay in microk8s microk8s-addon without-operator pis house; do
  say "== $here/$overlay"
  "$tools/kubectl" kustomize "$here/$overlay" >"$work/manifests.yaml"
  "$tools/python/bin/python" deploy/helm/validate.py "$tools/crds" 1.31 1.32 1.33 1.34 1.35 <"$work/manifests.yaml"
  deploy/helm/validate-addon.sh <"$work/manifests.yaml"
done
[ "$("$tools/kubectl" kustomize "$here/microk8s-addon" | grep '^    release: ' | sort -u)" = '    release: kube-prom-stack' ] ||
  fail "the addon of MicroK8s does not select all of $here/microk8s-addon"
