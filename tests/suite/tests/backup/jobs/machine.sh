#!/bin/bash
# machine.sh MOUNTS COMMAND...: run a command as a pod or a host would, with a root, a name and processes of its own.
# It starts in the folder of the test, which is /test inside. MOUNTS are commands such as `share tank/photos /data/photos`.
# Whoever writes an exit code to /run/end ends the machine, and so kills all its processes.
set -euo pipefail
: "${restic:?}" "${exporter:?}"
if [ $$ != 1 ]; then exec unshare --mount --uts --net --pid --fork --kill-child "$0" "$@"; fi

share() { mkdir -p "root$2" && mount --rbind "$1" "root$2"; } # DIRECTORY PATH

mkdir -p root
mount -t tmpfs machine root
mkdir -p root/{opt,proc,run,tmp,var/lib}
mount -t proc proc root/proc
for directory in /bin /dev /etc /lib* /sbin /usr; do share "$directory" "$directory"; done
mkdir root/test
mount --bind . root/test
eval "$1"
shift

touch root/opt/{restic,gjallarhorn-exporter}
mount --bind "$restic" root/opt/restic
mount --bind "$exporter" root/opt/gjallarhorn-exporter
mkdir root/stand-ins
for name in apk chroot date microk8s mount pg_dump restic ssh; do cp "$(dirname "$0")/stand-in.sh" "root/stand-ins/$name"; done

# Each pod has another name, so restic cannot tell by its process whether a lock is stale.
echo "pod-$RANDOM$RANDOM" >/proc/sys/kernel/hostname
mkfifo root/run/end
{
  code=0
  chroot root env PATH=/stand-ins:/opt:/usr/bin:/bin HOME=/tmp TMPDIR=/tmp RESTIC_CACHE_DIR=/tmp/cache "$@" || code=$?
  echo $code >root/run/end
} &
read -r code <root/run/end
exit "$code"
