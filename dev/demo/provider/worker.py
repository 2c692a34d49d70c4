"""Runs jobs, and 20 readers of the local API, and reports both to the provider. With the argument "add", adds 1,200 jobs instead."""
import json
import os
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

POD = os.environ["POD_NAME"]


def provider(path: str) -> str:
    with urlopen(f"http://{os.environ['PROVIDER']}/{path}", timeout=30) as response:
        return response.read().decode()


def api(method: str, path: str, body: object = None) -> dict:
    data = None if body is None else json.dumps(body).encode()
    with urlopen(Request(f"{os.environ['REDTIER_API_URL']}/v1/{path}", data, {"Redtier-Api": "1"}, method=method), timeout=30) as response:
        return json.loads(response.read() or "{}")


def read(key: str) -> str:
    path = f"caches/rates/keys/{key}"
    found = api("GET", path)
    if "lease" in found:
        try:
            found["value"] = provider(f"load/{POD}/{key}")
        except OSError:
            found = api("DELETE", f"{path}/leases/{found['lease']}?failed=true")
        else:
            api("PUT", f"{path}?lease={found['lease']}", found["value"])
    return f"{'stale' if found['status'] == 'stale' else 'fresh'}-{found['value']}"


def read_until_recovery(reader: int) -> None:
    time.sleep(reader / 10)
    outcome = ""
    while outcome != "fresh-after":
        try:
            outcome = read(f"key-{reader % 5}")
        except Exception as error:
            print(repr(error), flush=True)
            outcome = "error"
        provider(f"read/{POD}-{reader}/{outcome}")
        time.sleep(2)


class Jobs(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        if self.headers.get("Authorization") != f"Bearer {os.environ['REDTIER_JOB_TOKEN']}":
            return self.send_error(403)
        job = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        provider(f"start/{POD}/{job['id']}")
        # The scenario kills the worker that runs this job.
        time.sleep(300 if job["id"] == "mail-300" and job["attempt"] == 1 else 0.1)
        provider(f"sent/{POD}/{job['id']}")
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


if sys.argv[1:] == ["add"]:
    for first in (0, 600):
        api("POST", "queues/mails/bulk", {"jobs": [{"id": f"mail-{i}", "payload": {}} for i in range(first, first + 600)]})
else:
    for number in range(20):
        threading.Thread(target=read_until_recovery, args=(number,), daemon=True).start()
    ThreadingHTTPServer.request_queue_size = 64
    ThreadingHTTPServer((os.environ["LISTEN_ADDRESS"], 8081), Jobs).serve_forever()
