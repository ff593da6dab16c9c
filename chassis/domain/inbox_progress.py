"""Reads from a service's inbox how far it has handled the events of one case."""

from __future__ import annotations

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.case_trace import SOURCE
from chassis.domain.responses.case_trace import InboxProgress

_PROGRESS = text(
    """
    SELECT (SELECT sequence FROM inbox_cursor WHERE source = :source AND subject = :number),
        ARRAY(SELECT sequence FROM inbox_parked WHERE source = :source AND subject = :number ORDER BY sequence)
    """
)


def load_progress(session: Session, number: str) -> InboxProgress:
    done, parked = session.execute(_PROGRESS, {"source": SOURCE, "number": number}).one()
    return {"done": done or 0, "parked": parked}
