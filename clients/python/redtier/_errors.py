"""The exceptions of failed calls."""

import json
import logging

log = logging.getLogger("redtier")


class RedtierError(Exception):
    """A failed call. `problem` is the name of the sidecar's problem type, and `status` its HTTP status."""

    def __init__(self, detail: str, problem: str | None = None, status: int | None = None) -> None:
        super().__init__(detail)
        self.problem = problem
        self.status = status


class BadRequest(RedtierError):
    """The sidecar has rejected an argument."""


class UnknownName(RedtierError):
    """The workload's policies do not declare the cache, lock, limit or queue."""


class TooLarge(RedtierError):
    """A value or a payload exceeds its limit."""


class Unavailable(RedtierError):
    """The call may succeed later. A write may or may not have taken effect."""


class SidecarUnavailable(Unavailable):
    """The sidecar does not answer, has no policies yet, or is overloaded."""


class LockNotAcquired(RedtierError):
    """Another owner has the lock."""


class LockLost(RedtierError):
    """The lock has ended before its holder released it."""


class JobLost(RedtierError):
    """The attempt has timed out, or the job has moved to another worker."""


_CLASSES: dict[str, type[RedtierError]] = {
    "bad-request": BadRequest,
    "unknown-name": UnknownName,
    "too-large": TooLarge,
    "no-policy": SidecarUnavailable,
    "overloaded": SidecarUnavailable,
    "locked": LockNotAcquired,
    "lock-lost": LockLost,
    "job-lost": JobLost,
}


def error_of(status: int, body: bytes) -> RedtierError:
    try:
        document = json.loads(body)
        problem, detail = document["type"].removeprefix("urn:redtier:problem:"), document["detail"]
    except (ValueError, LookupError, TypeError, AttributeError):
        if status == 414:
            return BadRequest("the URL is too long; use a shorter key or ID, or fewer tags", "bad-request", status)
        return RedtierError(f"status {status} came without a problem document; check REDTIER_API_URL", None, status)
    return _CLASSES.get(problem, Unavailable if status == 503 else RedtierError)(detail, problem, status)
