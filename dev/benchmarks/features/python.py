"""The caller of the local API through the client for Python. Caller.java describes the requests."""

import json
import os
import sys
import uuid
from collections.abc import Callable
from pathlib import Path
from typing import Any

from redis import Redis  # type: ignore[import]
from redtier import NewJob, Redtier  # type: ignore[import]

# A call returns whether it had the expected outcome. A side fills an empty Redis for a turn of so many calls.
Call = Callable[[int], object]
Side = Callable[[int], Call]

products = json.loads(Path(os.environ["BENCH_PRODUCTS"]).read_text(encoding="utf-8"))
redis = Redis("127.0.0.1", int(os.environ["BENCH_REDIS_PORT"]))
redtier = Redtier()
cache = redtier.cache("values")
rows: dict[str, tuple[Side, Side]] = {}


def amount(count: int, noun: str) -> str:
    return f"{count:,} {noun}{'' if count == 1 else 's'}"


def side(call: Call, before: Callable[[], object] = lambda: None) -> Side:
    def prepare(_: int) -> Call:
        before()
        return call

    return prepare


def set_all(values: dict[str, Any]) -> bool:
    pipeline = redis.pipeline(transaction=False)
    for key, value in values.items():
        pipeline.set(key, json.dumps(value), ex=3600)
    return all(pipeline.execute())


def add_values(size: int) -> None:
    value = products[:size]
    loaded: list[int] = []

    def load(index: int) -> Any:
        loaded.append(index)
        return value

    cached = cache.cached(name="product")(load)

    def put(key: str) -> object:
        return redis.set(key, json.dumps(value), ex=3600)

    rows[f"hit, {amount(size, 'record')}"] = (
        side(lambda _: len(cache.get("key")) == size, lambda: cache.put("key", value)),
        side(lambda _: len(json.loads(redis.get("key"))) == size, lambda: put("key")),
    )
    rows[f"miss, {amount(size, 'record')}"] = (
        side(lambda index: cached(index) and loaded.pop() == index),
        side(lambda index: redis.get(f"key{index}") is None and put(f"key{index}")),
    )


def add_bulk(size: int) -> None:
    values = {f"{product['sku']}:{index}": product for index, product in enumerate(products[:size])}
    keys = list(values)
    rows[f"get_all, hits, {amount(size, 'key')}"] = (
        side(lambda _: len(cache.get_all(keys)) == size, lambda: cache.put_all(values)),
        side(lambda _: all(map(json.loads, redis.mget(keys))), lambda: set_all(values)),
    )
    rows[f"put_all, {amount(size, 'key')}"] = (side(lambda _: not cache.put_all(values)), side(lambda _: set_all(values)))


def add_lock_and_limit() -> None:
    release = redis.script_load("if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0")
    count = redis.script_load("local n = redis.call('INCR', KEYS[1]) if n == 1 then redis.call('EXPIRE', KEYS[1], 3600) end return n")

    def hold(index: int) -> bool:
        with redtier.lock("payment", index) as held:
            return not held.lost

    def hold_by_hand(index: int) -> object:
        owner = str(uuid.uuid4())
        return redis.set(f"lock{index}", owner, ex=10, nx=True) and redis.evalsha(release, 1, f"lock{index}", owner)

    def check(_: int) -> bool:
        decision = redtier.limit("calls").check("user")
        return decision.allowed and not decision.degraded

    rows["hold 1 lock"] = (side(hold), side(hold_by_hand))
    rows["check a limit"] = (side(check), side(lambda _: redis.evalsha(count, 1, "user") <= 1_000_000))


def add_queue(size: int) -> None:
    queue = redtier.queue("mails")
    cancelled = min(size, 20)

    def ours() -> list[Any]:
        return [job.id for job in queue.add_all([NewJob(payload) for payload in products[:size]]) if job.added]

    def theirs() -> list[Any]:
        pipeline = redis.pipeline(transaction=False)
        for payload in products[:size]:
            pipeline.xadd("jobs", {"payload": json.dumps(payload)})
        return list(pipeline.execute())

    def cancel(add_all: Callable[[], list[Any]], remove: Callable[[Any], object]) -> Side:
        def prepare(count: int) -> Call:
            ids = [add_all()[:: -size // cancelled] for _ in range(count)]
            return lambda index: all(map(remove, ids[index]))

        return prepare

    rows[f"add_all, {amount(size, 'job')}"] = (side(lambda _: len(ours()) == size), side(lambda _: len(theirs()) == size))
    rows[f"cancel {cancelled} of {amount(size, 'job')}"] = (cancel(ours, queue.cancel), cancel(theirs, lambda entry: redis.xdel("jobs", entry)))


def serve() -> None:
    sides = [one for row in rows.values() for one in row]
    print("answer:" + "\t".join(f"{name} / redis-py" for name in rows), flush=True)
    for request in sys.stdin:
        number, count = map(int, request.split())
        call = sides[number](count)
        print("answer:", flush=True)
        next(sys.stdin)
        if not all(map(call, range(count))):
            sys.exit(f"a call of '{list(rows)[number // 2]}' did not have the expected outcome")
        print("answer:", flush=True)


for records, keys_per_call, jobs in ((1, 100, 1), (5000, 2000, 1000)):
    add_values(records)
    add_bulk(keys_per_call)
    add_queue(jobs)
add_lock_and_limit()
serve()
