#!/usr/bin/env python3
"""Memory of the router and of Alertmanager in the same alert storm.

    beside_alertmanager.py PROGRAM     starts PROGRAM (gjallarhorn-router) and Debian's Alertmanager, which sends to it

Alertmanager gets 500 groups of 20 alerts in ten seconds, like from Prometheus, and sends them to the router. Prints one line of JSON:
resident memory before the storm and its peak until half a minute after it, in KiB.
"""
import json
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from webhooks import GROUPS, alert, free_port, resident_kib

PEER = Path(__file__).resolve().parents[3] / "tests/rig/peers/peer.sh"
ALERTS = 20
CONFIG = """
route: {{receiver: router, group_by: [alertname, instance], group_wait: 1s, group_interval: 5s}}
receivers: [{{name: router, webhook_configs: [{{url: 'http://127.0.0.1:{port}/v1/alertmanager'}}]}}]
"""


def request(url: str, body: object = None) -> str:
    data = None if body is None else json.dumps(body).encode()
    with urllib.request.urlopen(urllib.request.Request(url, data, {"Content-Type": "application/json"}), timeout=30) as response:
        return response.read().decode()


def wait_until(what: str, condition) -> None:
    for _ in range(600):
        try:
            if condition():
                return
        except OSError:
            pass
        time.sleep(0.2)
    raise SystemExit(f"{what}: timeout")


def send(port: int) -> None:
    for group in range(GROUPS):
        alerts = [alert(group, "firing", number) for number in range(ALERTS)]
        request(f"http://127.0.0.1:{port}/api/v2/alerts", [{name: one[name] for name in ("labels", "annotations")} for one in alerts])
        time.sleep(10 / GROUPS)


def bench(program: str) -> dict:
    with tempfile.TemporaryDirectory() as folder:
        router_port, port = free_port(), free_port()
        config, peer = Path(folder) / "router.yaml", Path(folder) / "alertmanager.yml"
        config.write_text(f'listen: ["127.0.0.1:{router_port}"]\nstate_dir: {folder}/state\ntiming: {{quiet_hours: off}}\n')
        peer.write_text(CONFIG.format(port=router_port))
        router = subprocess.Popen([program, "--config", str(config), "--log.level", "error"])
        alertmanager = subprocess.Popen(
            [PEER, "alertmanager", f"--config.file={peer}", f"--storage.path={folder}/data", "--cluster.listen-address=",
             f"--web.listen-address=127.0.0.1:{port}"], stderr=subprocess.DEVNULL)
        running = {"router": router, "alertmanager": alertmanager}
        try:
            wait_until("Alertmanager", lambda: "OK" in request(f"http://127.0.0.1:{port}/-/ready"))
            time.sleep(3)
            idle = {name: resident_kib(process.pid, "VmRSS") for name, process in running.items()}
            send(port)
            page = f"http://127.0.0.1:{router_port}/"
            wait_until("all groups at the router", lambda: f">{GROUPS} " in request(page).partition("<h1")[2].partition("</h1>")[0])
            time.sleep(30)
            peak = {name: resident_kib(process.pid, "VmHWM") for name, process in running.items()}
            return {"idle_kib": idle, "peak_kib": peak}
        finally:
            for process in running.values():
                process.terminate()
                process.wait(20)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(json.dumps(bench(sys.argv[1])))
