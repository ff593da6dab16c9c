"""The SQL statements for reminders that people have asked for. Such a reminder comes on the first day on which they, or
somebody else, may apply."""

from __future__ import annotations

from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Session

APPLYING: Final = "remind-applying"
"""The name of the scheduled events. Their keys are the account, the item and the day."""

# a stored key may lack the day
_OF = "name = :name AND (key = :whose OR starts_with(key, :whose || ' '))"
_COUNT = text(f"SELECT count(*) FROM schedule WHERE {_OF}")  # noqa: S608
_LIST = text(
    "SELECT CAST(data AS jsonb) ->> 'item' AS item, due_at FROM schedule"
    " WHERE name = :name AND starts_with(key, :prefix) ORDER BY due_at, id"
)


def count_waiting(session: Session, applicant: str, item: str) -> int:
    """Return how many messages about an item wait for their day."""
    found: int = session.execute(_COUNT, _whose(applicant, item)).scalar_one()
    return found


def list_all(session: Session, applicant: str) -> list[tuple[str, datetime]]:
    """Return the item and the time of each reminder."""
    return [(row.item, row.due_at) for row in session.execute(_LIST, {"name": APPLYING, "prefix": f"{applicant} "})]


def cancel_all(session: Session, applicant: str) -> None:
    job_scheduler.cancel_key_prefix(session, APPLYING, f"{applicant} ")


def merge_accounts(session: Session, previous: str, account: str) -> None:
    """Move reminders to another account of the same person. One that both accounts have comes only once."""
    job_scheduler.replace_key_prefix(session, APPLYING, f"{previous} ", f"{account} ", {"applicant": account})


def _whose(applicant: str, item: str) -> dict[str, str]:
    return {"name": APPLYING, "whose": f"{applicant} {item}"}
