#!/bin/bash
# conda.sh PROGRAM ARG...: run a program that Debian lacks, as conda-forge built it. `conda.sh which PROGRAM` prints its path.
#
# PROGRAM: minio, mc, rclone, etcd, coredns, the parts of Kubernetes (kube-*, kubelet, kubectl), helm, kubeseal, flux, argocd (which also
# contains the servers), valkey-server (its cache), cargo-nextest, cargo-deny, ruff, mypy, actionlint and mdbook.
# It is unpacked into ${GJALLARHORN_CACHE:-~/.cache/gjallarhorn}/conda when it is not there yet; nothing is installed. Needs micromamba.
# The program replaces this process.
# shellcheck source=tests/rig/peers/cache.sh
. "$(dirname "${BASH_SOURCE[0]}")/cache.sh"
which=
if [ "${1:-}" = which ]; then which=1 && shift; fi
case ${1:-} in
  minio) package=minio-server=2025.01.20.14.49.07 ;;
  mc) package=minio-client=2025.08.13.08.35.41 ;;
  etcd) package=etcd=3.4.16 ;;
  coredns) package=coredns=1.8.4 ;;
  kube-apiserver | kube-controller-manager | kube-scheduler | kube-proxy | kubelet) package=kubernetes-server=1.34.3 ;;
  kubectl) package=kubernetes-client=1.34.3 ;;
  helm) package=kubernetes-helm=3.17.3 ;;
  kubeseal) package=kubeseal=0.27.1 ;;
  rclone) package=rclone=1.73.3 ;;
  cargo-nextest) package=cargo-nextest=0.9.132 ;;
  cargo-deny) package=cargo-deny=0.19.0 ;;
  ruff) package=ruff=0.15.9 ;;
  mypy) package=mypy=1.19.1 ;;
  actionlint) package=actionlint=1.7.12 ;;
  mdbook) package=mdbook=0.5.2 ;;
  flux) package=flux=2.8.8 ;;
  argocd) package=argocd-cli=3.4.3 ;;
  valkey-server) package=valkey-server=9.1.0 ;;
  *) sed -n '2,7s/^# \{0,1\}//p' "$0" >&2; exit 64 ;;
esac
target=$cache/conda/$package

build() {
  command -v micromamba >/dev/null ||
    { echo "conda.sh: micromamba is missing; see https://mamba.readthedocs.io (Installation)" >&2; exit 69; }
  rm -rf "$target"
  # Two of them must not share the cache of packages at the same time.
  flock "$cache/conda/root.lock" \
    micromamba create --quiet --yes --root-prefix "$cache/conda/root" --prefix "$target" --override-channels --channel conda-forge "$package"
}

build_once "$target"
if [ -n "$which" ]; then echo "$target/bin/$1"; exit; fi
exec "$target/bin/$1" "${@:2}"
