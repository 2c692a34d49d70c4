"""python3 clients.py WAY...; see run.sh."""
import runpy
import sys
from threading import Thread

import probe

connect = runpy.run_path("/app/redis-py.py")["connect"]


def run(way: str, kind: str) -> None:
    client = connect[way]()

    def write() -> None:
        for key in "abcdefghijkl":
            client.set(key, kind)

    probe.run("redis-py", way, kind, write)


threads = [Thread(target=run, args=(way, kind)) for way in sys.argv[1:] for kind in ("busy", "idle")]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
