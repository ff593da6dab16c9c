"""Publishes the events of an external case. The case must be locked or new, because it counts their sequence."""

from __future__ import annotations

from dataclasses import replace

from chassis.messaging import outbox
from chassis.util.timestamps import time_view
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import ExternalCaseChanged, ExternalCaseClosed, ExternalCaseDeleted, ExternalCaseEvent
from onehall.contracts.events.external_cases import ALL_CHANNELS, INBOX_ONLY, INVITATION_WANTED, NO_INVITATION
from onehall.contracts.external_cases import NEWS_WITHIN
from services.cases.core.external_cases.domain import ExternalCase, Step
from services.cases.core.responsibility import find_current
from services.cases.core.transaction import Transaction


def is_recent(tx: Transaction, step: Step) -> bool:
    return tx.now - step.at <= NEWS_WITHIN


def emit_changed(tx: Transaction, case: ExternalCase) -> ExternalCase:
    last = case.progress.last
    channels = INBOX_ONLY if case.progress.is_notified else ALL_CHANNELS
    return _emit(tx, case, ExternalCaseChanged, status=last.status, decision=last.decision or "-", channels=channels)


def emit_closed(tx: Transaction, case: ExternalCase) -> ExternalCase:
    last = case.progress.last
    invitation = NO_INVITATION
    if is_recent(tx, last) and not case.progress.is_rated:
        invitation = INVITATION_WANTED
    closed_at = time_view(last.at)
    return _emit(
        tx, case, ExternalCaseClosed, decision=last.decision or "-", invitation=invitation, closed_at=closed_at
    )


def emit_deleted(tx: Transaction, case: ExternalCase) -> None:
    _emit(tx, case, ExternalCaseDeleted)


def _emit(tx: Transaction, case: ExternalCase, event_class: type[ExternalCaseEvent], **facts: str) -> ExternalCase:
    """Return the case with the sequence of the new event."""
    event = event_class(
        number=case.number,
        item=case.item,
        department=case.department,
        region=case.region,
        kind=case.kind,
        applicant=case.applicant,
        responsible=find_current(tx.session, case),
        site=case.site.host,
        **facts,
    )
    outbox.add(tx.session, event, sequence=case.sequence + 1, actor=SYSTEM)
    return replace(case, sequence=case.sequence + 1)
