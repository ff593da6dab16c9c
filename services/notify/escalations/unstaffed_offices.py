"""Notifies supervisors and operators of an office whose services have no officer.

It polls, because there are many ways to lose the last one: the account is disabled, moved or closed, an external login
pauses a role, a hall gets another region, or a service moves.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.city import Unstaffed
from services.notify import escalation_store as store
from services.notify import metrics
from services.notify.escalation_store import Escalation
from services.notify.kinds.table import UNSTAFFED

POLL_SECONDS: Final = 120
GRACE: Final = timedelta(minutes=1)
"""A workbook saves the directory first and the staff then. Nobody is notified of the gap between them."""

_SYNC: Final = text(
    """
    WITH found AS (
        SELECT * FROM json_to_recordset(CAST(:offices AS json)) AS office (department text, region text)
    ), staffed AS (
        DELETE FROM unstaffed_offices WHERE (department, region) NOT IN (SELECT department, region FROM found)
    )
    INSERT INTO unstaffed_offices AS known (department, region, since) SELECT department, region, :now FROM found
    ON CONFLICT (department, region) DO UPDATE SET is_reported = true
    WHERE NOT known.is_reported AND known.since <= :due
    RETURNING department, region, is_reported
    """
)


def report(session: Session, offices: Sequence[Unstaffed], now: datetime) -> None:
    """Report each office once, and again only if it has had an officer in between."""
    items = {(office["department"], office["region"]): office["items"] for office in offices}
    metrics.unstaffed_services.clear()
    for labels, codes in items.items():
        metrics.unstaffed_services.labels(*labels).set(len(codes))
    rows = session.execute(_SYNC, {"offices": json.dumps(offices), "now": now, "due": now - GRACE}).all()
    for department, region, is_due in rows:
        for role in ("supervisor", "operator") if is_due else ():
            item = items[department, region][0]
            store.add(session, Escalation(str(uuid.uuid4()), "", item, department, role, now, region, UNSTAFFED))
