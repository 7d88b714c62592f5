#!/usr/bin/env python3
"""Measures the backup role under the limits of the shipped unit and chart, and beside restic. Needs root.

    benches/backup.py [--exporter FILE]

The result, which says how it is measured, is written to benches/results and printed. The exporter must not end in any run.
"""

import argparse
import datetime
import gzip
import http.client
import os
import platform
import re
import shutil
import signal
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from lib import limits
from lib.backups import FEW, MANY, RESTIC, Machine
from lib.procs import cpu_ns, family, get, series, status, wait_until_ready
from lib.results import publish
from side_by_side import free_port

HERE = Path(__file__).resolve().parent
TOP = HERE.parent
SIZES = (50, 125, 250, 500)
LARGE, HANGING, MOST_TARGETS, FILES = 30, 100, 1000, 1_000_000
INTERVAL, REFRESHES, SCRAPES = 10, 3, 15
IDLE_KIB, KEY_KIB, PEAK_KIB = (megabytes * 1_000_000 // 1024 for megabytes in (12, 48, 64))
READ = re.compile(rb'^gjallarhorn_source_last_success_timestamp_seconds\{role="backup",source="\w+",item="[^"]+"\} (\S+)$', re.MULTILINE)


class Exporter:
    """A running exporter in a control group of its own."""

    def __init__(self, machine: Machine, shipped: limits.Limits, targets: list[str]) -> None:
        self.targets, self.config, self.port = targets, machine.work / "exporter.yaml", free_port()
        state = machine.work / "state"
        shutil.rmtree(state, ignore_errors=True)
        shutil.copytree(machine.work / "runs", state, copy_function=os.link)
        self.configure(INTERVAL + 1)
        self.group, self.most_files = limits.Group(shipped), 0
        argv = [
            str(machine.program),
            "serve",
            "--role",
            shipped.roles,
            "--config",
            str(self.config),
            "--state-dir",
            str(state),
            "--root",
            str(machine.root),
            f"--web.listen-address=127.0.0.1:{self.port}",
        ]
        with (machine.work / "log").open("w") as log:
            self.child = subprocess.Popen(argv, stderr=log, preexec_fn=self.group.enter)

    def configure(self, interval: int) -> None:
        self.config.write_text(f"backup:\n  interval: {interval}s\n  targets:\n" + "".join(f"    {line}\n" for line in self.targets))

    def page(self) -> bytes:
        assert self.child.poll() is None, f"the exporter has ended with {self.child.returncode}"
        self.most_files = max(self.most_files, len(os.listdir(f"/proc/{self.child.pid}/fd")))
        body = get(http.client.HTTPConnection("127.0.0.1", self.port, timeout=60), "gzip")
        return gzip.decompress(body) if body.startswith(b"\x1f\x8b") else body

    def wait_until_read(self, count: int, since: float = 0) -> None:
        """Scrapes twice a second, until so many targets were read after a time."""
        end = time.monotonic() + 900
        while (read := sum(float(at) > since for at in READ.findall(self.page()))) < count:
            assert time.monotonic() < end, f"only {read} of {count} targets were read"
            time.sleep(0.5)

    def reload(self) -> None:
        self.configure(INTERVAL)
        self.child.send_signal(signal.SIGHUP)
        while not re.search(rb'interval_seconds\{role="backup",source="\w+",item="[^"]+"\} %d\n' % INTERVAL, self.page()):
            time.sleep(0.1)

    def kib(self, key: str) -> int:
        """The children are the same program, so their pages of it are not counted again."""
        return status(self.child.pid, key) + sum(status(child, "RssAnon") for child in family(self.child.pid)[1:])

    def cpu_ms(self) -> float:
        return float(cpu_ns(self.child.pid)) / 1e6

    def scrape_ms(self) -> float:
        before = self.cpu_ms()
        self.page()
        return self.cpu_ms() - before


@contextmanager
def running(machine: Machine, shipped: limits.Limits, targets: list[str]) -> Iterator[Exporter]:
    exporter = Exporter(machine, shipped, targets)
    try:
        wait_until_ready(exporter.port)
        yield exporter
    finally:
        exporter.child.terminate()
        exporter.child.wait(timeout=20)
        exporter.group.remove()


@dataclass
class Run:
    title: str
    targets: int
    series: int
    tasks: int
    files: int
    peak_kib: int
    idle_kib: int
    start_ms: float
    refresh_ms: float
    scrape_ms: float


def measure(machine: Machine, shipped: limits.Limits, title: str, targets: list[str], hanging: int = 0) -> Run:
    """A start and a reload with scrapes, then readings with nothing new."""
    with running(machine, shipped, machine.hanging(hanging) + targets) as exporter:
        exporter.wait_until_read(len(targets))
        start_ms = exporter.cpu_ms()
        exporter.reload()
        exporter.wait_until_read(len(targets), time.time())
        time.sleep(INTERVAL / 2)
        before = exporter.cpu_ms()
        time.sleep(REFRESHES * INTERVAL)
        refresh_ms, idle_kib = (exporter.cpu_ms() - before) / REFRESHES, exporter.kib("VmRSS")
        scrape_ms, page = statistics.median(exporter.scrape_ms() for _ in range(SCRAPES)), exporter.page()
        assert b"\nbackup_left_out_items{" not in page or b'what="deadlines"' not in page
        run = Run(
            f"{title}, {shipped.name}",
            len(targets),
            series(page),
            exporter.group.most_tasks(),
            exporter.most_files,
            exporter.kib("VmHWM"),
            idle_kib,
            start_ms,
            refresh_ms,
            scrape_ms,
        )
    print(run, flush=True)
    return run


def without_threads(machine: Machine) -> str:
    """Lets the kernel refuse every new thread, until every target says so."""
    targets = machine.mixed(SIZES[0])
    with running(machine, limits.of_unit(), targets) as exporter:
        exporter.wait_until_read(len(targets))
        exporter.group.limit_tasks(0)
        end = time.monotonic() + 120
        while exporter.page().count(b'state="waiting"') < len(targets):
            assert time.monotonic() < end, "not all targets say that they wait"
            time.sleep(0.5)
        exporter.group.limit_tasks(limits.of_unit().tasks)
        exporter.wait_until_read(len(targets), time.time())
    return (
        f"While the kernel refuses every new thread, the exporter answers, and all {len(targets)} targets have the state "
        "`waiting`. Afterwards all are read again."
    )


def beside_restic(machine: Machine) -> list[str]:
    alone = limits.Limits("backup alone", "backup", limits.of_unit().mebibytes, limits.of_unit().tasks)
    targets = [machine.restic("small", n) for n in range(30)] + [line for n in range(10) for line in (machine.dumps(n), machine.job(n))]
    ours, one = measure(machine, alone, "50 targets", targets), measure(machine, alone, "one repository", targets[:1])
    argv = [*RESTIC, "--repo", str(machine.work / "plain"), "--no-lock", "snapshots", "--json"]
    usages = []
    for _ in range(5):
        _, code, usage = os.wait4(
            os.posix_spawn(argv[0], argv, machine.environment, file_actions=[(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]), 0
        )
        assert code == 0, argv
        usages.append(usage)
    peak, cpu = max(usage.ru_maxrss for usage in usages), statistics.median(usage.ru_utime + usage.ru_stime for usage in usages)
    return [
        "### Beside restic",
        "",
        "Only the role backup, with 30 of the small repositories, 10 directories and 10 jobs. Debian's restic 0.18 lists the "
        "snapshots of such a repository with a warm cache, and only its own key. The child process that lists datasets is included.",
        "",
        "| | ours | restic | budget |",
        "|---|---|---|---|",
        f"| idle RSS | {ours.idle_kib:,} KiB | – | {verdict(ours.idle_kib, IDLE_KIB, '12 MB')} |",
        f"| idle RSS with one repository; restic's peak | {one.idle_kib:,} KiB | {peak:,} KiB | "
        f"none; the ratio is {one.idle_kib / peak:.2f} |",
        f"| peak RSS, while a password is tested | {ours.peak_kib:,} KiB | {peak:,} KiB | {verdict(ours.peak_kib, KEY_KIB, '48 MB')} |",
        f"| CPU to read everything again; restic 30 times | {ours.refresh_ms:,.1f} ms | {30_000 * cpu:,.0f} ms | |",
    ]


def many_files(machine: Machine) -> list[str]:
    # Files in memory: a disk would be measured, and not the program.
    with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:
        Path(folder, "0").write_text("dump")
        for number in range(1, FILES):
            os.link(f"{folder}/0", f"{folder}/{number}")
        (machine.root / "srv/million").symlink_to(folder)
        with running(machine, limits.of_chart(), ["many: {files: {newest-in: /srv/million}}"]) as exporter:
            exporter.wait_until_read(1)
            said = [f"    {line}" for line in exporter.page().decode().splitlines() if line.startswith("backup_source_incomplete{")]
            return [
                f"### A directory with {FILES:,} files",
                "",
                f"Read once in {exporter.cpu_ms():,.0f} ms of CPU time, the start of the program included, with a peak of "
                f"{exporter.kib('VmHWM'):,} KiB. It is not read to its end, and says so:",
                "",
                *said,
            ]


def verdict(value: float, budget: float, words: str) -> str:
    return f"≤ {words}: {'met' if value <= budget else 'NOT MET'}"


def method() -> list[str]:
    commit = subprocess.run(["git", "rev-parse", "--short", "HEAD"], cwd=TOP, capture_output=True, text=True).stdout.strip()
    unit, chart = limits.of_unit(), limits.of_chart()
    return [
        f"{datetime.date.today()}, commit {commit}, {os.cpu_count()} × {platform.machine()}, Linux {platform.release()}.",
        "",
        f"- The exporter runs in a control group of the kernel, not under systemd or Kubernetes. **unit**: the roles {unit.roles} with "
        f"{unit.mebibytes} MiB and {unit.tasks} tasks. **chart**: the role {chart.roles} with {chart.mebibytes} MiB. Both have "
        f"{limits.OPEN_FILES:,} open files and no swap.",
        f"- Mixed targets are ten kinds in equal parts: restic ({FEW} snapshots), directories with {FEW} plain or compressed dumps, "
        "markers, jobs, ZFS, S3, kopia, Velero and CronJobs. The last five, the pools and the node are recordings.",
        f"- A large repository has {MANY:,} snapshots, made by `restic rewrite` from one. Each repository has a key that takes 32 MiB.",
        "- Each run starts without a state, reads all targets, is reloaded with a changed configuration and reads all again. Meanwhile "
        f"it is scraped twice a second. Then it reads everything every {INTERVAL} s: a refresh. A scrape is the median of {SCRAPES}.",
        "- Memory is the RSS of the exporter and its children's own memory. Tasks are the kernel's peak. Files are counted at scrapes.",
        "",
    ]


def table(runs: list[Run]) -> list[str]:
    def row(run: Run) -> str:
        counts = (run.series, run.tasks, run.files, run.peak_kib, run.idle_kib)
        cells = [*(f"{count:,}" for count in counts), f"{run.start_ms:,.0f}", f"{run.refresh_ms:,.0f}", f"{run.scrape_ms:.1f}"]
        return f"| {run.title} | {' | '.join(cells)} |"

    over = "; ".join(run.title for run in runs if run.peak_kib > PEAK_KIB)
    return [
        "| | series | tasks | open files | peak KiB | idle KiB | CPU ms: first reading | refresh | scrape |",
        "|---" * 9 + "|",
        *map(row, runs),
        "",
        f"The exporter ended in no run. Peak ≤ 64 MB ({PEAK_KIB:,} KiB): " + (f"NOT MET by {over}. Met by the others." if over else "met."),
        "",
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--exporter", type=Path, default=TOP / "dist/x86_64-unknown-linux-musl/gjallarhorn-exporter")
    program, unit, chart = parser.parse_args().exporter, limits.of_unit(), limits.of_chart()
    lines = method()
    with tempfile.TemporaryDirectory() as folder:
        machine = Machine(Path(folder), program)
        mixed, large = machine.mixed(SIZES[-1]), [machine.restic("many", n) for n in range(LARGE)]
        sizes = [measure(machine, unit, f"{count} mixed", mixed[:count]) for count in SIZES]
        runs = [
            *sizes,
            measure(machine, chart, f"{len(mixed)} mixed", mixed),
            *(measure(machine, shipped, f"{LARGE} large", large) for shipped in (unit, chart)),
            measure(machine, unit, f"{len(mixed)} mixed, {LARGE} large, {HANGING} on a silent server", mixed + large, HANGING),
            measure(machine, unit, f"{MOST_TARGETS:,} mixed (the limit)", machine.mixed(MOST_TARGETS)),
        ]
        lines += [*table(runs), without_threads(machine), "", *beside_restic(machine), "", *many_files(machine)]
    publish("backup", "\n".join(lines) + "\n")


if __name__ == "__main__":
    main()
