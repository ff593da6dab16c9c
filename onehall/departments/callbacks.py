"""Makes sure that a department's own function has done its work when its call returns.

Calling an `async def` or a generator function runs none of its code. Without these checks, an event would be
acknowledged although nobody has handled it. The library does not run coroutines itself, because they may need
connections that belong to the department's own event loop.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from typing import Any


class NotSynchronous(TypeError):
    """Calling a department's function does not run it. No retry can change that, so no event is given up for it."""

    def __str__(self) -> str:
        return (
            f"{self.args[0]} must do its work when it is called, so it cannot be `async def`, contain `yield`, or"
            " return an awaitable or a generator. Use a plain function, which may call asyncio.run(...)"
        )


def require_synchronous(function: object, name: str) -> None:
    """Raise `TypeError` if the definition of a function shows that a call would not run it.

    A decorator may or may not run what it wraps, so only `call_to_completion` can judge a decorated function.
    """
    while isinstance(function, partial):
        function = function.func
    if not callable(function):
        raise TypeError(f"{name} must be a function, not {type(function).__name__}")
    for code in (function, type(function).__call__):
        if inspect.iscoroutinefunction(code) or inspect.isgeneratorfunction(code) or inspect.isasyncgenfunction(code):
            raise NotSynchronous(name)


def call_to_completion(name: str, function: Callable[..., Any], *arguments: object) -> Any:
    """Call a function and return its result. Raise `NotSynchronous` if its work is still to be done. If it returns the
    `Future` of another thread, wait for that, and raise its error."""
    result = function(*arguments)
    while isinstance(result, Future):
        result = result.result()
    if inspect.iscoroutine(result):
        # otherwise Python adds a warning that it was never awaited
        result.close()
    if inspect.isawaitable(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
        raise NotSynchronous(name)
    return result
