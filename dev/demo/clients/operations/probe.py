"""Runs one instance of a client; see run.sh."""
import os
import time
from collections.abc import Callable
from pathlib import Path


def run(client: str, way: str, kind: str, write: Callable[[], None]) -> None:
    finished = last = ""
    while True:
        time.sleep(1)
        current = Path("/tmp/round").read_text().strip()
        if kind == "idle" and current == finished:
            continue
        name = f"{current}|{client}|{way}|{kind}"
        try:
            write()
            line = last if current == finished else f"wrote {name}\n"
            finished = current
        except Exception as error:  # An app logs the error and tries again.
            line = f"failed {name} {error!r}\n"
        if line != last:
            os.write(1, line.encode())
            last = line
