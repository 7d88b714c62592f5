#!/usr/bin/env python3
"""What the router costs as it grows: CPU per webhook by the number of open groups, and memory after many ended alerts.

    growth.py PROGRAM [ENDED_ALERTS]     default 300000

Starts PROGRAM on loopback with the preview as its only target. With 500 and with 4,000 groups open, 2,000 webhooks change
one group after the other. Then groups of 100 alerts begin and end until ENDED_ALERTS have. Prints one line of JSON.
"""
import asyncio
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from webhooks import alert, connected, cpu_seconds, free_port, resident_kib

CHANGES = 2000
PER_GROUP = 100


def body(group: int, state: str, numbers) -> bytes:
    content = {"version": "4", "groupKey": f"{{}}:{group}", "status": state}
    return json.dumps(content | {"alerts": [alert(group, state, number) for number in numbers]}).encode()


async def post(connection, content: bytes) -> None:
    reader, writer = connection
    writer.write(b"POST /v1/alertmanager/bench HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n" % len(content) + content)
    head = (await reader.readuntil(b"\r\n\r\n")).lower()
    length = int(head.split(b"content-length: ")[1].split(b"\r\n")[0])
    await reader.readexactly(length)
    if b" 200 " not in head.split(b"\r\n")[0]:
        sys.exit(f"refused: {head!r}")


async def bench(program: str, ended: int) -> dict:
    with tempfile.TemporaryDirectory() as folder:
        port, config = free_port(), Path(folder) / "router.yaml"
        config.write_text(
            f'listen: ["127.0.0.1:{port}"]\nstate_dir: {folder}/state\ntiming: {{quiet_hours: off}}\nendpoint: {{max_body: 64MiB}}\n')
        running = subprocess.Popen([program, "--config", str(config), "--log.level", "error"])
        try:
            result, opened = {}, 0
            for groups in (500, 4000):
                connection = await connected(port)
                for group in range(opened, groups):
                    await post(connection, body(group, "firing", [0]))
                opened = groups
                await asyncio.sleep(3)
                before = cpu_seconds(running.pid)
                for number in range(CHANGES):
                    group = number * 7 % groups
                    await post(connection, body(group, "firing", [0, 1 + number // groups]))
                result[f"cpu_ms_with_{groups}_groups"] = round((cpu_seconds(running.pid) - before) * 1000 / CHANGES, 3)
            for group in range(groups):
                await post(connection, body(group, "resolved", range(6)))
            result["rss_kib_before"] = resident_kib(running.pid, "VmRSS")
            for number in range(ended // PER_GROUP):
                for state in ("firing", "resolved"):
                    await post(connection, body(10_000 + number, state, range(PER_GROUP)))
            await asyncio.sleep(5)
            result["rss_kib_after"] = resident_kib(running.pid, "VmRSS")
            return result | {"ended_alerts": ended, "peak_rss_kib": resident_kib(running.pid, "VmHWM"), "load": os.getloadavg()[0]}
        finally:
            running.terminate()
            running.wait(20)


if __name__ == "__main__":
    if not 2 <= len(sys.argv) <= 3:
        sys.exit(__doc__)
    print(json.dumps(asyncio.run(bench(sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 300_000))))
