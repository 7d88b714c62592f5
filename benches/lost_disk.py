#!/usr/bin/env python3
"""Measures each stage from a pool that loses its redundancy to the message in the fake Discord, with the shipped timings.

    benches/lost_disk.py [--programs DIRECTORY]

Each host is an exporter with its default configuration, whose recorded pool is exchanged for a degraded one. Prometheus scrapes each host
at another offset, and the faults are spread over its interval. The result is written to benches/results and printed.
"""

import argparse
import http.server
import json
import re
import statistics
import subprocess
import tempfile
import threading
import time
import urllib.parse
import urllib.request
from contextlib import ExitStack
from pathlib import Path
from typing import IO

from lib.procs import wait_until_ready
from lib.results import measured, publish
from side_by_side import free_port

TOP = Path(__file__).resolve().parent.parent
PEER = TOP / "tests/rig/peers/peer.sh"
POOLS = TOP / "common/zfs/fixtures/2.3.9"
ALERT = "ZfsRedundancyExhausted"
HOSTS = [f"host-{number}" for number in range(15)]
# Seconds. A new target of the router collects alerts for 90 s. The last wait lets the warning about the same disk arrive.
BEFORE, BETWEEN, AFTER = 100, 16, 200
BUDGET = 20
SUPPRESS_NOTIFICATIONS = 1 << 12
QUERIES = {
    "a scrape sees the pool's new state": ('zfs_pool_state{state="degraded"}', "1"),
    "a scrape has the report on its disks": ("zfs_pool_redundancy_remaining", "0"),
    "the rule fires": (f'ALERTS{{alertname="{ALERT}"}}', "1"),
}

Times = dict[str, float]
webhooks: Times = {}
messages: Times = {}
rings: list[str] = []


class Receiver(http.server.BaseHTTPRequestHandler):
    """Gets each webhook at the same time as the router."""

    def do_POST(self) -> None:
        for alert in json.loads(self.rfile.read(int(self.headers["Content-Length"])))["alerts"]:
            if alert["labels"]["alertname"] == ALERT:
                webhooks.setdefault(alert["labels"]["instance"], time.time())
        self.send_response_only(200)
        self.end_headers()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=Path, default=TOP / "dist/x86_64-unknown-linux-musl")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory, ExitStack() as running:
        work = Path(directory)
        exporters = {host: start_exporter(running, options.programs, work / host) for host in HOSTS}
        router = start_router(running, options.programs, work, start_discord(running))
        jobs = {"gjallarhorn-exporter": exporters, "gjallarhorn-router": {"monitoring": router}}
        prometheus = start_prometheus(running, work, jobs, start_alertmanager(running, work, router))
        time.sleep(BEFORE)
        faults = {}
        for host in HOSTS:
            show_pool(work / host, "exhausted")
            faults[host] = time.time()
            time.sleep(BETWEEN)
        time.sleep(AFTER)
        stages = {stage: first_samples(prometheus, *query) for stage, query in QUERIES.items()}
    publish("lost-disk", report(faults, stages | {"Alertmanager sends the webhook": webhooks, "Discord has the message": messages}))


def start(running: ExitStack, *command: str | Path) -> int:
    return launch(running, *command)[1]


def launch(running: ExitStack, *command: str | Path) -> tuple[int, int]:
    """The pid and the port of a server that is ready."""
    port = free_port()
    process = running.enter_context(subprocess.Popen([*command, f"--web.listen-address=127.0.0.1:{port}", "--log.level=error"]))
    running.callback(process.terminate)
    wait_until_ready(port)
    return process.pid, port


def show_pool(host: Path, recording: str) -> None:
    (host / "next").symlink_to(POOLS / recording)
    (host / "next").replace(host / "root")


def start_exporter(running: ExitStack, programs: Path, host: Path) -> int:
    host.mkdir()
    show_pool(host, "healthy")
    return start(running, programs / "gjallarhorn-exporter", "serve", "--role=zfs", "--root", host / "root", "--state-dir", host)


def start_discord(running: ExitStack) -> str:
    discord = subprocess.Popen([TOP / "target/debug/discord-peer"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    running.callback(discord.terminate)
    assert discord.stdout
    url: str = discord.stdout.readline()
    threading.Thread(target=read_messages, args=[discord.stdout], daemon=True).start()
    return url


def read_messages(lines: IO[str]) -> None:
    for message in map(json.loads, lines):
        if message["edit"] or message["body"].get("flags", 0) & SUPPRESS_NOTIFICATIONS:
            continue
        rings.append(message["body"]["content"])
        print(rings[-1], flush=True)
        if critical := re.match(r"🔴 (host-\d+): pool", rings[-1]):
            messages.setdefault(critical[1], time.time())


def start_router(running: ExitStack, programs: Path, work: Path, discord: str) -> int:
    (work / "discord").write_text(discord)
    phone = {"webhook_url_file": f"{work}/discord", "allow_http_loopback": True}
    # At night a needless warning would be silent, and so not be counted.
    config = {"state_dir": f"{work}/router", "discord": {"phone": phone}, "timing": {"quiet_hours": "off"}}
    (work / "router.yaml").write_text(json.dumps(config))
    return start(running, programs / "gjallarhorn-router", "serve", "--config", work / "router.yaml")


def start_alertmanager(running: ExitStack, work: Path, router: int) -> int:
    receiver = http.server.HTTPServer(("127.0.0.1", 0), Receiver)
    threading.Thread(target=receiver.serve_forever, daemon=True).start()
    route = (TOP / "deploy/alertmanager/alertmanager.yml").read_text().partition("\nreceivers:")[0]
    urls = [{"url": f"http://127.0.0.1:{port}/v1/alertmanager"} for port in (router, receiver.server_port)]
    receivers = [{"name": "gjallarhorn", "webhook_configs": urls}, {"name": "mail-without-router"}]
    config = work / "alertmanager.yml"
    config.write_text(f"{route}\nreceivers: {json.dumps(receivers)}\n")
    return start(running, PEER, "alertmanager", f"--config.file={config}", f"--storage.path={work}/alerts", "--cluster.listen-address=")


def start_prometheus(running: ExitStack, work: Path, jobs: dict[str, dict[str, int]], alertmanager: int) -> int:
    def targets(job: str) -> list[object]:
        return [{"targets": [f"127.0.0.1:{port}"], "labels": {"instance": host}} for host, port in jobs[job].items()]

    config = {
        "global": {"scrape_interval": "15s", "evaluation_interval": "15s"},
        "rule_files": [f"{TOP}/rules/essential/*.yaml"],
        "alerting": {"alertmanagers": [{"static_configs": [{"targets": [f"127.0.0.1:{alertmanager}"]}]}]},
        "scrape_configs": [{"job_name": job, "static_configs": targets(job)} for job in jobs],
    }
    (work / "prometheus.yml").write_text(json.dumps(config))
    return start(running, PEER, "prometheus", f"--config.file={work}/prometheus.yml", f"--storage.tsdb.path={work}/series")


def first_samples(prometheus: int, selector: str, wanted: str) -> Times:
    """The time of each host's first sample with the wanted value."""
    query = urllib.parse.urlencode({"query": f"{selector}[1h]"})
    with urllib.request.urlopen(f"http://127.0.0.1:{prometheus}/api/v1/query?{query}", timeout=30) as response:
        found = json.load(response)["data"]["result"]
    samples = [(at, series["metric"]["instance"]) for series in found for at, value in series["values"] if value == wanted]
    return {host: at for at, host in sorted(samples, reverse=True)}


def report(faults: Times, stages: dict[str, Times]) -> str:
    def row(name: str, begin: Times, end: Times) -> str:
        seconds = [end[host] - begin[host] for host in HOSTS]
        return f"| {name} | {statistics.median(seconds):.1f} s | {min(seconds):.1f} to {max(seconds):.1f} s |"

    lines = [f"{measured()}. {len(HOSTS)} faults caused {len(rings)} messages with a sound.", ""]
    lines += ["| time until | median | range |", "|---|---|---|"]
    before = faults
    for stage, times in stages.items():
        lines.append(row(stage, before, times))
        before = times
    is_met = statistics.median(messages[host] - faults[host] for host in HOSTS) <= BUDGET
    lines.append(row(f"**all stages** (budget {BUDGET} s: {'met' if is_met else 'NOT MET'})", faults, messages))
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    main()
