"""Reads, writes and invalidates the values of a cache."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, ParamSpec, TypeVar, overload

from ._cached import CachedFunction, Exceptions, Options, Tags
from ._functions import require_blocking
from ._keys import key_function
from ._transport import Transport
from ._wire import Duration, Key, batches, encode, segment, several, text, write_query

P = ParamSpec("P")
R = TypeVar("R")
K = TypeVar("K", bound=Key)

_BULK_KEYS = 10_000
_BULK_BYTES = 4 << 20


class Cache:
    def __init__(self, transport: Transport, name: str) -> None:
        self._transport, self._path = transport, f"caches/{segment(name, 'name')}"

    def get(self, key: Key, default: Any = None) -> Any:
        return self._transport.call("GET", f"{self._path}/keys/{segment(key)}?lease=false").get("value", default)

    def put(self, key: Key, value: object, *, ttl: Duration | None = None, tags: Iterable[Key] = ()) -> bool:
        """Returns whether the value was stored."""
        target = f"{self._path}/keys/{segment(key)}{write_query(ttl, tags)}"
        return bool(self._transport.call("PUT", target, encode(value))["stored"])

    def invalidate(self, key: Key) -> bool:
        """Returns False if Redis is unavailable, so that the sidecar completes the invalidation later."""
        return self._transport.call("DELETE", f"{self._path}/keys/{segment(key)}") is None

    def get_all(self, keys: Iterable[K]) -> dict[K, Any]:
        """Returns the cached values in the order of their keys, without the misses."""
        texts = {key: text(key) for key in several(keys, "keys")}
        values: dict[str, Any] = {}
        bodies = list(_key_batches(texts.values()))
        while bodies:
            answer = self._transport.call("POST", f"{self._path}/bulk/get", bodies.pop())
            values.update(answer["values"])
            bodies.extend(_key_batches(answer.get("remaining", ())))
        return {key: values[name] for key, name in texts.items() if name in values}

    def put_all(self, values: Mapping[K, object], *, ttl: Duration | None = None, tags: Iterable[Key] = ()) -> list[K]:
        """Returns the keys whose values were not stored."""
        keys = {text(key): key for key in values}
        members = [encode(name) + b":" + encode(values[key]) for name, key in keys.items()]
        target = f"{self._path}/bulk/put{write_query(ttl, tags)}"
        bodies = batches(b'{"values":{%b}}', members, _BULK_KEYS, _BULK_BYTES)
        return [keys[name] for body in bodies for name in self._transport.call("POST", target, body)["skipped"]]

    def invalidate_all(self, keys: Iterable[Key]) -> bool:
        bodies = _key_batches(map(text, several(keys, "keys")))
        pending = [self._transport.call("POST", f"{self._path}/bulk/invalidate", body) for body in bodies]
        return not any(pending)

    def purge(self) -> bool:
        """Invalidates all values."""
        return self._transport.call("POST", f"{self._path}/purge") is None

    @overload
    def cached(
        self,
        function: Callable[P, R],
        *,
        name: str | None = None,
        key: Callable[..., Key] | None = None,
        ttl: Duration | None = None,
        tags: Tags = (),
        no_stale_on: Exceptions = (),
    ) -> CachedFunction[P, R]: ...

    @overload
    def cached(
        self,
        *,
        name: str | None = None,
        key: Callable[..., Key] | None = None,
        ttl: Duration | None = None,
        tags: Tags = (),
        no_stale_on: Exceptions = (),
    ) -> Callable[[Callable[P, R]], CachedFunction[P, R]]: ...

    def cached(
        self,
        function: Callable[P, R] | None = None,
        *,
        name: str | None = None,
        key: Callable[..., Key] | None = None,
        ttl: Duration | None = None,
        tags: Tags = (),
        no_stale_on: Exceptions = (),
    ) -> Any:
        """Caches the results of a function. `key` and a callable `tags` get the function's arguments."""
        if name is not None and key is not None:
            raise TypeError("name has no effect, because key returns the whole key; pass only one of them")
        tagging: Tags = tags if callable(tags) else several(tags, "tags")

        def decorate(load: Callable[P, R]) -> CachedFunction[P, R]:
            require_blocking(load)
            options = Options(key or key_function(load, name), ttl, tagging, no_stale_on)
            return CachedFunction(self._transport, self._path, load, options)

        return decorate if function is None else decorate(function)


def _key_batches(keys: Iterable[str]) -> Iterator[bytes]:
    return batches(b'{"keys":[%b]}', [encode(key) for key in dict.fromkeys(keys)], _BULK_KEYS, _BULK_BYTES)
