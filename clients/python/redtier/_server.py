"""Receives the sidecar's deliveries, each in a thread of its own."""

import hmac
import json
import socket
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any
from weakref import WeakSet

from ._outcome import Response, failure

# The response is sent inside the context, so that a shutdown can wait for it.
Deliver = Callable[[dict[str, Any], socket.socket], AbstractContextManager[Response]]


class JobServer(ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = socket.SOMAXCONN
    timeout = 0.1

    def __init__(self, host: str, port: int, token: str, deliver: Deliver) -> None:
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        self.authorization = f"Bearer {token}".encode()
        self.deliver = deliver
        self.connections: WeakSet[socket.socket] = WeakSet()
        super().__init__((host, port), _Delivery)

    def get_request(self) -> tuple[socket.socket, Any]:
        connection, address = super().get_request()
        self.connections.add(connection)
        return connection, address

    def close_in_child(self) -> None:
        """A forked child must not keep the port or a delivery open after the worker has died."""
        for inherited in (self.socket, *self.connections):
            if inherited.fileno() >= 0:
                socket.close(inherited.detach())


class _Delivery(BaseHTTPRequestHandler):
    server: JobServer
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    timeout = 60

    def handle(self) -> None:
        with suppress(OSError):
            super().handle()

    def do_POST(self) -> None:
        if not hmac.compare_digest(self.headers.get("Authorization", "").encode(), self.server.authorization):
            return self._reject(403, "the token is wrong; give the app and the sidecar the same REDTIER_JOB_TOKEN")
        try:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            delivery = {member: body[member] for member in ("queue", "id", "attempt", "payload")}
        except (ValueError, TypeError, LookupError):
            return self._reject(400, "the body is not a job")
        with self.server.deliver(delivery, self.connection) as response:
            self._send(response)

    def _reject(self, status: int, reason: str) -> None:
        self._send(failure(status, reason, {"Connection": "close"}))

    def _send(self, response: Response) -> None:
        self.send_response_only(response.status)
        for name, value in response.headers.items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(response.body)))
        self.end_headers()
        self.wfile.write(response.body)

    def log_message(self, format: str, *args: Any) -> None:
        """Only failures of handlers are logged."""
