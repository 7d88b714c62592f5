"""A virtual machine with a real OpenZFS, for the benches that compare the exporter with Debian's node_exporter on the same real pools.

Both run in the guest at the same time. They are scraped in alternating rounds on open connections, as plain text and compressed like by
Prometheus, then for minutes with one scrape every 15 s. The CPU time is that of all threads, and of the exporter's child. The guest is
emulated with one processor whose clock counts instructions, 2 ns each. So a time is a number of instructions, including those of the
kernel, and other load on the machine has no effect. With another --accel the times are real, and only the ratios are reliable.
"""
import argparse
import subprocess
import tempfile
from contextlib import contextmanager
from pathlib import Path

from side_by_side import verdict

HERE = Path(__file__).resolve().parent
TOP = HERE.parent
RIG = TOP / "tests/rig/zfs/rig.sh"
NODE_EXPORTER = ["--collector.disable-defaults", "--collector.zfs", "--web.disable-exporter-metrics"]
TRACED = 20
CLOCKS = {"count": "The guest's clock counts instructions, 2 ns each, the kernel's included: 1 µs is 500 of them."}


def arguments(doc: str, more=lambda parser: None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=doc, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--exporter", type=Path, default=TOP / "dist/x86_64-unknown-linux-musl/gjallarhorn-exporter")
    parser.add_argument("--suite", default="trixie")
    parser.add_argument("--accel", default="count", choices=["count", "tcg", "kvm"])
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--scrapes", type=int, default=100)
    parser.add_argument("--steady", type=int, default=180, help="seconds")
    more(parser)
    return parser.parse_args()


@contextmanager
def guest(options: argparse.Namespace):
    with tempfile.TemporaryDirectory() as folder:
        try:
            # With two processors the clock would count the instructions of both.
            processors = 1 if options.accel == "count" else 2
            # The guest's clock runs faster while it is idle, and thousands of snapshots take an hour of it.
            rig("start", "--suite", options.suite, "--accel", options.accel, "--smp", processors, "--lifetime", 14400, folder)
            yield folder
        finally:
            rig("stop", folder)


def rig(*words) -> str:
    return subprocess.run([RIG, *map(str, words)], check=True, stdout=subprocess.PIPE, text=True).stdout


def inside(machine: str, *command: str) -> str:
    return rig("exec", "--timeout", "3600", machine, "--", *command)


def put_programs(machine: str, exporter: Path) -> None:
    rig("put", machine, exporter, "/usr/local/bin/gjallarhorn-exporter")
    rig("put", machine, peer(), "/usr/local/bin/node_exporter")
    for file in ("in_guest.py", "procs.py"):
        rig("put", machine, HERE / "lib" / file, f"/usr/local/lib/bench/{file}")


def peer() -> Path:
    unpacked = subprocess.run([TOP / "tests/rig/peers/debian.sh", "prometheus-node-exporter"], check=True,
                              stdout=subprocess.PIPE, text=True).stdout.strip()
    return Path(unpacked) / "usr/bin/prometheus-node-exporter"


def table(rows: list[tuple], ours: dict, theirs: dict) -> list[str]:
    """The rows of the table: title, key, unit, and the limit for the ratio, if there is one."""
    lines = ["| | ours | node_exporter | ratio | budget |", "|---|---|---|---|---|"]
    for title, key, unit, budget in rows:
        ratio = ours[key] / theirs[key] if theirs[key] > 0 else None
        lines.append(f"| {title} | {ours[key]:,} {unit} | {theirs[key]:,} {unit} | "
                     f"{'–' if ratio is None else f'{ratio:.3f}'} | {verdict(ratio, budget)} |")
    return lines


def commit() -> str:
    named = subprocess.run(["git", "rev-parse", "--short", "HEAD"], cwd=TOP, capture_output=True, text=True)
    return named.stdout.strip()
