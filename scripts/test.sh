#!/bin/bash
# test.sh: the tests that need only Rust and a C compiler. Each of the others is listed as ignored, with what it needs.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
scripts/setup.sh build
# The longest tests wait for the rate limits of the fake Discord.
export RUST_TEST_THREADS=${RUST_TEST_THREADS:-$(($(nproc) + 2))}
cargo test --locked --workspace --no-fail-fast
