"""Takes the pages of metrics from a real Kubernetes node, and serves them on loopback."""

import json
import re
import subprocess
import threading
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from lib.stack_chart import PEERS, TOP

NODE = TOP / "tests/rig/kubernetes/node.sh"
PODS = 15
# The lines of each page, by job and path.
Pages = dict[tuple[str, str], list[str]]

# cAdvisor finds a container some seconds after its start.
START_PODS = f"""kubectl create --filename - && kubectl rollout status deployment app &&
until [ "$(kubectl get --raw /api/v1/nodes/odin/proxy/metrics/cadvisor | grep -c '^container_memory_rss.container="app"')" = {PODS} ]
do sleep 1; done"""
NODE_EXPORTER = """"$0" node_exporter --web.listen-address=127.0.0.1:9100 >/dev/null 2>&1 &
until busybox wget -qO- http://127.0.0.1:9100/metrics 2>/dev/null; do sleep 0.2; done; kill $!"""


def record(folder: Path) -> Pages:
    """The pages of a node of MicroK8s, where the API server and the kubelet are one process and serve the series of both."""

    def run(*command: str, text: str = "") -> list[str]:
        return subprocess.check_output([str(NODE), "run", str(folder), *command], input=text, text=True, timeout=300).splitlines()

    def kubelet(path: str) -> list[str]:
        return run("kubectl", "get", "--raw", f"/api/v1/nodes/odin/proxy{path}")

    subprocess.run([PEERS / "debian.sh", "prometheus-node-exporter"], check=True, stdout=subprocess.DEVNULL)  # the node has no network
    with ExitStack() as running:
        node = running.enter_context(subprocess.Popen(["timeout", "900", NODE, "start", folder], stdout=subprocess.PIPE, text=True))
        running.callback(node.terminate)
        assert node.stdout and "ready\n" in node.stdout, "the node did not start"
        run("sh", "-c", START_PODS, text=deployment())
        kubelite = merge(run("kubectl", "get", "--raw", "/metrics") + kubelet("/metrics"))
        return {
            ("apiserver", "/metrics"): kubelite,
            ("kubelet", "/metrics"): kubelite,
            # Prometheus would store each series once if it kept its timestamp.
            ("kubelet", "/metrics/cadvisor"): [re.sub(r"(?<=\d) \d{13}$", "", line) for line in kubelet("/metrics/cadvisor")],
            ("kubelet", "/metrics/probes"): kubelet("/metrics/probes"),
            ("node-exporter", "/metrics"): run("sh", "-c", NODE_EXPORTER, str(PEERS / "peer.sh")),
        }


def deployment() -> str:
    labels = {"app": "app"}
    container = {"name": "app", "image": "localhost/pause:1", "readinessProbe": {"exec": {"command": ["/bin/busybox", "true"]}}}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    spec = {"replicas": PODS, "selector": {"matchLabels": labels}, "template": template}
    return json.dumps({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "app"}, "spec": spec})


def merge(lines: list[str]) -> list[str]:
    """Each series and each comment once."""
    return list({line if line.startswith("#") else line.rpartition(" ")[0]: line for line in lines}.values())


def serve(running: ExitStack, pages: Pages, job: str) -> str:
    """The address of a new server with the pages of a job."""
    bodies = {path: "\n".join([*lines, ""]).encode() for (owner, path), lines in pages.items() if owner == job}

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/plain; version=0.0.4")
            self.end_headers()
            self.wfile.write(bodies[self.path])

        def log_message(self, format: str, *arguments: object) -> None:
            pass

    server = running.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
    threading.Thread(target=server.serve_forever).start()
    running.callback(server.shutdown)
    return f"127.0.0.1:{server.server_port}"
