"""The pools of odin. States, errors and snapshots are recorded from a real OpenZFS. Sizes and the dates of scrubs are invented."""

import math
import re
import struct
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

import disks
from files import CHECKOUT, DAY, GB, HOUR, TB, boot_time, write
from nvlist import Pairs, pack, unpack

RECORDINGS = CHECKOUT / "common/zfs/fixtures/2.3.9"
# Places in `vdev_stat_t` and `pool_scan_stat_t`, as in common/zfs/src/parse/layout/mod.rs.
STATE, ALLOCATED, SPACE, USABLE, FRAGMENTATION = 1, 3, 4, 5, 27
FUNCTION, START, END, TO_EXAMINE, EXAMINED, PASS_START, PASS_ISSUED, ISSUED = 0, 2, 3, 4, 5, 10, 13, 14
ONLINE = 7
SCRUB = 1


@dataclass(frozen=True)
class Pool:
    raw: int
    usable: int
    days_since_scrub: int


POOLS = {"tank": Pool(36 * TB, 24 * TB, 9), "usb": Pool(22 * TB, 22 * TB, 2)}
# The bytes of the files and of the snapshots of each dataset.
DATASETS = {
    "tank/data": (11200 * GB, 480 * GB),
    "tank/data/photos": (2900 * GB, 60 * GB),
    "usb/data": (11190 * GB, 710 * GB),
    "usb/data/photos": (2900 * GB, 90 * GB),
}


def used(name: str) -> int:
    return sum(sum(sizes) for other, sizes in DATASETS.items() if f"{other}/".startswith(f"{name}/"))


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

    return re.sub(rb"(?<=autosnap_)[\d_:-]{19}", later, text)


def vdevs(vdev: Pairs) -> Iterator[Pairs]:
    """A vdev and all below it, with spares and caches."""
    yield vdev
    for kind in ("children", "spares", "l2cache"):
        for child in vdev[kind].lists if kind in vdev else []:
            yield from vdevs(child)


def tree(config: Pairs) -> Pairs:
    return config["vdev_tree"].lists[0]


def healthy_tank() -> Pairs:
    return unpack((RECORDINGS / "healthy/dev/zfs/tank.pool_stats").read_bytes())[1]


def take_guids(config: Pairs, healthy: Pairs) -> None:
    """Some states were recorded with another pool. The exporter remembers the bay of a lost disk by its guid."""
    config["pool_guid"] = healthy["pool_guid"]
    tree(config)["guid"] = healthy["pool_guid"]
    tree(config)["children"].lists[0]["guid"] = tree(healthy)["children"].lists[0]["guid"]
    guids = {vdev["path"].text(): vdev["guid"] for vdev in vdevs(tree(healthy)) if "path" in vdev}
    for vdev in vdevs(tree(config)):
        if "path" in vdev:
            vdev["guid"] = guids.get(vdev["path"].text(), vdev["guid"])


def with_large_pool(reply: bytes, name: str) -> bytes:
    pool = POOLS[name]
    allocated = used(name) * pool.raw / pool.usable
    head, config = unpack(reply)
    if name == "tank":
        take_guids(config, healthy_tank())
    root = tree(config)
    for vdev in (root, root["children"].lists[0]):
        for place, number in {ALLOCATED: allocated, SPACE: pool.raw, USABLE: pool.usable, FRAGMENTATION: 11}.items():
            vdev["vdev_stats"].set(number, place)
    # A pool that was recorded before its first scrub gets that of tank.
    scan = root.setdefault("scan_stats", tree(healthy_tank())["scan_stats"])
    if scan.number(FUNCTION) == SCRUB and scan.number(END):
        end = time.time() - pool.days_since_scrub * DAY - HOUR
        scan.set(end, END)
        for place in (START, PASS_START):
            scan.set(end - 14 * HOUR, place)
        for place in (TO_EXAMINE, EXAMINED, PASS_ISSUED, ISSUED):
            scan.set(allocated, place)
    return head + pack(config)


def with_large_dataset(reply: bytes, name: str) -> bytes:
    dataset, _, snapshot = name.partition("@")
    pool = dataset.split("/")[0]
    files, snapshots = DATASETS.get(dataset, (0, 0))
    sizes = {"referenced": files, "logicalreferenced": files}
    if not snapshot:
        sizes |= {
            "available": POOLS[pool].usable - used(pool),
            "used": used(dataset),
            "logicalused": used(dataset),
            "usedbydataset": files,
            "usedbysnapshots": snapshots,
            "usedbychildren": used(dataset) - files - snapshots,
        }
    head, properties = unpack(reply)
    for key, size in sizes.items():
        if size:
            properties[key].lists[0]["value"].set(size)
    return head + pack(properties)


def recorded_files(state: str, wanted: str) -> dict[str, bytes]:
    """The files of a recording whose paths match `wanted`, as if it had been made now, with large disks."""
    recording = RECORDINGS / state
    recorded = recording_time(recording)
    seconds = int(time.time()) - recorded
    files = {}
    for file in sorted(recording.rglob("*")):
        path = file.relative_to(recording).as_posix()
        if not file.is_file() or not re.match(wanted, path):
            continue
        content = file.read_bytes()
        name, _, kind = path.removeprefix("dev/zfs/").rpartition(".")
        if kind == "objset_stats":
            # The recorded snapshots were made with a clock that was set back. Only a dataset that is older can have them as its copy.
            age = 0 if "@" in name else 365 * DAY
            content = with_large_dataset(with_later_times(content, recorded, seconds - age), name)
        elif kind == "pool_stats":
            # Two disks change places, so that the one that `disk-gone` has lost does not come back.
            if state == "exhausted":
                content = re.sub(rb"(?<=5000c500a000000)[23]", lambda digit: b"3" if digit[0] == b"2" else b"2", content)
            content = with_large_pool(with_later_times(content, recorded, seconds), name)
        files[with_later_names(path.encode(), seconds).decode()] = with_later_names(content, seconds)
    return files


def connected_disks(reply: bytes) -> dict[str, int]:
    """The guid of each disk that works, by its path."""
    found = [vdev for vdev in vdevs(tree(unpack(reply)[1])) if "path" in vdev]
    return {vdev["path"].text(): vdev["guid"].number() for vdev in found if vdev["vdev_stats"].number(STATE) == ONLINE}


def show(root: Path, state: str) -> None:
    """Shows a recorded state of tank."""
    if not (RECORDINGS / state / "dev/zfs/tank.pool_stats").is_file():
        sys.exit(f"{RECORDINGS} has no recording {state} of the pool tank.")
    files = recorded_files(state, r"dev/zfs/tank.pool_stats|proc/spl/kstat/zfs/tank/state|sys/")
    usb = (root / "dev/zfs/usb.pool_stats").read_bytes()
    disks.connect(root, connected_disks(files["dev/zfs/tank.pool_stats"]) | connected_disks(usb))
    for path, content in files.items():
        write(root / path, content)


def create(root: Path) -> None:
    files = recorded_files("io", r"proc/spl/kstat/zfs/\w+$")
    # The datasets of tank, and the pool usb with their copy.
    files |= recorded_files("snapshots", r"dev/zfs/|proc/spl/kstat/zfs/usb/")
    # Other states were recorded during a write, which would never end here.
    files |= recorded_files("healthy", r"proc/spl/kstat/zfs/tank/(guid|txgs)")
    # usb was recorded on a disk that tank has in the other recordings.
    usb = "dev/zfs/usb.pool_stats"
    files[usb] = files[usb].replace(b"5000c500a0000001", b"5000c500a0000009")
    for path, content in files.items():
        write(root / path, content)
    show(root, "healthy")
