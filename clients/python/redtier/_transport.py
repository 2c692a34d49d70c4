"""Sends calls to the sidecar, and repeats those that are safe to repeat."""

import json
import math
import time
import weakref
from contextlib import suppress
from http.client import HTTPConnection, HTTPException
from typing import Any, Literal
from urllib.parse import urlsplit

from ._connections import Connections
from ._errors import SidecarUnavailable, Unavailable, error_of

# never: the call must not run twice. stale: it is sent again if a reused connection breaks. outage: also after status 503.
Repeat = Literal["never", "stale", "outage"]

_CONNECT_SECONDS = 2.0
_NOT_PROCESSED = ("not-connected", "no-policy")


class Transport:
    def __init__(self, url: str, token: str | None, timeout: float, retry_for: float) -> None:
        parts = urlsplit(url)
        if parts.scheme != "http" or not parts.hostname or parts.path.strip("/") or parts.username:
            raise ValueError("url or REDTIER_API_URL is invalid; use an address such as http://127.0.0.1:15902")
        self.host = parts.hostname
        self._url, self._timeout, self._retry_for = url, timeout, retry_for
        self._headers = {"Redtier-Api": "1"} | ({"Authorization": f"Bearer {token.strip()}"} if token else {})
        self._connections = Connections(self.host, parts.port or 80)
        self._absent_since: float | None = None
        weakref.finalize(self, self._connections.close)

    def call(self, method: str, path: str, body: bytes | None = None, *, repeat: Repeat = "stale", timeout: float | None = None) -> Any:
        """Like `once`, but waits for a starting sidecar. Calls share that wait, so they fail quickly in a long absence."""
        started = time.monotonic()
        while True:
            try:
                return self.once(method, path, body, repeat=repeat, timeout=timeout)
            except Unavailable as error:
                if error.problem in _NOT_PROCESSED:
                    since = self._absent_since = self._absent_since or time.monotonic()
                    pause = 0.1
                elif repeat == "outage":
                    since, pause = started, 1.0
                else:
                    raise
                if time.monotonic() + pause > min(since, started) + self._retry_for:
                    raise
            time.sleep(pause)

    def once(self, method: str, path: str, body: bytes | None = None, *, repeat: Repeat = "stale", timeout: float | None = None) -> Any:
        """Returns the JSON of the response, or None if it has no body."""
        timeout = self._timeout if timeout is None else timeout
        try:
            if reused := self._connections.reuse():
                try:
                    return self._exchange(reused, method, path, body, timeout)
                except ConnectionError:
                    if repeat == "never":
                        raise
            return self._exchange(self._connect(timeout), method, path, body, timeout)
        except (OSError, HTTPException) as error:
            raise SidecarUnavailable(f"the sidecar at {self._url} did not answer: {error}", "no-answer") from error

    def close(self) -> None:
        self._connections.close()

    def _connect(self, timeout: float) -> HTTPConnection:
        try:
            return self._connections.open(min(timeout, _CONNECT_SECONDS))
        except OSError as error:
            raise SidecarUnavailable(
                f"cannot connect to the sidecar at {self._url}: {error}; start it, or check REDTIER_API_URL"
                " and the pod's annotation redtier.io/api",
                "not-connected",
            ) from error

    def _exchange(self, connection: HTTPConnection, method: str, path: str, body: bytes | None, timeout: float) -> Any:
        try:
            connection.sock.settimeout(None if timeout == math.inf else timeout)
            # The sidecar may reject a large body before it has read all of it.
            with suppress(BrokenPipeError, ConnectionResetError):
                connection.request(method, "/v1/" + path, body, self._headers)
            response = connection.getresponse()
            answer = response.read()
        except BaseException:
            connection.close()
            raise
        self._connections.keep(connection)
        error = error_of(response.status, answer) if response.status >= 300 else None
        if error is None or error.problem not in _NOT_PROCESSED:
            self._absent_since = None
        if error:
            raise error
        return json.loads(answer) if answer else None
