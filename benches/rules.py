#!/usr/bin/env python3
"""Measures the CPU time of one evaluation of the essential rules, beside those of the last release.

promtool evaluates them on the series of rules/tests/gaps.txt. The result is written to docs/performance.md and printed.
"""

import json
import re
import resource
import statistics
import subprocess
import tempfile
import textwrap
from pathlib import Path

from lib.results import measured, publish

TOP = Path(__file__).resolve().parent.parent
RELEASE = "f97d868a"
MINUTES, RUNS = 40, 3


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        archive = subprocess.check_output(["git", "archive", RELEASE, "rules/essential"], cwd=TOP)
        subprocess.run(["tar", "-xC", work], input=archive, check=True)
        write_chart_rules(work)
        rules = {
            f"{RELEASE}, package and chart": work / "rules/essential/*.yaml",
            "package": TOP / "rules/essential/*.yaml",
            "chart": work / "chart-*.yaml",
        }
        runs = [[cpu_seconds(work, files, MINUTES) - cpu_seconds(work, files, 0) for files in rules.values()] for _ in range(RUNS)]
    medians = [1000 * statistics.median(times) / MINUTES for times in zip(*runs, strict=True)]
    rows = [f"| {name} | {time:.0f} ms | {time / medians[0]:.2f} |\n" for name, time in zip(rules, medians, strict=True)]
    publish("rules", f"{measured()}.\n\n| rules | CPU of one evaluation | ratio |\n|---|---|---|\n" + "".join(rows))


def write_chart_rules(work: Path) -> None:
    objects = (TOP / "deploy/kustomize/parts/monitoring/manifests.yaml").read_text().split("\n---\n")
    for number, text in enumerate(objects):
        if "\nkind: PrometheusRule\n" in text:
            (work / f"chart-{number}.yaml").write_text(textwrap.dedent(text.partition("\nspec:\n")[2]))


def healthy_series() -> list[dict[str, str]]:
    """Each series that has a constant value when it is healthy, on four hosts."""
    lines = re.findall(r"^  (\w+)\{?([^ }]*)\}? \S+ ([0-9.e]+)\b", (TOP / "rules/tests/gaps.txt").read_text(), re.MULTILINE)
    values = {
        f'{name}{{job="gjallarhorn-exporter",instance="pi-{host}",{labels}}}': value
        for name, labels, value in lines
        if "job=" not in labels and "instance=" not in labels
        for host in range(4)
    }
    return [{"series": series, "values": f"{value}x{MINUTES}"} for series, value in values.items()]


def cpu_seconds(work: Path, files: Path, minutes: int) -> float:
    test = {"interval": "1m", "input_series": healthy_series(), "alert_rule_test": [{"alertname": "None", "eval_time": f"{minutes}m"}]}
    (work / "test.json").write_text(json.dumps({"rule_files": [str(files)], "evaluation_interval": "1m", "tests": [test]}))
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([TOP / "tests/rig/peers/peer.sh", "promtool", "test", "rules", work / "test.json"], check=True, stdout=subprocess.PIPE)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


if __name__ == "__main__":
    main()
