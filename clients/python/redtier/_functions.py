"""Checks the functions that an app passes to the client."""

import inspect
from collections.abc import Callable
from typing import Any


def require_blocking(function: Callable[..., Any]) -> None:
    """Rejects a function whose call would return before its body has run."""
    deferred = (inspect.iscoroutinefunction, inspect.isgeneratorfunction, inspect.isasyncgenfunction)
    if not callable(function) or any(check(function) for check in deferred):
        raise TypeError(f"{function!r} is not a blocking function; use def without yield, and asyncio.run() for async code")
