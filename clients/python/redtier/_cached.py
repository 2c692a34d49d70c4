"""A function whose results are cached, and whose loads are shared."""

import contextvars
import functools
import json
import threading
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from types import MethodType
from typing import Any, Generic, ParamSpec, TypeVar, cast

from ._errors import BadRequest, RedtierError, SidecarUnavailable, TooLarge, log
from ._transport import Transport
from ._wire import Duration, Key, encode, segment, text, write_query

P = ParamSpec("P")
R = TypeVar("R")
Tags = Iterable[Key] | Callable[..., Iterable[Key]]
Exceptions = type[Exception] | tuple[type[Exception], ...]


@dataclass(frozen=True)
class Options:
    key: Callable[..., Key]
    ttl: Duration | None
    tags: Tags
    no_stale_on: Exceptions


class CachedFunction(Generic[P, R]):
    """Returns the result as it is after a conversion to JSON and back, so that a hit and a miss look the same."""

    def __init__(self, transport: Transport, cache_path: str, function: Callable[P, R], options: Options) -> None:
        functools.update_wrapper(self, function, updated=())
        self._transport, self._cache_path, self._function, self._options = transport, cache_path, function, options
        self._warned: str | None = None

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        return self if instance is None else MethodType(self, instance)

    def __call__(self, /, *args: P.args, **kwargs: P.kwargs) -> R:
        path = self._path(self.key(*args, **kwargs))
        try:
            read = self._transport.once("GET", path + "?refresh=true")
        except (SidecarUnavailable, TooLarge) as error:
            self._warn(error)
            read = {}
        if "value" not in read:
            return cast(R, self._load(path, read.get("lease"), args, kwargs))
        if "lease" in read:
            refresh = (self._refresh, path, read["lease"], args, kwargs)
            threading.Thread(target=contextvars.copy_context().run, args=refresh, name="redtier-refresh", daemon=True).start()
        return cast(R, read["value"])

    def key(self, /, *args: P.args, **kwargs: P.kwargs) -> str:
        """Returns the cache key of a call."""
        return text(self._options.key(*args, **kwargs))

    def invalidate(self, /, *args: P.args, **kwargs: P.kwargs) -> bool:
        """Invalidates the result of a call. Returns False if the sidecar completes that later."""
        return self._transport.call("DELETE", self._path(self.key(*args, **kwargs))) is None

    def _path(self, key: str) -> str:
        return f"{self._cache_path}/keys/{segment(key)}"

    def _load(self, path: str, lease: str | None, args: Any, kwargs: Any) -> Any:
        outcome = ""
        try:
            tags = self._options.tags
            query = write_query(self._options.ttl, tags(*args, **kwargs) if callable(tags) else tags, lease)
            try:
                value = self._function(*args, **kwargs)
            except Exception as error:
                outcome = "?remove=true" if isinstance(error, self._options.no_stale_on) else "?failed=true"
                raise
            body = encode(value)
        except BaseException as error:
            if lease:
                with suppress(RedtierError):
                    if stale := self._transport.once("DELETE", f"{path}/leases/{lease}{outcome}"):
                        self._warn(error)
                        return stale["value"]
            raise
        if lease:
            self._store(path + query, body)
        return json.loads(body)

    def _store(self, target: str, body: bytes) -> None:
        try:
            self._transport.once("PUT", target, body)
            self._warned = None
        except BadRequest:
            raise
        except RedtierError as error:
            self._warn(error)

    def _refresh(self, path: str, lease: str, args: Any, kwargs: Any) -> None:
        try:
            self._load(path, lease, args, kwargs)
        except Exception as error:
            self._warn(error)

    def _warn(self, error: BaseException) -> None:
        """Logs each kind of failure once, until a value is stored again."""
        if self._warned != type(error).__name__:
            self._warned = type(error).__name__
            log.warning("a cached function of %s continues after %r", self._cache_path, error)
