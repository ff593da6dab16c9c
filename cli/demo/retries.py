"""Waits for a busy platform. The sample year begins right after the first start, when the machine has most to do."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Final

import click
from psycopg2.errors import QueryCanceled
from sqlalchemy.exc import OperationalError

from cli.common.outage_messages import unavailable
from onehall.contracts.errors import ServiceUnavailable
from onehall.departments.errors import BusError

_TIMEOUT_SECONDS: Final = 600
_RETRY_SECONDS: Final = 2.0
_POLL_SECONDS: Final = 0.2


def retry[T](goal: str, attempt: Callable[[], T]) -> T:
    """Repeat an idempotent step while the platform is busy or down. `goal` completes "cannot …" in an error."""
    return _retry(goal, attempt, time.monotonic() + _TIMEOUT_SECONDS)


def wait_for(goal: str, is_done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + _TIMEOUT_SECONDS
    while not _retry(goal, is_done, deadline):
        if time.monotonic() > deadline:
            raise _timed_out(goal, "the platform has not handled their events")
        time.sleep(_POLL_SECONDS)


def _retry[T](goal: str, attempt: Callable[[], T], deadline: float) -> T:
    last_reason = None
    while True:
        try:
            return attempt()
        except ServiceUnavailable as error:
            reason = unavailable(error)
        except BusError as error:
            # this includes a refusal, because the broker refuses a token that it cannot verify in time
            reason = str(error)
        except OperationalError as error:
            if not isinstance(error.orig, QueryCanceled):
                raise
            reason = "a statement has timed out in the database"
        if time.monotonic() > deadline:
            raise _timed_out(goal, reason)
        if reason != last_reason:
            click.echo(f"Waiting to {goal}: {reason}", err=True)
            last_reason = reason
        time.sleep(_RETRY_SECONDS)


def _timed_out(goal: str, reason: str) -> click.ClickException:
    return click.ClickException(
        f"cannot {goal} within {_TIMEOUT_SECONDS // 60} minutes: {reason}."
        " See `onehall status`, and then run `onehall demo year` to continue"
    )
