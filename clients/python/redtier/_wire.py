"""Converts arguments to the paths, queries and bodies of the local API."""

import json
import math
from collections.abc import Iterable, Iterator
from datetime import timedelta
from typing import NoReturn, TypeVar
from urllib.parse import quote, urlencode
from uuid import UUID

T = TypeVar("T")
Key = str | int | UUID
Duration = float | timedelta | str


def _reject(value: object) -> NoReturn:
    kind = type(value).__name__
    raise TypeError(f"Redtier stores JSON, which has no {kind}; convert it to a str, a number, a list or a dict")


_ENCODER = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":"), default=_reject)


def encode(value: object) -> bytes:
    # Only a lone surrogate is replaced, and its replacement is the escape sequence of JSON.
    return _ENCODER.encode(value).encode(errors="backslashreplace")


def text(key: Key, field: str = "key") -> str:
    if isinstance(key, bool) or not isinstance(key, (str, int, UUID)):
        raise TypeError(f"{field} has the type {type(key).__name__}; use a str, an int or a UUID")
    if key == "":
        raise ValueError(f"{field} is empty; use at least one character")
    return key if isinstance(key, str) else format(key)


def segment(key: Key, field: str = "key") -> str:
    return quote(text(key, field), safe="")


def several(items: Iterable[T], field: str) -> list[T]:
    if isinstance(items, (str, bytes)):
        raise TypeError(f"{field} is one string; use a list")
    return list(items)


def seconds(value: float | timedelta, field: str) -> float:
    number = value.total_seconds() if isinstance(value, timedelta) else value
    if not isinstance(number, (int, float)) or not 0 <= number < math.inf:
        raise ValueError(f"{field} is {value!r}; use 0 or more seconds, or a timedelta")
    return number


def duration(value: Duration | None, field: str) -> str | None:
    if value is None or isinstance(value, str):
        return value
    return f"{math.ceil(seconds(value, field) * 1000)}ms"


def query(**parameters: object) -> str:
    """Leaves out None, and repeats the name for each element of a list."""
    encoded = urlencode({name: value for name, value in parameters.items() if value is not None}, doseq=True)
    return encoded and "?" + encoded


def write_query(ttl: Duration | None, tags: Iterable[Key], lease: str | None = None) -> str:
    return query(lease=lease, ttl=duration(ttl, "ttl"), tag=[text(tag, "tag") for tag in several(tags, "tags")])


def batches(frame: bytes, items: list[bytes], max_items: int, max_bytes: int) -> Iterator[bytes]:
    """Yields bodies within both limits, with items in place of the frame's %b. A larger item is alone in its body."""
    start, size = 0, len(frame)
    for index, item in enumerate(items):
        if index > start and (index - start == max_items or size + len(item) > max_bytes):
            yield frame % b",".join(items[start:index])
            start, size = index, len(frame)
        size += len(item) + 1
    if items:
        yield frame % b",".join(items[start:])
