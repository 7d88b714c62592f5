"""Tests addresses.py with the real helm, skopeo and curl, against a registry and a web server on loopback."""

import hashlib
import json
import os
import re
import subprocess
import sys
import threading
import unittest
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.request import ProxyHandler, Request, build_opener

ROOT = Path(__file__).resolve().parent.parent
# addresses.py takes 127.0.0.1 for the reader's own machine.
HOST = "127.0.0.2"
OCI = "application/vnd.oci.image"
RELEASE = """
kind: HelmRepository
metadata: {name: maker}
spec: {url: "%s"}
---
kind: HelmRelease
spec:
  chart: {spec: {chart: app, version: %s, sourceRef: {name: maker}}}
  valuesFrom: [{kind: ConfigMap, name: more}]
  values: {hook: "%s"}
"""
POD = """
kind: Pod
spec:
  containers:
    - image: {{ .Values.hook | quote }}
      env:
        - name: HELPER_IMAGE
          value: {{ .Values.helper }}
"""


def output(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def write(folder: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


class QuietFiles(SimpleHTTPRequestHandler):
    def log_message(self, format: str, *args: object) -> None:
        pass


class Addresses(unittest.TestCase):
    def setUp(self) -> None:
        folder = TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)
        self.helm = Path(output(ROOT / "tests/rig/peers/conda.sh", "which", "helm"))
        self.start_registry()
        self.start_web_server()
        self.both = f"{self.registry}/app:both"
        self.upload("index", {"schemaVersion": 2, "manifests": [self.push("amd64"), self.push("arm64")]}, "both")

    def start_registry(self) -> None:
        program = Path(output(ROOT / "tests/rig/peers/debian.sh", "docker-registry"), "usr/bin/docker-registry")
        config = {"version": "0.1", "storage": {"inmemory": {}}, "http": {"addr": f"{HOST}:0"}, "log": {"accesslog": {"disabled": True}}}
        write(self.home, {"registry.yaml": json.dumps(config)})
        registry = subprocess.Popen([program, "serve", self.home / "registry.yaml"], stderr=subprocess.PIPE, text=True)
        self.addCleanup(registry.communicate)
        self.addCleanup(registry.kill)
        deadline = threading.Timer(60, registry.kill)
        deadline.start()
        self.addCleanup(deadline.cancel)
        assert registry.stderr
        self.registry = next(found[1] for line in registry.stderr if (found := re.search(r"listening on ([\d.:]+)", line)))
        write(self.home, {".config/containers/registries.conf": f'[[registry]]\nlocation = "{self.registry}"\ninsecure = true\n'})

    def start_web_server(self) -> None:
        files = self.home / "web"
        write(files, {"tool-amd64": "", "tool-arm64": "", "old-amd64": "", "dists/stable/InRelease": ""})
        write(self.home / "app", {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}", "templates/pod.yaml": POD})
        output(self.helm, "package", self.home / "app", "--destination", files)
        output(self.helm, "repo", "index", files)
        server = ThreadingHTTPServer((HOST, 0), partial(QuietFiles, directory=files))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        self.web = f"http://{HOST}:{server.server_port}"

    def upload(self, kind: str, content: dict[str, object], tag: str = "") -> dict[str, object]:
        """Stores a manifest under its tag, or else a blob. Returns its descriptor."""
        data, send, base = json.dumps(content).encode(), build_opener(ProxyHandler({})).open, f"http://{self.registry}/v2/app"
        digest, media_type = f"sha256:{hashlib.sha256(data).hexdigest()}", f"{OCI}.{kind}.v1+json"
        url = f"{base}/manifests/{tag}"
        if not tag:
            with send(f"{base}/blobs/uploads/", b"", 30) as answer:
                url = f"{answer.headers['Location']}&digest={digest}"
        send(Request(url, data, {"Content-Type": media_type}, method="PUT"), timeout=30).close()
        return {"mediaType": media_type, "digest": digest, "size": len(data)}

    def push(self, architecture: str) -> dict[str, object]:
        platform = {"os": "linux", "architecture": architecture}
        manifest = {"schemaVersion": 2, "config": self.upload("config", {**platform}), "layers": []}
        return self.upload("manifest", manifest, architecture) | {"platform": platform}

    def part(self, name: str, *, url: str = "", version: str = "1.0.0", hook: str = "", helper: str = "") -> dict[str, str]:
        return {
            f"deploy/{name}/release.yaml": RELEASE % (url or self.web, version, hook or self.both),
            f"deploy/{name}/kustomization.yaml": "configMapGenerator: [{name: more, files: [values.yaml=more.yaml]}]",
            f"deploy/{name}/more.yaml": f"helper: {helper or self.both}",
        }

    def check(self, files: dict[str, str]) -> subprocess.CompletedProcess[str]:
        write(self.home / "checkout", files)
        environment = {"HOME": str(self.home), "PATH": f"{self.helm.parent}:{os.environ['PATH']}"}
        command = [sys.executable, str(ROOT / "scripts/addresses.py"), str(self.home / "checkout")]
        return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=300)

    def test_good_addresses_pass(self) -> None:
        page = f"""
            curl -L {self.web}/tool-$(dpkg --print-architecture) | tar -x
            curl {self.web}/OWNER/tool
            echo 'deb [signed-by=key] {self.web} stable main'
            helm upgrade mine app --repo {self.web} --version VERSION
            image: the word in a sentence
        """
        done = self.check(self.part("good") | {"docs/page.md": page})
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        opened = [f"deploy/good/release.yaml: {self.web} app 1.0.0{rest}" for rest in ["", f": {self.both}"]]
        opened += [f"docs/page.md: {self.web}{rest}" for rest in ["/tool-amd64", "/tool-arm64", "/dists/stable/InRelease", " app"]]
        self.assertEqual(done.stdout.splitlines(), opened)

    def test_each_bad_address_is_named_with_its_file(self) -> None:
        gone, amd64, arm64 = (f"{self.registry}/app:{tag}" for tag in ["gone", "amd64", "arm64"])
        files = self.part("good") | self.part("helper", helper=gone) | self.part("hook", hook=amd64)
        files |= self.part("moved", url=f"{self.web}/moved") | self.part("version", version="2.0.0")
        files["deploy/job.yaml"] = f"containers: [{{name: job, image: {arm64}}}]"
        files["docs/page.md"] = f"wget {self.web}/old-$arch\nhelm install mine app --repo {self.web} \\\n  --version 3.0.0"
        expected = [
            f"deploy/helper/release.yaml: {self.web} app 1.0.0: {gone}: .*manifest unknown",
            f"deploy/hook/release.yaml: {self.web} app 1.0.0: {amd64}: there is no image for arm64",
            f"deploy/job.yaml: {arm64}: there is no image for amd64",
            f"deploy/moved/release.yaml: {self.web}/moved app 1.0.0: .*404",
            f"deploy/version/release.yaml: {self.web} app 2.0.0: .*not found",
            f"docs/page.md: {self.web}/old-arm64: .*404",
            f"docs/page.md: {self.web} app 3.0.0: .*not found",
        ]
        done = self.check(files)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "^" + "".join(f"FAILED {line}.*\n" for line in expected) + "$")


class Checkout(unittest.TestCase):
    def test_the_chart_of_each_repository_is_found(self) -> None:
        listed = output(sys.executable, ROOT / "scripts/addresses.py", "--list")
        parts = "".join(file.read_text() for file in ROOT.glob("deploy/cluster/parts/*/*.yaml"))
        urls = re.findall(r'kind: HelmRepository\n.*\nspec: {url: "(.*?)"', parts)
        self.assertTrue(urls)
        self.assertEqual([url for url in urls if f": {url} " not in listed], [])


if __name__ == "__main__":
    unittest.main()
