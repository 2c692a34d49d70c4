"""Runs the handlers of queues until the process is told to stop."""

import os
import signal
import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, TypeVar

from ._errors import RedtierError
from ._functions import require_blocking
from ._job import Job
from ._outcome import Handler, Response, failure, run_handler
from ._server import JobServer
from ._transport import Transport
from ._wire import text

H = TypeVar("H", bound=Handler)


class Worker:
    def __init__(self, transport: Transport, host: str | None, port: int | None, token: str | None) -> None:
        self._transport, self._host, self._port, self._token = transport, host, port, token
        self._handlers: dict[str, Handler] = {}
        self._running: set[Job] = set()
        self._changed = threading.Condition()
        self._stopping = False
        self._closed = False
        self._previous_signals: dict[int, Any] = {}

    def handles(self, queue: str) -> Callable[[H], H]:
        """Registers the decorated function for a queue. It gets a Job, and may return a result."""
        name = text(queue, "queue")

        def register(handler: H) -> H:
            require_blocking(handler)
            if name in self._handlers:
                raise ValueError(f'queue "{name}" already has a handler; register only one')
            self._handlers[name] = handler
            return handler

        return register

    def run(self) -> None:
        """Runs jobs until SIGTERM, SIGINT or `stop()`, and then waits for the running jobs that are not lost."""
        server = self._listen()
        if hasattr(os, "register_at_fork"):
            os.register_at_fork(after_in_child=server.close_in_child)
            os.register_at_fork(after_in_child=self._restore_signals)
        try:
            if threading.current_thread() is threading.main_thread():
                for number in (signal.SIGTERM, signal.SIGINT):
                    self._previous_signals[number] = signal.signal(number, lambda *_: self.stop())
            while not self._stopping:
                server.handle_request()
        finally:
            server.server_close()
            self._restore_signals()
        with self._changed:
            self._closed = True
            while not all(job.lost for job in self._running):
                self._changed.wait(0.1)

    def stop(self) -> None:
        """Lets `run()` take no more jobs and return."""
        self._stopping = True

    def _listen(self) -> JobServer:
        token = self._token or os.environ.get("REDTIER_JOB_TOKEN")
        if not token:
            raise RedtierError("REDTIER_JOB_TOKEN is missing; set the pod's annotation redtier.io/job-queues, or the sidecar's token")
        if not self._handlers:
            raise RedtierError("the worker has no handler; register one with handles() before run()")
        port = str(self._port or os.environ.get("REDTIER_JOB_PORT") or 15903)
        if not (port.isdecimal() and 0 < int(port) < 65536):
            raise RedtierError(f'REDTIER_JOB_PORT is "{port}"; use a number from 1 to 65535')
        host = self._host or ("127.0.0.1" if self._transport.host in ("127.0.0.1", "localhost", "::1") else "0.0.0.0")
        try:
            return JobServer(host, int(port), token.strip(), self._deliver)
        except OSError as error:
            raise RedtierError(
                f"the worker cannot listen on {host}:{port}: {error}; run one worker per pod, and set the annotation"
                " redtier.io/job-port or REDTIER_JOB_PORT to a free port"
            ) from error

    def _restore_signals(self) -> None:
        while self._previous_signals:
            number, previous = self._previous_signals.popitem()
            signal.signal(number, previous or signal.SIG_DFL)

    @contextmanager
    def _deliver(self, delivery: dict[str, Any], connection: socket.socket) -> Iterator[Response]:
        job = Job(self._transport, delivery, connection)
        with self._changed:
            closed = self._closed
            self._running.add(job)
        try:
            # After status 503 from a closed port, the sidecar returns the job without using an attempt.
            yield failure(503, "the worker is stopping", {}) if closed else run_handler(self._handlers.get(job.queue), job)
        finally:
            with self._changed:
                self._running.remove(job)
                self._changed.notify()
