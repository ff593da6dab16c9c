"""Daily integrity check of the audit log's hash chain. Auditors see the result.

This does not replace `onehall audit verify --known`. If somebody rolls the whole log back to an earlier state, only a
hash that is stored outside the database can show it.
"""

from __future__ import annotations

import logging
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import insert, select

from chassis.db import cooldown_keys
from chassis.db.database import Database, Session
from chassis.util.timestamps import time_view
from services.identity.core import metrics
from services.identity.core.audit_log import store
from services.identity.core.audit_log.hash_chain import ChainHeadInvalid, Report, load_end, verify
from services.identity.core.audit_log.tables import checks
from services.identity.core.encryption import Cipher

log = logging.getLogger(__name__)

CHECK_INTERVAL = timedelta(hours=23)
CHECK_LEASE = timedelta(minutes=50)
"""The lease of the replica that checks the access log. After that, another replica may begin the check again."""


def check_daily(database: Database, cipher: Cipher, now: datetime) -> Report | None:
    """Check the hashes of the access log once a day. Only one replica of the service does it. Return None if another
    one is checking now, or if today's check is done. If a replica stops before the end, another one begins the check
    again."""
    with database.transaction() as session:
        last = _last(session)
        if last is not None:
            # set this process's metric also if another process made the last check. Otherwise an alert would not end in
            # all processes
            metrics.access_log_broken.set(0 if last.fault is None else 1)
            if now - last.checked_at < CHECK_INTERVAL:
                return None
        if not cooldown_keys.claim(session, [cooldown_keys.key_of("access-log-check")], CHECK_LEASE, now):
            return None
    report = verify(database, cipher)
    if report.problem is not None:
        log.error("the access log is broken: %s; see docs/operate/run/access-log.md", report.problem)
    with database.transaction() as session:
        record_check(session, report, now)
    metrics.access_log_broken.set(0 if report.problem is None else 1)
    return report


def record_check(session: Session, report: Report, now: datetime) -> None:
    row = {"checked_at": now, "position": report.end.position, "fault": report.problem}
    session.execute(insert(checks).values(row))


def get_chain(session: Session, cipher: Cipher) -> dict[str, Any]:
    """Return what auditors see about the access log: how many entries it has, the newest hash, and the result of the
    last check. If new entries can no longer be added to the hash chain, `end` is None and `fault` says why."""
    chain_error: str | None = None
    end = None
    try:
        end = load_end(session, cipher)
    except ChainHeadInvalid as error:
        chain_error = str(error)
    newest = store.load_newest_cut(session)
    cut = newest[0] if newest else None
    last = _last(session)
    return {
        "end": str(end) if end else None,
        "kept": end.position - (cut.last.position if cut else 0) if end else None,
        "unsealed": store.count_unchained(session),
        "fault": chain_error,
        "cut": {"before": time_view(cut.before), "count": cut.last.position} if cut else None,
        "checked": _checked(last) if last else None,
    }


def _last(session: Session) -> Any | None:
    return session.execute(select(checks).order_by(checks.c.id.desc()).limit(1)).first()


def _checked(row: Any) -> dict[str, Any]:
    return {"at": time_view(row.checked_at), "position": row.position, "fault": row.fault}
