"""Uses two instances of an app during one step of maintenance, and prints what went wrong as JSON.

Usage: customers.py APP ADDRESS ADDRESS [--outage]

The program creates /tmp/APP-started, and sends requests until /tmp/stop exists. Each price changes only once, so that no later
invalidation can hide a lost one. The instance that did not change a price checks it, because the other one may bypass the cache.
"""
import json
import sys
import time
import urllib.error
import urllib.request
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

from database import query

APP, *INSTANCES = sys.argv[1:4]
OUTAGE = "--outage" in sys.argv
CUSTOMERS_PER_SECOND = 8
# Prices are cached this many customers before they change, which must span the longest interruption.
AHEAD = CUSTOMERS_PER_SECOND * (70 if OUTAGE else 5)
SETTLE_SECONDS = 5

failures: list[str] = []
order_seconds: list[float] = []


def call(method: str, path: str, instance: int) -> str | None:
    request = urllib.request.Request(f"http://{INSTANCES[instance % 2]}:8080{path}", method=method)
    try:
        with urllib.request.urlopen(request, timeout=30) as response:
            return str(response.read().decode())
    except OSError as error:
        detail = error.read().decode() if isinstance(error, urllib.error.HTTPError) else repr(error)
        failures.append(f"{time.strftime('%T')} {method} {path}: {detail}")
        return None


def read_price(key: int) -> str | None:
    return call("GET", f"/prices/{key}", key + 1)


def order(key: int) -> None:
    begin = time.monotonic()
    call("POST", f"/orders/{key}", key)
    order_seconds.append(time.monotonic() - begin)


def is_stale(key: int) -> bool:
    return read_price(key) != str(query(f"SELECT price FROM {APP}_prices WHERE id = %s", key)[0])


def cache_is_in_use(key: int) -> bool:
    """A change without an invalidation must leave a stale price, or the other checks prove nothing."""
    read_price(key)
    query(f"UPDATE {APP}_prices SET price = price + 1 WHERE id = %s", key)
    return is_stale(key)


def send_requests(threads: ThreadPoolExecutor, first: int) -> range:
    """Returns the keys that were used, SETTLE_SECONDS after the step has ended."""
    calls: list[Future[object]] = []
    key, begin = first, time.monotonic()
    while not Path("/tmp/stop").exists():
        calls.append(threads.submit(read_price, key + AHEAD))
        calls.append(threads.submit(call, "PUT", f"/prices/{key}", key))
        calls.append(threads.submit(order, key))
        key += 1
        time.sleep(max(0, begin + (key - first) / CUSTOMERS_PER_SECOND - time.monotonic()))
    time.sleep(SETTLE_SECONDS)
    for finished in calls:
        finished.result()
    return range(first, key)


def main() -> None:
    first = query(f"SELECT coalesce(max(id), 0) + 1 FROM {APP}_prices WHERE price > 0")[0]
    with ThreadPoolExecutor(200) as customers, ThreadPoolExecutor(4) as readers:
        list(readers.map(read_price, range(first, first + AHEAD)))
        Path(f"/tmp/{APP}-started").touch()
        keys = send_requests(customers, first)
        stale = [key for key, wrong in zip(reversed(keys), readers.map(is_stale, reversed(keys))) if wrong]
    cached = cache_is_in_use(keys.stop) and cache_is_in_use(keys.stop + 1)
    if not OUTAGE:
        query(f"INSERT INTO {APP}_orders SELECT generate_series(%s::int, %s::int)", keys[0], keys[-1])
    print(json.dumps({"customers": len(keys), "failures": failures, "stale": stale, "cached": cached,
                      "longestMillis": round(max(order_seconds) * 1000)}))


main()
