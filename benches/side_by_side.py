"""Measures a program on this machine, for the benches that compare the exporter with another program.

`measure` starts the program, and takes the resident memory before and after the scrapes, and the CPU time of all threads and children
during the scrapes on one connection. On a busy machine only the ratios between two programs are reliable.
"""
import http.client
import statistics
import subprocess
import tempfile
import time

from lib.procs import cpu_ns, get, memory, series, status, wait_until_ready


def measure(program: list[str], scrapes: int) -> dict:
    port = free_port()
    with tempfile.TemporaryDirectory() as state:
        more = ["--state-dir", state] if "serve" in program else []
        child = subprocess.Popen([*program, *more, f"--web.listen-address=127.0.0.1:{port}"], stderr=subprocess.DEVNULL)
        try:
            wait_until_ready(port)
            time.sleep(2)  # until the start and the first polls have finished
            page = get(http.client.HTTPConnection("127.0.0.1", port, timeout=10))
            taken = {**memory(child.pid), "series": series(page), "bytes": len(page)}
            taken["cpu_us"] = scrape(child.pid, port, scrapes)
            taken["after_kib"] = status(child.pid, "VmRSS")
            return taken
        finally:
            child.terminate()
            child.wait(timeout=10)


def free_port() -> int:
    import socket
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        return taken.getsockname()[1]


def scrape(pid: int, port: int, scrapes: int) -> float:
    """CPU microseconds for a scrape, of all threads and children."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
    for _ in range(20):
        get(connection)
    before = cpu_ns(pid)
    for _ in range(scrapes):
        get(connection)
    return round((cpu_ns(pid) - before) / scrapes / 1000, 1)


def medians(taken: list[dict]) -> dict:
    return {key: statistics.median(sample[key] for sample in taken) for key in taken[0]}


def verdict(ratio: float | None, budget: float | None) -> str:
    if budget is None or ratio is None:
        return ""
    return f"≤ {budget}: {'met' if ratio <= budget else 'NOT MET'}"
