"""Adds, inspects and cancels jobs."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Literal
from uuid import uuid4

from ._errors import RedtierError
from ._transport import Transport
from ._wire import Duration, Key, batches, duration, encode, query, segment, text

_BULK_JOBS = 1000
_BULK_BYTES = 2 << 20


@dataclass(frozen=True)
class NewJob:
    payload: object
    id: Key | None = None
    delay: Duration | None = None


@dataclass(frozen=True)
class Added:
    """`added` is False if the queue already knew the ID that the caller gave."""

    id: str
    added: bool


@dataclass(frozen=True)
class JobState:
    id: str
    state: Literal["waiting", "delayed", "running", "completed", "dead"]
    attempts: int
    progress: int
    error: str | None
    payload: Any


@dataclass(frozen=True)
class QueueStats:
    waiting: int
    running: int
    delayed: int
    dead: int


class Queue:
    def __init__(self, transport: Transport, name: str) -> None:
        self._transport, self._path = transport, f"queues/{segment(name, 'name')}"

    def add(self, payload: object, *, id: Key | None = None, delay: Duration | None = None) -> Added:
        job = NewJob(payload, id, delay)
        target = f"{self._path}/jobs{query(**_parameters(job))}"
        return _added(job, self._transport.call("POST", target, encode(payload), repeat="outage"))

    def add_all(self, jobs: Iterable[NewJob]) -> list[Added]:
        given = list(jobs)
        items = [encode(_parameters(job) | {"payload": job.payload}) for job in given]
        bodies = batches(b'{"jobs":[%b]}', items, _BULK_JOBS, _BULK_BYTES)
        answers = [self._transport.call("POST", f"{self._path}/bulk", body, repeat="outage") for body in bodies]
        return list(map(_added, given, (job for answer in answers for job in answer["jobs"])))

    def get(self, id: Key) -> JobState | None:
        """Returns None if the queue does not know the job."""
        try:
            job = self._transport.call("GET", f"{self._path}/jobs/{segment(id, 'id')}")
        except RedtierError as error:
            if error.problem == "job-not-found":
                return None
            raise
        return JobState(job["id"], job["state"], job["attempts"], job["progress"], job.get("error"), job.get("payload"))

    def cancel(self, id: Key) -> bool:
        """Deletes a waiting or delayed job. Returns False if the job has started, or is unknown."""
        try:
            self._transport.call("DELETE", f"{self._path}/jobs/{segment(id, 'id')}", repeat="never")
        except RedtierError as error:
            if error.problem in ("job-not-found", "job-started"):
                return False
            raise
        return True

    def stats(self) -> QueueStats:
        counts = self._transport.call("GET", self._path)
        return QueueStats(counts["waiting"], counts["running"], counts["delayed"], counts["dead"])


def _parameters(job: NewJob) -> dict[str, object]:
    """Every job gets an ID, so that a repeated request does not add it again."""
    if not isinstance(job, NewJob):
        raise TypeError(f"a job has the type {type(job).__name__}; use NewJob(payload)")
    if job.payload is None:
        raise ValueError("payload is None; use {} for a job without data")
    delay = {} if job.delay is None else {"delay": duration(job.delay, "delay")}
    return {"id": str(uuid4()) if job.id is None else text(job.id, "id"), **delay}


def _added(job: NewJob, answer: dict[str, Any]) -> Added:
    return Added(answer["id"], answer["added"] or job.id is None)
