#!/bin/bash
# test.sh: check the Flux repository for a home cluster. All parts are switched on in a copy. Then every object must fit its schema, Flux'
# order must be possible, the versions must be those in README.md, and Alertmanager and the Helm chart must accept their values.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/lib.sh"
tools=$(tests/rig/peers/manifests.sh)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
python() { "$tools/python/bin/python" "$@"; }

# What `flux bootstrap` and the user do: the folder flux-system, and all parts.
cp -r deploy/cluster/{kustomization.yaml,parts} "$work"
mkdir "$work/flux-system"
echo 'resources: []' >"$work/flux-system/kustomization.yaml"
cp -rL deploy/helm/gjallarhorn "$work/chart"
cmp deploy/gitops/flux.yaml deploy/cluster/parts/gjallarhorn/flux.yaml
# Runs the command of README.md that has this text, in the copy.
documented() { # TEXT [SED-SCRIPT]
  local command
  command=$(grep "^    .*$1" deploy/cluster/README.md | sed "${2:-}")
  (cd "$work" && bash -ec "$command")
}
for part in $(basename --multiple "$work"/parts/*/); do
  grep -q "parts/$part.yaml" "$work/kustomization.yaml" || documented '>>kustomization.yaml' "s/cert-manager/$part/"
done
documented '# backups: '

"$tools/kubectl" kustomize "$work" >"$work/flux.yaml"
for part in "$work"/parts/*/; do
  part=$(basename "$part")
  grep -q "name: $part$" "$work/flux.yaml" || fail "deploy/cluster/parts/$part.yaml does not name the part $part"
  # Flux makes this file if a folder has none.
  [ -e "$work/parts/$part/kustomization.yaml" ] ||
    (cd "$work/parts/$part" && files=$(printf -- '- %s\n' *.yaml) && printf 'resources:\n%s\n' "$files" >kustomization.yaml)
  "$tools/kubectl" kustomize "$work/parts/$part" >"$work/$part.yaml"
done

python deploy/cluster/check.py "$work" deploy/cluster/README.md
(for file in "$work"/*.yaml; do [ "$file" = "$work/kustomization.yaml" ] || { echo ---; cat "$file"; }; done) |
  python deploy/helm/validate.py "$tools/crds" 1.31 1.32 1.33 1.34 1.35
tests/rig/peers/peer.sh amtool check-config "$work/alertmanager.yml" >/dev/null
"$tools/helm" template gjallarhorn "$work/chart" --values "$work/gjallarhorn-values.yml" >/dev/null

grep -q 'name: restic$' "$work/gjallarhorn.yaml" || fail "the part gjallarhorn watches restic without its Secret"

# The first step for a cluster that is gone must stop all that deletes backups.
mkdir "$work/gone"
cp -r "$work/parts" "$work/gone"
first_step=$(sed -n '/^### A cluster that is gone/,/git commit/s/^       //p' docs/restore.md | grep -v '^git ')
(cd "$work/gone" && bash -ec "$first_step")
suspended=$("$tools/kubectl" kustomize "$work/gone/parts/offsite" | grep -c '^  suspend: true$')
[ "$suspended" = "$(grep -c '^kind: CronJob$' "$work/offsite.yaml")" ] || fail "docs/restore.md leaves a job of the part offsite running"
velero=$("$tools/kubectl" kustomize "$work/gone/parts/velero")
[[ $velero == *'- accessMode: ReadOnly'* ]] || fail "docs/restore.md lets Velero delete the Backups that have expired"

mkdir "$work/two"
cp "$work"/*.yaml "$work/two"
documented '# two-routers: '
for part in gjallarhorn monitoring; do
  "$tools/kubectl" kustomize "$work/parts/$part" >"$work/two/$part.yaml"
done
python deploy/cluster/check.py "$work/two" deploy/cluster/README.md
tests/rig/peers/peer.sh amtool check-config "$work/two/alertmanager.yml" >/dev/null
two=$("$tools/helm" template gjallarhorn "$work/chart" --namespace gjallarhorn --values "$work/two/gjallarhorn-values.yml")
standby=$(grep -o 'http://.*-standby.*:19193' "$work/two/alertmanager.yml")
[[ $two == *"url: $standby"* ]] || fail "with two routers, Alertmanager does not send to the standby"

rm -r "$work/chart/charts/content/files/rules"
! refusal=$("$tools/helm" template gjallarhorn "$work/chart" 2>&1) || fail "the chart can be installed without alert rules"
[[ $refusal == *'has no alert rules'* ]] || fail "the chart without alert rules is refused for another reason: $refusal"
