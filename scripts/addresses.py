#!/usr/bin/env python3
"""Opens the charts, images and downloads of other projects that deploy/ and the manual name. Needs the internet, helm, skopeo and curl.

A chart must render in its pinned version, with our values. An image, also one that a chart renders, must exist for amd64 and arm64.
A download must answer, for both if it has `$arch` or `$(dpkg --print-architecture)` in its address.
"""

import argparse
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml  # type: ignore[import-untyped]

FILES = ["README.md", "docs/**/*.md", "rules/runbooks/*.md", "deploy/**/*.md", "deploy/**/*.yaml", "deploy/**/*.yml"]
ARCHITECTURES = ["amd64", "arm64"]
KUBERNETES = "1.32.0"
# The reader's own machines, and what the reader fills in.
EXAMPLE_HOST = re.compile(r"[^.]*|127\.0\.0\.1|192\.168\..*|.*\.lan|(.*\.)?example\.\w+|.*[A-Z${].*")
EXAMPLE_PATH = re.compile(r"\b(OWNER|NAME|VERSION|TOKEN|TOPIC)\b|…")
ARCHITECTURE = re.compile(r"\$arch\b|\$\(dpkg --print-architecture\)")
REFERENCE = r"""["']?([a-z0-9][\w./:@-]*)["']?"""
IMAGES = [
    rf"(?m)(?:^[ -]*|[{{,] *)\w*[iI]mage: +{REFERENCE} *(?:[#,}}]|$)",
    rf"--image[= ]{REFERENCE}",
    # A controller gets the images of the pods that it starts in a variable or a flag.
    rf"""_IMAGE"?\n *value: +{REFERENCE}""",
    rf"[= ](?=[a-z0-9.]+\.io/[\w./-]+:\w){REFERENCE}",
]


class Failure(Exception):
    """Why an address is of no use."""


@dataclass(frozen=True)
class Download:
    url: str

    def __str__(self) -> str:
        return self.url

    def open(self) -> list["Image"]:
        run("curl", "--fail", "--silent", "--show-error", "--location", "--retry", "2", "--output", "/dev/null", self.url)
        return []


@dataclass(frozen=True)
class Image:
    name: str

    def __str__(self) -> str:
        return self.name

    def open(self) -> list["Image"]:
        # skopeo refuses a tag beside a digest.
        address = "docker://" + re.sub(r":[\w.-]+@", "@", self.name)
        for wanted in ARCHITECTURES:
            config = run(
                "skopeo", "--override-os", "linux", "--override-arch", wanted, "inspect", "--retry-times", "2", "--config", address
            )
            # An image for a single architecture is returned whatever was asked for.
            if json.loads(config).get("architecture") != wanted:
                raise Failure(f"there is no image for {wanted}")
        return []


@dataclass(frozen=True)
class Chart:
    repository: str
    name: str
    version: str
    values: tuple[str, ...] = ()

    def __str__(self) -> str:
        return f"{self.repository} {self.name} {self.version}".strip()

    def open(self) -> list[Image]:
        """Returns the images that the chart renders, if its version is pinned."""
        is_oci = self.repository.startswith("oci://")
        source = [f"{self.repository}/{self.name}"] if is_oci else [self.name, "--repo", self.repository]
        if not self.version:
            run("helm", "show", "chart", *source)
            return []
        command = ["helm", "template", "release", *source, "--version", self.version, "--kube-version", KUBERNETES, "--skip-tests"]
        with TemporaryDirectory() as folder:
            for number, text in enumerate(self.values):
                file = Path(folder, f"{number}.yaml")
                file.write_text(text)
                command += ["--values", str(file)]
            return images(run(*command))


Address = Chart | Image | Download


@cache
def run(*command: str) -> str:
    try:
        done = subprocess.run(command, capture_output=True, text=True, timeout=180)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise Failure(error) from error
    if done.returncode != 0:
        raise Failure(" ".join(done.stderr.split()) or f"{command[0]} ended with {done.returncode}")
    return done.stdout


def images(text: str) -> list[Image]:
    names = {name for pattern in IMAGES for name in re.findall(pattern, text)}
    return [Image(name) for name in sorted(names) if not name.startswith("localhost") and ".example." not in name]


def is_example(url: str) -> bool:
    return bool(EXAMPLE_HOST.fullmatch(re.split("[/:]+", url)[1]) or EXAMPLE_PATH.search(url))


def downloads(line: str) -> Iterator[Download]:
    urls = [f"{url}/dists/{suite}/InRelease" for url, suite in re.findall(r"\bdeb (?:\[.*?\] )?(https?://\S+) (\w+)", line)]
    if re.search(r"\b(curl|wget|kubectl (apply|create) -[fk]) ", line):
        for architecture in ARCHITECTURES:
            urls += re.findall(r"""https?://[^\s"'`|;)]+""", ARCHITECTURE.sub(architecture, line))
    return (Download(url) for url in urls if not is_example(url))


def helm_commands(line: str) -> Iterator[Chart]:
    if command := re.search(r"\bhelm (?:install|upgrade) .*?(\S+) --repo (\S+)", line):
        version = re.search(r"--version (v?\d\S*)", line)
        yield Chart(command[2], command[1], version[1] if version else "")


def objects(folder: Path) -> list[dict[str, Any]]:
    return [one for file in sorted(folder.glob("*.yaml")) for one in yaml.safe_load_all(file.read_text()) if isinstance(one, dict)]


def releases(file: Path) -> Iterator[Chart]:
    """The charts of a file's HelmReleases. Their repositories and ConfigMaps must be in its folder."""
    beside = objects(file.parent)
    urls = {one["metadata"]["name"]: one["spec"]["url"] for one in beside if one.get("kind") == "HelmRepository"}
    maps = {made["name"]: made.get("files") for one in beside for made in one.get("configMapGenerator", [])}
    for one in yaml.safe_load_all(file.read_text()):
        if one and one.get("kind") == "HelmRelease" and "chart" in (release := one["spec"]):
            chart = release["chart"]["spec"]
            files = [file.parent / maps[source["name"]][0].split("=")[-1] for source in release.get("valuesFrom", [])]
            values = *(path.read_text() for path in files), yaml.safe_dump(release.get("values", {}))
            yield Chart(urls[chart["sourceRef"]["name"]], chart["chart"], str(chart.get("version", "")), values)


def addresses(file: Path) -> list[Address]:
    text = file.read_text()
    found: list[Address] = [*images(text)]
    for line in text.replace("\\\n", " ").splitlines():
        found += [*downloads(line), *helm_commands(line)]
    if file.suffix != ".md" and re.search("^kind: HelmRelease", text, re.MULTILINE):
        found += releases(file)
    return list(dict.fromkeys(found))


def failures(place: str, address: Address) -> Iterator[str]:
    place = f"{place}: {address}"
    print(place, flush=True)
    try:
        for image in address.open():
            yield from failures(place, image)
    except Failure as failure:
        yield f"{place}: {failure}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("root", nargs="?", type=Path, default=Path(__file__).parent.parent, help="the checkout")
    parser.add_argument("--list", action="store_true", help="print the addresses, and open none")
    arguments = parser.parse_args()
    files = sorted(file for pattern in FILES for file in arguments.root.glob(pattern))
    found = [(str(file.relative_to(arguments.root)), address) for file in files for address in addresses(file)]
    if not found:
        sys.exit(f"{arguments.root} names no address. Is it a checkout of Gjallarhorn?")
    if arguments.list:
        print(*(f"{file}: {address}" for file, address in found), sep="\n")
    elif failed := [f"FAILED {failure}" for file, address in found for failure in failures(file, address)]:
        sys.exit("\n".join(failed))


if __name__ == "__main__":
    main()
