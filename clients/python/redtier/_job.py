"""A running job, and the exceptions with which its handler controls retries."""

import socket
from datetime import timedelta
from typing import Any

from ._connections import has_ended
from ._errors import JobLost, Unavailable, log
from ._transport import Transport
from ._wire import query, seconds, segment


class RetryLater(Exception):
    """Runs the job again after `delay` seconds, without using an attempt."""

    def __init__(self, delay: float | timedelta, reason: str = "the handler asked for a later retry") -> None:
        super().__init__(reason)
        self.delay = seconds(delay, "delay")


class DoNotRetry(Exception):
    """Makes the job a dead letter immediately."""


class Job:
    """One attempt of a job. It is valid until its handler returns."""

    def __init__(self, transport: Transport, delivery: dict[str, Any], connection: socket.socket) -> None:
        self.queue: str = delivery["queue"]
        self.id: str = delivery["id"]
        self.attempt: int = delivery["attempt"]
        self.payload: Any = delivery["payload"]
        self._transport, self._connection = transport, connection
        self._lost = False

    @property
    def lost(self) -> bool:
        """Whether the attempt has timed out, or the job may have moved to another worker."""
        return self.wait_lost(0)

    def wait_lost(self, timeout: float | None = None) -> bool:
        """Sleeps until the job is lost, or for `timeout` seconds, and returns `lost`."""
        try:
            return self._lost or has_ended(self._connection, timeout)
        except (ValueError, OSError):  # The delivery has ended, and its connection is closed.
            return True

    def check(self) -> None:
        """Raises JobLost if the job is lost."""
        if self.lost:
            raise JobLost(f'job "{self.id}" has timed out, or has moved to another worker; stop the work', "job-lost")

    def progress(self, percent: float | None = None) -> None:
        """Restarts the queue's timeout. Raises JobLost if the job is lost, and only logs an outage."""
        self.check()
        parameters = query(percent=None if percent is None else int(percent), attempt=self.attempt)
        try:
            self._transport.once("POST", f"queues/{segment(self.queue)}/jobs/{segment(self.id)}/progress{parameters}")
        except JobLost:
            self._lost = True
            raise
        except Unavailable as error:
            log.warning("the progress of job %r was not reported: %s", self.id, error)
