#!/bin/bash
# bench.sh: measure the pure crates with criterion, then the released programs in comparison with others. Writes docs/performance.md.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
scripts/setup.sh build peers restic guest package
cargo bench --locked --workspace
scripts/static-build.sh x86_64-unknown-linux-musl
for bench in benches/*.py; do
  say "== $bench"
  python3 "$bench"
done
