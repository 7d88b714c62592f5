# shellcheck shell=bash disable=SC2034 # for the scripts that source this one
# release.sh: the version, commit and time of these sources, and the architectures. Sourced by the scripts of `make package`.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
declare -A targets=([amd64]=x86_64-unknown-linux-musl [arm64]=aarch64-unknown-linux-musl)
version=$(sed -n 's/^version = "\(.*\)"/\1/p' Cargo.toml | head -1)
# From a source archive, a clone, or a plain copy.
read -r commit committed < <(grep -v '^\$' common/release/commit || git --git-dir .git log -1 --format='%H %ct' 2>/dev/null ||
  echo "unknown $(stat -c %Y Cargo.lock)")
export GJALLARHORN_COMMIT=$commit SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$committed}
