#!/usr/bin/env python3
"""Bytes written to the disk for one small webhook: what an SD card's life is made of.

    written.py PROGRAM [WEBHOOKS] [SECONDS]     default 48 5

Starts PROGRAM on loopback with a journal in a temporary folder (TMPDIR decides the disk; not a tmpfs) and one Discord target
that takes everything. Hands in WEBHOOKS of one alert each, one every SECONDS, waits until each was delivered, ends the program
and prints one line of JSON. What is counted is `write_bytes` of /proc/PID/io: whole pages handed to the disk, the ledger and
SQLite's own checkpoints among them, without the file system's journal.
"""
import http.server
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from pathlib import Path


class Discord(http.server.BaseHTTPRequestHandler):
    """Takes every message and edit."""

    protocol_version = "HTTP/1.1"
    taken = 0

    def answer(self):
        Discord.taken += 1
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = json.dumps({"id": str(10**18 + Discord.taken), "channel_id": "1", "type": 0}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        limits = {"Bucket": "a1", "Limit": 5, "Remaining": 4, "Reset-After": 2.0, "Reset": time.time() + 2}
        for name, value in limits.items():
            self.send_header(f"X-RateLimit-{name}", str(value))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_PATCH = do_GET = answer

    def log_message(self, *_):
        pass


def webhook(number: int) -> bytes:
    labels = {"alertname": f"Written{number}", "instance": f"host-{number}", "severity": "warning", "job": "node"}
    summary = f"host-{number}: pool tank lost a disk, can lose 1 more. Replace it"
    alert = {
        "status": "firing", "labels": labels, "annotations": {"summary": summary}, "startsAt": "2026-01-01T00:00:00Z",
        "endsAt": "0001-01-01T00:00:00Z", "generatorURL": "http://prometheus:9090/graph", "fingerprint": f"{number * 7919:016x}",
    }
    return json.dumps({
        "version": "4", "groupKey": f"{{}}:{{alertname=\"Written{number}\"}}", "status": "firing", "receiver": "router",
        "groupLabels": {"alertname": f"Written{number}"}, "commonLabels": labels, "commonAnnotations": {"summary": summary},
        "externalURL": "http://alertmanager:9093", "truncatedAlerts": 0, "alerts": [alert],
    }).encode()


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def wait_for(what: str, found) -> None:
    ends = time.monotonic() + 60
    while not found():
        if time.monotonic() > ends:
            sys.exit(f"{what} never came")
        time.sleep(0.02)


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def written(pid: int) -> int:
    return int(re.search(r"^write_bytes: (\d+)", Path(f"/proc/{pid}/io").read_text(), re.M).group(1))


def bench(program: str, webhooks: int, seconds: float) -> dict:
    discord = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Discord)
    threading.Thread(target=discord.serve_forever, daemon=True).start()
    with tempfile.TemporaryDirectory() as folder:
        port, config, secret = free_port(), Path(folder) / "router.yaml", Path(folder) / "webhook"
        secret.write_text(f"http://127.0.0.1:{discord.server_port}/api/webhooks/1/token")
        config.write_text(
            f'listen: ["127.0.0.1:{port}"]\nstate_dir: {folder}/state\ntiming: {{settle: 0s, quiet_hours: off}}\npreview: false\n'
            f"discord: {{phone: {{webhook_url_file: {secret}, allow_http_loopback: true}}}}\n")
        running = subprocess.Popen([program, "--config", str(config), "--log.level", "warn"])
        try:
            wait_for("the program", lambda: listens(port))
            time.sleep(2)
            before = written(running.pid)
            for number in range(webhooks):
                began = time.monotonic()
                urllib.request.urlopen(f"http://127.0.0.1:{port}/v1/alertmanager", webhook(number), 20).close()
                wait_for("the message", lambda: Discord.taken > number)
                time.sleep(max(0, began + seconds - time.monotonic()))
            served = written(running.pid)
            files = {path.name: path.stat().st_size for path in sorted(Path(folder, "state").iterdir())}
        finally:
            running.terminate()
            # Not reaped yet, so its count is still there.
            os.waitid(os.P_PID, running.pid, os.WEXITED | os.WNOWAIT)
            ended = written(running.pid)
            running.wait(20)
        return {
            "webhooks": webhooks, "seconds_apart": seconds, "body_bytes": len(webhook(0)), "messages": Discord.taken,
            "kib_each": round((served - before) / webhooks / 1024, 1),
            "kib_each_with_the_end": round((ended - before) / webhooks / 1024, 1), "files": files,
        }


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    print(json.dumps(bench(sys.argv[1], *(int(text) for text in sys.argv[2:3] or ["48"]), float((sys.argv[3:4] or ["5"])[0]))))
