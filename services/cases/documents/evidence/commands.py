"""The use cases of evidence: answers of sources, deadlines, and the end of a case."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.deadline_recalculation import last_day, recalculated_data, with_revision
from chassis.domain.responses.evidence import EvidenceState
from chassis.domain.working_days import day_of, end_of
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import InvalidInput, NotFound
from onehall.contracts.events import CaseEvidenceAnswered, CaseEvidenceOverdue, EvidenceOverdue
from services.cases.catalogue.evidence_kinds import holders_in
from services.cases.core import store as cases
from services.cases.core.draft_access import parse_id
from services.cases.core.locking_and_history import add_history_entry, as_platform, lock_or_reschedule
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, invalidation_on_form_change, joint_sharing, source_answers, store
from services.cases.documents.evidence.domain import Answer, Content, Evidence
from services.cases.documents.evidence.source_requests_and_history import (
    LIMIT,
    emit_to_source,
    give_time,
    lock_owner,
    take_back,
)
from services.cases.documents.evidence.views import state_view
from services.cases.documents.evidence_sources import commands as source_commands
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case

CASE_ENDED: Final = "case-ended"


def answer(tx: Transaction, evidence_id: object, said: Mapping[str, Any]) -> EvidenceState:
    """Save a source's answer to one request, sent by its API client or officer. `said` (a released RPC parameter) is
    the payload. A repeated answer changes nothing."""
    known = parse_id(evidence_id)
    found = store.load(tx.session, tx.ciphers.evidence, known) if known else None
    if found is None or not source_answers.is_source(tx, found[0]):
        raise NotFound("evidence", str(evidence_id)[:64])
    allowed = source_answers.allowed_to(tx, found[0])
    if allowed is None:
        raise NotFound("evidence", str(evidence_id)[:64])
    given = source_answers.read(said, found[0], tx.catalogue, day_of(tx.now), allowed)
    source_answers.require_of_today(said, *found)
    evidence = take_answer(tx, found[0].id, given)
    source_commands.withdraw(tx.session, evidence.id, tx.now)
    return state_view(evidence)


def take_answer(tx: Transaction, evidence_id: str, given: Answer) -> Evidence:
    """Save a checked answer from any channel. Raise `ActionNotAllowed` if nobody waits for it."""
    found = store.load(tx.session, tx.ciphers.evidence, evidence_id)
    if found is None:
        raise NotFound("evidence", evidence_id)
    case = lock_owner(tx, found[0])
    locked = store.load(tx.session, tx.ciphers.evidence, evidence_id, for_update=True)
    if locked is None:
        raise NotFound("evidence", evidence_id)
    evidence, content = locked
    given = _checked_for_holder(evidence, content, given)
    if evidence.answered_at and _is_the_same(evidence, content, given):
        return evidence
    if case is None:
        return _save_answer(tx, evidence, content, given)
    others = joint_sharing.waiting_with(tx, case, evidence, content)
    answered = _take_answer(tx, case, evidence, content, given)
    for each, asked, allowed in others:
        own = replace(given, fields=allowed.narrow(given.fields))
        _take_answer(tx, joint_sharing.lock_part(tx.session, each.number), each, asked, own, joint=case.joint)
    return answered


def _checked_for_holder(evidence: Evidence, content: Content, given: Answer) -> Answer:
    """Return the answer, but change it to "not found" if the document does not name the person who asked for it.

    Otherwise people could get documents of others by typing what they know about them.
    """
    if given.result == domain.PROVIDED and content.is_lost:
        # the ID number that the document has to name can no longer be read, so the answer cannot be checked
        return Answer(domain.NOT_FOUND)
    if given.result != domain.PROVIDED or content.asked_by is None:
        return given
    # the agreement may keep the source from sending the ID number, so the one that it has searched by counts too
    holders = {**holders_in(evidence.paper, content.keys), **given.holders}
    return given if content.asked_by in holders.values() else Answer(domain.NOT_FOUND)


def _take_answer(
    tx: Transaction,
    case: Case,
    evidence: Evidence,
    content: Content,
    given: Answer,
    *,
    joint: str | None = None,
) -> Evidence:
    """Save the answer, and add an entry to the history of the case. `joint` is the number of the joint case if the
    request was made for another of its parts."""
    answered = _save_answer(tx, evidence, content, given)
    facts = {"document": evidence.document, "outcome": given.result} | ({"joint": joint} if joint else {})
    add_history_entry(tx, case, CaseEvidenceAnswered, as_platform(tx.actor), **facts)
    return answered


def _save_answer(tx: Transaction, evidence: Evidence, content: Content, given: Answer) -> Evidence:
    answered = domain.answered(evidence, given, tx.now)
    job_scheduler.cancel(tx.session, LIMIT, evidence.id)
    store.save(tx.session, answered)
    updated = replace(content, fields=given.fields, reason=given.reason, is_lost=None)
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, updated)
    return answered


def _is_the_same(evidence: Evidence, content: Content, given: Answer) -> bool:
    after = (domain.PROVIDED, domain.USED) if given.result == domain.PROVIDED else (given.result,)
    is_same_content = (dict(content.fields), content.reason) == (dict(given.fields), given.reason)
    return evidence.status in after and is_same_content and evidence.valid_until == given.valid_until


def pass_limit(tx: Transaction, due: Due) -> None:
    """Mark a request as overdue if its source has not answered in time."""
    found = store.load(tx.session, tx.ciphers.evidence, due.key)
    if found is None or not found[0].may(domain.PASS_LIMIT):
        return
    case = lock_or_reschedule(tx, found[0].number, LIMIT, due)
    if case is None:
        return
    locked = store.load(tx.session, tx.ciphers.evidence, due.key, for_update=True)
    if locked is None or not locked[0].may(domain.PASS_LIMIT):
        return
    evidence = domain.overdue(locked[0])
    facts = {"document": evidence.document, "giver": evidence.source}
    if domain.is_shared(evidence):
        facts |= {"joint": case.joint or "-"}
    elif not evidence.is_instant:
        evidence = replace(evidence, sequence=evidence.sequence + 1)
        emit_to_source(tx.session, evidence, case, EvidenceOverdue, SYSTEM)
    store.save(tx.session, evidence)
    add_history_entry(tx, case, CaseEvidenceOverdue, SYSTEM, **facts)


def recalculate_deadline(tx: Transaction, due: Due) -> None:
    """Count the source's time to answer again, because the calendar has changed.

    The time never ends earlier than before, because the source has been notified of when it ends. If another
    transaction has locked the case, the time stays as it is.
    """
    found = store.load(tx.session, tx.ciphers.evidence, due.key)
    case = cases.try_lock_case(tx.session, found[0].number) if found else None
    locked = store.load(tx.session, tx.ciphers.evidence, due.key, for_update=True) if case else None
    if case is None or locked is None or not locked[0].may(domain.PASS_LIMIT):
        return
    evidence = locked[0]
    assert evidence.due_at is not None  # noqa: S101 - a constraint of the table guarantees it
    if evidence.is_instant:
        job_scheduler.at(tx.session, evidence.due_at, LIMIT, evidence.id, with_revision(tx.calendars))
        return
    calendar, today = tx.calendars.of(case.region), day_of(tx.now)
    last = last_day(calendar, due.data, day_of(evidence.due_at) - timedelta(days=1), today, may_move_back=False)
    until = end_of(last)
    store.save(tx.session, replace(evidence, due_at=until))
    source_commands.prolong(tx.session, evidence.id, until)
    job_scheduler.at(
        tx.session, until, LIMIT, evidence.id, recalculated_data(tx.calendars, calendar, due.data, last, today)
    )
    give_time(tx, case, replace(evidence, due_at=until))


def follow(tx: Transaction, case: Case) -> None:
    """Clean up after the end of a case: withdraw its requests and delete unused evidence. The case must be locked."""
    if case.status not in states.ENDED:
        return
    for evidence in store.list_states(tx.session, case.number, for_update=True):
        store.end_consent(tx.session, evidence.id, CASE_ENDED, tx.now)
        if evidence.may(domain.END):
            store.save_content(tx.session, tx.ciphers.evidence, evidence.id, None)
            store.save(tx.session, take_back(tx, case, evidence, domain.ended(evidence), SYSTEM))


def release_requested(tx: Transaction, case: Case, documents: set[str | None]) -> None:
    """Raise `InvalidInput` for each document that staff request from the applicant although it is being fetched.

    A certificate that the applicant has chosen, or picked from a list, may be the wrong one, or revoked since. So they
    provide it again. A document to which they have objected is given up, too.
    """
    fetched = []
    for evidence, content in store.list_of_case(tx.session, tx.ciphers.evidence, case.number):
        if evidence.document not in documents or evidence.status not in domain.FETCHED:
            continue
        is_chosen = content.is_from_list or (evidence.is_instant and evidence.origin == domain.CERTIFICATE)
        if is_chosen or content.objection:
            invalidation_on_form_change.end(tx, case, evidence, store.ASKED_AGAIN)
        else:
            fetched.append(evidence.document)
    if fetched:
        raise InvalidInput([{"pointer": "/missing", "rule": "evidence.fetched", "value": code} for code in fetched])
