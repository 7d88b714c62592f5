#!/usr/bin/env python3
"""The root folders of the machines of `make run INCIDENT=1`, made from the recordings of the tests.

machines.py create FOLDER       make a folder for each machine
machines.py pool FOLDER STATE   show a recorded state of the pool tank on odin, dated now
machines.py run FOLDER URL...   keep the counters of the kernels growing, and write to the etcd at these URLs
"""

import contextlib
import math
import os
import re
import shutil
import struct
import subprocess
import sys
import time
import urllib.request
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

HERE = Path(__file__).resolve().parent
CHECKOUT = HERE.parents[2]
POOLS = CHECKOUT / "common/zfs/fixtures/2.3.9"
PIS = CHECKOUT / "exporters/pi/fixtures"
NODE = CHECKOUT / "exporters/node/fixtures/microk8s-clean"
DAY = 86400


@dataclass(frozen=True)
class Machine:
    """No recording has the load of a machine, so these numbers are invented."""

    name: str
    tree: Path
    card: str
    disk: str
    cpus: int
    memory_gibibytes: int
    days_up: int
    busy: float


ODIN = Machine("odin", HERE / "odin.tree", "eno1", "nvme0n1", 16, 64, 41, 0.12)
MACHINES = [
    ODIN,
    Machine("pi-1", PIS / "pi5.tree", "eth0", "nvme0n1", 4, 8, 12, 0.31),
    Machine("pi-2", PIS / "pi5.tree", "eth0", "nvme0n1", 4, 8, 11, 0.22),
    Machine("pi-3", PIS / "pi4.tree", "eth0", "mmcblk0", 4, 8, 26, 0.17),
]


def write(path: Path, content: str | bytes) -> None:
    """Replaces a file at once, because an exporter may be reading it."""
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_name(f".{path.name}.new")
    new.write_bytes(content.encode() if isinstance(content, str) else content)
    new.replace(path)


def boot_time(root: Path) -> int:
    return int((root / "proc/stat").read_text().split("btime ")[1].split()[0])


def recording_time(recording: Path) -> int:
    return boot_time(recording) + math.ceil(float((recording / "proc/uptime").read_text().split()[0]))


def with_later_times(reply: bytes, recorded: int, seconds: int) -> bytes:
    """A reply of /dev/zfs in which each time of the month before `recorded` is later by `seconds`.

    The reply is a line of text and a packed nvlist. Its numbers have 64 bits, and begin at multiples of four bytes.
    """
    changed = bytearray(reply)
    for offset in range(reply.index(b"\n") + 1, len(reply) - 7, 4):
        (number,) = struct.unpack_from("<Q", reply, offset)
        if recorded - 30 * DAY <= number <= recorded + 60:
            struct.pack_into("<Q", changed, offset, number + seconds)
    return bytes(changed)


def with_later_names(text: bytes, seconds: int) -> bytes:
    """The same for the times in the names of sanoid's snapshots."""
    form = "%Y-%m-%d_%H:%M:%S"

    def later(found: re.Match[bytes]) -> bytes:
        return (datetime.strptime(found[0].decode(), form) + timedelta(seconds=seconds)).strftime(form).encode()

    return re.sub(rb"\d{4}-\d\d-\d\d_\d\d:\d\d:\d\d", later, text)


def copy_recording(name: str, root: Path, wanted: str) -> None:
    """Copies the files of a recording whose paths match `wanted`, as if it had been made now."""
    recording = POOLS / name
    recorded = recording_time(recording)
    seconds = int(time.time()) - recorded
    for file in sorted(recording.rglob("*")):
        path = file.relative_to(recording).as_posix()
        if not file.is_file() or not re.match(wanted, path):
            continue
        content = file.read_bytes()
        # The recorded snapshots were made with a clock that was set back. Only a dataset that is older can have them as its copy.
        if path.endswith(".objset_stats") and "@" not in path:
            content = with_later_times(content, recorded, seconds - 365 * DAY)
        elif path.endswith("_stats"):
            content = with_later_times(content, recorded, seconds)
        write(root / with_later_names(path.encode(), seconds).decode(), with_later_names(content, seconds))


def show_pool(folder: Path, state: str) -> None:
    if not (POOLS / state).is_dir():
        sys.exit(f"{POOLS} has no recording {state}.")
    copy_recording(state, folder / ODIN.name, r"dev/|proc/spl/|sys/")


def create_pools(folder: Path) -> None:
    root = folder / ODIN.name
    copy_recording("io", root, r"proc/spl/kstat/zfs/\w+$")
    # The datasets of tank, and the pool usb with their copy.
    copy_recording("snapshots", root, r"dev/zfs/|proc/spl/kstat/zfs/usb/")
    show_pool(folder, "healthy")


def create(folder: Path, machine: Machine, number: int) -> None:
    root = folder / machine.name
    subprocess.run([sys.executable, CHECKOUT / "benches/lib/tree.py", machine.tree, root], check=True)
    if machine != ODIN:
        # With the files of MicroK8s in /var, the quorum role would look for dqlite.
        shutil.copytree(NODE, root, symlinks=True, ignore=shutil.ignore_patterns("var"), dirs_exist_ok=True)
        write(root / "proc/sys/kernel/arch", "aarch64\n")
    # The role host measures a file system with a system call, so each machine shows a real one. The user's disk may be full.
    (root / "rootfs").symlink_to("/dev/shm")
    device = (root / "rootfs").stat().st_dev
    partition = f"/dev/{machine.disk}p2"
    files = {
        "proc/1/mountinfo": f"22 1 {os.major(device)}:{os.minor(device)} / / rw,relatime - ext4 {partition} rw",
        "etc/fstab": f"{partition} / ext4 defaults 0 1",
        "etc/hostname": machine.name,
        "etc/machine-id": f"{number:032x}",
        "proc/sys/kernel/hostname": machine.name,
        "proc/vmstat": "oom_kill 0",
        "sys/devices/system/cpu/online": f"0-{machine.cpus - 1}",
        f"sys/class/net/{machine.card}/address": f"02:00:00:00:00:{number:02x}",
        f"sys/class/net/{machine.card}/speed": "1000",
        f"sys/block/{machine.disk}/device/model": "invented",
    }
    for path, line in files.items():
        write(root / path, line + "\n")
    write_counters(root, machine, int(time.time()) - machine.days_up * DAY)


def write_counters(root: Path, machine: Machine, booted: int) -> None:
    """Writes the files of a kernel whose load rises and falls by half within ten minutes."""
    up = time.time() - booted
    period = 600 / math.tau
    phase = up / period + machine.days_up
    busy = machine.busy * (1 + math.cos(phase) / 2)
    # The integral of `busy`, so that no counter ever falls.
    worked = machine.busy * (up + period * math.sin(phase) / 2)
    used = worked * machine.cpus * 100
    idle = (up - worked) * machine.cpus * 100
    memory = machine.memory_gibibytes << 20
    requests = int(worked * 150)
    disk = f"{requests} 0 {requests * 64} {requests} {requests * 2} 0 {requests * 96} {requests * 3} 0 {requests * 2} {requests * 4}"
    files = {
        "proc/uptime": f"{up:.2f} {idle / 100:.2f}",
        "proc/stat": f"cpu  {used * 0.7:.0f} 0 {used * 0.25:.0f} {idle:.0f} {used * 0.05:.0f} 0 0 0 0 0\nbtime {booted}",
        "proc/loadavg": f"{busy * machine.cpus:.2f} " * 3 + "1/300 4242",
        "proc/meminfo": f"MemTotal: {memory} kB\nMemAvailable: {memory * (0.7 - busy / 2):.0f} kB",
        f"sys/block/{machine.disk}/stat": disk,
        f"sys/class/net/{machine.card}/statistics/rx_bytes": f"{used * 40000:.0f}",
        f"sys/class/net/{machine.card}/statistics/tx_bytes": f"{used * 25000:.0f}",
    }
    for path, text in files.items():
        write(root / path, text + "\n")


def renew_lease(members: list[str]) -> None:
    """Writes a key, as Kubernetes does all the time. The rules report a cluster whose log does not grow."""
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    for member in members:
        # The exporters report a member that does not answer.
        with contextlib.suppress(OSError), direct.open(f"{member}/v3/kv/put", b'{"key": "bGVhc2U="}', timeout=1):
            return


def run(folder: Path, members: list[str]) -> None:
    while True:
        for machine in MACHINES:
            root = folder / machine.name
            write_counters(root, machine, boot_time(root))
        renew_lease(members)
        time.sleep(1)


def main() -> None:
    match sys.argv[1:]:
        case ["create", folder]:
            for number, machine in enumerate(MACHINES, 1):
                create(Path(folder), machine, number)
            create_pools(Path(folder))
        case ["pool", folder, state]:
            show_pool(Path(folder), state)
        case ["run", folder, *members]:
            run(Path(folder), members)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
