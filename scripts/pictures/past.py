"""Prints two invented weeks of the demo's house as OpenMetrics: which hosts answered, and how the disk of pi-4 filled up."""

import time

HOUR = 3600
DAY = 24 * HOUR
NOW = int(time.time())
HOSTS = ["odin", "pi-1", "pi-2", "pi-3", "pi-4", "pi-5"]
# Prometheus looks back five minutes for a sample.
AGES = range(14 * DAY, 0, -240)
# As in scripts/run/house/machines.py.
DISK = 'job="gjallarhorn-exporter",instance="pi-4",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"'
DISK_BYTES = 64 * 10**9


def ages(host: str) -> list[int]:
    """pi-4 was switched off for a night, and pi-5 is new."""
    first, last = {"pi-4": (4 * DAY, 4 * DAY + 9 * HOUR), "pi-5": (5 * DAY, 14 * DAY)}.get(host, (0, 0))
    return [age for age in AGES if not first <= age <= last]


def free_bytes(age: int) -> int:
    """Something began to write three days ago."""
    return min(30 * 10**9 + age * 2000, 4 * 10**8 + age * 116_000)


def main() -> None:
    series = {'ALERTS{alertname="Watchdog",alertstate="firing",rules="gjallarhorn",severity="info"}': dict.fromkeys(AGES, 1)}
    for host in HOSTS:
        series[f'up{{job="gjallarhorn-exporter",instance="{host}"}}'] = dict.fromkeys(ages(host), 1)
    series[f"host_filesystem_size_bytes{{{DISK}}}"] = dict.fromkeys(ages("pi-4"), DISK_BYTES)
    series[f"host_filesystem_avail_bytes{{{DISK}}}"] = {age: free_bytes(age) for age in ages("pi-4") if age > HOUR}
    for name, samples in series.items():
        for age, value in samples.items():
            print(name, value, NOW - age)
    print("# EOF")


if __name__ == "__main__":
    main()
