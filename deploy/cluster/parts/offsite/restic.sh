#!/bin/sh
# restic.sh PARENT DIRECTORY...: back up the datasets directly below PARENT, which hold the claims, and the directories.
# The node's own `zfs` makes the snapshots, since it fits the node's kernel.
set -eu
parent=$1
shift
snapshot=restic-offsite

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

restic cat config >/dev/null 2>&1 || restic init
restic backup --host "$NODE" "/$parent" "$@"
clean
# Other jobs may use this repository, with a retention of their own.
restic forget --host "$NODE" --path "/$parent" --keep-daily 7 --keep-weekly 5 --keep-monthly 12 --prune
