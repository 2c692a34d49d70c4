"""The entry point of the client."""

import os
from collections.abc import Iterable
from contextlib import AbstractContextManager

from ._cache import Cache
from ._limit import Limit
from ._lock import HeldLock, hold
from ._queue import Queue
from ._transport import Transport
from ._wire import Key, encode, seconds, several, text
from ._worker import Worker


class Redtier:
    """A client of the sidecar's local API. It connects at the first call, and is safe with threads and after a fork."""

    def __init__(self, url: str | None = None, *, token: str | None = None, timeout: float = 30, retry_for: float = 5) -> None:
        if seconds(timeout, "timeout") == 0:
            raise ValueError("timeout is 0; use a positive number of seconds")
        self._transport = Transport(
            url or os.environ.get("REDTIER_API_URL") or "http://127.0.0.1:15902",
            token or os.environ.get("REDTIER_API_TOKEN"),
            seconds(timeout, "timeout"),
            seconds(retry_for, "retry_for"),
        )

    def cache(self, name: str) -> Cache:
        return Cache(self._transport, name)

    def invalidate_tags(self, tags: Iterable[Key]) -> bool:
        """Invalidates values and HTTP responses in all caches. Returns False if the sidecar completes that later."""
        body = encode({"tags": [text(tag, "tag") for tag in several(tags, "tags")]})
        return self._transport.call("POST", "tags/invalidate", body) is None

    def lock(self, name: str, key: Key, *, wait: bool = True) -> AbstractContextManager[HeldLock]:
        """Holds a lock during a `with` block. Raises LockNotAcquired before the block, or LockLost after it."""
        return hold(self._transport, name, key, wait)

    def limit(self, name: str) -> Limit:
        return Limit(self._transport, name)

    def queue(self, name: str) -> Queue:
        return Queue(self._transport, name)

    def worker(self, *, host: str | None = None, port: int | None = None, token: str | None = None) -> Worker:
        return Worker(self._transport, host, port, token)

    def close(self) -> None:
        """Closes the idle connections. A later call opens a new one."""
        self._transport.close()
