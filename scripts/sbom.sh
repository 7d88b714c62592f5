#!/bin/bash
# sbom.sh: list all crates in each program, with versions, licences and checksums: dist/PROGRAM_VERSION.cdx.json (CycloneDX).
# The same sources give the same bytes. cargo-cyclonedx is compiled into the cache, which takes some minutes the first time.
# shellcheck source=scripts/release.sh
. "$(dirname "${BASH_SOURCE[0]}")/release.sh"
tool=$GJALLARHORN_CACHE/cargo-cyclonedx
export PATH=$tool/bin:$PATH

[ -x "$tool/bin/cargo-cyclonedx" ] || cargo install --debug --locked --root "$tool" cargo-cyclonedx@0.5.10
mkdir -p dist
# It writes a file next to the Cargo.toml of each crate in the workspace.
trap 'find . \( -path ./dist -o -path ./target -o -path "./.*" \) -prune -o -name "gjallarhorn-*.cdx.json" -exec rm {} +' EXIT
for package in exporters/exporter alert-router/router; do
  cargo cyclonedx --quiet --format json --spec-version 1.5 --no-build-deps --target x86_64-unknown-linux-musl --manifest-path "$package/Cargo.toml"
  name=$(sed -n 's/^name = "\(.*\)"/\1/p' "$package/Cargo.toml" | head -1)
  sed "s|path+file://$root/|path:|g" "$package/$name.cdx.json" >"dist/${name}_$version.cdx.json"
  printf '%-50s %10d crates\n' "dist/${name}_$version.cdx.json" "$(grep -c '"purl"' "dist/${name}_$version.cdx.json")"
done
