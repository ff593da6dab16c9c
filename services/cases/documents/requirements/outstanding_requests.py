"""Checks actions against the checklist: an answer to a request of staff, an acceptance, and a repeated request."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from chassis.db.database import Session
from chassis.domain.for_whom import PERSON_REQUEST
from chassis.domain.text_placeholders import ERASED
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.events import CaseTakenOver
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.holdings.subject import Subject, load_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.for_whom.correction import list_missing_account, may_need_account
from services.cases.documents.requirements import correction_effects
from services.cases.documents.requirements.checklist import build
from services.cases.documents.requirements.loaders import load_for_case
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow.action_context import Details, Missing
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import Request, empty_fields, requestable_again, requests_in


def load_requestable(tx: Transaction, case: Case) -> tuple[Missing, ...]:
    """Return what staff may name in another request for a correction. Before the first, the history is not read."""
    if case.asked_at is None:
        return ()
    item = tx.item(case.item, case.item_version)
    form = store.load_form(tx, case.number) if item.online_forms else {}
    named = list_requestable(item, form, store.load_history(tx, case.number))
    if not (case.reopened_at or may_need_account(tx, item)):
        return named
    return add_always_requestable(tx, named, load_subject(tx, case.number))


def add_always_requestable(tx: Transaction, named: Sequence[Missing], subject: Subject) -> tuple[Missing, ...]:
    """A missing account is no condition of the grant, and its need may show only late. Without what the office has
    erased, a reopened case could only be refused."""
    things = [*list_missing_account(tx, subject), *_list_erased(subject)]
    return (*named, *(thing for thing in things if thing not in named))


def _list_erased(subject: Subject) -> list[Missing]:
    erased = [Missing(field=name) for name, answer in subject.answers.items() if _has_erased_text(answer)]
    person = subject.for_whom.person
    if person and ERASED in (person.name, person.id_number):
        erased.append(Missing(text=PERSON_REQUEST))
    return erased


def _has_erased_text(answer: object) -> bool:
    if isinstance(answer, list):
        return any(isinstance(row, dict) and ERASED in row.values() for row in answer)
    return answer == ERASED


def list_requestable(item: ServiceItem, form: Mapping[str, Any], history: Sequence[Any]) -> tuple[Missing, ...]:
    """Answers that only an uploaded blank has can always be requested. Otherwise the case could only be refused."""
    named = requestable_again(history)
    if not item.online_forms or not requests_in(history):
        return named
    unanswered = dict.fromkeys([*item.list_unanswered(form), *item.list_unread(form)])
    return (*named, *(Missing(field=name) for name in unanswered if all(name != thing.field for thing in named)))


def answer_errors(tx: Transaction, case: Case, item: ServiceItem, form: object, seen: Collection[str]) -> list[Fault]:
    """Return an error for every document and answer of the last request that is still missing.

    `form` is the form that comes with the answer, if any. `seen` are documents that the counter has on paper. If the
    case was imported from a legacy system, its certificate may need answers that nobody has asked for. Staff could not
    ask for them later, so they count as asked for, too.
    """
    history = store.load_history(tx, case.number)
    requests = requests_in(history)
    if not requests:
        return []
    lacking = [code for code in _list_unanswered(tx, case, item, requests[-1], form) if code not in seen]
    errors = _document_errors(tx.session, case.number, lacking) if lacking else []
    named = requests[-1].named
    is_imported = any(entry.event == CaseTakenOver.type for entry in history)
    if not is_imported and not any(each.field for each in named):
        return errors
    answers = form if isinstance(form, dict) else store.load_form(tx, case.number)
    if is_imported:
        named = (*named, *(Missing(field=name) for name in item.list_unanswered(answers)))
    return errors + empty_fields(named, item.validator, answers)


def _list_unanswered(tx: Transaction, case: Case, item: ServiceItem, request: Request, form: object) -> list[str]:
    has_conditions = conditional_documents.has_conditions(item.description)
    may_change = isinstance(form, dict) and has_conditions and _has_row_ids(item, form)
    if not (request.documents or may_change):
        return []
    checklist = load_for_case(tx, case, is_for_applicant=True)
    requested = [code for code in request.documents if code in checklist.requested]
    if not (may_change and isinstance(form, dict)):
        return requested
    # The ID card is not waived, because the corrected form may name somebody else.
    facts = replace(checklist.facts, is_identified=False, is_by_representative=False, kept=())
    after = build(item.description, validation.as_filed(form, item.validator), facts)
    due = correction_effects.list_due(store.load_resolved(tx, case.number, item.description), after, requested)
    # a form that the correction newly asks for is confirmed or printed once the answers are saved
    printed = [
        entry.code for entry in item.online_forms if online_forms.is_printed_from(entry, item.form, form, tx.actor)
    ]
    return [code for code in due if case.joint or code in requested or code not in printed]


def _has_row_ids(item: ServiceItem, form: Mapping[str, Any]) -> bool:
    """A row without an id is an error of the form, and its documents have no codes."""
    return all(
        form[group.name][row.index].get("id") for group in item.form.groups for row in item.form.rows(group.name, form)
    )


def _document_errors(session: Session, number: str, lacking: Sequence[str]) -> list[Fault]:
    """Return an error for each missing document. It says whether to finish an upload, to replace a file, or to add
    one."""
    uploading, handed_in = attachments.list_uploading(session, number), attachments.list_handed_in(session, number)
    errors = []
    for code in lacking:
        rule, value = ("document", "anew") if code in handed_in else ("document", code)
        rule, value = ("upload", "incomplete") if code in uploading else (rule, value)
        errors.append(Fault(pointer=f"/documents/{code}", rule=rule, value=value))
    return errors


def require_seen(tx: Transaction, case: Case, details: Details) -> None:
    """Check that staff who accept a case, or approve a refused one, have not forgotten any document without a file.

    Each such document must be in `details.seen`, or in `details.missing` if it follows later. Raise `InvalidInput` for
    each document that is in neither list.
    """
    known = {*(details.seen or ()), *(each.document for each in details.missing if each.document)}
    checklist = load_for_case(tx, case)
    known |= {line.code for line in checklist.lines if line.document.part_of in known}
    lacking = [code for code in checklist.unseen if code not in known]
    if lacking:
        raise InvalidInput([Fault(pointer=f"/seen/{code}", rule="original", value=code) for code in lacking])


def require_reason(tx: Transaction, case: Case, requested: Sequence[Missing], note: str | None) -> None:
    """Raise `InvalidInput` if staff ask for a document again that was provided, without saying what is wrong with
    it."""
    if case.asked_at is None or note:
        return
    outstanding = load_for_case(tx, case).requested
    errors = [
        Fault(pointer=f"/missing/{n}/text", rule="reason", value=True)
        for n, each in enumerate(requested)
        if each.document and each.document not in outstanding and not (each.text or each.reason)
    ]
    if errors:
        raise InvalidInput(errors)
