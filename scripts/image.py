#!/usr/bin/env python3
"""Packs the static programs in dist/ as OCI images, dist/PROGRAM_VERSION.oci.tar, without a container daemon.

    scripts/image.py [ARCHITECTURE...]

Each image has an index for all architectures (amd64 and arm64), and nothing in it but the program, its state folder and the time
zones of this machine. It runs as the user 65534. The same sources and time zones give the same bytes. scripts/push.sh publishes them.
"""
import gzip
import hashlib
import io
import json
import os
import subprocess
import sys
import tarfile
import zoneinfo
from datetime import datetime, timezone
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
TARGETS = {"amd64": "x86_64-unknown-linux-musl", "arm64": "aarch64-unknown-linux-musl"}
NOBODY = 65534
SOURCE = os.environ.get("GJALLARHORN_HOME")
# Description, port, state folder, and arguments.
PROGRAMS = {
    "gjallarhorn-exporter": ("Prometheus exporter for ZFS, Raspberry Pi, MicroK8s and backups", 19134, "var/lib/gjallarhorn", ["serve"]),
    "gjallarhorn-router": ("Alert router from Alertmanager to Discord, mail and other services", 19193, "var/lib/gjallarhorn-router",
                           ["serve", "--web.listen-address=:19193"]),
}
# As in the values of the Helm chart.
REGISTRY = "localhost/gjallarhorn"
# The chart puts these into its pods, so that a rebuilt image with the same tag restarts them.
CHECKSUMS = TOP / "deploy/helm/gjallarhorn/files/checksums"
MANIFEST = "application/vnd.oci.image.manifest.v1+json"
INDEX = "application/vnd.oci.image.index.v1+json"


def output(*command: str) -> str:
    return subprocess.run(command, cwd=TOP, check=True, capture_output=True, text=True).stdout.strip()


class Image:
    """The blobs of one image, by their digest."""

    def __init__(self, time: int) -> None:
        self.time = time
        self.files: dict[str, bytes] = {}

    def blob(self, content: bytes, media_type: str) -> dict:
        digest = hashlib.sha256(content).hexdigest()
        self.files[f"blobs/sha256/{digest}"] = content
        return {"mediaType": media_type, "digest": f"sha256:{digest}", "size": len(content)}

    def json(self, value: dict, media_type: str) -> dict:
        return self.blob(json.dumps(value, sort_keys=True, separators=(",", ":")).encode(), media_type)

    def tar(self, entries: list[tuple[str, int, int, bytes | None]]) -> bytes:
        """A tar archive of files and folders (without content): name, mode, owner."""
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w", format=tarfile.USTAR_FORMAT) as tar:
            for name, mode, owner, content in entries:
                info = tarfile.TarInfo(name)
                info.mode, info.mtime, info.uid, info.gid = mode, self.time, owner, owner
                info.type = tarfile.DIRTYPE if content is None else tarfile.REGTYPE
                info.size = len(content or b"")
                tar.addfile(info, io.BytesIO(content or b""))
        return packed.getvalue()


def time_zones() -> list[tuple[str, int, int, bytes | None]]:
    """Quiet hours and the schedules of backups name a time zone."""
    files = [Path("usr/share/zoneinfo", name) for name in sorted(zoneinfo.available_timezones() - {"localtime"})]
    files = [file for file in files if ("/" / file).is_file()]
    if not files:
        sys.exit("image.py: this machine has no time zones. Run: apt-get install tzdata")
    folders = sorted({folder for file in files for folder in file.parents[:-1]})
    return [(str(folder), 0o755, 0, None) for folder in folders] + [(str(file), 0o644, 0, ("/" / file).read_bytes()) for file in files]


def platform(image: Image, program: str, architecture: str, version: str) -> dict:
    about, port, state, arguments = PROGRAMS[program]
    binary = (TOP / "dist" / TARGETS[architecture] / program).read_bytes()
    folders = [("/".join(state.split("/")[:depth]), 0o755, 0, None) for depth in (1, 2)]
    layer = image.tar([(program, 0o755, 0, binary), *folders, (state, 0o700, NOBODY, None), *time_zones()])
    created = datetime.fromtimestamp(image.time, timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
    labels = {"title": program, "description": about, "version": version, "source": SOURCE, "licenses": "MIT OR Apache-2.0",
              "revision": os.environ.get("GJALLARHORN_COMMIT") or output("git", "rev-parse", "HEAD")}
    config = image.json({
        "architecture": architecture, "os": "linux", "created": created,
        "config": {"User": f"{NOBODY}:{NOBODY}", "Entrypoint": [f"/{program}"], "Cmd": arguments, "WorkingDir": "/",
                   "ExposedPorts": {f"{port}/tcp": {}}, "Volumes": {f"/{state}": {}},
                   "Labels": {f"org.opencontainers.image.{key}": value for key, value in labels.items() if value}},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"]},
        "history": [{"created": created, "created_by": "scripts/image.py"}],
    }, "application/vnd.oci.image.config.v1+json")
    packed = image.blob(gzip.compress(layer, 9, mtime=0), "application/vnd.oci.image.layer.v1.tar+gzip")
    manifest = image.json({"schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": [packed]}, MANIFEST)
    return manifest | {"platform": {"architecture": architecture, "os": "linux"}}


def for_docker(image: Image, manifests: list[dict], name: str) -> bytes:
    """Docker's classic image store reads only `manifest.json`, and a name has one architecture there. The first gets the plain name."""
    def path(blob: dict) -> str:
        return "blobs/" + blob["digest"].replace(":", "/")

    entries: list[dict] = []
    for listed in manifests:
        manifest = json.loads(image.files[path(listed)])
        names = [f"{name}-{listed['platform']['architecture']}", *([] if entries else [name])]
        entries.append({"Config": path(manifest["config"]), "RepoTags": names, "Layers": [path(layer) for layer in manifest["layers"]]})
    return json.dumps(entries).encode()


def write(program: str, architectures: list[str], version: str, time: int) -> None:
    image = Image(time)
    manifests = [platform(image, program, architecture, version) for architecture in architectures]
    index = image.json({"schemaVersion": 2, "mediaType": INDEX, "manifests": manifests}, INDEX)
    # containerd, and so `microk8s images import`, takes the name of an image from its own annotation.
    index["annotations"] = {"org.opencontainers.image.ref.name": version, "io.containerd.image.name": f"{REGISTRY}/{program}:{version}"}
    image.files["index.json"] = json.dumps({"schemaVersion": 2, "mediaType": INDEX, "manifests": [index]}).encode()
    image.files["manifest.json"] = for_docker(image, manifests, f"{REGISTRY}/{program}:{version}")
    image.files["oci-layout"] = b'{"imageLayoutVersion": "1.0.0"}'
    path = TOP / "dist" / f"{program}_{version}.oci.tar"
    path.write_bytes(image.tar([(name, 0o644, 0, content) for name, content in sorted(image.files.items())]))
    CHECKSUMS.mkdir(exist_ok=True)
    (CHECKSUMS / program).write_text(f"{index['digest']}\n")
    print(f"{str(path.relative_to(TOP)):50} {path.stat().st_size:10} bytes")


def main() -> None:
    version = next(line.split('"')[1] for line in (TOP / "Cargo.toml").read_text().splitlines() if line.startswith("version = "))
    time = int(os.environ.get("SOURCE_DATE_EPOCH") or output("git", "log", "-1", "--format=%ct"))
    for program in PROGRAMS:
        write(program, sys.argv[1:] or list(TARGETS), version, time)


if __name__ == "__main__":
    main()
