#!/bin/bash
# boot.sh ROOT FOLDER NAME: run the systemd of ROOT as the first process of a container with the hostname NAME. Run as root.
#
# The container has its own processes and mounts, and the network of the caller. What it writes goes to FOLDER/disk, where a later boot
# finds it. The settings of the kernel are read-only in it. Its control group is `FOLDER/cgroup`, a link that the caller removes.
set -euo pipefail
[ $# -ge 3 ] || { sed -n '2,5s/^# \{0,1\}//p' "$0" >&2; exit 64; }
lower=$1 folder=$2 name=$3

if [ "${4:-}" != inside ]; then
  group=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)/$(basename "$folder")
  mkdir "$group"
  ln -sfn "$group" "$folder/cgroup"
  echo $$ >"$group/cgroup.procs"
  exec unshare --mount --propagation private --uts --ipc --cgroup --pid --fork --kill-child "$0" "$@" inside
fi

cd "$folder/disk"
install -d -m 755 upper work root
mount -t overlay overlay -o "lowerdir=$lower,upperdir=upper,workdir=work" root
cd root
mount -t proc proc proc
mount --bind -o ro proc/sys proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev
cp -a /dev/{null,zero,full,random,urandom,tty} dev/
mkdir dev/pts
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
if [ ! -L etc/systemd/system/timers.target ]; then
  echo "$name" >etc/hostname
  tr -d - </proc/sys/kernel/random/uuid >etc/machine-id
  printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$name" >etc/hosts
  ln -s /dev/null etc/systemd/system/console-getty.service
  ln -s /dev/null etc/systemd/system/timers.target
fi
pivot_root . mnt
umount --lazy /mnt
# As on a real host. Otherwise the credentials that systemd mounts for a service never reach it.
mount -t tmpfs -o mode=755 --make-shared tmpfs /run
echo booting
exec setpriv --bounding-set -sys_module,-sys_time,-sys_rawio,-syslog env -i container=gjallarhorn /sbin/init
