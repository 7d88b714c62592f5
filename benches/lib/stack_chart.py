"""What `helm template` makes of kube-prometheus-stack, and the series that its queries and ours select."""

import json
import os
import re
import subprocess
import urllib.parse
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

TOP = Path(__file__).resolve().parents[2]
PEERS = TOP / "tests/rig/peers"
# The ends of the names of the ServiceMonitors, and the label `job` that the operator takes from their Services.
JOBS = {"-apiserver": "apiserver", "-kubelet": "kubelet", "-node-exporter": "node-exporter"}
# The operator's default, where the chart sets none.
INTERVAL = "30s"

STRING = r'"(?:[^"\\]|\\.)*"'
SELECTOR = re.compile(rf'([a-zA-Z_][\w:]*)(?:\s*\{{((?:[^{{}}"]|{STRING})*)\}})?|\{{(\s*__name__(?:[^{{}}"]|{STRING})*)\}}')
MATCHER = re.compile(rf"(\w+)\s*(=~|!~|!=|=)\s*({STRING})")


@dataclass(frozen=True, order=True)
class Selector:
    """A selector of PromQL. The name is empty if a matcher selects it."""

    name: str
    matchers: tuple[str, ...]

    def __str__(self) -> str:
        return f"{self.name}{{{','.join(self.matchers)}}}"


class Stack:
    """The objects of the chart with the given values."""

    def __init__(self, chart: Path, values: str) -> None:
        command = [PEERS / "conda.sh", "helm", "template", "stack", chart, "--kube-version=1.34.3", "--values=-"]
        dashboards = "--set=grafana.enabled=false,grafana.forceDeployDashboards=true"
        text = subprocess.check_output(
            [*map(str, command), dashboards], input=values, text=True, env=os.environ | {"KUBECONFIG": os.devnull}
        )
        self.objects = documents(text)
        self.version: str = documents((chart / "Chart.yaml").read_text())[0]["version"]
        self.prometheus: dict[str, Any] = self.of_kind("Prometheus")[0]["spec"]
        self.groups = [group for rules in self.of_kind("PrometheusRule") for group in rules["spec"]["groups"] if group["rules"]]

    def of_kind(self, kind: str) -> list[Any]:
        return [one for one in self.objects if one["kind"] == kind]

    def intervals(self) -> dict[str, str]:
        return {f"{what}_interval": self.prometheus.get(f"{what}Interval") or INTERVAL for what in ("scrape", "evaluation")}

    def endpoints(self) -> Iterator[tuple[str, dict[str, Any]]]:
        """The job and the scrape configuration, without targets, of each endpoint that every node has."""
        for ending, job in JOBS.items():
            [monitor] = [one for one in self.of_kind("ServiceMonitor") if one["metadata"]["name"].endswith(ending)]
            for number, endpoint in enumerate(monitor["spec"]["endpoints"]):
                config = {
                    "job_name": f"{job}/{number}",
                    "metrics_path": endpoint.get("path", "/metrics"),
                    "honor_labels": endpoint.get("honorLabels", False),
                    "scrape_interval": endpoint.get("interval", self.intervals()["scrape_interval"]),
                    "relabel_configs": [snake_case(rule) for rule in endpoint.get("relabelings", [])],
                    "metric_relabel_configs": [snake_case(rule) for rule in endpoint.get("metricRelabelings", [])],
                }
                yield job, config

    def recorded(self) -> set[str]:
        return {rule["record"] for group in self.groups for rule in group["rules"] if "record" in rule}

    def selectors(self) -> set[Selector]:
        files = [file for one in self.of_kind("ConfigMap") for file in one["data"].items()]
        dashboards = [json.loads(text) for name, text in files if name.endswith(".json")]
        assert dashboards and self.groups, "the chart made no dashboards or no rules"
        return selectors(strings([self.groups, dashboards]))


def our_selectors() -> set[Selector]:
    """Those of Gjallarhorn's rules, dashboards and router."""
    rules = [TOP / "rules/foreign-families.yaml", *(file for part in ("essential", "house", "optional") for file in rule_files(part))]
    parsed = [documents(file.read_text()) for file in rules] + [json.loads(file.read_text()) for file in TOP.glob("dashboards/*.json")]
    code = [urllib.parse.unquote(file.read_text()).replace('\\"', '"') for file in TOP.glob("alert-router/*/src/**/*.rs")]
    return selectors([*strings(parsed), *(line for text in code for line in text.splitlines())])


def rule_files(part: str) -> list[Path]:
    return sorted(TOP.glob(f"rules/{part}/*.yaml"))


def selectors(texts: Iterable[str]) -> set[Selector]:
    """Each word counts as a name, and a matcher with a variable is left out. So the result selects too much, never too little."""
    found = set()
    for text in texts:
        for name, braces, nameless in SELECTOR.findall(text):
            matchers = ["".join(parts) for parts in MATCHER.findall(braces or nameless) if not re.search(r"[$%{]", parts[2])]
            if name or any(matcher.startswith("__name__") for matcher in matchers):
                found.add(Selector(name, tuple(matchers)))
    return found


def strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for part in value.values() if isinstance(value, dict) else value:
            yield from strings(part)


def snake_case(rule: dict[str, Any]) -> dict[str, Any]:
    return {re.sub("([A-Z])", r"_\1", key).lower(): value for key, value in rule.items()}


def documents(text: str) -> list[Any]:
    # Imported here, so that `make bench` needs python3-yaml only if it is given a chart.
    import yaml  # type: ignore[import-untyped]

    return [document for document in yaml.load_all(text, yaml.CSafeLoader) if document]
