"""Runs a handler, and translates its outcome to the response for the sidecar."""

import inspect
import math
from collections.abc import Callable
from typing import NamedTuple

from ._errors import JobLost, log
from ._job import DoNotRetry, Job, RetryLater
from ._wire import encode

Handler = Callable[[Job], object]


class Response(NamedTuple):
    status: int
    headers: dict[str, str]
    body: bytes


def run_handler(handler: Handler | None, job: Job) -> Response:
    if handler is None:
        reason = f'the worker has no handler for queue "{job.queue}"; add one, or remove the queue from redtier.io/job-queues'
        log.error(reason)
        return failure(503, reason, {"Retry-After": "10"})
    try:
        result = handler(job)
        if inspect.iscoroutine(result):
            result.close()
            raise TypeError("the handler returned a coroutine; run it with asyncio.run()")
    except RetryLater as error:
        return failure(429, str(error), {"Retry-After": str(math.ceil(error.delay))})
    except BaseException as error:
        log.error("attempt %d of job %r in queue %s failed", job.attempt, job.id, job.queue, exc_info=not isinstance(error, JobLost))
        return failure(500, f"{type(error).__name__}: {error}", {"Redtier-Retry": "false"} if isinstance(error, DoNotRetry) else {})
    try:
        if result is not None:
            return Response(200, {"Content-Type": "application/json"}, encode(result))
    except (TypeError, ValueError, RecursionError) as error:
        log.warning("job %r completes without a result, because its result is not JSON: %s", job.id, error)
    return Response(200, {}, b"")


def failure(status: int, reason: str, headers: dict[str, str]) -> Response:
    return Response(status, {"Content-Type": "text/plain; charset=utf-8", **headers}, reason[:1000].encode(errors="replace"))
