"""Lets a job wait for a server that starts at the same time, as after `docker compose restart`."""

from __future__ import annotations

import sys
from collections.abc import Callable
from time import monotonic, sleep
from typing import Final

OPTION: Final = "--wait"
MAX_SECONDS: Final = 300
"""A database that recovers from a crash, or a broker with long queues, needs minutes to start."""
_POLL_SECONDS: Final = 1.0


class ServerUnavailable(Exception):
    """The server cannot serve yet. The argument says which server it is, and what happened."""


def retry_while_unavailable(attempt: Callable[[], None], max_seconds: float) -> None:
    """Call `attempt` until it no longer raises `ServerUnavailable`. After `max_seconds`, raise that error."""
    deadline = monotonic() + max_seconds
    is_logged = False
    while True:
        try:
            attempt()
        except ServerUnavailable as error:
            if monotonic() >= deadline:
                raise
            if not is_logged:
                sys.stderr.write(f"waiting up to {max_seconds:.0f} s, because {error}\n")
                is_logged = True
            sleep(_POLL_SECONDS)
        else:
            return
