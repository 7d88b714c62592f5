#!/usr/bin/env python3
"""Checks what schemas cannot say about the Flux repository. See test.sh.

check.py FOLDER README     FOLDER has the built parts: flux.yaml and PART.yaml
"""

import sys
from functools import reduce
from pathlib import Path

import yaml

# Which part installs the kinds that Kubernetes does not have.
CRDS = {"SealedSecret": "sealed-secrets", "ClusterIssuer": "cert-manager", "Middleware": "ingress"}
HOSTNAME = "kubernetes.io/hostname"
# docs/restore.md waits for these parts in a new cluster.
WAY_BACK = ["velero", "offsite"]


def main(folder: Path, readme: str) -> list[str]:
    flux = list(yaml.safe_load_all((folder / "flux.yaml").read_text()))
    needs = {one["metadata"]["name"]: [need["name"] for need in one["spec"].get("dependsOn", [])] for one in flux}
    parts = {name: list(yaml.safe_load_all((folder / f"{name}.yaml").read_text())) for name in needs}
    found = []
    for name, objects in parts.items():
        found += order(name, objects, parts, needs)
        row = f"| {name} | {', '.join(versions(objects)) or '–'} | {', '.join(needs[name]) or '–'} |"
        if row not in readme:
            found.append(f"README.md: the row of {name} must begin with: {row}")
        found += [f"{name}: a Secret that is not encrypted" for one in objects if one["kind"] == "Secret"]
    found += [f"{name} needs monitoring, whose node a new cluster may lack" for name in WAY_BACK if "monitoring" in needed(name, needs)]
    found += places(values(parts["monitoring"]), values(parts["gjallarhorn"])["router"])
    config = values(parts["monitoring"])["alertmanager"]["config"]
    (folder / "alertmanager.yml").write_text(yaml.safe_dump(config))
    (folder / "gjallarhorn-values.yml").write_text(yaml.safe_dump(values(parts["gjallarhorn"])))
    return found


def values(objects: list[dict]) -> dict:
    """The values of a part's release, as Flux merges them."""
    release = next(one["spec"] for one in objects if one["kind"] == "HelmRelease")
    maps = {one["metadata"]["name"]: one["data"] for one in objects if one["kind"] == "ConfigMap"}
    files = [yaml.safe_load(maps[source["name"]]["values.yaml"]) for source in release.get("valuesFrom", [])]
    return reduce(merged, [*files, release["values"]])


def merged(base: dict, over: dict) -> dict:
    return base | {key: merged(base.get(key, {}), value) if isinstance(value, dict) else value for key, value in over.items()}


def places(stack: dict, router: dict) -> list[str]:
    """Prometheus and Alertmanager run where the routers do. A node that joins again has only the labels that its kubelet sets."""
    routers = nodes(router) + (nodes(router["standby"]) if "standby" in router else [])
    servers = [nodes(stack[name][f"{name}Spec"]) for name in ("prometheus", "alertmanager")]
    if routers and servers == [routers, routers]:
        return []
    return [f"the routers select the hostnames {routers}, but Prometheus and Alertmanager {servers}"]


def nodes(spec: dict) -> list[str]:
    """The hostnames that a pod selects. There are none if it selects by another label."""
    if "nodeSelector" in spec:
        return list(spec["nodeSelector"].values()) if list(spec["nodeSelector"]) == [HOSTNAME] else []
    terms = spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"]
    return [name for term in terms for one in term["matchExpressions"] if one["key"] == HOSTNAME for name in one["values"]]


def needed(name: str, needs: dict) -> set[str]:
    """The parts for which a part waits, also through others."""
    before, todo = set(), list(needs[name])
    while todo:
        part = todo.pop()
        if part not in before:
            before.add(part)
            todo += needs.get(part, [])
    return before


def order(name: str, objects: list[dict], parts: dict, needs: dict) -> list[str]:
    """The kinds and namespaces of a part must exist before Flux applies it."""
    before = needed(name, needs)
    if unknown := before - set(parts):
        return [f"{name}: there is no part {part}" for part in sorted(unknown)]
    if name in before:
        return [f"{name} depends on itself"]
    there = {"kube-system", None}
    for part in before | {name}:
        there |= {one["metadata"]["name"] for one in parts[part] if one["kind"] == "Namespace"}
    found = []
    for one in objects:
        if CRDS.get(one["kind"], name) not in before | {name}:
            found.append(f"{name} needs {CRDS[one['kind']]} for the kind {one['kind']}")
        if one["metadata"].get("namespace") not in there:
            found.append(f"{name}: nothing creates the namespace of {one['kind']} {one['metadata']['name']}")
    return found


def versions(objects: list[dict]) -> list[str]:
    """The charts and images of a part with their versions."""
    charts = (one["spec"]["chart"]["spec"] for one in objects if one["kind"] == "HelmRelease" and "chart" in one["spec"])
    return sorted({f"{chart['chart']} {chart['version']}" for chart in charts if "version" in chart} | set(images(objects)))


def images(value: object):
    if isinstance(value, dict):
        if isinstance(value.get("image"), str):
            yield value["image"].replace(":", " ")
        value = list(value.values())
    for one in value if isinstance(value, list) else []:
        yield from images(one)


if __name__ == "__main__":
    findings = main(Path(sys.argv[1]), Path(sys.argv[2]).read_text())
    print(*findings, sep="\n", end="\n" if findings else "")
    sys.exit(bool(findings))
