#!/usr/bin/env -S python3 -B
"""The machines of rules/tests/defaults.txt, made from those of `make run HOUSE=1`. Run it in a network namespace of its own.

serve_pages.py FOLDER EXPORTER RESTIC CONFIGURATION [MOUNT...]

It writes the page of each machine to FOLDER/pages. CONFIGURATION is that of the installation, as JSON. With MOUNTs, the exporter sees
only these folders of a machine, as in a pod.
"""

import contextlib
import itertools
import json
import os
import shutil
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

# The module `machines` that is wanted here is the one of the demo.
sys.path.insert(0, str(Path(__file__).resolve().parents[4] / "scripts/run/house"))

import disks
import machines
import pools
import services
from files import CHECKOUT, write_lines

FOLDER, EXPORTER, RESTIC = map(Path, sys.argv[1:4])
CONFIGURATION = json.loads(sys.argv[4])
MOUNTS = sys.argv[5:]

TIMEOUT = 180
HERE = "127.0.0.1"
PORTS = itertools.count(19200)
UPS = f"rack@{HERE}:{services.UPS_PORT}"
# Nothing listens there.
CLOSED = f"{HERE}:19081"
FAN = "sys/devices/platform/cooling_fan/hwmon/hwmon2"


class ErrorPage(services.Website):
    """The front page leads to one that fails."""

    def do_GET(self) -> None:
        self.send_response(302 if self.path == "/" else 500)
        self.send_header("Location", "/error")
        self.end_headers()


def made(name: str, machine: machines.Machine, files: dict[str, str]) -> Path:
    machines.create(FOLDER / name, machine, 1)
    root = FOLDER / name / machine.name
    write_lines(root, files)
    return root


def server(name: str, files: dict[str, str] | None = None, pool: str = "healthy") -> Path:
    root = made(name, machines.ODIN, files or {})
    pools.create(root)
    pools.show(root, pool)
    return root


def pi(name: str, files: dict[str, str] | None = None) -> Path:
    return made(name, machines.MACHINES[1], files or {})


def recorded(name: str, recording: str) -> Path:
    source, root = CHECKOUT / recording, FOLDER / name / "recorded"
    if source.is_dir():
        shutil.copytree(source, root, symlinks=True)
    else:
        subprocess.run([sys.executable, CHECKOUT / "benches/lib/tree.py", source, root], check=True)
    return root


def as_mounted(root: Path) -> Path:
    """What the pod has of a machine."""
    if not MOUNTS:
        return root
    view = root.with_name("pod")
    for mount in MOUNTS:
        source = root if mount == "rootfs" else root / mount
        if source.is_dir():
            shutil.copytree(source, view / mount, symlinks=True)
    return view


def print_page(root: Path, named: dict[str, object] | None = None, until: str = "") -> None:
    """`named` has the things that only the owner knows. The page is taken when the exporter is ready, and has the text `until`."""
    folder, address = root.parent, f"{HERE}:{next(PORTS)}"
    (folder / "exporter.yaml").write_text(json.dumps(CONFIGURATION | (named or {})))
    # The chart has another pod for backup targets.
    seen = root if "backup" in (named or {}) else as_mounted(root)
    hostname = root / "etc/hostname"
    environment = {"NODE_NAME": hostname.read_text().strip() if hostname.exists() else "odin"} if MOUNTS else {}
    flags: list[str | Path] = [
        "--config",
        folder / "exporter.yaml",
        "--root",
        seen,
        "--state-dir",
        folder / "state",
        "--web.listen-address",
        address,
    ]

    with subprocess.Popen([EXPORTER, "serve", "--log.level=error", *flags], env=environment) as exporter:
        try:
            (FOLDER / "pages" / folder.name).write_text(scrape(address, until))
        finally:
            exporter.kill()


def scrape(address: str, until: str) -> str:
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    deadline = time.monotonic() + TIMEOUT
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            direct.open(f"http://{address}/-/ready", timeout=TIMEOUT).close()
            page: str = direct.open(f"http://{address}/metrics", timeout=TIMEOUT).read().decode()
            if until in page:
                return page
        time.sleep(0.5)
    raise TimeoutError(f"{address} has no page with `{until}`")


def change_disk(root: Path, change: Callable[[dict[str, Any]], None]) -> None:
    """Changes what smartctl has said of the first disk."""
    file = root / "var/lib/gjallarhorn-smart/disks.json"
    readings = json.loads(file.read_text())
    output = json.loads(readings["disks"][0]["output"])
    change(output)
    readings["disks"][0]["output"] = json.dumps(output)
    file.write_text(json.dumps(readings))


def servers() -> None:
    print_page(server("server"))

    faults = {
        "sys/devices/system/edac/mc/mc0/ue_count": "3",
        "sys/devices/platform/coretemp.0/hwmon/hwmon0/temp1_crit": "100000",
        "sys/fs/ext4/nvme0n1p2/errors_count": "3",
        "sys/fs/ext4/nvme0n1p2/last_error_time": f"{time.time():.0f}",
        "proc/meminfo": "MemTotal: 1000000 kB\nMemAvailable: 20000 kB",
        "sys/block/md0/md/degraded": "1",
        "proc/uptime": "100.00 100.00",
        "etc/fstab": "/dev/nvme0n1p2 / ext4 defaults 0 1\n/dev/sdx1 /srv ext4 defaults 0 2",
    }
    root = server("sick-server", faults)
    device = root.stat().st_dev
    write_lines(root, {"sys/class/block/nvme0n1p2/dev": f"{os.major(device)}:{os.minor(device)}"})
    # With the cache of ZFS, it would have enough memory.
    shutil.rmtree(root / "proc/spl")
    machines.write_temperature(root, 99)
    disks.damage(root, 40)
    change_disk(root, lambda output: output.update(smart_status={"passed": False}, temperature={"current": 68}))
    print_page(root)

    for state in ["suspended", "exhausted", "disk-gone", "data-errors", "full"]:
        print_page(recorded(f"pool-{state}", f"common/zfs/fixtures/2.3.9/{state}"))


def sick_pi() -> None:
    faults = {
        f"{FAN}/fan1_input": "0",
        f"{FAN}/pwm1": "255",
        "sys/devices/platform/soc/soc:rpi_rtc/rtc/rtc0/battery_voltage": "2100000",
    }
    root = pi("sick-pi", faults)
    machines.write_temperature(root, 86)
    machines.weaken_power(root)
    print_page(root, until='rpi_fan_stalled{fan="pwmfan"} 1')


def nodes() -> None:
    print_page(pi("pi"))
    print_page(recorded("node", "exporters/node/fixtures/microk8s-clean"))
    print_page(recorded("renamed-node", "exporters/node/fixtures/names-disagree"))

    # The pages of the role quorum are stored ones. This shows that it starts by itself. In the chart it has a pod of its own.
    if not MOUNTS:
        root = recorded("voter", "exporters/node/fixtures/microk8s-clean")
        member = f"Address: {HERE}:19001\nID: 1\nRole: 0"
        write_lines(root / "var/snap/microk8s/current", {"var/lock/ha-cluster": "", "var/kubernetes/backend/info.yaml": member})
        print_page(root, until='gjallarhorn_role_active{role="quorum"} 1')

    root = recorded("node-with-swap", "exporters/node/fixtures/pios-bookworm")
    shutil.copytree(machines.NODE / "var", root / "var", symlinks=True, dirs_exist_ok=True)
    print_page(root)


def house() -> None:
    """The role probes only the addresses that it is given here."""
    for name, status in [("ups-bypass", "OL BYPASS RB"), ("ups-empty", "OB LB")]:
        services.VARIABLES["ups.status"] = status
        print_page(pi(name), {"house": {"ups": [UPS]}})

    websites = [f"http://{HERE}:{services.WEB_PORT}/", f"tcp://{CLOSED}"]
    print_page(pi("house"), {"house": {"ups": [f"rack@{CLOSED}"], "websites": websites}})
    print_page(pi("network"), {"house": {"network": {"gateway": HERE, "internet": [HERE], "dns": [HERE]}}})


def backups() -> None:
    root = server("backups", {"srv/dumps/today.dump": "data", "srv/password": "demo"})
    password = root / "srv/password"
    password.chmod(0o600)
    restic: list[str | Path] = [RESTIC, "--quiet", "--no-cache", "--repo", root / "srv/restic", "--password-file", password]
    subprocess.run([*restic, "init"], check=True)
    subprocess.run([*restic, "backup", root / "srv/dumps"], check=True)
    targets = {
        "documents": {"restic": {"repository": "/srv/restic", "password-file": str(password)}, "every": "24h"},
        "databases": {"files": {"newest-in": "/srv/dumps"}, "every": "24h"},
        "photos": {"runs": {}, "every": "24h"},
        "cluster": {"velero": {}},
    }
    print_page(root, {"backup": {"targets": targets}})


def main() -> None:
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    for port, handler in [(services.UPS_PORT, services.Ups), (services.WEB_PORT, ErrorPage)]:
        threading.Thread(target=services.Server((HERE, port), handler).serve_forever, daemon=True).start()
    (FOLDER / "pages").mkdir()

    # A fan counts as stalled after a minute, in which the others are made.
    with ThreadPoolExecutor() as pool:
        slow = pool.submit(sick_pi)
        servers()
        nodes()
        house()
        backups()
        slow.result()


if __name__ == "__main__":
    main()
