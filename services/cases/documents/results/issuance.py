"""Saves the result that `composition` has made, and revokes it."""

from __future__ import annotations

import uuid
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.domain.working_days import day_of, start_of
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import InvalidInput
from onehall.contracts.events import CaseReopened, CertificateRevoked, ResultIssued
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import find_granted_days
from services.cases.core.grounds import store as grounds_store
from services.cases.core.grounds.domain import Grounds
from services.cases.core.renewal_period import find_renewal_period
from services.cases.core.signing.signatures import add_signatures
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import result_file
from services.cases.documents.results import (
    certificate_replacement_rules,
    domain,
    numbering,
    official_seals,
    store,
    succession,
    succession_store,
    value_blind_index,
)
from services.cases.documents.results.composition import Draft, compose, find_grounds
from services.cases.documents.results.domain import Result
from services.cases.documents.results.edits import Edits, make_fault
from services.cases.documents.results.licences import approval as licences
from services.cases.documents.results.licences.sameness import require_no_newer
from services.cases.rules import validation
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case, Change

RENEWAL: Final = "remind-renewal"
"""The name of the scheduled event that reminds the holder of a certificate's end."""
IN_THE_MORNING: Final = timedelta(hours=9)


@dataclass(frozen=True, slots=True)
class Revocation:
    """What a revocation means for the holder: whether a valid approval has ended, and the number of the case whose
    certificate is valid again (`-` if there is none)."""

    was_valid: bool
    restored: str = "-"


def reopen(tx: Transaction, item: ServiceItem, change: Change) -> Change:
    """Revoke the result of a reopened case, and return the change with an event that says what the holder has lost."""
    revocation = revoke(tx, change.case, item, domain.REOPENED)
    revoked = item.description.get("result", {}).get("code", domain.DECISION) if revocation.was_valid else "-"
    return replace(change, events=(change.case.event(CaseReopened, revoked=revoked, restored=revocation.restored),))


def save(tx: Transaction, change: Change, draft: Draft, grounds: Grounds) -> Result:
    """Issue the result of a decision.

    Raise `InvalidInput` if the officer has to be asked which certificate is to be valid, or if it would lack answers.
    """
    case, item, approval = change.case, draft.basis.item, draft.basis.approval
    is_granted = case.decision == "approved"
    store.supersede(tx.session, case.number, tx.now, is_approved=is_granted)
    if is_granted and (unanswered := approval.plan.list_unanswered(draft.basis.found.form)):
        raise InvalidInput(
            [validation.field_error(f"/form/{validation.escaped(name)}", "required", True) for name in unanswered]
        )
    serial, has_file, has_many = store.load_next(tx.session, case.number, case.applicant, value_blind_index.MIN_RESULTS)
    if is_granted:
        _require_shown_file(tx, case, draft.entries.edits, has_file=has_file)
    file_sha256 = result_file.issue(tx, case.number, is_approved=is_granted) if has_file else None
    if is_granted:
        draft = _add_numbers(tx, draft)
    is_automatic = case.is_automatic and case.reopened_at is None
    draft = replace(
        draft,
        result=replace(draft.result, serial=serial, file_sha256=file_sha256),
        content=replace(
            draft.content, collection=case.collection, is_automatic=is_automatic, remedy=change.details.get("remedy")
        ),
    )
    result = _insert(tx, draft)
    grounds = add_signatures(tx, change, grounds)
    grounds_store.save(tx.session, tx.ciphers.results, result.id, find_grounds(tx, draft, grounds))
    if is_granted:
        numbering.index_numbers(tx, item, result, draft.own)
    event = ResultIssued(
        result=result.id,
        number=case.number,
        item=case.item,
        department=case.department,
        region=case.region,
        kind=case.kind,
        applicant=case.applicant,
        paper=result.paper,
        form=result.form,
        valid_until=result.valid_until.isoformat() if result.valid_until else "-",
    )
    outbox.add(tx.session, event, sequence=1, actor=change.actor)
    # the reminder of a predecessor has waited for this case, and ends with it
    plan_reminder(tx, result, is_restored=approval.effect == "replaces")
    official_seals.plan(tx, result)
    if has_many:
        value_blind_index.update(tx, result.holder)
    return result


def _require_shown_file(tx: Transaction, case: Case, edits: Edits | None, *, has_file: bool) -> None:
    """Most approvals have no file, and cost no statement."""
    if edits is None or edits.shown_file is None:
        return
    if (has_file or edits.shown_file) and result_file.differs_from_shown(tx, case.number, edits.shown_file):
        raise InvalidInput([make_fault("digest", "draftChanged")])


def _add_numbers(tx: Transaction, draft: Draft) -> Draft:
    basis, entries = draft.basis, draft.entries
    granted = {**basis.approval.kept, **draft.granted}
    stated = numbering.complete(tx, basis.plan, draft.result, draft.own, granted, basis.approval.line)
    numbers = {name: value for name, value in stated.items() if name not in draft.own}
    return compose(tx, basis, replace(entries, granted={**entries.granted, **numbers})) if numbers else draft


def _insert(tx: Transaction, draft: Draft) -> Result:
    """Return the result as it was saved."""
    if draft.position:
        succession.require_allowed(tx, draft.basis.case, draft.result, draft.position, draft.entries.newer)
        return succession.insert(tx, draft.result, draft.content, draft.position)
    licences.end_predecessor(tx, draft.basis.approval, draft.result)
    store.insert(tx.session, tx.ciphers.results, draft.result, draft.content)
    return draft.result


def revoke(tx: Transaction, case: Case, item: ServiceItem, reason: str) -> Revocation:
    """Revoke the result of a case. If a valid certificate was a mistake or is reviewed, the one before it is valid
    again."""
    declared: dict[str, Any] = item.description.get("result", {})
    if licences.lock_line(tx, item, case) and reason == domain.REOPENED:
        licences.require_last_of_line(tx, case)
    replaces = bool(declared.get("replaces_by"))
    holder = store.find_holder(tx.session, case.number) or case.applicant
    if replaces:
        # before any row is locked, as in an approval. Otherwise a replaced certificate could be restored
        # while it is being revoked
        succession_store.lock_certificates(tx.session, holder, declared["code"])
    revoked = store.revoke(tx.session, case.number, reason, tx.now)
    if revoked and holder != case.applicant:
        # the case's own event is addressed to the closed account
        outbox.add(tx.session, CertificateRevoked(str(uuid.uuid4()), case.item, holder), sequence=1, actor=SYSTEM)
    if revoked and (predecessor := licences.restore(tx, item, case, revoked, reason)):
        require_no_newer(tx, item, revoked, predecessor)
        return _follow_restored(tx, predecessor)
    if not replaces or revoked is None or reason not in (domain.ERROR, domain.REOPENED):
        return Revocation(was_valid=revoked is not None)
    held = succession_store.list_succession(tx.session, tx.ciphers.results, holder, declared["code"])
    # where the office grants the last day, it may have given fewer days on purpose
    keeps_day = "validity" in declared or "until" in find_granted_days(item.description)
    today = filing_day(tx.now)
    successor = certificate_replacement_rules.find_restored(held, revoked, today, keeps_day=keeps_day)
    if successor is None:
        return Revocation(was_valid=True)
    succession_store.restore(tx.session, successor, instead_of=revoked)
    return _follow_restored(tx, successor)


def _follow_restored(tx: Transaction, restored: Result) -> Revocation:
    plan_reminder(tx, restored, is_restored=True)
    is_valid = restored.status_on(filing_day(tx.now)) == domain.VALID
    return Revocation(was_valid=True, restored=restored.number if is_valid else "-")


def plan_reminder(tx: Transaction, result: Result, *, is_restored: bool = False) -> None:
    """Schedule the reminder of a certificate that expires, for the first day on which it may be renewed.

    If that day has passed, the holder knows, unless the certificate `is_restored`: then the reminder comes tomorrow.
    """
    period = find_renewal_period(tx, result.term)
    if period is None or result.status != domain.VALID:
        return
    day = period.opens_on
    if is_restored:
        day = max(day, day_of(tx.now) + timedelta(days=1))
    moment: datetime = start_of(day) + IN_THE_MORNING
    if moment > tx.now:
        job_scheduler.at(tx.session, moment, RENEWAL, result.number, {})
