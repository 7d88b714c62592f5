#!/bin/bash
# prove.sh: the long tests. By default it runs the steps that protect a release, which take about three hours on two cores.
#
#   STEPS  a regular expression: runs the steps whose names match, in place of the default. `STEPS=.` runs all, for more than a day
#   LIST   1: only lists the selected steps, with their recorded times. This needs no root
#
# Each step is listed as passed, failed, or not run and why. Only this script writes benches/results/prove.md, which has the last runs.
# Do not run two steps at the same time: the hosts of a test share this kernel, and report the damaged file systems of another test.
# shellcheck source=scripts/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
export CARGO_TERM_COLOR=never
if [ -z "${LIST:-}" ]; then
  scripts/setup.sh root conda build peers dumps restic guest pi arm64 dqlite package push apt-source prove
  unpack_peers >/dev/null
  for package in prometheus{,-alertmanager,-node-exporter}; do tests/rig/peers/debian.sh "$package" sid >/dev/null; done
fi
results=benches/results/prove.md
passed=0 failed=0 listed=() recorded_seconds=0 is_default=0
fuzz=${FUZZ_SECONDS:-60}
releases=$GJALLARHORN_CACHE/releases
last=$(sed -n 's/.*LAST_RELEASE.*"\(.*\)";/\1/p' tests/suite/src/lib.rs)
commit=$(git rev-parse --short HEAD 2>/dev/null) || commit=unknown
# The results of earlier steps and benches do not change the programs.
git diff --quiet HEAD -- . :^benches/results 2>/dev/null || commit+=-dirty

# Ignored tests, with their output. They run one at a time, unless AT_ONCE has another number: that suits tests that mostly wait.
tests() { # FILTERSET [NAME=VALUE...]
  local -x GJALLARHORN_PEERS=debian "${@:2}"
  ignored_tests long --test-threads "${AT_ONCE:-1}" -E "$1"
}

# A lost disk reaches Discord through the programs in a folder, with the rules that they write.
installed() { # FOLDER
  tests 'test(/^chain::/)' GJALLARHORN_PROGRAMS="$1"
}

cargo_install() {
  local folder=$GJALLARHORN_CACHE/installed
  # With the target folder of an earlier run, cargo compiles nothing and installs the old programs under the name of the new commit.
  rm -rf "$folder"
  (cd / && cargo install --locked --git "file://$root" --root "$folder" --target-dir "$folder/target" gjallarhorn-exporter gjallarhorn-router)
  installed "$folder/bin"
}

# Puts the sources of a release into the cache, from the history of this repository.
unpack() { # RELEASE
  [ ! -d "$releases/$1" ] || return 0
  rm -rf "$releases/$1.new"
  mkdir -p "$releases/$1.new"
  git archive "$1" | tar -xm -C "$releases/$1.new"
  mv "$releases/$1.new" "$releases/$1"
}

# Adds its programs to them, in `bin`. All releases share one target folder, in which cargo tells their sources apart only by time.
build() { # RELEASE
  [ ! -e "$releases/$1/bin/gjallarhorn-router" ] || return 0
  rm -rf "${releases:?}/$1"
  unpack "$1"
  (cd "$releases/$1" && cargo build --locked --target-dir ../target -p gjallarhorn-exporter -p gjallarhorn-router)
  install -D -t "$releases/$1/bin" "$releases"/target/debug/gjallarhorn-{exporter,router}
}

# Upgrades from the running programs of the last release. The recordings cover what the others have stored.
upgrades() {
  build "$last"
  tests 'test(/^(releases::live|restarts::upgrade)::/)' GJALLARHORN_RELEASES="$releases"
}

ordinary_life() {
  build "$last"
  tests 'test(/^ordinary_life::long::/)' GJALLARHORN_RELEASES="$releases" AT_ONCE=4
}

# Tests that begin with the programs of a release.
from_release() { # RELEASE FILTERSET [NAME=VALUE...]
  build "$1"
  tests "${@:2}" GJALLARHORN_RELEASES="$releases"
}

# Without optimisation the properties of the engine take many hours. The excluded packages have none.
properties() {
  local seed=${PROPTEST_RNG_SEED:-$SRANDOM}
  say "PROPTEST_RNG_SEED=$seed"
  PROPTEST_RNG_SEED=$seed PROPTEST_CASES=20000 tests/rig/peers/conda.sh cargo-nextest nextest run --locked --workspace \
    --exclude=gjallarhorn-{rig,rig-firmware,suite,fuzz,xtask} --test-threads "$(nproc)" \
    --target-dir "$GJALLARHORN_CACHE/properties" --config profile.dev.opt-level=1 --config profile.dev.package.gjallarhorn-engine.opt-level=3
}

# Records the pool states on SUITE again and reads each of them. No source may be malformed or have an unknown layout. Restores the
# recordings in the repository afterwards, because the golden pages belong to them.
states() { # SUITE
  [ -z "$(git status --porcelain -- common/zfs/fixtures)" ] || { say "common/zfs/fixtures has changes that are not committed"; return 1; }
  local status=0 state page
  tests/rig/zfs/record.sh "$1" || status=1
  for state in common/zfs/fixtures/*/*/; do
    page=$(cargo run --locked --quiet -p gjallarhorn-exporter -- once --root "$state" --state-dir "$(mktemp -d)") || status=1
    if grep -E '^gjallarhorn_(source_state.*state="malformed"|unknown_layout).* [1-9]' <<<"$page"; then
      say "$state has values that cannot be read"
      status=1
    fi
  done
  git checkout -q -- common/zfs/fixtures && git clean -qfd -- common/zfs/fixtures || status=1
  return $status
}

# Builds the packages and images twice, checks them, and installs and purges the packages. Needs root.
packages() {
  local first
  make package
  first=$(sha256sum dist/*.deb dist/*.tar)
  scripts/deb.sh
  scripts/image.py
  sha256sum --check --quiet <<<"$first"
  lintian --allow-root --fail-on error,warning dist/*.deb
  dpkg --install dist/*_"$(dpkg --print-architecture)".deb
  installed /usr/bin
  dpkg --purge gjallarhorn-exporter gjallarhorn-router
  [ ! -e /etc/gjallarhorn ] || fail "the purge has left /etc/gjallarhorn"
  if getent passwd gjallarhorn; then fail "the purge has left the user gjallarhorn"; fi
}

# Tests every state of a real dqlite cluster, and stops each node in each state. Writes the tables in benches/results/quorum.md.
clusters() { # SUITE
  tests/rig/dqlite/build.sh "$1"
  tests 'test(/^quorum::/) - test(etcd)' GJALLARHORN_DQLITE="$1" GJALLARHORN_QUORUM=all GJALLARHORN_QUORUM_RESULTS="$root/benches/results/quorum.md"
}

# Random faults on real clusters: 500 steps, or RANDOM_STEPS. Stops each node that the exporter says can be stopped.
random_faults() { # SUITE
  tests/rig/dqlite/build.sh "$1"
  tests 'test(/^quorum::random::a_node/)' GJALLARHORN_DQLITE="$1" GJALLARHORN_QUORUM_STEPS=$((${RANDOM_STEPS:-500} / 4)) GJALLARHORN_QUORUM_SEED="$(date +%Y%m%d)"
}

# The same on etcd, with 200 steps, and its other tests.
etcd_clusters() {
  tests 'test(/^quorum::.*etcd/)' GJALLARHORN_QUORUM_STEPS=50 GJALLARHORN_QUORUM_SEED="$(date +%Y%m%d)"
}

# Replaces the row of a step in the results, or adds it.
record() { # NAME ROW
  local line found=0
  if [ ! -e "$results" ]; then
    printf '%s\n' '# The long tests' '' "The last run of each step of \`make prove\`. Only scripts/prove.sh writes this file." '' \
      '| step | result | took | date | commit |' '|---|---|---|---|---|' >"$results"
  fi
  while IFS= read -r line; do
    if [[ $line == "| $1 |"* ]]; then line=$2 found=1; fi
    printf '%s\n' "$line"
  done <"$results" >"$results.new"
  [ "$found" = 1 ] || printf '%s\n' "$2" >>"$results.new"
  mv "$results.new" "$results"
}

# Prints why a step cannot run: a variable is not set, or a file is missing.
lacking() { # VARIABLE|PATH...
  local need
  for need; do
    case $need in
      */*) compgen -G "$need" >/dev/null || printf ' no %s;' "$need" ;;
      *) [ -n "${!need:-}" ] || printf ' %s is not set;' "$need" ;;
    esac
  done
}

is_selected() { # NAME
  if [ -n "${STEPS:-}" ]; then [[ $1 =~ $STEPS ]]; else [ "$is_default" = 1 ]; fi
}

# Adds a step to the list, with the time of its last run.
list() { # NAME
  local took=
  [ ! -e "$results" ] || took=$(awk -F ' [|] ' -v step="| $1" '$1 == step && $3 ~ / s$/ { print $3 + 0 }' "$results")
  recorded_seconds=$((recorded_seconds + ${took:-0}))
  listed+=("$(printf '%6s s  %s' "${took:-?}" "$1")")
}

step() { # [needs='VARIABLE|PATH...'] step NAME COMMAND...
  local from=$SECONDS word=passed why=' not selected' needed status
  if [ -n "${LIST:-}" ]; then
    if is_selected "$1"; then list "$1"; fi
    return
  fi
  read -ra needed <<<"${needs:-}"
  if is_selected "$1"; then why=$(lacking "${needed[@]}"); fi
  if [ -n "$why" ]; then
    listed+=("not run  $1:${why%;}")
    grep -qsF "| $1 |" "$results" || record "$1" "| $1 | no run recorded | | | |"
    return
  fi
  say "== $1"
  # Not with `||` or `if`: they would turn `set -e` off in every function that the step calls.
  set +e
  (set -e; "${@:2}" >&2)
  status=$?
  set -e
  [ $status = 0 ] || word=FAILED
  if [ $word = passed ]; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
  listed+=("$word   $1")
  record "$1" "| $1 | $word | $((SECONDS - from)) s | $(date -u +%F) | $commit |"
}

# A step that runs by default. These steps try what `make test` and `make test-system` cannot: the files that a release ships, and the
# upgrades from earlier releases. Keep the sum of their times below three hours.
release_step() {
  is_default=1 step "$@"
}

node='/sys/fs/cgroup/memory dist/*.oci.tar'
operator="$node GJALLARHORN_PROMETHEUS_OPERATOR"
needs=./.git release_step 'upgrades from the running releases' upgrades
needs=./.git step 'cargo install' cargo_install
release_step 'an offline disk and a suspended pool on OpenZFS 2.3' tests 'test(/^guest::(the_notification_for_an_offline|a_suspended_pool)/)'
step 'a short seed of ordinary life on a cluster' tests 'test(=ordinary_life::cluster::a_short_seed)'
release_step 'packages' packages
needs='dist/*_amd64.deb' release_step 'the packages on Debian 13' tests 'test(/^guest::install::/)' GJALLARHORN_GUEST=trixie
needs='dist/*_amd64.deb' step 'the packages on Debian 12' tests 'test(/^guest::install::/)' GJALLARHORN_GUEST=bookworm
needs='dist/*_amd64.deb' step 'the setup of a monitoring host' tests 'test(/^monitoring_host::/) - test(compose::)' AT_ONCE=2
needs='dist/*_amd64.deb dist/*.oci.tar' release_step 'Compose and the images in Docker' tests 'test(/^monitoring_host::compose::/)'
needs='dist/*_amd64.deb ./.git' step 'ordinary life, three seeds of 30 events' ordinary_life
needs='dist/*_amd64.deb GJALLARHORN_STACK' step 'ordinary life on a cluster, six seeds of 30 events' tests 'test(/^ordinary_life::cluster::long::/)' AT_ONCE=10
needs='dist/*_amd64.deb' step 'faults right after setup' tests 'test(/^ordinary_life::/) - test(/^ordinary_life::(cluster::)?long::/)' AT_ONCE=3
needs='dist/*_arm64.deb' release_step 'the packages on a Raspberry Pi' tests 'test(/^pi::install::/)'
# Everything that has no step of its own, so that no ignored test is left out. The emulators and the longest waits are separate steps,
# because each part takes hours.
others='not test(/^(kubernetes|charts|healthy_cluster|monitoring_host|ordinary_life|restore|sick_node|releases::(live|publishing)|restarts::upgrade|(guest|pi)::install|backup::(drill|kopia|kubernetes|minio|velero)|troubles::(cluster|stores)|discord_commands::judges)::/)'
pools='test(/^guest::/)'
board='test(/^pi::/)'
waiting='test(/^(gaps|restarts|troubles|two_routers::faults)::/)'
newest='Prometheus and Alertmanager of Debian unstable'
needs='dist/*_amd64.deb' step "the pools on OpenZFS 2.3, $newest" tests "($others) & $pools" GJALLARHORN_PEERS=newest
step "an emulated Raspberry Pi, $newest" tests "($others) & $board" GJALLARHORN_PEERS=newest
step "missing data, troubles and two routers, $newest" tests "($others) & $waiting" GJALLARHORN_PEERS=newest AT_ONCE=4
step "all other tests, $newest" tests "($others) - $pools - $board - $waiting" GJALLARHORN_PEERS=newest AT_ONCE=4
step 'the most common troubles' tests 'test(/^troubles::/) - test(/^troubles::(stores::|cluster::(what_kubernetes|a_secret))/)' AT_ONCE=3
step 'a fortnight of a healthy cluster' tests 'test(/^healthy_cluster::/)'
needs=GJALLARHORN_KUBE_STATE_METRICS step 'troubles of Kubernetes' tests 'test(/^troubles::cluster::what_kubernetes/)'
needs=GJALLARHORN_SEALED_SECRETS step 'a secret that cannot be decrypted' tests 'test(/^troubles::cluster::a_secret/)'
needs=GJALLARHORN_STACK step "sick nodes beside the rules of MicroK8s' addon" tests 'test(/^sick_node::/)' AT_ONCE=2
step 'missing data and restarts' tests 'test(/^(gaps|restarts)::/) - test(/^restarts::upgrade::/)' AT_ONCE=2
step 'mistakes in the files of both programs' tests 'test(/^mistakes::/)' AT_ONCE=3
needs=GJALLARHORN_DISCORD_OPENAPI step 'the fake Discord beside its description and discord.py' tests 'test(/^discord_commands::judges::/)'
step 'a lost disk, told by the commands in Discord' tests 'test(/^discord_commands::story::/)'
step 'the cures of alerts' tests 'test(/^cures::/)' AT_ONCE=2
step 'the backups of the manual, repairs and real dumps' tests 'test(/^backup::((jobs|repair|rsync)::|a_repository_without)/) | test(/::real_dumps::/)' AT_ONCE=3
step 'two routers and 50 faults' tests 'test(/^two_routers::faults::/)'
step 'the rules with Prometheus of Debian unstable' env GJALLARHORN_PEERS=newest tests/rig/peers/peer.sh promtool test rules rules/tests/*.yaml
step 'a quiet fortnight' tests 'test(/^fortnight::nothing_rings/)' GJALLARHORN_DAYS=14
step '3,072 snapshots of restic' tests 'test(/^many_snapshots/)' GJALLARHORN_DOUBLINGS=8
step 'coverage beside restic restore, 100 set-ups' tests 'test(/^restore::/)'
step 'charts and backups on a Kubernetes API server' tests 'test(/^(charts|backup::kubernetes|installations::stack_values)::/) - test(/^charts::the_stack/)'
needs=GJALLARHORN_STACK step 'our values for the stack on a Kubernetes API server' tests 'test(/^charts::the_stack/)'
needs=$node step 'the rights of pods on a Kubernetes node' tests 'test(/^kubernetes::rights::/)'
needs=$node release_step 'Helm on a Kubernetes node' tests 'test(/^kubernetes::(chart|disk_pressure|state)::/)'
needs=$node step 'two bad commits on a Kubernetes node' tests 'test(/^kubernetes::mistakes::/)'
needs=$operator step "the chart's commands on a Kubernetes node" tests 'test(/^kubernetes::advice::/)'
needs="$operator ./.git" release_step 'the operator on a Kubernetes node' from_release "$last" 'test(/^kubernetes::/) - test(/^kubernetes::(advice|chart|disk_pressure|mistakes|state|restore|rights|secrets|argo_cd|flux|upgrade)::/)'
needs='/sys/fs/cgroup/memory ./.git' release_step 'the upgrade of the chart on a Kubernetes node' from_release "$last" 'test(/^kubernetes::upgrade::/)'
needs="$operator GJALLARHORN_SEALED_SECRETS" step 'Sealed Secrets on a Kubernetes node' tests 'test(/^kubernetes::secrets::/)'
needs="$operator ./.git" step 'Argo CD on a Kubernetes node' from_release "$last" 'test(/^kubernetes::argo_cd::/)' AT_ONCE=2
needs="$operator ./.git GJALLARHORN_FLUX_CONTROLLERS GJALLARHORN_KUBE_STATE_METRICS" release_step 'Flux on a Kubernetes node' from_release "$last" 'test(/^kubernetes::flux::/)' AT_ONCE=2
needs=./.git release_step 'a release in a registry and an apt source' from_release "$last" 'test(/^releases::publishing::/)'
needs='GJALLARHORN_VELERO GJALLARHORN_KOPIA' step 'backups of Velero' tests 'test(/^(backup::(drill|velero)|troubles::stores)::/)'
needs='/sys/fs/cgroup/memory GJALLARHORN_VELERO GJALLARHORN_FLUX_CONTROLLERS GJALLARHORN_SEALED_SECRETS' \
  step 'restores in a cluster that follows Git' tests 'test(/^kubernetes::restore::/)'
needs=GJALLARHORN_KOPIA step 'backups of kopia' tests 'test(/^backup::kopia::/)'
step 'backups on MinIO, with least rights' tests 'test(/^backup::minio::/)'
# The test of the clock is not about pools, and installs packages of Debian 13. It runs with the pools on OpenZFS 2.3.
step 'the pools on OpenZFS 2.1' tests 'test(/^guest::/) - test(/^guest::(clock|install)::/)' GJALLARHORN_GUEST=bookworm
# Since 2.4 the module does not read zpool.cache, so no pool is known before it is imported.
step 'the pools on OpenZFS 2.4' tests 'test(/^guest::/) - test(/^guest::(clock::|install::|a_pool_that_cannot_be_opened)/)' GJALLARHORN_GUEST=trixie-backports
step 'a disk that goes and comes back 20 times' tests 'test(/^guest::a_returned_disk/)' GJALLARHORN_DISK_RETURNS=20
step 'properties, 20,000 cases each' properties
step 'fuzz targets' scripts/fuzz.sh "$fuzz"
step 'the parsers and the engine on arm64' scripts/arm64.sh
step 'states of OpenZFS 2.3 recorded anew' states trixie
step 'states of OpenZFS 2.1 recorded anew' states bookworm
step "every state of a cluster, this machine's dqlite" clusters host
step "every state of a cluster, Debian 13's dqlite" clusters trixie
step "random faults on this machine's dqlite" random_faults host
step "random faults on Debian 13's dqlite" random_faults trixie
step "etcd, with random faults" etcd_clusters
[ ${#listed[@]} != 0 ] || fail "No step matches STEPS. \`make prove LIST=1 STEPS=.\` lists all." 64
printf '%s\n' "${listed[@]}"
if [ -n "${LIST:-}" ]; then
  echo "The recorded times add up to $((recorded_seconds / 60)) minutes."
  exit
fi
echo "$passed passed, $failed failed, $((${#listed[@]} - passed - failed)) not run"
[ $((passed > 0 && failed == 0)) = 1 ]
