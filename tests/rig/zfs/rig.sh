#!/bin/bash
# rig.sh: a real machine with a real OpenZFS, booted once and sent many commands.
#
#   rig.sh start [OPTION...] DIR     boot the image (built when absent) with its state in DIR
#     --suite S         trixie, trixie-backports or bookworm (default: $GJALLARHORN_GUEST, else trixie)
#     --port HOST:GUEST 127.0.0.1:HOST here reaches port GUEST there (repeatable; the service there
#                       listens on 0.0.0.0). The other way, 10.0.2.2 there is 127.0.0.1 here.
#     --disks N         SCSI disks (default 12), wwn-0x5000c500a00000NN, of --disk-size S (1G, sparse);
#                       the last one has 4 KiB sectors inside
#     --mem MB (1024)   --smp N (2)   --accel kvm|tcg|count|auto   --lifetime S (3600) it ends itself after;
#                       count: its clock runs by instructions, 2 ns each, whatever else this machine does
#     --init systemd    boot it like an installed Debian, with systemd and its services (default: only the
#                       agent that runs commands)
#     --smart           also disks for smartctl: two NVMe, of which one is failing, one SATA, and one behind a MegaRAID
#   rig.sh exec [--timeout S] DIR -- COMMAND...   run it there as root; output and exit status are its own
#   rig.sh spawn DIR -- COMMAND...                the same without waiting; prints a JOB
#   rig.sh wait [--timeout S] DIR JOB             output and exit status of a JOB (default 120 s, then 124)
#   rig.sh put DIR FILE PATH                      copy a file into the guest, executable bit included
#   rig.sh reboot DIR                             restart it (with --init systemd) and wait until it is back
#   rig.sh reset DIR                              the same without a shutdown, as after a power cut
#   rig.sh faults DIR                             kernel faults seen so far; exit status 1 if there are any
#   rig.sh stop DIR                               switch it off; DIR keeps console and share/
#
# DIR/share is /mnt/share there and the working folder of commands. DIR/console is the kernel's.
# Disks live in DIR/disks and survive a stop: start again with the same DIR and the pools are there.
# The image itself is never written to. Needs qemu-system-x86 (any user).
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

fail() { echo "rig.sh: $2" >&2; exit "$1"; }
usage() { sed -n '2,28s/^# \{0,1\}//p' "$here/rig.sh" >&2; exit 64; }
alive() { [ -s "$1/pid" ] && kill -0 "$(cat "$1/pid")" 2>/dev/null; }

# KVM only where the processor's own virtualisation is behind it: other back ends take a stock guest
# kernel and then emulate it one instruction at a time, far slower than qemu's translator.
accelerator() {
  if [ -w /dev/kvm ] && { [ -d /sys/module/kvm_intel ] || [ -d /sys/module/kvm_amd ]; }; then echo kvm; else echo tcg; fi
}

disk_options() { # one -drive and -device pair per disk into qemu_disks
  local i file sectors
  qemu_disks=()
  [ "$disks" -gt 0 ] || return 0
  qemu_disks=(-device "virtio-scsi-pci,id=scsi")
  mkdir -p "$dir/disks"
  for ((i = 0; i < disks; i++)); do
    file=$dir/disks/$i sectors=
    [ -e "$file" ] || truncate -s "$size" "$file"
    [ $i -lt $((disks - 1)) ] || sectors=,physical_block_size=4096
    qemu_disks+=(-drive "if=none,id=d$i,file=$file,format=raw,cache=unsafe,discard=unmap"
      -device "scsi-hd,bus=scsi.0,scsi-id=$i,drive=d$i,vendor=RIG,product=DISK,serial=$(printf 'RIGDISK%02d' $i),wwn=$(printf '0x5000c500a00000%02x' $i)$sectors")
  done
}

smart_options() { # adds the disks of --smart to qemu_disks
  local name
  mkdir -p "$dir/disks"
  for name in good failing sata raid; do
    [ -e "$dir/disks/$name" ] || truncate -s "$size" "$dir/disks/$name"
    qemu_disks+=(-drive "if=none,id=$name,file=$dir/disks/$name,format=raw,cache=unsafe")
  done
  # The warning 4 is "reliability degraded".
  qemu_disks+=(-device "nvme,drive=good,serial=RIGNVMEGOOD" -device "nvme,drive=failing,serial=RIGNVMEK7PZ,smart_critical_warning=4"
    -device "ahci,id=ahci" -device "ide-hd,bus=ahci.0,drive=sata,serial=RIGSATA0001"
    -device "megasas-gen2,id=perc" -device "scsi-hd,bus=perc.0,drive=raid,serial=RIGPERC0002")
}

launch() {
  local cpu forwards systemd root=$image/root.img snapshot=on
  # Without cmpxchg16b, because QEMU 7.2 is suspected of damaging the flags there, which makes the kernel panic.
  case $accel in
    kvm) cpu=(-accel kvm -cpu host) ;;
    tcg) cpu=(-accel "tcg,thread=multi" -cpu "max,cx16=off") ;;
    count) cpu=(-accel "tcg,thread=single" -icount "shift=1,sleep=on" -cpu "max,cx16=off") ;;
    *) usage ;;
  esac
  forwards=$(printf '%s\n' "${ports[@]:-}" | sed -n 's/^\([0-9]*\):\([0-9]*\)$/,hostfwd=tcp:127.0.0.1:\1-:\2/p' | tr -d '\n')
  disk_options
  [ -z "$smart" ] || smart_options
  # On a busy machine everything takes minutes. Nothing in the image needs an update at the first boot.
  systemd='systemd.condition_needs_update=0 systemd.default_timeout_start_sec=900 systemd.default_device_timeout_sec=900'
  # It keeps its root disk over a restart.
  [ "$init" != systemd ] || { root=$dir/root.img snapshot=off; }
  qemu-system-x86_64 -nodefaults -no-user-config -no-reboot -M pc -display none -daemonize -pidfile "$dir/pid" \
    "${cpu[@]}" -m "$mem" -smp "$smp" -kernel "$image/vmlinuz" -initrd "$image/initrd.img" \
    -drive "if=none,id=root,file=$root,format=raw,snapshot=$snapshot,cache=unsafe" -device virtio-blk-pci,drive=root \
    -virtfs "local,path=$here/guest,mount_tag=rig,security_model=none,readonly=on" \
    -virtfs "local,path=$dir/ctl,mount_tag=ctl,security_model=none" \
    -virtfs "local,path=$dir/share,mount_tag=share,security_model=none,multidevs=remap" \
    -netdev "user,id=n0,ipv6=off$forwards" -device virtio-net-pci,netdev=n0,romfile= \
    -device virtio-rng-pci -device virtio-serial-pci \
    -chardev "pipe,id=ctl,path=$dir/port" -device virtserialport,chardev=ctl,name=rig.ctl \
    -chardev "file,id=console,path=$dir/console,append=on" -serial chardev:console "${qemu_disks[@]}" \
    -append "console=ttyS0 quiet loglevel=4 panic=1 random.trust_cpu=1 mitigations=off nowatchdog net.ifnames=0 rig.disks=$disks rig.lifetime=$lifetime rig.init=$init $systemd"
}

start() {
  local suite=${GJALLARHORN_GUEST:-trixie} ports=() disks=12 size=1G mem=1024 smp=2 accel lifetime=3600 init=agent smart='' dir image
  accel=$(accelerator)
  while [ $# -gt 1 ]; do
    case $1 in
      --suite) suite=$2 ;; --port) ports+=("$2") ;; --disks) disks=$2 ;; --disk-size) size=$2 ;;
      --mem) mem=$2 ;; --smp) smp=$2 ;; --accel) accel=$2 ;; --lifetime) lifetime=$2 ;;
      --init) init=$2 ;; --smart) smart=1 && shift && continue ;; *) usage ;;
    esac
    shift 2
  done
  [ $# -eq 1 ] || usage
  command -v qemu-system-x86_64 >/dev/null || fail 69 "qemu-system-x86_64 is missing; run: apt-get install -y --no-install-recommends qemu-system-x86"
  image=$("$here/build.sh" "$suite")
  mkdir -p "$1/share"
  dir=$(cd "$1" && pwd)
  ! alive "$dir" || fail 75 "a guest is already running in $dir"
  rm -rf "$dir"/{ctl,port.in,port.out,pid,console}
  mkdir "$dir/ctl"
  mkfifo "$dir/port.in" "$dir/port.out"
  [ "$init" != systemd ] || cp --sparse=always "$image/root.img" "$dir/root.img"
  declare -p image ports disks size mem smp accel lifetime init smart >"$dir/machine"
  boot || { "$here/rig.sh" stop "$dir"; fail 125 "the guest never got ready; the end of its console is above"; }
}

await_ready() { await "$dir/ctl/ready" 900 || { tail -n 20 "$dir/console" >&2; return 1; }; }

# Starts the guest and waits for it. An emulated Linux sometimes crashes in its first seconds. If it has loaded no module by then,
# neither ZFS nor a tested program has run, so the guest is started once more.
boot() {
  local earlier
  touch "$dir/console"
  earlier=$(stat -c %s "$dir/console")
  launch
  if (await_ready); then return; fi
  if alive "$dir" || ! grep -aq 'Modules linked in:\s*$' <(tail -c +$((earlier + 1)) "$dir/console"); then return 1; fi
  echo "rig.sh: Linux crashed before it loaded a module; starting the guest again" >&2
  truncate -s "$earlier" "$dir/console"
  launch
  await_ready
}

# A new qemu, because a reset of the old one can stall Linux 6.1 for many minutes.
reboot() { # DIR [hard]
  local dir=$1 pid
  pid=$(cat "$dir/pid")
  rm -f "$dir/ctl/ready"
  if [ -n "${2:-}" ]; then kill "$pid"; else spawn "$dir" -- systemctl reboot >/dev/null; fi
  timeout 900 tail --pid="$pid" -f /dev/null || fail 125 "the guest does not stop"
  # shellcheck source=/dev/null # the variables of `start`
  . "$dir/machine"
  boot || fail 125 "the guest did not come back; the end of its console is above"
}

await() { # FILE SECONDS: it exists before the time is up, while the guest lives
  local until=$((SECONDS + $2))
  while [ ! -e "$1" ]; do
    alive "$dir" || { tail -n 30 "$dir/console" >&2; fail 125 "the guest died; the end of its console is above"; }
    [ $SECONDS -lt $until ] || return 1
    sleep 0.05
  done
}

spawn() { # prints the job's name
  local dir=$1 job
  shift
  [ "${1:-}" = -- ] || usage
  shift
  alive "$dir" || fail 125 "no guest is running in $dir"
  job=$(mktemp -d "$dir/ctl/job.XXXXXXXX")
  printf '%q ' "$@" >"$job/cmd"
  basename "$job" >"$dir/port.in"
  basename "$job"
}

# A hang can be rare, and the guest is removed after its test.
explain_hang() {
  local job
  job=$dir/ctl/$(spawn "$dir" -- /rig/waiting)
  await "$job/rc" 60 || true
  cat "$job/out" 2>/dev/null || true
  tail -n 40 "$dir/console"
}

collect() { # LIMIT DIR JOB
  local dir=$2 job=$2/ctl/$3 late=
  await "$job/rc" "$1" || late=1
  cat "$job/out" 2>/dev/null || true
  cat "$job/err" >&2 2>/dev/null || true
  [ -z "$late" ] || { explain_hang >&2; fail 124 "still running after $1 s: $(cat "$job/cmd")"; }
  return "$(cat "$job/rc")"
}

put() { # DIR FILE PATH
  local copy
  copy=$(mktemp "$1/share/put.XXXXXXXX")
  cp "$2" "$copy"
  "$here/rig.sh" exec "$1" -- install -D -m "$(stat -c %a "$2")" "/mnt/share/${copy##*/}" "$3"
  rm -f "$copy"
}

# A task that waits for a dead device is no fault; an oops, a failed assertion or a lock-up is.
# 0010 is the code segment of the kernel. The report of a hung task has only the RIP of its program, in segment 0033.
faults() {
  local pattern='BUG:|Oops|general protection|NULL pointer|PANIC|VERIFY|ASSERT|soft lockup|RIP: 0010|segfault' log
  log=$("$here/rig.sh" exec "$1" -- dmesg && cat "$1/console")
  ! grep -E "$pattern" <<<"$log" | sort -u
}

stop() {
  local dir=$1 pid
  if alive "$dir"; then
    pid=$(cat "$dir/pid")
    kill "$pid"
    timeout 10 tail --pid="$pid" -f /dev/null || kill -9 "$pid"
  fi
  rm -rf "$dir"/{ctl,port.in,port.out,pid,machine,root.img}
}

verb=${1:-}
[ -z "$verb" ] || shift
limit=120
if [ "${1:-}" = --timeout ]; then limit=${2:-} && shift 2; fi
case $verb in
  start) start "$@" ;;
  exec) [ $# -ge 3 ] || usage; job=$(spawn "$@"); collect "$limit" "$1" "$job" ;;
  spawn) [ $# -ge 3 ] || usage; spawn "$@" ;;
  wait) [ $# -eq 2 ] || usage; collect "$limit" "$@" ;;
  put) [ $# -eq 3 ] || usage; put "$@" ;;
  reboot) [ $# -eq 1 ] || usage; reboot "$1" ;;
  reset) [ $# -eq 1 ] || usage; reboot "$1" hard ;;
  faults) [ $# -eq 1 ] || usage; faults "$1" ;;
  stop) [ $# -eq 1 ] || usage; stop "$1" ;;
  *) usage ;;
esac
