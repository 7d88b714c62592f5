#!/usr/bin/env -S python3 -B
"""With ADDRESS FOLDER: the UPS and the websites of the house. A file in FOLDER gives the power or a website a fault."""

import runpy
import sys
import threading
from pathlib import Path

house = runpy.run_path("scripts/run/house/services.py")
address, folder = sys.argv[1:]


class Ups(house["Ups"]):
    def handle(self) -> None:
        house["VARIABLES"]["ups.status"] = "OB DISCHRG" if Path(folder, "power").exists() else "OL"
        super().handle()


class Website(house["Website"]):
    def do_GET(self) -> None:
        self.send_response(503 if Path(folder, self.path.lstrip("/")).is_file() else 200)
        self.end_headers()


threading.Thread(target=house["Server"]((address, house["UPS_PORT"]), Ups).serve_forever, daemon=True).start()
house["Server"]((address, house["WEB_PORT"]), Website).serve_forever()
