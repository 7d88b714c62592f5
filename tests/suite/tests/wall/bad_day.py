"""bad_day.py wall|kiosk|phone URL CODE FOLDER: uses the router of the large house as a person would, and keeps screenshots."""

import base64
import json
import signal
import sys
import tempfile
import time
from itertools import pairwise
from pathlib import Path
from typing import Any

from draw import PHONE, UPRIGHT, Browser

SMALL = (800, 480)
PART, URL, CODE, FOLDER = sys.argv[1:]


class Screen(Browser):
    def value(self, expression: str) -> Any:
        return self.call("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)["result"].get("value")

    def until(self, expression: str) -> None:
        print("waiting for", expression, flush=True)
        deadline = time.monotonic() + 60
        while not self.value(f"Boolean({expression})"):
            assert time.monotonic() < deadline, self.value("JSON.stringify({tile, openedAt, touched, now: performance.now()})")
            time.sleep(0.05)

    def texts(self, selector: str) -> list[str]:
        """The words that are shown of each element."""
        elements = f"[...document.querySelectorAll({json.dumps(selector)})]"
        return [" ".join(text.split()) for text in self.value(f"{elements}.filter(one => one.checkVisibility()).map(one => one.innerText)")]

    def tap(self, selector: str) -> None:
        self.of_element(selector, "scrollIntoView({block: 'center'})")
        box = self.of_element(selector, "getClientRects()[0].toJSON()")
        for kind in ["mousePressed", "mouseReleased"]:
            self.call("Input.dispatchMouseEvent", type=kind, x=box["x"] + 5, y=box["y"] + 5, button="left", clickCount=1)

    def follow(self, selector: str) -> None:
        print("following", selector, flush=True)
        # Later, so that the event does not come before the answer.
        self.value(f"void setTimeout(link => link.click(), 100, document.querySelector({json.dumps(selector)}))")
        self.receive("method", "Page.loadEventFired")

    def keep(self, name: str) -> None:
        Path(FOLDER).mkdir(parents=True, exist_ok=True)
        Path(FOLDER, f"{self.value('innerWidth')}-{name}.png").write_bytes(base64.b64decode(self.screen()))

    def check_layout(self, name: str, sight: str) -> None:
        self.keep(name)
        frame = (
            f"{{contentDocument: document, contentWindow: window, width: innerWidth, height: innerHeight, dataset: {{sight: {sight!r}}}}}"
        )
        faults = self.value(f"(() => {{ {Path(__file__).with_name('measure.js').read_text()}; return [...faults({frame})]; }})()")
        assert not faults, faults

    def open_sheet(self, selector: str) -> None:
        self.tap(selector)
        self.until("document.querySelector('aside')")


def wall(screen: Screen) -> None:
    # The router's zone is not this one.
    screen.call("Emulation.setTimezoneOverride", timezoneId="Pacific/Chatham")
    for size in [PHONE, SMALL, UPRIGHT]:
        screen.open(f"{URL}/wall", size)
        screen.check_layout("wall", "" if size == PHONE else ".tile:not(.ok), .why")
        [band] = screen.texts("main > .alert summary")
        assert "bay 22" in band and "or replace it" in band, band
        pool, host = screen.texts(".pools .tile:not(.ok), .hosts .tile:not(.ok)")
        assert "bad sectors" in pool and "answer" in host, (pool, host)
        before = time.strftime("%H:%M")
        clock, zone = screen.value("tick(), [clock.textContent, clock.dataset.zone]")
        assert clock in [before, time.strftime("%H:%M")] and zone, clock

        # No gap between two hosts takes no tap.
        edges = screen.value(
            "[...document.querySelectorAll('.hosts .tile')].map(one => one.getBoundingClientRect()).map(box => [box.top, box.bottom])"
        )
        lines = sorted({(top, bottom) for top, bottom in edges if bottom > top})
        assert all(lower[0] - upper[1] < 1 for upper, lower in pairwise(lines)), lines

        # Each subject has a tile, or is in the list of its section.
        for section, count in [("pools", 4), ("backups", 13), ("hosts", 12)]:
            shown = len(screen.texts(f".{section} .tile"))
            if shown == count:
                continue
            assert screen.texts(f".{section} .count") == [f"{count - shown} more ok"]
            screen.open_sheet(f".{section} .count")
            screen.check_layout(section, "")
            assert len(screen.texts("aside .tile")) == count
            screen.until("performance.now() - openedAt > 500")
            screen.tap("aside .tile:last-child")
            screen.until("document.querySelector('aside .facts')")
            screen.tap("aside header .tap")

        # The second half of a double tap comes as soon as the sheet is there. A Raspberry Pi may need a long time to lay it out.
        screen.value("{ const own = fit; fit = () => { for (const end = Date.now() + 600; Date.now() < end; ); (fit = own)(); }; }")
        screen.value("new MutationObserver((_, own) => sheet() && (own.disconnect(), sheet().click())).observe(now, {childList: true})")
        screen.open_sheet(".pools .tile:not(.ok)")
        screen.keep("pool")
        rows = screen.texts("aside tr")
        assert len(rows) == 24 and "bay 22" in rows[0] and "bay 5" in rows[1], rows
        assert "bay 22" in screen.texts("aside .why")[0]
        assert screen.of_element("aside tr:nth-child(2)", "getBoundingClientRect().bottom") < size[1]
        screen.tap("aside header .tap")
        screen.tap("main > .alert summary")
        screen.check_layout("steps", "")
        print("SEEN", size)


def kiosk(screen: Screen) -> None:
    screen.open(f"{URL}/wall", SMALL)
    screen.follow("a.work")
    for digit in CODE[:-1]:
        screen.tap(f".keys [value='{digit}']")
    screen.tap(".keys :last-child")
    screen.tap(f".keys [value='{CODE[-2]}']")
    # No key has asked the router, so none can be lost.
    assert screen.of_element("[name=code]", "value") == CODE[:-1] and screen.value("performance.getEntriesByType('resource').length") == 0
    screen.keep("login")
    screen.follow(f".keys [value='{CODE[-1]}']")
    assert screen.texts("h1") == ["Maintenance"]
    screen.follow("#wall")

    for path in ["", "/", "/history", "/preview", "/runbooks", "/nothing"]:
        screen.follow("main > .alert .do a")
        if not path:
            assert any("https://prometheus.example.org/graph" in text for text in screen.texts(".outside"))
        elif path == "/nothing":
            # What is no page cannot return, and so is not opened.
            screen.of_element("nav a", f"href = '{path}'")
            screen.tap("nav a")
            screen.until("document.querySelector('.unreached')")
        else:
            screen.follow(f"nav a[href='{path}']")
        screen.keep(path.strip("/") or ("status" if path else "alert"))
        assert screen.value("[...document.links].every(link => link.origin === location.origin)")
        screen.value("sessionStorage.touched -= IDLE")
        while screen.value("location.pathname") != "/wall":
            screen.receive("method", "Page.loadEventFired")
        screen.until("document.readyState === 'complete' && !sessionStorage.touched")
        print("RETURNED", path)


def phone(screen: Screen) -> None:
    screen.open(f"{URL}/runbooks", PHONE, scheme="light")
    for name, link in [("list", "[href$='/VoterDown']"), ("runbook", "[href*='etcd.md']"), ("manual", ""), ("commands", "")]:
        if name == "commands":
            screen.open(f"{URL}/runbooks/BackupDamaged#start-a-new-repository", PHONE, scheme="light")
            assert {"STORE", "LOCATION", "SCHEDULE"} <= set(screen.texts("mark"))
            assert "mc rm --recursive --force STORE/kopia/NAMESPACE/" in screen.texts("code > span")
            assert "--from-schedule" in screen.texts("kbd")
        screen.keep(name)
        assert screen.value("document.documentElement.scrollWidth") == PHONE[0] and not screen.texts("#wall")
        if name == "manual":
            assert screen.texts(":target") == ["When an alert fires"]
        if link:
            screen.follow(link)
        print("READ", name)


def main() -> None:
    signal.alarm(280)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        screen = Screen(profile)
        {"wall": wall, "kiosk": kiosk, "phone": phone}[PART](screen)
        screen.close()


if __name__ == "__main__":
    main()
