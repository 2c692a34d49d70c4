"""Holds a lock, and renews it in a thread."""

import math
import os
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from ._errors import LockLost, RedtierError, log
from ._transport import Transport
from ._wire import Key, segment


class HeldLock:
    def __init__(self, transport: Transport, name: str, key: Key, wait: bool) -> None:
        leases = f"locks/{segment(name, 'name')}/keys/{segment(key)}/leases"
        sent = time.monotonic()
        # The policy's maxWait limits the wait.
        lease = transport.call("POST", leases + ("" if wait else "?wait=false"), repeat="outage", timeout=math.inf if wait else None)
        self.fencing_token: int | None = lease.get("fencingToken")
        self._transport, self._name, self._path = transport, name, f"{leases}/{lease['id']}"
        self._owner = os.getpid()
        self._ended = threading.Event()
        self._lease: float = lease["leaseMillis"] / 1000
        # The lease started at an unknown time during the call, so it counts from the call's start.
        self._expiry = sent + self._lease

    @property
    def lost(self) -> bool:
        """Whether another owner may have the lock. True in a forked child, and after the release."""
        if os.getpid() != self._owner:
            return True
        if self._left() <= 0:
            self._ended.set()
        return self._ended.is_set()

    def check(self) -> None:
        """Raises LockLost if the lock is lost."""
        if self.lost:
            raise LockLost(f'lock "{self._name}" is lost, so another owner may have it; stop the work', "lock-lost")

    def wait_lost(self, timeout: float | None = None) -> bool:
        """Sleeps until the lock is lost, or for `timeout` seconds, and returns `lost`."""
        deadline = time.monotonic() + (math.inf if timeout is None else timeout)
        while not self.lost and (left := deadline - time.monotonic()) > 0:
            self._ended.wait(min(left, self._left()))
        return self.lost

    def _left(self) -> float:
        return self._expiry - time.monotonic()

    def _start(self) -> None:
        if self._left() < self._lease * 2 / 3:
            self._renew(self._lease)
        threading.Thread(target=self._keep, name="redtier-lock", daemon=True).start()

    def _renew(self, timeout: float) -> None:
        sent = time.monotonic()
        self._lease = self._transport.once("POST", self._path + "/renew", timeout=timeout)["leaseMillis"] / 1000
        self._expiry = sent + self._lease

    def _keep(self) -> None:
        while not self.wait_lost(max(self._left() - self._lease * 2 / 3, self._lease / 10)):
            try:
                self._renew(max(self._left(), 0.001))
            except LockLost:
                self._ended.set()
            except RedtierError as error:
                log.debug('lock "%s" keeps its previous lease: %s', self._name, error)

    def _release(self) -> bool:
        """Returns whether the lock was lost before. A forked child leaves the lock to its parent."""
        if os.getpid() != self._owner:
            return False
        lost = self.lost
        self._ended.set()
        try:
            self._transport.once("DELETE", self._path, timeout=self._lease)
        except LockLost:
            return True
        except RedtierError as error:
            log.warning('lock "%s" stays locked until its lease expires: %s', self._name, error)
        return lost


@contextmanager
def hold(transport: Transport, name: str, key: Key, wait: bool) -> Iterator[HeldLock]:
    held = HeldLock(transport, name, key, wait)
    try:
        held._start()
        yield held
    finally:
        lost = held._release()
    if lost:
        held.check()
