"""kiosk_test.py ROUTER PORT: uses each kind of form and link on a touch screen, first while the router is stopped. Prints each step."""

import json
import re
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from draw import Browser

ALERT = {"status": "firing", "labels": {"alertname": "Tank", "severity": "critical"}, "annotations": {"summary": "odin: tank is gone"}}


def until(condition):
    while not condition():
        time.sleep(0.05)


class Router:
    def __init__(self, folder):
        self.url = f"http://127.0.0.1:{sys.argv[2]}"
        config = Path(folder, "router.yaml")
        config.write_text(f"listen: ['127.0.0.1:{sys.argv[2]}']\nstate_dir: {folder}\n")
        self.command = [sys.argv[1], "--config", str(config)]
        self.start()

    def start(self):
        self.process = subprocess.Popen(self.command, stderr=subprocess.DEVNULL)
        until(self.answers)

    def answers(self):
        try:
            return urllib.request.urlopen(f"{self.url}/-/ready").status == 200
        except OSError:
            return False

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def code(self):
        said = subprocess.check_output([self.command[0], "login", *self.command[1:]], text=True)
        return re.findall(r"\d{8}", said.replace(" ", ""))[0]


class Display:
    def __init__(self, browser, router):
        self.browser, self.router = browser, router

    def value(self, expression):
        # A page that is being left answers with an error.
        wrapped = f"(() => {{ try {{ return {expression}; }} catch {{ return null; }} }})()"
        return self.browser.call("Runtime.evaluate", expression=wrapped, returnByValue=True)["result"].get("value")

    def has(self, selector):
        return self.value(f"document.readyState === 'complete' && !!document.querySelector({json.dumps(selector)})")

    def tap(self, selector):
        until(lambda: self.has(selector))
        element = f"document.querySelector({json.dumps(selector)})"
        self.value(f"{element}.scrollIntoView({{block: 'center'}})")
        box = self.value(f"{element}.getBoundingClientRect().toJSON()")
        point = {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}
        self.browser.call("Input.dispatchTouchEvent", type="touchStart", touchPoints=[point])
        self.browser.call("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])

    def type_code(self, code):
        for digit in code:
            self.tap(f".keys button[value='{digit}']")

    def twice(self, name, act, result):
        """The page must stay while the router is stopped, and the same taps must work afterwards."""
        self.router.stop()
        act()
        until(lambda: self.has(".unreached, .unsent") or self.value("location.protocol") != "http:")
        assert self.value("location.protocol") == "http:", f"{name} has left the display on an error page"
        self.router.start()
        act()
        until(lambda: self.has(result))
        print("DONE", name, flush=True)


def use(display, router):
    display.twice("link of the wall", lambda: display.tap("a.work"), ".keys")
    display.twice("login", lambda: display.type_code(router.code() if router.answers() else "12345678"), "input[name=host]")
    display.value("document.querySelector('input[name=host]').value = 'pi'")
    display.twice("name", lambda: display.tap("form button"), "a[href^='/maintenance/pi/30']")
    display.twice("link of a page", lambda: display.tap("a[href^='/maintenance/pi/30']"), "form[method=post]")
    display.twice("maintenance", lambda: display.tap("form button"), "a[href^='/maintenance/pi/0']")

    display.browser.open(f"{router.url}/history?from=wall", (800, 480))
    display.value("document.querySelector('input[name=q]').value = 'tank'")
    display.twice("filter", lambda: display.tap("form button"), "input[value=tank]")
    display.tap("a.row")
    until(lambda: display.has("button[value=ack]"))
    display.twice("alert", lambda: display.tap("button[value=ack]"), "button[value=unack]")

    # This page loads itself again after ten seconds.
    display.tap("nav a[href='/']")
    until(lambda: display.has("a[href='/maintenance']"))
    router.stop()
    display.value("sessionStorage.touched = 1")
    time.sleep(12)
    assert display.has("#wall"), "the refresh has left the display on an error page"
    router.start()
    until(lambda: display.has("a.work"))
    print("DONE back")


def main():
    signal.signal(signal.SIGALRM, lambda *_: sys.exit("A step has not ended."))
    signal.alarm(150)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        router = Router(folder)
        browser = Browser(f"{folder}/profile")
        try:
            urllib.request.urlopen(f"{router.url}/v1/alertmanager", json.dumps({"groupKey": "g", "alerts": [ALERT]}).encode())
            browser.call("Emulation.setTouchEmulationEnabled", enabled=True)
            browser.open(f"{router.url}/wall", (800, 480))
            use(Display(browser, router), router)
        finally:
            router.stop()
            browser.close()


if __name__ == "__main__":
    main()
