#!/bin/bash
# fuzz.sh [SECONDS [TARGET...]]: run every fuzz target with libFuzzer for SECONDS (10), with stable Rust. The seeds are recordings in
# this repository and fuzz/seeds. The corpus is kept in the cache for the next run. If an input makes a target fail, it is kept in
# .state/fuzz/TARGET and this script fails.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
scripts/setup.sh build fuzz
export CARGO_TERM_COLOR=never
seconds=${1:-10}
shift || true

# The files with the seeds of a target.
seeds() { # TARGET
  case $1 in
    webhook) ls alert-router/engine/fixtures/webhooks/*.json ;;
    journal) ls alert-router/engine/fixtures/format-1/* ;;
    pool_stats) ls common/zfs/fixtures/*/*/dev/zfs/*_stats ;;
    kstat) ls common/zfs/fixtures/*/healthy/proc/spl/kstat/zfs/*/{state,txgs} common/zfs/fixtures/*/io/proc/spl/kstat/zfs/zil ;;
    smart) ls exporters/zfs/fixtures/smart/*.json ;;
    s3_list) ls exporters/backup/fixtures/s3/*.xml fuzz/seeds/s3_list/* ;;
    kubernetes) ls exporters/backup/fixtures/kubernetes/*.json fuzz/seeds/kubernetes/* ;;
    restic_snapshot) ls exporters/backup/fixtures/kopia/*.json fuzz/seeds/restic_snapshot/* ;;
    restic_key) ls exporters/backup/fixtures/restic/*/keys/* ;;
    *) ls "fuzz/seeds/$1"/* ;;
  esac
}

# Compiles with counters for edges and comparisons, and with overflow checks, but still optimized.
compile() {
  local host count
  host=$(rustc -vV | sed -n 's/^host: //p')
  programs=target/fuzz/$host/fuzz
  count='-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters'
  count+=' -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares'
  RUSTFLAGS="$count --cfg fuzzing -Ccodegen-units=16" cargo build --locked --target-dir target/fuzz \
    --target "$host" --profile fuzz -p gjallarhorn-fuzz --features libfuzzer
}

fuzz() { # TARGET
  local corpus=$GJALLARHORN_CACHE/fuzz/$1 kept=.state/fuzz/$1 start=.state/fuzz/$1.seeds file count=0 log=.state/fuzz/$1.log
  rm -rf "$start"
  mkdir -p "$corpus" "$kept" "$start"
  seeds "$1" | while read -r file; do cp "$file" "$start/$((count += 1))"; done
  if "$programs/$1" "$corpus" "$start" -max_total_time="$seconds" -timeout=5 -rss_limit_mb=1024 -max_len=65536 \
    -artifact_prefix="$kept/" -print_final_stats=1 >"$log" 2>&1; then
    say "$1: $(sed -n 's/^stat::number_of_executed_units: *//p' "$log") inputs, no failure"
  else
    tail -40 "$log" >&2
    fail "$1 failed; the input is in $kept"
  fi
}

compile
if [ $# -eq 0 ]; then
  for file in fuzz/targets/*.rs; do set -- "$@" "$(basename "$file" .rs)"; done
fi
for target; do fuzz "$target"; done
echo "$# fuzz targets, ${seconds} s each"
