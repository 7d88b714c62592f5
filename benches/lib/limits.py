"""The limits that the unit and the chart ship, and a control group of the kernel that enforces them. Needs root."""

import os
import re
import resource
import time
from dataclasses import dataclass
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent.parent
CGROUPS = Path("/sys/fs/cgroup")
# The soft limit of a service whose unit has no LimitNOFILE= (systemd.exec(5)).
OPEN_FILES = 1024


@dataclass(frozen=True)
class Limits:
    """How the exporter is shipped. The chart has no limit of tasks."""

    name: str
    roles: str
    mebibytes: int
    tasks: int | None


def number(pattern: str, file: str) -> int:
    found = re.search(pattern, (TOP / file).read_text(), re.MULTILINE)
    assert found, f"{file} has no {pattern}"
    return int(found[1])


def of_unit() -> Limits:
    unit = "deploy/systemd/gjallarhorn-exporter.service"
    return Limits("unit", "backup,zfs,node", number(r"^MemoryMax=(\d+)M$", unit), number(r"^TasksMax=(\d+)$", unit))


def of_chart() -> Limits:
    memory = number(r"^backup:\n(?: .*\n)*? +limits: \{memory: (\d+)Mi\}", "deploy/helm/gjallarhorn/values.yaml")
    return Limits("chart", "backup", memory, None)


class Group:
    """A new control group, without swap. With cgroup v1 it is below the groups of this process."""

    def __init__(self, limits: Limits) -> None:
        name, size = f"gjallarhorn-bench-{os.getpid()}", str(limits.mebibytes << 20)
        self.version = 2 if (CGROUPS / "cgroup.controllers").exists() else 1
        if self.version == 2:
            self.memory = self.pids = CGROUPS / name
            settings = {"memory.max": size, "memory.swap.max": "0"}
        else:
            own = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text().splitlines())
            self.memory, self.pids = (CGROUPS / kind / own[kind].lstrip("/") / name for kind in ("memory", "pids"))
            settings = {"memory.limit_in_bytes": size, "memory.swappiness": "0"}
        for folder in {self.memory, self.pids}:
            folder.mkdir()
        for file, value in settings.items():
            (self.memory / file).write_text(value)
        self.limit_tasks(limits.tasks)

    def enter(self) -> None:
        """For the new process, before it runs its program."""
        for folder in {self.memory, self.pids}:
            (folder / "cgroup.procs").write_text("0")
        resource.setrlimit(resource.RLIMIT_NOFILE, (OPEN_FILES, OPEN_FILES))

    def limit_tasks(self, tasks: int | None) -> None:
        (self.pids / "pids.max").write_text("max" if tasks is None else str(tasks))

    def tasks(self) -> int:
        return int((self.pids / "pids.current").read_text())

    def most_tasks(self) -> int:
        """Needs Linux 6.1."""
        return int((self.pids / "pids.peak").read_text())

    def remove(self) -> None:
        end = time.monotonic() + 20
        while self.tasks() > 0 and time.monotonic() < end:
            time.sleep(0.1)
        for folder in {self.memory, self.pids}:
            folder.rmdir()
