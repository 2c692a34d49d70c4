"""Checks a rate limit."""

import time
from dataclasses import dataclass

from ._transport import Transport
from ._wire import Key, encode, segment, text


@dataclass(frozen=True)
class Decision:
    """Is true if the call is allowed. Times are in seconds. `retry_after` is None if waiting cannot help."""

    allowed: bool
    degraded: bool
    delay: float
    remaining: int | None
    retry_after: float | None
    reset_after: float | None
    headers: dict[str, str]

    def __bool__(self) -> bool:
        return self.allowed


class Limit:
    def __init__(self, transport: Transport, name: str) -> None:
        self._transport, self._path = transport, f"limits/{segment(name, 'name')}/check"

    def check(self, subject: Key, *, cost: int = 1, plan: str | None = None, wait: bool = True) -> Decision:
        """Counts the cost if the limit allows it. With `wait`, it sleeps for the decision's `delay`."""
        body = encode({"subject": text(subject, "subject"), "cost": cost} | ({} if plan is None else {"plan": plan}))
        answer = self._transport.call("POST", self._path, body, repeat="never")
        decision = Decision(
            allowed=answer["allowed"],
            degraded=answer["degraded"],
            delay=answer["delayMillis"] / 1000,
            remaining=answer.get("remaining"),
            retry_after=_seconds(answer.get("retryAfterMillis")),
            reset_after=_seconds(answer.get("resetAfterMillis")),
            headers=answer["headers"],
        )
        if wait and decision.allowed and decision.delay:
            time.sleep(decision.delay)
        return decision


def _seconds(millis: int | None) -> float | None:
    return None if millis is None else millis / 1000
