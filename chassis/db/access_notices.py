"""Finds out whether the current RPC has ended somebody's access, without a further statement.

The trigger `record_access_change` of `identity` raises a notice. The RPC's reply passes this on, so that the gateway
catches up before it responds.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import Final

_NOTICE: Final = "onehall: access changed"

_has_changed: ContextVar[bool] = ContextVar("has_changed_access", default=False)


class NoticeReceiver:
    """Replaces a connection's list `notices`. psycopg2 calls it in the greenlet that has sent the statement."""

    def append(self, notice: str) -> None:
        if _NOTICE in notice:
            _has_changed.set(True)


def take_has_changed() -> bool:
    """Return whether a statement has changed access since this was last asked. It may have been rolled back."""
    if not _has_changed.get():
        return False
    _has_changed.set(False)
    return True
