#!/usr/bin/env python3
"""The steps of scripts/docs.sh before and after mdBook.

    scripts/docs.py copy DIRECTORY URL   copies the pages of docs/SUMMARY.md and their images; links to other files lead below URL
    scripts/docs.py check DIRECTORY      prints the broken links of a built site, and fails if it has one

mdBook needs all pages below one directory, but the changelog and the runbooks are outside docs/.
"""

import os
import re
import shutil
import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit

ROOT = Path(__file__).resolve().parents[1]
SUMMARY = ROOT / "docs/SUMMARY.md"
FRONT = ROOT / "docs/README.md"
# mdBook wants these two at the top. All other files keep their paths.
MOVED = {SUMMARY: Path("SUMMARY.md"), FRONT: Path("index.md")}
# The path of a relative link in Markdown, without its anchor.
LINK = re.compile(r"(?<=\]\()[^\s():#]+(?=[#)])")


def place(file: Path) -> Path:
    """The path in the site of a file of the checkout."""
    return MOVED.get(file, file.relative_to(ROOT))


def linked(page: Path) -> set[Path]:
    return {(page.parent / link).resolve() for link in LINK.findall(page.read_text("utf-8"))}


def relinked(page: Path, in_site: set[Path], sources: str) -> str:
    """The text of a page, with its links as the site needs them."""

    def relink(link: re.Match[str]) -> str:
        target = (page.parent / link[0]).resolve()
        # The site has its table of contents beside each page.
        if target == SUMMARY:
            target = FRONT
        if target in in_site:
            return os.path.relpath(place(target), place(page).parent)
        if target.exists():
            return f"{sources.replace(' ', '%20')}/{quote(str(target.relative_to(ROOT)))}"
        # `check` reports it.
        return link[0]

    return LINK.sub(relink, page.read_text("utf-8"))


def copy(directory: Path, sources: str) -> None:
    pages = linked(SUMMARY) | {SUMMARY}
    images = {file for page in pages for file in linked(page) if file.suffix in (".png", ".svg") and file.exists()}
    in_site = pages | images
    for file in in_site:
        destination = directory / place(file)
        destination.parent.mkdir(parents=True, exist_ok=True)
        if file in pages:
            destination.write_text(relinked(file, in_site, sources), "utf-8")
        else:
            shutil.copyfile(file, destination)


class Page(HTMLParser):
    """The links and the anchors of a page of HTML."""

    def __init__(self, file: Path) -> None:
        super().__init__()
        self.links: list[str] = []
        self.anchors: set[str] = set()
        self.feed(file.read_text("utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name in ("href", "src"):
                self.links.append(value)
            if value and name == "id":
                self.anchors.add(value)


def leads_somewhere(link: str, file: Path, site: Path, pages: dict[Path, Page]) -> bool:
    url = urlsplit(link)
    # Other hosts are not asked. `copy` has seen that each source file exists.
    if url.scheme or url.netloc:
        return True
    target = (file.parent / unquote(url.path)).resolve() if url.path else file
    if not target.is_relative_to(site) or not target.is_file():
        return False
    return not url.fragment or (target in pages and unquote(url.fragment) in pages[target].anchors)


def check(site: Path) -> None:
    pages = {file: Page(file) for file in sorted(site.rglob("*.html"))}
    if not pages:
        sys.exit(f"{site} has no page")
    broken = [
        f"broken link in {file.relative_to(site)}: {link}"
        for file, page in pages.items()
        for link in page.links
        if not leads_somewhere(link, file, site, pages)
    ]
    if broken:
        sys.exit("\n".join(broken))


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["copy", directory, sources]:
            copy(Path(directory), sources)
        case ["check", directory]:
            check(Path(directory).resolve())
        case _:
            sys.exit(__doc__)
