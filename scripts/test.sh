#!/bin/bash
# test.sh: the tests that need only Rust and a C compiler. Each of the others is listed as ignored, with what it needs.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
scripts/setup.sh build
# The longest tests wait for the rate limits of the fake Discord.
export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$(($(nproc) + 2))}
output=$(mktemp -d)
trap 'rm -rf "$output"' EXIT

tests=(cargo test --locked --workspace --no-fail-fast)

"${tests[@]}" --no-run
# Cargo runs one test program after the other, and many tests spend most of their time waiting. So four groups run in parallel.
RUST_TEST_THREADS=$((2 * RUST_TEST_THREADS)) "${tests[@]}" --test 'm*' >"$output/suite" 2>&1 &
suite=$!
"${tests[@]}" --test 'e*' >"$output/engine" 2>&1 &
engine=$!
"${tests[@]}" --test '[!em]*' >"$output/others" 2>&1 &
others=$!
status=0
"${tests[@]}" --lib --bins || status=1
"${tests[@]}" --doc || status=1
for job in $engine $others $suite; do wait "$job" || status=1; done
cat "$output"/{engine,others,suite}
[ $status = 0 ] || fail "Some tests have failed."
