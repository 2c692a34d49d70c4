"""An app on the local API, without retries of its own. Any failed call fails the request or the job."""
import json
import os
import urllib.error
import urllib.request
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from database import query


def api(method: str, path: str, body: int | None = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"{os.environ['REDTIER_API_URL']}/v1/{path}", data, {"Redtier-Api": "1"}, method=method)
    try:
        with urllib.request.urlopen(request, timeout=30) as response:
            return json.loads(response.read() or "null")
    except urllib.error.HTTPError as error:
        raise OSError(f"{method} {path}: {error.read().decode()}") from error


def price(key: int) -> int:
    read = api("GET", f"caches/prices/keys/{key}")
    if "value" in read:
        return int(read["value"])
    value = query("SELECT price FROM python_prices WHERE id = %s", key)[0]
    if "lease" in read:
        api("PUT", f"caches/prices/keys/{key}?lease={read['lease']}", value)
    return value


def raise_price(key: int) -> None:
    query("UPDATE python_prices SET price = price + 1 WHERE id = %s", key)
    api("DELETE", f"caches/prices/keys/{key}")


def order(key: int) -> None:
    leases = f"locks/payment/keys/{key}/leases"
    lease = api("POST", leases)["id"]
    api("POST", "queues/mails/jobs", key)
    api("POST", f"{leases}/{lease}/renew")
    api("DELETE", f"{leases}/{lease}")


def send_mail(job: dict[str, Any]) -> None:
    query("INSERT INTO python_mails VALUES (%s)", job["payload"])
    api("POST", f"queues/mails/jobs/{job['id']}/progress?percent=50")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.respond(lambda: price(self.key()))

    def do_PUT(self) -> None:
        self.respond(lambda: raise_price(self.key()))

    def do_POST(self) -> None:
        if self.headers.get("Authorization") == f"Bearer {os.environ['REDTIER_JOB_TOKEN']}":
            self.respond(lambda: send_mail(json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
        else:
            self.respond(lambda: order(self.key()))

    def key(self) -> int:
        return int(self.path.rsplit("/", 1)[1])

    def respond(self, work: Callable[[], int | None]) -> None:
        try:
            status, body = 200, json.dumps(work())
        except OSError as error:
            status, body = 500, str(error)
            self.log_error("%s", body)
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body.encode())))
        self.end_headers()
        self.wfile.write(body.encode())


ThreadingHTTPServer.request_queue_size = 256
ThreadingHTTPServer(("0.0.0.0", 8080), Handler).serve_forever()
