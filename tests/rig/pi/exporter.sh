#!/bin/bash
# exporter.sh TARGET_FOLDER [CARGO_ARGUMENT...]: build the exporter for the emulated Pi, statically linked.
#
# The build has its own folder, TARGET_FOLDER/arm64. In the common one, all other tests would wait for it.
set -euo pipefail
# Rust's own linker, and Debian's cross compiler for dependencies in C.
export CARGO_TARGET_AARCH64_UNKNOWN_LINUX_MUSL_LINKER=rust-lld
export CARGO_TARGET_AARCH64_UNKNOWN_LINUX_MUSL_RUSTFLAGS=-Cstrip=debuginfo
export CC_aarch64_unknown_linux_musl=aarch64-linux-gnu-gcc
exec "${CARGO:-cargo}" build --quiet --target aarch64-unknown-linux-musl -p gjallarhorn-exporter --target-dir "$1/arm64" "${@:2}"
