"""A machine with backups of every kind, and the lines of the configuration that watch them."""

import base64
import gzip
import json
import os
import shutil
import socket
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent.parent
RESTIC = [str(TOP / "tests/rig/restic/restic.sh"), "trixie"]
FIXTURES = TOP / "exporters/backup/fixtures"
# Backups in a small target, and snapshots in a large repository.
FEW, MANY = 60, 3000


class Recorded(BaseHTTPRequestHandler):
    """Answers as S3, kopia and Kubernetes did in the recordings of the tests."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        path = self.path.partition("?")[0]
        name = path.rpartition("/")[2]
        files = (
            ["s3/minio-last-page.xml"]
            if path.startswith("/bucket")
            else [f"kopia/{name}.json", f"kubernetes/{name}.json", f"kubernetes/velero-{name}.json"]
        )
        found = [(FIXTURES / file).read_bytes() for file in files if (FIXTURES / file).exists()]
        # One CronJob of the recording is broken on purpose.
        body = found[0].replace(b"Mars/Olympus", b"UTC") if found else b'{"metadata": {}, "items": []}'
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, request: object, client_address: object) -> None:
        """A reload or the end of the exporter closes connections."""


class Machine:
    """The folder `root` is a recorded host with ZFS, with the backups below /srv."""

    def __init__(self, work: Path, program: Path) -> None:
        self.work, self.root, self.program = work, work / "root", program
        shutil.copytree(TOP / "exporters/node/fixtures/ubuntu", self.root, symlinks=True)
        shutil.copytree(TOP / "common/zfs/fixtures/2.3.9/snapshots", self.root, symlinks=True, dirs_exist_ok=True)
        self.environment = {**os.environ, "RESTIC_PASSWORD": "right", "RESTIC_CACHE_DIR": str(work / "cache")}
        server = Server(("127.0.0.1", 0), Recorded)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.server = f"http://127.0.0.1:{server.server_port}"
        self.silent = socket.create_server(("127.0.0.1", 0))
        self.write_secrets()
        self.make_repositories()
        (work / "dumps").mkdir()
        (work / "packed").mkdir()
        for dump in range(FEW):
            (work / "dumps" / str(dump)).write_text("dump")
            (work / "packed" / f"db-{dump}.sql.gz").write_bytes(gzip.compress(b"dump"))
            subprocess.run([program, "run", "--state-dir", work / "runs", "--target", "job", "--", "true"], check=True)

    def write_secrets(self) -> None:
        kubeconfig = {
            "current-context": "c",
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
            "clusters": [{"name": "c", "cluster": {"server": self.server}}],
            "users": [{"name": "c", "user": {"token": "t"}}],
        }
        keys = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "KOPIA_USERNAME", "KOPIA_PASSWORD"]
        for name, text in {
            "password": "right\n",
            "kubeconfig": json.dumps(kubeconfig),
            "credentials": "".join(f"{key}=bench\n" for key in keys),
        }.items():
            (self.work / name).write_text(text)
            (self.work / name).chmod(0o600)

    def make_repositories(self) -> None:
        """`restic rewrite` doubles the snapshots with each call. 3,000 backups would take an hour."""
        large = self.work / "large"
        restic = [*RESTIC, "--quiet", "--repo", str(large)]
        subprocess.run([*restic, "init"], env=self.environment, check=True)
        subprocess.run([*restic, "backup", "--host", "odin", str(self.work / "password")], env=self.environment, check=True)
        day = 0
        for wanted, folder in ((FEW, "small"), (MANY, "many")):
            while len(snapshots := os.listdir(large / "snapshots")) < wanted:
                day += 1
                date = time.strftime("%F %T", time.localtime(time.time() - day * 86400))
                subprocess.run(
                    [*restic, "rewrite", "--new-time", date, *snapshots[: wanted - len(snapshots)]],
                    env=self.environment,
                    check=True,
                    stdout=subprocess.DEVNULL,
                )
            shutil.copytree(large, self.work / folder)
        shutil.copytree(self.work / "small", self.work / "plain")
        # restic chooses a smaller key on a busy machine. This one is tried first, and takes the most memory that it ever chooses.
        key = {"kdf": "scrypt", "N": 32768, "r": 8, "p": 1, "salt": "c2FsdA==", "data": base64.b64encode(bytes(160)).decode()}
        for folder in ("small", "many"):
            (self.work / folder / "keys" / ("0" * 64)).write_text(json.dumps(key))

    def copy(self, original: str, number: int) -> str:
        """The path on the machine of a copy of a folder."""
        path = f"srv/{original}/{number}"
        if not (self.root / path).exists():
            shutil.copytree(self.work / original, self.root / path, copy_function=os.link)
        return f"/{path}"

    def restic(self, original: str, number: int) -> str:
        return f"{original}-{number}: {{restic: {{repository: {self.copy(original, number)}, password-file: {self.work}/password}}}}"

    def dumps(self, number: int) -> str:
        return f"dumps-{number}: {{files: {{newest-in: {self.copy('dumps', number)}}}}}"

    def job(self, number: int) -> str:
        runs = self.work / "runs/runs"
        if not (runs / f"job-{number}").exists():
            shutil.copytree(runs / "job", runs / f"job-{number}")
        return f"job-{number}: {{runs: {{}}}}"

    def mixed(self, count: int) -> list[str]:
        """Ten kinds of targets in turn."""
        credentials, kubeconfig = f"credentials-file: {self.work}/credentials", f"kubeconfig: {self.work}/kubeconfig"

        def ten(n: int) -> list[str]:
            return [
                self.restic("small", n),
                f"packed-{n}: {{files: {{newest-in: {self.copy('packed', n)}}}}}",
                self.dumps(n),
                f"marker-{n}: {{files: {{marker: {self.copy('dumps', n)}/0}}}}",
                self.job(n),
                f"zfs-{n}: {{zfs: {{dataset: tank/data}}}}",
                f"s3-{n}: {{s3: {{bucket: 's3:{self.server}/bucket{n}', prefix: daily/, {credentials}}}}}",
                f"kopia-{n}: {{kopia: {{server: '{self.server}', {credentials}}}}}",
                f"velero-{n}: {{velero: {{{kubeconfig}}}}}",
                f"cronjobs-{n}: {{cronjobs: {{selector: app=dump, {kubeconfig}}}}}",
            ]

        return [line for n in range(count // 10 + 1) for line in ten(n)][:count]

    def hanging(self, count: int) -> list[str]:
        """Repositories on a server that accepts connections and never answers. Their names come first."""
        server = f"rest:http://localhost:{self.silent.getsockname()[1]}"
        return [f"a-silent-{n}: {{restic: {{repository: '{server}/{n}/', password-file: {self.work}/password}}}}" for n in range(count)]
