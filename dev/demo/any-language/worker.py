# A Python worker with only the standard library. It runs mail jobs, and pays orders and reads products when the scenario asks.
import hmac
import json
import os
import time
import urllib.error
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

NODE = "http://node-app.shop.svc:8080"
jobs = []


def api(method, path, *body):
    data = json.dumps(body[0]).encode() if body else None
    url = f"{os.environ['REDTIER_API_URL']}/v1/{path}"
    return urllib.request.urlopen(urllib.request.Request(url, data, {"Redtier-Api": "1"}, method=method))


def pay(order):
    with api("POST", f"locks/payment/keys/{order}"):
        charged = json.load(urllib.request.urlopen(f"{NODE}/ledger/{order}", b""))
    return 201 if charged else 409, {}


def product(key):
    read = json.load(api("GET", f"caches/products/keys/{key}"))
    if "value" in read:
        return 200, {**read["value"], "cached": True}
    value = json.load(urllib.request.urlopen(f"{NODE}/origin/{key}"))
    if "lease" in read:
        api("PUT", f"caches/products/keys/{key}?lease={read['lease']}", value)
    return 200, {**value, "cached": False}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        _, name, argument, *_ = f"{self.path}/".split("/")
        try:
            status, answer = self.route(name, argument, body)
        except urllib.error.HTTPError as error:
            status, answer = error.code, json.load(error)
        text = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_GET

    def route(self, name, argument, body):
        if name == "_redtier":
            return self.send_mail(body)
        if name == "payments":
            return pay(argument)
        if name == "products":
            return product(argument)
        return 200, {"jobs": len(jobs)}

    def send_mail(self, body):
        token = f"Bearer {os.environ['REDTIER_JOB_TOKEN']}"
        if not hmac.compare_digest(self.headers.get("Authorization", "").encode(), token.encode()):
            return 403, {}
        job = json.loads(body)
        time.sleep(0.2)
        jobs.append(job["id"])
        return 200, {"sentTo": job["payload"]["to"]["email"]}

    def log_message(self, *_):
        pass


ThreadingHTTPServer.request_queue_size = 1024
ThreadingHTTPServer((os.environ["LISTEN_ADDRESS"], 8081), Handler).serve_forever()
