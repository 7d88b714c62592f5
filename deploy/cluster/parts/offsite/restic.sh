#!/bin/sh
# restic.sh PARENT DIRECTORY...: back up the datasets directly below PARENT, which hold the claims, and the directories.
# Mark each directory once, while it is mounted: sudo touch DIRECTORY/.mounted
# The node's own `zfs` makes the snapshots, since it fits the node's kernel.
set -eu
parent=$1
shift
snapshot=restic-offsite

fail() { echo "FAILED: $* Nothing was stored or pruned." >&2; exit 1; }
zfs() { chroot /host zfs "$@"; }

clean() {
  awk -v end="@$snapshot" 'index($1, end) { print $2 }' /proc/self/mounts | xargs -r -n 1 umount
  if zfs list "$parent@$snapshot" >/dev/null 2>&1; then zfs destroy -r "$parent@$snapshot"; fi
}

# A Job that was killed has left its snapshots.
clean
trap clean EXIT
zfs snapshot -r "$parent@$snapshot"
datasets=$(zfs get -H -d 1 -t filesystem -o name,value,source gjallarhorn:backup "$parent")
mkdir -p "/$parent"
# Only a claim's own mark counts. One on the pool would drop all claims, and the job would still succeed.
for dataset in $(echo "$datasets" | awk -F '\t' 'NR > 1 && !($2 == "none" && $3 ~ /^(local|received)$/) { print $1 }'); do
  # Gjallarhorn looks for a claim at the name of its dataset.
  mkdir -p "/$dataset"
  mount -t zfs -o ro "$dataset@$snapshot" "/$dataset"
done

# A snapshot that lacks a source would count as a good one, and push the good ones out of the retention.
for source in "/$parent" "$@"; do
  if ! find "$source/" -type f ! -name .canary ! -name .mounted | grep -q .; then fail "$source has no files. Is its dataset mounted and unlocked?"; fi
done

# A directory also has files when an app writes into its empty mount point, and while only some of its datasets are mounted.
mounts=$(zfs list -H -r -t filesystem -o canmount,mounted,mountpoint "${parent%%/*}")
for directory in "$@"; do
  away=$(echo "$mounts" | awk -F '\t' -v top="${directory%/}/" '$1 == "on" && $2 == "no" && index($3 "/", top) == 1 { print $3 }')
  if [ -n "$away" ]; then fail "the dataset of $away is locked or not mounted."; fi
  if [ ! -e "$directory/.mounted" ]; then fail "$directory has no file .mounted. Is its dataset mounted and unlocked? If so, create that file."; fi
done

restic --no-lock cat config >/dev/null 2>&1 || restic init
# A Job that was killed has left its lock. This removes only locks that nobody has renewed for 30 minutes.
restic unlock
restic backup --host "$NODE" "/$parent" "$@"
clean
# Other jobs may use this repository, with a retention of their own.
restic forget --host "$NODE" --path "/$parent" --keep-daily 7 --keep-weekly 5 --keep-monthly 12 --prune
