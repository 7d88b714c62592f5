#!/bin/bash
# lint.sh: check Rust, its dependencies, Python, shell, workflows and units; any finding fails.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
scripts/setup.sh conda build lint fuzz
tool() { tests/rig/peers/conda.sh "$@"; }
cargo fmt --all --check
# rustfmt wraps comments only on nightly. Tables and examples may be wider.
! git grep -nP '(*UTF8)^(?=.{101}) *//[/!]? (?![| ]|//|use )' -- '*.rs' || fail "These comments are wider than 100 columns."
cargo clippy --locked --workspace --all-targets --features gjallarhorn-fuzz/libfuzzer -- -D warnings
tool cargo-deny --locked check licenses sources bans
# clippy.toml cannot refuse these calls, because it would refuse them in tests too.
# shellcheck disable=SC2016 # the variables of awk
git ls-files {alert-router,common,exporters}/'*/src/*.rs' | grep -vE '/(tests?|testing)(/|\.rs$)|^common/rules/src/main.rs$' | xargs -d '\n' awk '
  FNR == 1 { in_tests = 0 }
  /^(pub\(.*\) )?mod tests \{/ { in_tests = 1 }
  !in_tests && /fs::(write|copy)\(|File::create|\.truncate\(true\)/ && !/"\/proc\// { print FILENAME ":" FNR ":" $0; found = 1 }
  END { exit found }' || fail "These calls can cut a file. Use gjallarhorn_service::whole_file."
tool ruff check
tool ruff format --check
tool ruff check --show-files | grep '\.py$' | grep -vE '/tests/suite/|/(test_[^/]*|[^/]*_test|conftest)\.py$' |
  xargs -d '\n' tests/rig/peers/conda.sh mypy --strict --follow-imports silent --python-version 3.10 --cache-dir target/mypy
tool actionlint .github/workflows/*.yml
git ls-files | while read -r file; do
  if [ -f "$file" ] && head -n1 "$file" | grep -qE '^#!.*(bash|sh)$|^# shellcheck shell='; then echo "$file"; fi
done | xargs -d '\n' shellcheck -x -P "$root"
# In these scripts, `set -e` is what makes a check fail. It has no effect in a function that is called in a condition.
shellcheck -x -P "$root" --enable=check-set-e-suppressed deploy/*/*.sh
for unit in deploy/systemd/*.service; do
  systemd-analyze security --offline=true --threshold=20 "$unit" >/dev/null 2>&1 || fail "$unit: exposure above 2.0"
done
echo "lint: no findings. Not checked: security advisories, which need the internet (cargo deny check advisories)"
