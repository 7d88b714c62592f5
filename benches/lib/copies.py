"""Serves the metrics of the recorded house of `make run HOUSE=1`, and of any number of copies of it."""

import re
import subprocess
import threading
import time
import urllib.request
from contextlib import ExitStack
from functools import lru_cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from os import environ
from pathlib import Path
from typing import Any

TOP = Path(__file__).resolve().parents[2]
# Loopback addresses that `make run` does not use.
NETWORK = "127.0.7"
HOSTS = {"odin": f"{NETWORK}.1"} | {f"pi-{number}": f"{NETWORK}.1{number}" for number in range(1, 6)}


@lru_cache(maxsize=2 * len(HOSTS))
def page(host: str, _second: int) -> str:
    with urllib.request.urlopen(f"http://{HOSTS[host]}:19134/metrics", timeout=30) as response:
        return str(response.read().decode())


class Copies(BaseHTTPRequestHandler):
    """`/3/odin` is the page of odin in the third copy, whose hosts and cluster have names of their own."""

    def do_GET(self) -> None:
        _, copy, host = self.path.split("/")
        text = re.sub(r"\b(odin|pi-\d)\b", rf"h{copy}-\1", page(host, int(time.time())))
        text = re.sub(r'\b(cluster|fingerprint|machine_id_hash|serial|guid)="(?!")', rf'\1="{copy}', text)
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_: Any) -> None:
        """Thousands of scrapes would hide the result."""


def start(running: ExitStack, programs: Path, folder: Path) -> int:
    """Starts the house, and returns the port of its copies."""
    settings = {"HOUSE": "1", "RUN_NETWORK": NETWORK, "RUN_FOLDER": str(folder), "GJALLARHORN_PROGRAMS": str(programs)}
    command = subprocess.Popen(
        [TOP / "scripts/run.sh"], env=environ | settings, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    )
    house = running.enter_context(command)
    running.callback(house.terminate)
    if not any("A recorded house" in line for line in house.stdout or []):
        raise SystemExit("the house does not start: see `make run HOUSE=1`")

    server = running.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Copies))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    running.callback(server.shutdown)
    return server.server_port


def scrape_job(port: int, hosts: int) -> dict[str, Any]:
    """The job of a Prometheus for this number of hosts."""
    targets = [
        {"targets": [f"127.0.0.1:{port}"], "labels": {"instance": f"h{copy}-{host}", "__metrics_path__": f"/{copy}/{host}"}}
        for copy in range(hosts // len(HOSTS))
        for host in HOSTS
    ]
    return {"job_name": "gjallarhorn-exporter", "static_configs": targets}
