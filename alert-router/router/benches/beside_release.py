#!/usr/bin/env python3
"""Durable webhooks of two programs in the same run: rate, answer times, CPU time and bytes written.

    beside_release.py OLD NEW [ROUNDS] [WEBHOOKS] [CONNECTIONS] [ALERTS]     default 7 20000 64 1

The programs take turns, each time with a new journal in a temporary folder (TMPDIR decides the disk; not a tmpfs). The webhooks are
those of webhooks.py. They are made beforehand, so that the sender leaves the cores to the router. CPU time and bytes are counted
until the program has ended, so work that it puts off counts too. Prints the medians as a table.
"""

import os
import re
import select
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from webhooks import body, cpu_seconds, free_port, resident_kib
from written import listens, wait_for, written

ROWS = {
    "rate": "webhooks a second",
    "p50": "answer, median, ms",
    "p99": "answer, p99, ms",
    "cpu": "CPU time of one, µs",
    "bytes": "written for one, bytes",
    "rss": "peak RSS, KiB",
}


def send(port: int, requests: list[bytes], connections: int) -> list[float]:
    """Sends each request once, one at a time on each connection, and returns how long each answer took."""
    poll, left, times = select.epoll(), iter(requests), list[float]()
    waiting: dict[int, tuple[socket.socket, float, bytes]] = {}

    def connect() -> socket.socket:
        peer = socket.create_connection(("127.0.0.1", port))
        poll.register(peer, select.EPOLLIN)
        return peer

    def ask(peer: socket.socket) -> None:
        if request := next(left, None):
            waiting[peer.fileno()] = (peer, time.perf_counter(), b"")
            peer.sendall(request)
        else:
            peer.close()

    for _ in range(connections):
        ask(connect())
    while waiting:
        for number, _ in poll.poll(60) or sys.exit("the program does not answer"):
            peer, began, answer = waiting.pop(number)
            answer += peer.recv(4096) or sys.exit("the program has closed a connection")
            if not answer.startswith(b"HTTP/1.1 200"[: len(answer)]):
                sys.exit(f"the program answers {answer!r}")
            if not answer.endswith(b"}"):
                waiting[number] = (peer, began, answer)
                continue
            times.append(time.perf_counter() - began)
            if b"connection: close" in answer:
                peer.close()
                peer = connect()
            ask(peer)
    return times


def run(program: str, requests: list[bytes], connections: int) -> dict[str, float]:
    with tempfile.TemporaryDirectory() as folder:
        port, config = free_port(), Path(folder) / "router.yaml"
        config.write_text(f'listen: ["127.0.0.1:{port}"]\nstate_dir: {folder}/state\ntiming: {{quiet_hours: off}}\n')
        running = subprocess.Popen([program, "--config", str(config), "--log.level", "error"])
        try:
            wait_for("the program", lambda: listens(port))
            time.sleep(0.5)
            cpu, before, began = cpu_seconds(running.pid), written(running.pid), time.perf_counter()
            times = sorted(send(port, requests, connections))
            took, rss = time.perf_counter() - began, resident_kib(running.pid, "VmHWM")
        finally:
            running.terminate()
            # Not reaped yet, so its counts are still there.
            os.waitid(os.P_PID, running.pid, os.WEXITED | os.WNOWAIT)
        cpu, after = cpu_seconds(running.pid) - cpu, written(running.pid)
        running.wait()
    count = len(times)
    return {
        "rate": count / took,
        "p50": times[count // 2] * 1e3,
        "p99": times[count * 99 // 100] * 1e3,
        "cpu": cpu / count * 1e6,
        "bytes": (after - before) / count,
        "rss": rss,
    }


def main(programs: list[str], rounds: int, webhooks: int, connections: int, alerts: int) -> None:
    head = b"POST /v1/alertmanager/bench HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n"
    requests = [head % len(content) + content for content in (body(number, alerts) for number in range(webhooks))]
    results: list[list[dict[str, float]]] = [[], []]
    for number in range(rounds):
        for index in (0, 1) if number % 2 else (1, 0):
            results[index].append(run(programs[index], requests, connections))
    print(
        f"{rounds} rounds of {webhooks:,} webhooks with {alerts} alerts each on {connections} connections, "
        f"{os.cpu_count()} cores, load {os.getloadavg()[0]:.1f}\n"
    )
    print("| | old | new | ratio | its range |\n|---|---|---|---|---|")
    for key, name in ROWS.items():
        old, new = ([result[key] for result in each] for each in results)
        ratios = [after / before for before, after in zip(old, new, strict=True)]
        medians = (re.sub(r"(?<=\d{3})\.\d$", "", f"{statistics.median(each):,.1f}") for each in (old, new))
        print(f"| {name} | {' | '.join(medians)} | {statistics.median(ratios):.2f} | {min(ratios):.2f} to {max(ratios):.2f} |")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(sys.argv[1:3], *([int(text) for text in sys.argv[3:]] + [7, 20000, 64, 1][len(sys.argv) - 3 :]))
