#!/bin/bash
# static-build.sh [TARGET...]: build the static programs of a release in dist/TARGET/. Prints their sizes.
#
# Default targets: x86_64 and aarch64, musl. Zig is the C compiler and the linker for both, because with musl linked by rust-lld
# copying memory is three times slower. Zig and cargo-zigbuild are downloaded from PyPI into the cache.
# Zig 0.15 has musl's allocator. That of Zig 0.17 keeps freed blocks, and the exporter needs half as much memory again: see DESIGN.md.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
targets=("$@")
[ $# -gt 0 ] || targets=(x86_64-unknown-linux-musl aarch64-unknown-linux-musl)
zig=$GJALLARHORN_CACHE/zig-0.15.2
# The programs have no symbols and end at a panic, so nothing reads their unwind tables. Zig links them at a fixed address in any case.
export RUSTFLAGS="-Cforce-unwind-tables=no -Crelocation-model=static ${RUSTFLAGS:-}"
# A test that calls this script has these variables from cargo. The build script of ring would see a change, and most crates would be
# compiled again.
unset "${!CARGO_PKG_@}" "${!CARGO_MANIFEST_@}"

# Installs cargo-zigbuild and zig in a Python environment in the cache. The file `whole` marks a complete installation.
tools() {
  [ ! -e "$zig/whole" ] || return 0
  python3 -m venv --clear "$zig" 2>/dev/null || fail "Python's venv is missing. Run: apt-get install -y python3-venv" 69
  "$zig/bin/pip" --disable-pip-version-check install ziglang==0.15.2 cargo-zigbuild==0.24.0 >&2
  touch "$zig/whole"
}

targets_of_rust() {
  command -v rustup >/dev/null || return 0 # a distribution's Rust brings its targets as packages
  rustup target add "$@" >&2
}

build() { # TARGET
  local target=$1 program
  say "== $target"
  mkdir -p "dist/$target"
  # One call, so that both programs get the same features of the crates that they share, and these are compiled once.
  PATH=$zig/bin:$PATH cargo zigbuild --locked --release --target "$target" -p gjallarhorn-exporter -p gjallarhorn-router
  for program in gjallarhorn-exporter gjallarhorn-router; do
    # The compiler still writes unwind tables for the standard library's generic functions: a tenth of the file.
    "${target%%-*}-linux-gnu-strip" -R .eh_frame -R .eh_frame_hdr -o "dist/$target/$program" "target/$target/release/$program"
    is_static "dist/$target/$program"
    printf '%-30s %-22s %10d bytes\n' "$target" "$program" "$(stat -c %s "dist/$target/$program")"
  done
}

# Checks that a program has no ELF interpreter and so needs no shared libraries.
is_static() { # FILE
  python3 - "$1" <<'PYTHON' || fail "$1 is not static"
import struct, sys
data = open(sys.argv[1], "rb").read()
start, = struct.unpack_from("<Q", data, 32)
size, count = struct.unpack_from("<HH", data, 54)
kinds = [struct.unpack_from("<I", data, start + size * n)[0] for n in range(count)]
sys.exit(3 in kinds)  # PT_INTERP
PYTHON
}

scripts/setup.sh "${targets[@]}"
tools
targets_of_rust "${targets[@]}"
for target in "${targets[@]}"; do build "$target"; done
