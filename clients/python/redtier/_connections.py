"""Keeps connections to the sidecar open."""

import os
import selectors
import socket
from http.client import HTTPConnection

_MAX_IDLE = 64
_Selector = getattr(selectors, "PollSelector", selectors.SelectSelector)


def has_ended(connection: socket.socket, timeout: float | None = 0) -> bool:
    """Returns whether a peer that has nothing to send has closed the connection."""
    with _Selector() as selector:
        selector.register(connection, selectors.EVENT_READ)
        return bool(selector.select(timeout))


class Connections:
    """Has no lock, which a fork could copy while it is held. `list.pop` and `list.append` are atomic."""

    def __init__(self, host: str, port: int) -> None:
        self._host, self._port = host, port
        self._idle: list[tuple[int, HTTPConnection]] = []

    def reuse(self) -> HTTPConnection | None:
        while True:
            try:
                owner, connection = self._idle.pop()
            except IndexError:
                return None
            # Servers that fork in C run no hooks of Python, so the process ID is compared.
            if owner == os.getpid() and not has_ended(connection.sock):
                return connection
            connection.close()

    def open(self, timeout: float) -> HTTPConnection:
        """HTTPConnection sets TCP_NODELAY, uses no proxy, and sends paths unchanged."""
        connection = HTTPConnection(self._host, self._port, timeout)
        connection.connect()
        return connection

    def keep(self, connection: HTTPConnection) -> None:
        if connection.sock is not None and len(self._idle) < _MAX_IDLE:
            self._idle.append((os.getpid(), connection))
        else:
            connection.close()

    def close(self) -> None:
        while connection := self.reuse():
            connection.close()
