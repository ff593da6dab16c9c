"""Counts findings, documents and fairness once more after the upgrade from release 0.6, which counted inherited work
for the department that had handed it over. That release shares their tables, so this waits until it is gone."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db import feature_gates
from chassis.db.database import Session
from services.cases.catalogue import handovers
from services.cases.reports.document_figures import store as documents
from services.cases.reports.fairness import store as fairness
from services.cases.reports.findings import store as findings

_LOCK_IF_DUE: Final = text("SELECT FROM counting_position WHERE NOT has_restarted_reports FOR UPDATE")
_MARK: Final = text("UPDATE counting_position SET has_restarted_reports = true")
# only a handover before the end of the upgrade can have been counted wrongly, so a new platform never waits
_IS_COUNTING: Final = text(
    """
    SELECT FROM counting_position, findings_counted WHERE (NOT has_restarted_reports OR older <> '')
    AND EXISTS (SELECT FROM handover_periods WHERE since < (SELECT max(finished_at) FROM finished_releases))
    """
)


def is_counting(session: Session) -> bool:
    """Return whether the findings are being counted again, or are about to be. They may name a predecessor until
    then."""
    return session.execute(_IS_COUNTING).first() is not None and feature_gates.is_finished(session, "0.7")


def restart_reports(session: Session) -> None:
    if session.execute(_LOCK_IF_DUE).first() is None or not feature_gates.is_finished(session, "0.7"):
        return
    if handovers.load_history(session):
        if documents.lock_position(session) is None:
            return
        documents.save_position(session, 0)
        findings.restart(session)
        fairness.restart(session)
    session.execute(_MARK)
