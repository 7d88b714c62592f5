#!/usr/bin/env python3
"""Measures the CPU time that the default rules take in a minute, in a Prometheus with a week of history, beside those of a release.

    benches/rules.py [--programs DIRECTORY]

The hosts are those of `make run HOUSE=1`, once and ten times. The result is written to benches/results and printed.
"""

import argparse
import collections
import itertools
import json
import shutil
import statistics
import subprocess
import tempfile
import textwrap
import time
import urllib.parse
import urllib.request
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

from lib import copies, history
from lib.procs import field, own_ns
from lib.results import measured, publish
from lost_disk import PEER, TOP, launch

# The rules may take this part of the CPU time of this release's.
RELEASE, BUDGET = "f6d6dd3c", 0.8
HOSTS = (6, 60)
# Each group is evaluated equally often in each of these minutes.
MINUTES, COSTLIEST = 5, 5
ALL = '{__name__=~".+"}'
CHART = "deploy/kustomize/parts/monitoring/manifests.yaml"
NO_RULES = "no rules"


class Prometheus(NamedTuple):
    pid: int
    port: int


class Cost(NamedTuple):
    """Milliseconds in a minute: of the process, and of each rule by Prometheus' own clock. And its memory at the end."""

    process: float
    rules: dict[str, float]
    rss_kib: int


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=Path, default=TOP / "dist/x86_64-unknown-linux-musl")
    options = parser.parse_args()

    with ExitStack() as running:
        work = Path(running.enter_context(tempfile.TemporaryDirectory()))
        port = copies.start(running, options.programs.resolve(), work)
        old = chart_rules(released(CHART), work / "released")
        new = chart_rules((TOP / CHART).read_text(), work / "chart")
        sets = {
            NO_RULES: work / "none",
            f"chart of {RELEASE}": old,
            "chart": new,
            "package, as `setup` writes them": package_rules(options.programs, work / "package"),
        }

        text = f"{measured()}.\n"
        for hosts in HOSTS:
            job, past = copies.scrape_job(port, hosts), work / f"past-{hosts}"
            samples = write_history(past, job, [old, new])
            costs = measure(sets, job, past)
            text += f"\n**{hosts} hosts**, with {samples:,} samples of history. {table(costs)}\n{profile(costs)}"
    publish("rules", text)


def released(path: str) -> str:
    return subprocess.check_output(["git", "show", f"{RELEASE}:{path}"], cwd=TOP, text=True)


def chart_rules(manifests: str, folder: Path) -> Path:
    folder.mkdir()
    for number, text in enumerate(manifests.split("\n---\n")):
        if "\nkind: PrometheusRule\n" in text:
            (folder / f"{number}.yaml").write_text(textwrap.dedent(text.partition("\nspec:\n")[2]))
    return folder


def package_rules(programs: Path, folder: Path) -> Path:
    # In a namespace of its own, the command finds no Prometheus of this machine to reload.
    script = 'mount -t tmpfs tmpfs /run && exec "$0" alerts apply --config /dev/null --settings /dev/null "$1"'
    subprocess.run(["unshare", "--map-root-user", "--mount", "sh", "-c", script, programs / "gjallarhorn-router", folder], check=False)
    if not any(folder.glob("*.yaml")):
        raise SystemExit("the router has written no rules")
    return folder


def start_prometheus(running: ExitStack, rules: Path, job: dict[str, Any], past: Path | None) -> Prometheus:
    work = Path(running.enter_context(tempfile.TemporaryDirectory()))
    if past:
        shutil.copytree(past, work / "data")
    intervals = dict.fromkeys(["scrape_interval", "evaluation_interval"], f"{history.SCRAPE_INTERVAL}s")
    config = {"global": intervals, "rule_files": [f"{rules}/*.yaml"], "scrape_configs": [job]}
    (work / "prometheus.yml").write_text(json.dumps(config))
    return Prometheus(*launch(running, PEER, "prometheus", f"--config.file={work}/prometheus.yml", f"--storage.tsdb.path={work}/data"))


def ask(port: int, path: str) -> Any:
    with urllib.request.urlopen(f"http://127.0.0.1:{port}/api/v1/{path}", timeout=60) as response:
        return json.load(response)["data"]


def query(port: int, text: str) -> list[dict[str, Any]]:
    return list(ask(port, "query?" + urllib.parse.urlencode({"query": text}))["result"])


def groups_of(port: int) -> list[dict[str, Any]]:
    return list(ask(port, "rules")["groups"])


def write_history(folder: Path, job: dict[str, Any], sets: list[Path]) -> int:
    """Recorded series have a past too, so the rules first run without one to show which series they make, and how often."""
    series, queries = {}, []
    with ExitStack() as running:
        ports = [start_prometheus(running, rules, job, None).port for rules in sets]
        # The slowest group is evaluated twice after the first samples.
        time.sleep(120 + history.SCRAPE_INTERVAL + 5)
        for port in ports:
            queries += [rule["query"] for group in groups_of(port) for rule in group["rules"]]
            present = {json.dumps(found["metric"], sort_keys=True) for found in query(port, ALL)}
            for found in query(port, f"{ALL}[5m]"):
                key = json.dumps(found["metric"], sort_keys=True)
                times = [second for second, _ in found["values"]]
                # A rule whose series is gone already records only changes, and one sample an hour.
                step = 3600
                if key in present:
                    step = round(times[-1] - times[-2]) if len(times) > 1 else 60
                series[key] = history.Series(found["metric"], found["values"][-1][1], step)
    return history.write(PEER, folder, list(series.values()), queries)


def measure(sets: dict[str, Path], job: dict[str, Any], past: Path) -> dict[str, Cost]:
    """Runs one Prometheus for each set of rules, all at once. The median of the minutes counts."""
    with ExitStack() as running:
        servers = {name: start_prometheus(running, rules, job, past) for name, rules in sets.items()}
        time.sleep(120)

        readings: dict[str, list[int]] = {name: [] for name in sets}
        for minute in range(MINUTES + 1):
            time.sleep(60 if minute else 0)
            for name, server in servers.items():
                readings[name].append(own_ns(server.pid))

        minutes = {name: [(after - before) / 1e6 for before, after in itertools.pairwise(used)] for name, used in readings.items()}
        memory = {name: field(Path(f"/proc/{server.pid}/status").read_text(), "VmRSS") for name, server in servers.items()}
        return {name: Cost(statistics.median(minutes[name]), rule_times(server.port), memory[name]) for name, server in servers.items()}


def rule_times(port: int) -> dict[str, float]:
    """The last evaluation of the rules with each name, times their evaluations in a minute."""
    times: dict[str, float] = collections.defaultdict(float)
    for group in groups_of(port):
        for rule in group["rules"]:
            name = rule.get("labels", {}).get("alertname", rule["name"])
            # A rule that fails, or has not run, would look cheap.
            if rule["health"] != "ok":
                raise SystemExit(f"{name} in {group['name']} is not evaluated: {rule.get('lastError')}")
            times[name] += 1000 * rule["evaluationTime"] * 60 / group["interval"]
    return times


def table(costs: dict[str, Cost]) -> str:
    without = costs[NO_RULES].process
    of_release = costs[f"chart of {RELEASE}"].process - without
    text = f"Without rules, Prometheus takes {without:.0f} ms in a minute. That is subtracted.\n\n"
    text += "| rules | CPU time in a minute | ratio | budget | RSS of Prometheus |\n|---|---|---|---|---|\n"
    for name, cost in costs.items():
        if name != NO_RULES:
            ratio = (cost.process - without) / of_release
            verdict = "" if RELEASE in name else f"≤ {BUDGET}: {'met' if ratio <= BUDGET else 'NOT MET'}"
            text += f"| {name} | {cost.process - without:.0f} ms | {ratio:.2f} | {verdict} | {cost.rss_kib // 1024} MiB |\n"
    return text


def profile(costs: dict[str, Cost]) -> str:
    text = "| rules | the costliest, in ms |\n|---|---|\n"
    for name, cost in costs.items():
        if name != NO_RULES:
            costliest = sorted(cost.rules, key=cost.rules.__getitem__, reverse=True)[:COSTLIEST]
            text += f"| {name} | {', '.join(f'{rule} {cost.rules[rule]:.0f}' for rule in costliest)} |\n"
    return text


if __name__ == "__main__":
    main()
