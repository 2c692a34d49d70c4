"""A Python worker without a Redis client. It runs mail jobs, and pays orders and reads products when the scenario asks."""
import json
import os
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

from redtier import Job, Redtier, RedtierError

ADDRESS = os.environ["LISTEN_ADDRESS"]
NODE = "http://node-app.shop.svc:8080"
Answer = tuple[int, dict[str, object]]
jobs: list[str] = []
# The scenario lets a read wait up to 60 s for another caller's load.
redtier = Redtier(timeout=90)
worker = redtier.worker(host=ADDRESS)


@worker.handles("mails")
def send_mail(job: Job) -> dict[str, str]:
    time.sleep(0.2)
    jobs.append(job.id)
    return {"sentTo": job.payload["to"]["email"]}


def pay(order: str) -> Answer:
    with redtier.lock("payment", order):
        charged = json.load(urlopen(f"{NODE}/ledger/{order}", b""))
    return 201 if charged else 409, {}


@redtier.cache("products").cached(key=lambda key, loaded: str(key))
def cached_product(key: str, loaded: threading.Event) -> dict[str, object]:
    loaded.set()
    return dict(json.load(urlopen(f"{NODE}/origin/{key}")))


def product(key: str) -> Answer:
    loaded = threading.Event()
    return 200, {**cached_product(key, loaded), "cached": not loaded.is_set()}


def counts(_: str) -> Answer:
    return 200, {"jobs": len(jobs)}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        _, name, argument, *_ = f"{self.path}/".split("/")
        try:
            status, answer = {"payments": pay, "products": product, "counts": counts}[name](argument)
        except RedtierError as error:
            status, answer = error.status or 503, {"error": str(error)}
        text = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_GET

    def log_message(self, *_: object) -> None:
        pass


ThreadingHTTPServer.request_queue_size = 1024
threading.Thread(target=ThreadingHTTPServer((ADDRESS, 8081), Handler).serve_forever, daemon=True).start()
worker.run()
