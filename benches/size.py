#!/usr/bin/env python3
"""Measures the files of the static programs, by their sections. The result is written to benches/results and printed."""

import re
import subprocess
from pathlib import Path

from lib.results import measured, publish

PROGRAMS = Path(__file__).resolve().parent.parent / "dist/x86_64-unknown-linux-musl"
SECTIONS = {"code": ".text", "constants": ".rodata"}


def row(name: str) -> str:
    sections = re.findall(r"^(\.\S+) +(\d+)", subprocess.check_output(["size", "-A", PROGRAMS / name], text=True), re.MULTILINE)
    parts = [sum(int(size) for section, size in sections if section.startswith(prefix)) for prefix in SECTIONS.values()]
    whole = (PROGRAMS / name).stat().st_size
    return f"| {name} | {' | '.join(f'{size / 1e6:.1f} MB' for size in [whole, *parts])} |\n"


if __name__ == "__main__":
    head = f"{measured()}, for amd64.\n\n| | file | {' | '.join(SECTIONS)} |\n|---|---|---|---|\n"
    publish("size", head + row("gjallarhorn-exporter") + row("gjallarhorn-router"))
