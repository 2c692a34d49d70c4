"""Derives cache keys from calls. Different functions and different arguments never get the same key."""

import hashlib
import inspect
import json
import sys
from collections.abc import Callable
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from pathlib import Path
from typing import Any
from uuid import UUID

_LONGEST_READABLE = 200


def key_function(function: Callable[..., Any], name: str | None) -> Callable[..., str]:
    prefix, signature = name or _name_of(function), inspect.signature(function)

    def key(*args: Any, **kwargs: Any) -> str:
        call = signature.bind(*args, **dict(sorted(kwargs.items())))
        call.apply_defaults()
        arguments = _describe(list(call.arguments.values()))
        if len(arguments) > _LONGEST_READABLE:
            arguments = hashlib.sha256(arguments.encode()).hexdigest()
        return f"{prefix}:{arguments}"

    return key


def _name_of(function: Callable[..., Any]) -> str:
    original = inspect.unwrap(function)
    if not inspect.isfunction(original) or inspect.ismethod(function) or "<" in function.__qualname__:
        raise TypeError(f"{function!r} has no unique name, because it is not defined at the top of a module; pass name= or key=")
    return f"{_module_name(function.__module__)}.{function.__qualname__}"


def _module_name(name: str) -> str:
    """A module has the same keys when it runs as a script and when it is imported."""
    if name not in ("__main__", "__mp_main__"):
        return name
    module = sys.modules[name]
    return module.__spec__.name if module.__spec__ else Path(getattr(module, "__file__", name)).stem


def _describe(value: Any) -> str:
    kind = type(value)
    if value is None or kind in (str, int, float, bool):
        return json.dumps(value)
    if kind is list:
        return f"[{','.join(map(_describe, value))}]"
    if kind is tuple:
        return f"({','.join(map(_describe, value))})"
    if kind is dict:
        return "{" + ",".join(f"{_describe(name)}:{_describe(item)}" for name, item in value.items()) + "}"
    if kind in (set, frozenset):
        return f"{kind.__name__}({','.join(sorted(map(_describe, value)))})"
    if kind in (datetime, time):
        return f"{kind.__name__}({json.dumps([value.isoformat(), str(value.tzinfo)])})"
    if kind in (UUID, Decimal, date, timedelta, bytes):
        return repr(value)
    if isinstance(value, Enum):
        return f"{_module_name(kind.__module__)}.{kind.__qualname__}({_describe(value.name or value.value)})"
    raise TypeError(f"an argument of the type {kind.__name__} cannot be part of a cache key; pass key= to cached()")
