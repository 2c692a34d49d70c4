"""A provider that logs each GET as a line: milliseconds, phase, and the segments of the path. PUT /PHASE sets the phase.

The value of every key is the current phase. In the phase "down", loads fail. GET /log returns the log.
"""
import os
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

log: list[str] = []


class Provider(BaseHTTPRequestHandler):
    phase = "before"

    def do_PUT(self) -> None:
        Provider.phase = self.path[1:]
        self.answer(200, "")

    def do_GET(self) -> None:
        if self.path == "/log":
            return self.answer(200, "".join(log))
        phase = Provider.phase
        log.append(f"{time.monotonic() * 1000:.0f} {phase}{self.path.replace('/', ' ')}\n")
        self.answer(503 if phase == "down" and self.path.startswith("/load/") else 200, phase)

    def answer(self, status: int, body: str) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_: object) -> None:
        pass


ThreadingHTTPServer.request_queue_size = 256
ThreadingHTTPServer((os.environ["LISTEN_ADDRESS"], 8080), Provider).serve_forever()
