#!/usr/bin/env python3
"""Writes the CustomResourceDefinitions of other projects for tests.

    definitions.py FOLDER

FOLDER/crds gets the kinds that deploy/ uses, made from the JSON schemas of the CRDs catalog (MIT). FOLDER/backups gets those of
Velero and of CSI snapshots (Apache-2.0), FOLDER/addon those of the addon `observability` of MicroK8s 1.32, which is
kube-prometheus-stack 45.5.0 (Apache-2.0). They are downloaded, unless GJALLARHORN_CRDS names a folder with a copy in schemas/,
velero/, snapshots/ and addon/.
"""

import json
import os
import sys
from pathlib import Path
from urllib.request import urlopen

GITHUB = "https://raw.githubusercontent.com"
CATALOG = f"{GITHUB}/datreeio/CRDs-catalog/7b1e26ef9deea49293714d204c1a2270aab1178f"
VELERO = f"{GITHUB}/vmware-tanzu/velero/d30d389b56068eebd675d9953492183cb7b58a78/config/crd"
SNAPSHOTS = f"{GITHUB}/kubernetes-csi/external-snapshotter/afb2f0d85e00e40cda621549d56fda11ccd3558b/client/config/crd"
ADDON = f"{GITHUB}/prometheus-community/helm-charts/825206018fb8f70de57a714bb7155928c4cea42f/charts/kube-prometheus-stack/crds"

# Group, version, kind, plural and scope.
KINDS = [
    ("argoproj.io", "v1alpha1", "Application", "applications", "Namespaced"),
    ("bitnami.com", "v1alpha1", "SealedSecret", "sealedsecrets", "Namespaced"),
    ("cert-manager.io", "v1", "ClusterIssuer", "clusterissuers", "Cluster"),
    ("helm.toolkit.fluxcd.io", "v2", "HelmRelease", "helmreleases", "Namespaced"),
    ("kustomize.toolkit.fluxcd.io", "v1", "Kustomization", "kustomizations", "Namespaced"),
    ("monitoring.coreos.com", "v1alpha1", "AlertmanagerConfig", "alertmanagerconfigs", "Namespaced"),
    ("monitoring.coreos.com", "v1", "PodMonitor", "podmonitors", "Namespaced"),
    ("monitoring.coreos.com", "v1", "PrometheusRule", "prometheusrules", "Namespaced"),
    ("monitoring.coreos.com", "v1", "ServiceMonitor", "servicemonitors", "Namespaced"),
    ("snapshot.storage.k8s.io", "v1", "VolumeSnapshotClass", "volumesnapshotclasses", "Cluster"),
    ("source.toolkit.fluxcd.io", "v1", "HelmRepository", "helmrepositories", "Namespaced"),
    ("source.toolkit.fluxcd.io", "v1", "OCIRepository", "ocirepositories", "Namespaced"),
    ("traefik.io", "v1alpha1", "Middleware", "middlewares", "Namespaced"),
]
VELERO_KINDS = {
    "v1": "backuprepositories backups backupstoragelocations deletebackuprequests downloadrequests podvolumebackups "
    "podvolumerestores restores schedules serverstatusrequests volumesnapshotlocations",
    "v2alpha1": "datadownloads datauploads",
}


def fetch(url: str, local: str, name: str) -> bytes:
    """The file `name` below `url`, or in the folder `local` of the copy."""
    copy = os.environ.get("GJALLARHORN_CRDS")
    try:
        if copy:
            return Path(copy, local, name).read_bytes()
        with urlopen(f"{url}/{name}", timeout=60) as response:
            return bytes(response.read())
    except OSError as error:
        sys.exit(f"definitions.py: cannot get {name} from {copy or url}: {error}. GJALLARHORN_CRDS can name a folder with a copy")


def structural(schema: dict[str, object]) -> dict[str, object]:
    """The catalog adds `additionalProperties: false`, which an API server refuses in a definition."""
    return {key: value for key, value in schema.items() if (key, value) != ("additionalProperties", False)}


def definition(group: str, version: str, kind: str, plural: str, scope: str) -> dict[str, object]:
    schema = json.loads(fetch(CATALOG, "schemas", f"{group}/{kind.lower()}_{version}.json"), object_hook=structural)
    # Every object has these fields, but some schemas leave them out.
    schema["properties"] |= {"apiVersion": {"type": "string"}, "kind": {"type": "string"}, "metadata": {"type": "object"}}
    versions = [{"name": version, "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}]
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}", "annotations": {"api-approved.kubernetes.io": "unapproved, for tests"}},
        "spec": {"group": group, "names": {"kind": kind, "plural": plural}, "scope": scope, "versions": versions},
    }


def main(folder: Path) -> None:
    crds, backups = folder / "crds", folder / "backups"
    crds.mkdir(parents=True, exist_ok=True)
    backups.mkdir(exist_ok=True)
    for group, version, kind, plural, scope in KINDS:
        (crds / f"{group}_{plural}.yaml").write_text(json.dumps(definition(group, version, kind, plural, scope)))
    for version, plurals in VELERO_KINDS.items():
        for plural in plurals.split():
            name = f"velero.io_{plural}.yaml"
            (backups / name).write_bytes(fetch(f"{VELERO}/{version}/bases", "velero", name))
    for plural in ["volumesnapshotclasses", "volumesnapshotcontents", "volumesnapshots"]:
        name = f"snapshot.storage.k8s.io_{plural}.yaml"
        (backups / name).write_bytes(fetch(SNAPSHOTS, "snapshots", name))
    (folder / "addon").mkdir(exist_ok=True)
    for name in ["crd-podmonitors.yaml", "crd-prometheuses.yaml", "crd-prometheusrules.yaml"]:
        (folder / "addon" / name).write_bytes(fetch(ADDON, "addon", name))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(Path(sys.argv[1]))
