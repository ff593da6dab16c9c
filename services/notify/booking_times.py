"""Keeps the present time of each booking, so that nobody is asked to come at a time that was moved or cancelled.

The inbox cannot show this, as it does for cases: somebody who has switched progress off has no message of a move.
"""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.events import TicketChanged
from services.notify.kinds.table import CALLED_OFF, PLEASE_COME

# the events of a booking arrive in any order, and a cancellation is final
_SAVE = text(
    """
    INSERT INTO bookings (ticket, starts_at, changed_at) VALUES (:ticket, CAST(:starts_at AS timestamptz), :at)
    ON CONFLICT (ticket) DO UPDATE SET starts_at = excluded.starts_at, changed_at = excluded.changed_at
    WHERE excluded.starts_at IS NULL OR bookings.starts_at IS NOT NULL AND bookings.changed_at < excluded.changed_at
    """
)
_PRUNE = text("DELETE FROM bookings WHERE changed_at < now() - interval '30 days'")


def record_change(session: Session, event: TicketChanged, at: datetime) -> None:
    if event.change in ("booked", "moved"):
        session.execute(_SAVE, {"ticket": event.ticket, "starts_at": event.starts_at, "at": at})
    elif f"ticket.{event.change}" in ("ticket.cancelled", *CALLED_OFF):
        session.execute(_SAVE, {"ticket": event.ticket, "starts_at": None, "at": at})


def prune(session: Session) -> None:
    session.execute(_PRUNE)


def is_outdated(delivery: str) -> str:
    """Return an SQL condition that is true if a delivery names a time that has passed, or is not booked any more.
    `delivery` is the name of its row in the statement."""
    named = f"CAST({delivery}.ticket ->> 'starts_at' AS timestamptz)"
    return f"""
    CASE WHEN {delivery}.event IN {tuple(PLEASE_COME)} THEN coalesce({named} < now() OR (
        SELECT starts_at IS DISTINCT FROM {named} FROM bookings WHERE bookings.ticket = {delivery}.ticket ->> 'id'
    ), false) ELSE false END
    """  # noqa: S608 - no value of a user is in it
