"""Saves the record of a step, and demands it before the step ends."""

from __future__ import annotations

import uuid

from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from services.cases.casework.step_records import store
from services.cases.core import store as cases
from services.cases.core.handling import assignable_officers
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import step_files
from services.cases.documents.attachments import store as attachments
from services.cases.rules import validation
from services.cases.rules.workflow import answer_changes, roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure


def save_step_record(tx: Transaction, number: str, step: str, form: object, revision: int | None = None) -> None:
    """Save the answers to the form of the current step. They replace the earlier ones.

    `revision` is the one that the actor has read, for optimistic locking.
    """
    save(tx, number, step, form, revision)


def save(tx: Transaction, number: str, code: str, form: object, revision: int | None) -> Case:
    case, step = step_files.lock_to_change(tx, number, code)
    if not roles.is_staff(tx.actor):
        raise NotPermitted(step_files.RECORD)
    if step.form is None:
        raise ActionNotAllowed(step_files.RECORD, case.status)
    validator = validation.validator(step.form)
    answers = validation.as_filed(form, validator)
    validation.require_valid(answers, validator)
    key = step_files.key_for(case, code)
    saved = store.load(tx.session, tx.ciphers.steps, number).get(key)
    if saved and saved.answers == answers and not _is_outdated(tx, number, saved):
        return case
    record_id, current = (saved.id, saved.revision) if saved else (str(uuid.uuid4()), 0)
    if revision not in (None, current):
        raise InvalidInput([validation.field_error("/revision", "stepRevision", current)])
    assignable_officers.remember(tx)
    record = store.Record(record_id, current + 1, tx.actor.hand, tx.now, answers)
    store.save(tx.session, tx.ciphers.steps, number, key, record)
    return case


def _is_outdated(tx: Transaction, number: str, record: store.Record) -> bool:
    """Whoever saves an outdated record again confirms it for the applicant's new answers."""
    return answer_changes.compare_since(cases.load_history(tx, number), record.saved_at)["outcome"] != "same"


def require_record(tx: Transaction, case: Case, procedure: Procedure, *, on_paper: bool) -> None:
    """Raise `InvalidInput` if the current step lacks the answers or files with which it can be completed."""
    step, errors = procedure.step(case.step, case.status), []
    key, document = step_files.key_for(case, step.code), step_files.document_for(case, step.code)
    if step.form and key not in store.load(tx.session, tx.ciphers.steps, case.number):
        errors.append(validation.field_error(f"/steps/{step.code}/record", "stepRecord", True))
    if step.needs_files and not on_paper and document not in attachments.list_handed_in(tx.session, case.number):
        errors.append(validation.field_error(f"/steps/{step.code}/files", "stepFiles", True))
    if errors:
        raise InvalidInput(errors)
