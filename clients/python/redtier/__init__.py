"""Caches, locks, rate limits and jobs through the Redtier sidecar."""

from ._cache import Cache
from ._cached import CachedFunction
from ._client import Redtier
from ._errors import (
    BadRequest,
    JobLost,
    LockLost,
    LockNotAcquired,
    RedtierError,
    SidecarUnavailable,
    TooLarge,
    Unavailable,
    UnknownName,
)
from ._job import DoNotRetry, Job, RetryLater
from ._limit import Decision, Limit
from ._lock import HeldLock
from ._queue import Added, JobState, NewJob, Queue, QueueStats
from ._worker import Worker

__all__ = [
    "Added",
    "BadRequest",
    "Cache",
    "CachedFunction",
    "Decision",
    "DoNotRetry",
    "HeldLock",
    "Job",
    "JobLost",
    "JobState",
    "Limit",
    "LockLost",
    "LockNotAcquired",
    "NewJob",
    "Queue",
    "QueueStats",
    "Redtier",
    "RedtierError",
    "RetryLater",
    "SidecarUnavailable",
    "TooLarge",
    "Unavailable",
    "UnknownName",
    "Worker",
]
