# The two programs of the scenario "plans": an API that knows nothing of Redtier, and a token issuer.
# The issuer signs with a minimal ES256 so that the demo needs no packages. It gives a token to anyone: never deploy it.
import base64
import hashlib
import http.server
import json
import os
import secrets
import time
import urllib.parse

# The curve P-256 (FIPS 186-4, D.1.2.3).
P = 2**256 - 2**224 + 2**192 + 2**96 - 1
N = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
G = (
    0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296,
    0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5,
)


def add(a, b):
    if a is None:
        return b
    slope = (3 * a[0] ** 2 - 3) * pow(2 * a[1], -1, P) if a == b else (b[1] - a[1]) * pow(b[0] - a[0], -1, P)
    x = (slope**2 - a[0] - b[0]) % P
    return x, (slope * (a[0] - x) - a[1]) % P


def times_generator(factor):
    result, point = None, G
    while factor:
        if factor & 1:
            result = add(result, point)
        point, factor = add(point, point), factor >> 1
    return result


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


class Key:
    def __init__(self):
        self.secret = secrets.randbelow(N - 1) + 1
        x, y = (encode(number.to_bytes(32, "big")) for number in times_generator(self.secret))
        self.public = {"kty": "EC", "crv": "P-256", "kid": secrets.token_hex(4), "x": x, "y": y}

    def sign(self, claims):
        header = {"alg": "ES256", "kid": self.public["kid"]}
        text = ".".join(encode(json.dumps(part).encode()) for part in (header, claims))
        nonce = secrets.randbelow(N - 1) + 1
        r = times_generator(nonce)[0] % N
        s = pow(nonce, -1, N) * (int.from_bytes(hashlib.sha256(text.encode()).digest(), "big") + r * self.secret) % N
        return text + "." + encode(r.to_bytes(32, "big") + s.to_bytes(32, "big"))


keys = [Key()]
signing = keys[0]


def issuer(path, query):
    global signing
    if path == "/token":
        return signing.sign({"iss": "https://login.example.com", "aud": "api", "exp": int(time.time()) + 600, **query})
    if path == "/publish-next-key":
        keys.append(Key())
    elif path == "/sign-with-next-key":
        signing = keys[-1]
    elif path == "/retire-old-key":
        del keys[:-1]
    return json.dumps({"keys": [key.public for key in keys]})


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        url = urllib.parse.urlsplit(self.path)
        query = dict(urllib.parse.parse_qsl(url.query))
        time.sleep(int(query.get("seconds", 0)))
        body = (issuer(url.path, query) if os.environ.get("ROLE") == "issuer" else "done").encode()
        self.send_response(200)
        if url.path == "/chat":
            self.send_header("X-Tokens-Used", "1500")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *words):
        pass


http.server.ThreadingHTTPServer((os.environ.get("LISTEN_ADDRESS", "127.0.0.1"), 8080), Handler).serve_forever()
