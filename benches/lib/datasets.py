#!/usr/bin/env python3
"""The part of benches/zfs_datasets.py that runs in the virtual machine.

    datasets.py create|mount FIRST END    the datasets of the pool tank with these numbers
    datasets.py rounds COUNT ARGV...      prints as JSON what COUNT listings of this exporter cost

A `zfs create` for each dataset would take an hour in an emulator. Calls from many threads share their transaction groups.
"""

import ctypes
import http.client
import json
import os
import re
import subprocess
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from procs import cpu_ns, family, get, status, wait_until_ready  # type: ignore[import-not-found]  # beside it in the guest

PORT = 9140
FILE_SYSTEM = 2  # LZC_DATSET_TYPE_ZFS
LISTED = re.compile(rb'^gjallarhorn_source_last_success_timestamp_seconds\{role="zfs",source="datasets",item="tank"\} (\S+)$', re.MULTILINE)


def create(numbers: range) -> None:
    library = ctypes.CDLL("libzfs_core.so.3")
    library.libzfs_core_init()
    with ThreadPoolExecutor(250) as threads:
        errors = set(threads.map(lambda number: library.lzc_create(f"tank/d{number}".encode(), FILE_SYSTEM, None, None, 0), numbers))
    if errors != {0}:
        sys.exit(f"lzc_create: {errors}")


def mount(numbers: range) -> None:
    library = ctypes.CDLL(None, use_errno=True)
    for number in numbers:
        os.mkdir(f"/tank/d{number}")
        if library.mount(f"tank/d{number}".encode(), f"/tank/d{number}".encode(), b"zfs", 0, b"zfsutil"):
            sys.exit(f"mount tank/d{number}: {os.strerror(ctypes.get_errno())}")


def listed() -> bytes | None:
    """When the newest complete listing began."""
    found = LISTED.search(get(http.client.HTTPConnection("127.0.0.1", PORT, timeout=60)))
    return found and found.group(1)


def ticks(pids: list[int]) -> tuple[int, int]:
    """Clock ticks in the programs and in the kernel."""
    fields = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(one[11]) for one in fields), sum(int(one[12]) for one in fields)


def wait_for_rest(pid: int) -> None:
    """Waits until the exporter has worked, and then has used next to no CPU for a second."""
    used, has_worked = cpu_ns(pid), False
    for _ in range(3600):
        time.sleep(1)
        before, used = used, cpu_ns(pid)
        is_working = used - before > 5_000_000
        if has_worked and not is_working:
            return
        has_worked |= is_working
    sys.exit("the exporter never rests")


def listing(pid: int) -> tuple[int, int, int]:
    """Nanoseconds and ticks of the next listing. Pools are read once an hour, and nothing scrapes meanwhile."""
    last, before = listed(), (cpu_ns(pid), *ticks(family(pid)))
    wait_for_rest(pid)
    after = cpu_ns(pid), *ticks(family(pid))
    if listed() == last:
        return listing(pid)
    return after[0] - before[0], after[1] - before[1], after[2] - before[2]


def traced(pid: int) -> Counter[str]:
    """The calls to ZFS and those that start a process or thread, in one listing."""
    attach = [word for member in family(pid) for word in ("-p", str(member))]
    with subprocess.Popen(["strace", "-qq", "-f", "-e", "trace=process,ioctl", "-o", "/tmp/listing", *attach]) as tracer:
        time.sleep(3)
        listing(pid)
        tracer.terminate()
    return Counter(re.findall(r"^\d+\s+(\w+)\(", Path("/tmp/listing").read_text(), re.MULTILINE))


def rounds(count: int, argv: list[str]) -> dict[str, float]:
    with subprocess.Popen([*argv, f"--web.listen-address=127.0.0.1:{PORT}"], stderr=subprocess.DEVNULL) as exporter:
        try:
            wait_until_ready(PORT)
            listing(exporter.pid)
            costs = sorted(listing(exporter.pid) for _ in range(count))
            calls = traced(exporter.pid)
            peak = sum(status(member, "VmHWM") for member in family(exporter.pid))
        finally:
            exporter.terminate()
    own, kernel = sum(cost[1] for cost in costs), sum(cost[2] for cost in costs)
    return {
        "ms": costs[count // 2][0] / 1e6,
        "of_kernel": (own + kernel) / kernel,
        "ioctls": calls["ioctl"],
        "started": sum(calls[name] for name in ("fork", "vfork", "clone", "clone3", "execve")),
        "peak_kib": peak,
    }


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["create", first, end]:
            create(range(int(first), int(end)))
        case ["mount", first, end]:
            mount(range(int(first), int(end)))
        case ["rounds", count, *argv]:
            print(json.dumps(rounds(int(count), argv)))
        case _:
            sys.exit(__doc__)
