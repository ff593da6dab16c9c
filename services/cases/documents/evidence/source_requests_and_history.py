"""Writes to the history of the case that the evidence belongs to, and sends events to the evidence's source."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.domain.deadline_recalculation import deadline_data, with_revision
from chassis.domain.working_days import add_days, day_of, end_of
from chassis.messaging import outbox
from chassis.util.timestamps import time_view
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import InvalidInput
from onehall.contracts.events import (
    CaseEvidenceAnswered,
    CaseEvidenceRequested,
    CaseEvidenceUsed,
    EvidenceEvent,
    EvidenceRequested,
    EvidenceWithdrawn,
)
from services.cases.catalogue.registry_kinds import kind_of, make_general_kind
from services.cases.core import draft_access
from services.cases.core import store as cases
from services.cases.core.handling import deadline_timers
from services.cases.core.locking_and_history import add_history_entry, lock
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, store
from services.cases.documents.evidence.domain import Evidence, Source
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.documents.evidence_sources import commands as source_commands
from services.cases.documents.evidence_sources.commands import EvidenceQuery
from services.cases.rules.workflow.case import Case, Change

LIMIT: Final = "evidence-limit"
LEFT: Final = "evidence-left"
"""The name of a scheduled event: a part of a joint case no longer wants an answer, but other parts may still wait
for it."""


def require_source(tx: Transaction, case: Case, document: object) -> Source:
    item = tx.item(case.item, case.item_version)
    sources = sources_of(item.description, tx.catalogue)
    if not isinstance(document, str) or document not in sources:
        raise not_one_of("/document", sorted(sources))
    return sources[document]


def new_of(case: Case, source: Source) -> Evidence:
    """Return new evidence for a case. It is not saved yet."""
    return new_from(source, case.applicant, case.item, number=case.number)


def new_from(source: Source, applicant: str, item: str, *, number: str = "", draft: str | None = None) -> Evidence:
    """Return new evidence for a case or a draft. It is not saved yet."""
    return Evidence(
        id=str(uuid.uuid4()),
        number=number,
        document=source.document,
        paper=source.paper,
        source_kind=source.kind,
        source=source.code,
        applicant=applicant,
        item=item,
        draft=draft,
    )


def lock_owner(tx: Transaction, evidence: Evidence) -> Case | None:
    """Lock the case or the draft that the evidence belongs to. Every change locks it before the evidence.

    While this function waits for the lock of a draft, the draft may be filed. Then the evidence belongs to the new
    case, which is locked instead.
    """
    if not evidence.draft:
        return lock(tx.session, evidence.number)
    draft_access.hold(tx.session, evidence.draft, evidence.applicant)
    return lock(tx.session, store.number_of(tx.session, evidence.id))


def due_at(tx: Transaction, source: Source, region: str, asked_at: datetime | None = None) -> datetime:
    """Return the time by which the source has to answer a request that was made at `asked_at`, or is made now."""
    return end_of(add_days(tx.calendars.of(region), day_of(asked_at or tx.now), source.answer_days))


def ask_source(
    tx: Transaction, case: Case, evidence: Evidence, source: Source, keys: Mapping[str, str], actor: Actor
) -> Evidence:
    if evidence.is_instant:
        until = tx.now + domain.INSTANT_TIMEOUT
        asked = replace(domain.asked(evidence, tx.now, until), sequence=evidence.sequence)
        job_scheduler.at(tx.session, until, LIMIT, asked.id, with_revision(tx.calendars))
    else:
        asked = domain.asked(evidence, tx.now, due_at(tx, source, case.region))
        emit_request(tx, case, asked, source, actor)
    # the source's register is asked too, if it has one
    ask_register(tx, asked, keys)
    return asked


def emit_request(tx: Transaction, case: Case, asked: Evidence, source: Source, actor: Actor) -> None:
    """Send the event for a request to the source, and schedule the end of the time that it has to answer."""
    assert asked.due_at is not None  # noqa: S101 - a constraint of the table guarantees it
    emit_to_source(tx.session, asked, case, EvidenceRequested, actor)
    data = deadline_data(tx.calendars, day_of(asked.asked_at or tx.now), source.answer_days)
    job_scheduler.at(tx.session, asked.due_at, LIMIT, asked.id, data)


def ask_register(tx: Transaction, asked: Evidence, keys: Mapping[str, str], *, accepts_list: bool = False) -> bool:
    """Ask the source's register. Return False if it has none that can find the document by these keys."""
    assert asked.due_at is not None  # noqa: S101 - a constraint of the table guarantees it
    owner = asked.number or str(asked.draft)
    kind = make_general_kind(asked.paper) if accepts_list else kind_of(tx.catalogue, asked.paper)
    query = EvidenceQuery(asked.id, owner, asked.asks, asked.source, kind, asked.item, accepts_list)
    return source_commands.ask(tx.session, tx.ciphers.questions, query, keys, asked.due_at, tx.now)


def enter_fetched(tx: Transaction, case: Case, evidence: Evidence, actor: Actor, **more: Any) -> Case:
    """Add an entry to the history that says what followed from a consent: the evidence was used at once, has arrived,
    or was requested from its source.

    `more` has further facts for an answer. If staff wait for the applicant, the applicant's last day is moved, where
    needed, to after the source's last day.
    """
    if evidence.status == domain.USED:
        return add_history_entry(tx, case, CaseEvidenceUsed, actor, document=evidence.document)
    if evidence.status in domain.RESULTS:
        facts = {"document": evidence.document, "outcome": evidence.status} | more
        return add_history_entry(tx, case, CaseEvidenceAnswered, actor, **facts)
    facts = {"document": evidence.document, "paper": evidence.paper, "giver": evidence.source}
    waiting = with_time_for(tx, case, evidence)
    after = add_history_entry(tx, waiting, CaseEvidenceRequested, actor, **facts)
    if waiting != case:
        deadline_timers.schedule_next(tx, after)
    return after


def with_time_for(tx: Transaction, case: Case, evidence: Evidence) -> Case:
    """Return the case with a last day for the applicant's answer that comes after the source's last day.

    The applicant relies on the source until then. If it does not answer, they have one more working day to bring the
    document.
    """
    if case.answer_by is None or evidence.due_at is None or evidence.status != domain.ASKED:
        return case
    until = add_days(tx.calendars.of(case.region), day_of(evidence.due_at) - timedelta(days=1), 1)
    return case if until <= case.answer_by else replace(case, answer_by=until, answer_from=None, answer_days=None)


def give_time(tx: Transaction, case: Case, evidence: Evidence) -> None:
    """Save a later last day for the applicant's answer if the source's last day requires it. The case must be
    locked."""
    waiting = with_time_for(tx, case, evidence)
    if waiting != case:
        cases.save_change(tx, Change(waiting, (), SYSTEM, before=case))
        deadline_timers.schedule_next(tx, waiting)


def emit_to_source(
    session: Session, evidence: Evidence, case: Case, event: type[EvidenceEvent], actor: Actor, **more: str
) -> None:
    payload = event(
        evidence=evidence.id,
        number=case.number,
        paper=evidence.paper,
        department=evidence.source,
        region=case.region,
        kind=case.kind,
        item=case.item,
        until=time_view(evidence.due_at) if evidence.due_at else "-",
        **more,
    )
    outbox.add(session, payload, sequence=evidence.sequence, actor=actor)


def take_back(tx: Transaction, case: Case, before: Evidence, after: Evidence, actor: Actor) -> Evidence:
    """Notify the source that its answer is no longer needed, if it was asked for one."""
    if before.status not in domain.WAITING:
        return after
    job_scheduler.cancel(tx.session, LIMIT, before.id)
    if domain.is_shared(before):
        return after
    source_commands.withdraw(tx.session, before.id, tx.now)
    if case.joint:
        job_scheduler.at(tx.session, tx.now, LEFT, before.id, {})
    if before.is_instant:
        return after
    withdrawn = replace(after, sequence=before.sequence + 1)
    emit_to_source(tx.session, withdrawn, case, EvidenceWithdrawn, actor)
    return withdrawn


def not_one_of(pointer: str, allowed: list[str]) -> InvalidInput:
    return InvalidInput([{"pointer": pointer, "rule": "enum", "value": allowed}])
