#!/bin/bash
# push.sh [ARCHITECTURE...]: build both images, and push them and the chart to REGISTRY. Writes the files for Flux and Argo CD to dist/.
#
#   REGISTRY           such as ghcr.io/NAME, or http://HOST:PORT for plain HTTP
#   REGISTRY_USER      with REGISTRY_PASSWORD, for a login. Without them, that of `docker login` is used
#   RELEASE_DIRECTORY  set by publish.sh: the build gets the plain version, and its chart and the two files go there
# shellcheck source=scripts/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/release.sh"
[ -n "${REGISTRY:-}" ] || fail "Name a registry, such as: make push REGISTRY=ghcr.io/NAME" 64
# The names of images have no capital letters, but those of GitHub's accounts may.
address=${REGISTRY,,}
address=${address#*://}
address=${address%/}
[[ $address =~ ^[a-z0-9.-]+(:[0-9]+)?(/[a-z0-9._-]+)*$ ]] ||
  fail "REGISTRY must be a host with an optional port and path, such as ghcr.io/NAME or http://192.168.1.11:32000" 64
host=${address%%/*}

# The addon of MicroK8s has the port 32000 and no TLS. Helm uses none on loopback.
is_plain=false
case ${REGISTRY,,} in
  http://*) is_plain=true ;;
  *) if [[ $host =~ :32000$|^(localhost|127\.0\.0\.1)(:|$) ]]; then is_plain=true; fi ;;
esac
# The nodes of MicroK8s accept plain HTTP from their addon only under this name.
for_nodes=$address
if [[ $is_plain = true && $host == *:32000 ]]; then for_nodes=localhost:32000${address#"$host"}; fi

# Nodes never pull a tag twice, so each build needs its own. A label of Kubernetes and a tag of OCI may not have a `+`.
build=$version-$(date -u +%Y%m%d%H%M%S).g${commit:0:8}
[ -z "${RELEASE_DIRECTORY:-}" ] || build=$version
out=${RELEASE_DIRECTORY:-dist}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

scripts/setup.sh push
helm=$(command -v helm || tests/rig/peers/conda.sh which helm 2>/dev/null) ||
  fail "Helm is missing. Install it from https://helm.sh/docs/intro/install, then try again." 69
skopeo_flags=() helm_flags=()
if [ $is_plain = true ]; then skopeo_flags=(--tls-verify=false) helm_flags=(--plain-http); fi

# A wrong address or login must not cost the time of a build.
log_in() {
  local reply
  if [ -n "${REGISTRY_USER:-}" ]; then
    # Both programs read this format, and the password ends with the temporary directory.
    export REGISTRY_AUTH_FILE=$work/login.json HELM_REGISTRY_CONFIG=$work/login.json
    skopeo login "${skopeo_flags[@]}" --username "$REGISTRY_USER" --password-stdin "$host" <<<"${REGISTRY_PASSWORD:-}" >&2 ||
      fail "Cannot log in to $host. Check REGISTRY, REGISTRY_USER and REGISTRY_PASSWORD." 77
    return
  fi
  # Before the first push the list does not exist, which is no error.
  reply=$(skopeo --command-timeout 60s list-tags "${skopeo_flags[@]}" "docker://$address/gjallarhorn" 2>&1) && return
  case ${reply,,} in
    *'pinging container registry'*) fail "$reply"$'\n'"Cannot reach $host. The address of a registry without TLS begins with http://" 69 ;;
    # Some registries also say this to a known user, about a list that does not exist.
    *unauthorized* | *'authentication required'* | *denied*)
      skopeo login --get-login "$host" >/dev/null 2>&1 || fail "$host needs a login. Set REGISTRY_USER and REGISTRY_PASSWORD." 77
      ;;
  esac
}

push_image() { # PROGRAM
  say "Pushing $address/$1:$build"
  skopeo copy --quiet --all --retry-times 3 "${skopeo_flags[@]/--/--dest-}" "oci-archive:dist/$1_$version.oci.tar" "docker://$address/$1:$build"
}

push_chart() {
  say "Pushing $address/gjallarhorn:$build"
  cp -rL deploy/helm/gjallarhorn "$work/chart"
  sed -i "s|^  registry: .*|  registry: $for_nodes|" "$work/chart/values.yaml"
  "$helm" package "$work/chart" --version "$build" --app-version "$build" --destination "$work" >/dev/null
  "$helm" push "${helm_flags[@]}" "$work/gjallarhorn-$build.tgz" "oci://$address"
  [ -z "${RELEASE_DIRECTORY:-}" ] || cp "$work/gjallarhorn-$build.tgz" "$out/"
}

log_in
PARTS=images scripts/package.sh "$@"
push_image gjallarhorn-exporter
push_image gjallarhorn-router
# The chart comes last, so that no chart names an image that is missing.
push_chart
for file in deploy/gitops/*.yaml; do
  sed "s|registry.example.org|$address|; s|VERSION|$build|; /plain HTTP/s/false/$is_plain/" "$file" >"$out/${file##*/}"
done
say "" "To install, commit $out/flux.yaml or $out/argo-cd.yaml. To upgrade, change the version in that file to:"
echo "$build"
