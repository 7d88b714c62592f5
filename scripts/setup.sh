#!/bin/bash
# setup.sh GROUP...: install the packages that a command needs, if they are missing. Uses apt as root or with sudo, which may ask for
# a password in a terminal. Otherwise prints the command to run and exits with 69.
#
#   root    nothing is installed: ends with 77 unless this is root
#   conda   nothing is installed: names micromamba if it is missing
#   build   compile and link: a C compiler (SQLite and ring are C inside)
#   lists   apt's lists, so that Prometheus and Alertmanager can be unpacked into the cache; they are never installed
#   house   Python, which makes the recorded machines of `make run INCIDENT=1`
#   browser Chromium, and the fonts of a phone
#   pictures  pngquant, which makes the pictures of the manual small
#   peers   the lists, and what the tests with real programs need, such as rsync and borg
#   hosts   a fresh Debian for the hosts of a test, and tools for their file systems
#   guest   the same, and a virtual machine with a real OpenZFS in it
#   pi      an emulated Raspberry Pi, and what builds programs for it
#   dumps   the database servers and archivers whose files the tests cut off
#   restic  the restic of two Debian releases: unpacked into the cache, never installed
#   dqlite  nodes of a real dqlite cluster, each in a network namespace: go-dqlite, libdqlite, a Go
#   lint    rustfmt, clippy, shellcheck
#   arm64   compile and link for arm64, and run the programs under qemu's user emulation
#   fuzz    the C++ compiler for libFuzzer
#   package Python, to download the C compiler and linker for static builds into the cache
#   emulator  QEMU's user emulation, to run the static programs of the other architecture
#   x86_64-*, aarch64-*  `strip` for a target of Rust
#   bench   Python's modules for YAML and cryptography, and zstd
#   push    skopeo
#   apt-source  what writes and signs the lists of an apt source
#   prove   lintian, git, curl, nftables
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# For each package, a command or file that shows that it is installed, and the package.
needs() {
  case $1 in
    root | conda | lists) ;;
    prove) printf '%s\n' 'lintian lintian' 'git git' 'curl curl' 'strace strace' 'nft nftables' 'dpkg-scanpackages dpkg-dev' ;;
    build) printf '%s\n' 'cc gcc' '/usr/include/stdlib.h libc6-dev' '/usr/share/zoneinfo/UTC tzdata' ;;
    house) echo 'python3 python3' ;;
    browser)
      printf '%s\n' 'chromium chromium' '/usr/share/doc/fonts-roboto-unhinted fonts-roboto-unhinted' \
        '/usr/share/doc/fonts-dejavu-core fonts-dejavu-core' '/usr/share/doc/fonts-noto-color-emoji fonts-noto-color-emoji'
      ;;
    dumps)
      printf '%s\n' '/usr/lib/postgresql postgresql' '/usr/sbin/mariadbd mariadb-server' 'sqlite3 sqlite3' 'bsdtar libarchive-tools' \
        'busybox busybox' 'zip zip' 'xz xz-utils' 'bzip2 bzip2' 'zstd zstd' 'gpg gpg' 'gpg-agent gpg-agent' 'openssl openssl'
      ;;
    pictures) echo 'pngquant pngquant' ;;
    peers)
      printf '%s\n' 'openssl openssl' 'unshare util-linux' 'python3 python3' '/usr/share/doc/python3-venv python3-venv' \
        'rsync rsync' 'borg borgbackup' 'dbus-daemon dbus-daemon' 'zstd zstd'
      ;;
    hosts)
      printf '%s\n' 'mmdebstrap mmdebstrap' '/usr/share/keyrings/debian-archive-keyring.gpg debian-archive-keyring' \
        'dpkg-scanpackages dpkg-dev' 'mke2fs e2fsprogs' 'mkfs.xfs xfsprogs' 'xz xz-utils' 'zstd zstd'
      ;;
    guest) needs hosts && echo 'qemu-system-x86_64 qemu-system-x86' ;;
    pi)
      printf '%s\n' 'cpio cpio' 'xz xz-utils' '/usr/share/keyrings/debian-archive-keyring.gpg debian-archive-keyring' \
        'qemu-system-aarch64 qemu-system-arm' 'aarch64-linux-gnu-gcc gcc-aarch64-linux-gnu' \
        '/usr/aarch64-linux-gnu/include/stdlib.h libc6-dev-arm64-cross'
      ;;
    restic) printf '%s\n' 'mmdebstrap mmdebstrap' '/usr/share/keyrings/debian-archive-keyring.gpg debian-archive-keyring' ;;
    dqlite)
      printf '%s\n' '/usr/include/dqlite.h libdqlite-dev' 'go golang-go' 'pkg-config pkg-config' 'ip iproute2' \
        '/usr/share/gocode/src/github.com/canonical/go-dqlite golang-github-canonical-go-dqlite-dev' 'openssl openssl' \
        'nsenter util-linux'
      ;;
    lint) printf '%s\n' 'shellcheck shellcheck' 'systemd-analyze systemd' ;;
    arm64)
      printf '%s\n' 'aarch64-linux-gnu-gcc gcc-aarch64-linux-gnu' '/usr/aarch64-linux-gnu/include/stdlib.h libc6-dev-arm64-cross' \
        'qemu-aarch64-static qemu-user-static'
      ;;
    emulator) echo 'qemu-aarch64-static qemu-user-static' ;;
    x86_64-*) echo 'x86_64-linux-gnu-strip binutils-x86-64-linux-gnu' ;;
    aarch64-*) echo 'aarch64-linux-gnu-strip binutils-aarch64-linux-gnu' ;;
    push) echo 'skopeo skopeo' ;;
    apt-source) printf '%s\n' 'apt-ftparchive apt-utils' 'gpg gpg' 'gpg-agent gpg-agent' ;;
    bench) printf '%s\n' '/usr/share/doc/python3-yaml python3-yaml' '/usr/share/doc/python3-cryptography python3-cryptography' 'zstd zstd' ;;
    fuzz) echo 'g++ g++' ;;
    package)
      printf '%s\n' 'python3 python3' '/usr/share/doc/python3-venv python3-venv' 'dpkg-deb dpkg'
      ;;
    *) fail "setup.sh: unknown group $1" 64 ;;
  esac
}

missing() { # GROUP...: packages that are not installed
  local group sign package
  for group; do
    needs "$group" | while read -r sign package; do
      if [ ! -e "$sign" ] && ! command -v "$sign" >/dev/null; then echo "$package"; fi
    done
  done
}

as_root() { # the command to become root, or nothing
  if [ "$(id -u)" = 0 ]; then
    echo env
  elif sudo -n true 2>/dev/null; then
    echo 'sudo -n'
  # Only a person at a terminal can give the password.
  elif [ -t 0 ] && command -v sudo >/dev/null && sudo --validate --prompt="Password of %p, to run apt-get: "; then
    echo sudo
  fi
}

install() { # PACKAGE...
  local become line="apt-get install -y --no-install-recommends $*"
  command -v apt-get >/dev/null || fail "This machine has no apt. Needed here: $*" 69
  become=$(as_root)
  [ -n "$become" ] || fail "Some packages are missing. Run this, then try again:
  sudo apt-get update && sudo $line" 69
  say "Installing: $*"
  # shellcheck disable=SC2086 # words of a command
  { $become apt-get -qq update && $become env DEBIAN_FRONTEND=noninteractive $line -qq; } >&2
}

# Unpacking a package needs apt's lists, which a fresh machine does not have.
lists() {
  local package
  for package in prometheus prometheus-alertmanager; do
    [ -d "$GJALLARHORN_CACHE/peers/$package" ] || apt-cache show "$package" >/dev/null 2>&1 || {
      local become
      become=$(as_root)
      [ -n "$become" ] || fail "apt does not know its packages yet. Run this, then try again:
  sudo apt-get update" 69
      $become apt-get -qq update >&2
      return
    }
  done
}

rust() {
  command -v cargo >/dev/null || fail "Rust is missing. Install it from https://rustup.rs, then try again." 69
}

components() {
  local component
  for component in fmt clippy; do
    cargo "$component" --version >/dev/null 2>&1 && continue
    command -v rustup >/dev/null || fail "cargo $component is missing and there is no rustup to add it with." 69
    rustup component add "${component/fmt/rustfmt}" >&2
  done
}

board_target() {
  command -v rustup >/dev/null || return 0 # a distribution's Rust brings its targets as packages
  rustup --quiet target add aarch64-unknown-linux-musl >&2
}

for group; do
  case $group in
    root) [ "$(id -u)" = 0 ] || fail "These tests need root, for namespaces and mounts. CONTRIBUTING.md has the command." 77 ;;
    conda) command -v micromamba >/dev/null || fail "micromamba is missing. Install it from https://mamba.readthedocs.io, then try again." 69 ;;
  esac
done
rust
packages=$(missing "$@" | sort -u)
# shellcheck disable=SC2086 # one word for each package
[ -z "$packages" ] || install $packages
for group; do
  case $group in
    lists | peers) lists ;;
    lint) components ;;
    pi) board_target ;;
  esac
done
