"""Names the steps of the demo's stories, so that a failure says which step has failed, and why."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

import httpx2
from authlib.common.errors import AuthlibBaseError

from cli.common.outage_messages import unavailable
from cli.demo.oidc_client import SignInFailed
from onehall.contracts.errors import ServiceUnavailable
from onehall.departments.errors import BusError

WAIT_SECONDS: Final = 30


class StoryBroken(Exception):
    """A step of a story has failed or timed out. The argument is a sentence that names the step."""


@contextmanager
def step(name: str) -> Iterator[None]:
    """Turn the platform's failures into `StoryBroken`. `name` is a clause, such as "the officer approves"."""
    try:
        yield
    except httpx2.TimeoutException as error:
        raise _timed_out(name, f"there was no response to {_describe_request(error.request)}") from error
    except httpx2.HTTPStatusError as error:
        reason = f"the response to {_describe_request(error.request)} was {error.response.status_code}"
        raise _failed(name, reason) from error
    except ServiceUnavailable as error:
        raise _failed(name, unavailable(error)) from error
    except (httpx2.HTTPError, AuthlibBaseError, BusError, SignInFailed, LookupError) as error:
        raise _failed(name, str(error)) from error


def wait_until[T](name: str, poll: Callable[[], T | None]) -> T:
    """A step that polls until it gets something, and returns that."""
    deadline = time.monotonic() + WAIT_SECONDS
    with step(name):
        while (found := poll()) is None:
            if time.monotonic() > deadline:
                raise waited_in_vain(name)
            time.sleep(0.1)
    return found


def waited_in_vain(name: str) -> StoryBroken:
    return _timed_out(name, f"that has not happened within {WAIT_SECONDS} seconds")


def _timed_out(name: str, reason: str) -> StoryBroken:
    return StoryBroken(f'The step "{name}" timed out: {reason}.')


def _failed(name: str, reason: str) -> StoryBroken:
    return StoryBroken(f'The step "{name}" failed: {reason.rstrip(".")}.')


def _describe_request(request: httpx2.Request) -> str:
    # the query may have an authorization code
    return f"{request.method} {request.url.path}"
