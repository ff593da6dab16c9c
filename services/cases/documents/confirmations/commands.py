"""Records confirmations, and takes back what was confirmed or signed when the answers change."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from onehall.contracts.errors import ActionNotAllowed, CaseChanged, Fault, InvalidInput, VersionNeeded
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.locking_and_history import require_own
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.domain import HANDED_IN
from services.cases.documents.confirmations import store
from services.cases.documents.confirmations.record import Confirmation, find_capacity, hash_answers
from services.cases.documents.requirements import loaders
from services.cases.documents.requirements.checklist import Checklist
from services.cases.documents.requirements.ways import Category
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions

CONFIRM = "confirm"


@dataclass(frozen=True, slots=True)
class CorrectedAnswers:
    before: Mapping[str, Any]
    after: Mapping[str, Any]


def confirm_forms(tx: Transaction, number: str, documents: Collection[str], versions: Versions) -> None:
    """Confirm forms of an open case. `versions` say which answers the person has read."""
    case, _ = require_own(tx, number)
    if case.status not in states.OPEN:
        raise ActionNotAllowed(CONFIRM, case.status)
    if versions is None or versions == ANY_VERSION:
        raise VersionNeeded(CONFIRM)
    if case.sequence not in versions:
        raise CaseChanged(number, case.sequence)
    if not documents:
        raise InvalidInput([Fault(pointer="/confirmations", rule="unconfirmed", value=True)])
    confirm(tx, case, documents)


def confirm(tx: Transaction, case: Case, documents: Collection[str]) -> list[str]:
    """Record the actor's confirmations of the saved answers, with the entry `case.sequence`. Return the forms that
    are still due, and that the actor could have confirmed."""
    item = tx.item(case.item, case.item_version)
    answers = cases.load_form(tx.session, case.number)
    capacity = find_capacity(tx.actor, tx.confirmation_assurance)
    checklist = _load_checklist(tx, case, answers, documents)
    # a changed answer may have made a ticked form unnecessary
    unasked = {form.code for form in item.online_forms} - {line.code for line in checklist.lines}
    if not unasked.union(checklist.confirmable).issuperset(documents):
        raise InvalidInput([Fault(pointer="/confirmations", rule="confirmable", value=True)])
    for line in checklist.lines:
        if capacity and line.code in documents and not line.has(Category.CONFIRMED):
            _require_answered(item, answers, line.code)
            person = tx.account if capacity == "applicant" else (tx.account or {}).get("agent")
            confirmation = Confirmation(
                document=line.code,
                sequence=case.sequence,
                at=tx.now,
                account=tx.actor.subject,
                person=tx.actor.hand,
                name=person.get("name") if person else None,
                capacity=capacity,
                assurance=tx.actor.acr,
                client=tx.actor.client,
                statement=line.document.statement,
                digest=hash_answers(case, answers),
            )
            store.add(tx, case.number, confirmation)
    return [code for code in checklist.confirmable if code in checklist.due and code not in documents]


def list_unconfirmed_errors(documents: Iterable[str]) -> list[Fault]:
    return [Fault(pointer=f"/documents/{code}", rule="unconfirmed", value=code) for code in documents]


def list_omissible(item: ServiceItem, case: Case, answers: CorrectedAnswers) -> set[str]:
    """Return the questions that a correction need not answer, because their form was handed in on the blank."""
    if case.joint:
        return online_forms.list_questions(item.form)
    before = online_forms.list_omissible(item.form, answers.before)
    return before & online_forms.list_omissible(item.form, answers.after)


def outdate_for_case(tx: Transaction, case: Case, answers: CorrectedAnswers) -> list[str]:
    """End the confirmations and signed prints of changed answers, and return their forms. The files stay in the case
    file. The correction must be the next entry of the history."""
    item = tx.item(case.item, case.item_version)
    if case.joint or not item.online_forms or answers.before == answers.after:
        return []
    confirmed = store.outdate(tx, case.number)
    printed = _list_printed(tx, item, answers.before)
    for file in attachments.list_of_case(tx.session, tx.ciphers.files, case.number) if printed else ():
        if file.document not in printed:
            continue
        if file.status in HANDED_IN and not file.is_unsent:
            attachments.set_aside(tx.session, file.id, case.sequence + 1)
        elif online_forms.is_on_pages(tx.actor):
            # pages print only saved answers, whereas another client may have made the paper for this correction
            attachments.abandon(tx.session, file.id)
    asked = {document.code for document in item.form.documents_for(answers.before)}
    return sorted(asked.intersection([*confirmed, *printed]))


def outdate_for_draft(tx: Transaction, item: ServiceItem, draft: str, answers: CorrectedAnswers) -> None:
    """Refuse the signed prints of a draft whose answers have changed."""
    printed = _list_printed(tx, item, answers.before)
    if printed and item.form.asked(answers.before) != item.form.asked(answers.after):
        attachments.refuse_outdated(tx.session, draft, printed)


def _list_printed(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> list[str]:
    return [form.code for form in item.online_forms if online_forms.is_printed_from(form, item.form, answers, tx.actor)]


def _load_checklist(tx: Transaction, case: Case, answers: Mapping[str, Any], ticked: Collection[str]) -> Checklist:
    checklist = loaders.load_for_case(tx, case, is_for_applicant=True)
    facts = loaders.add_online_forms(tx, case, answers, checklist.facts)
    # all questions of a form may be optional
    return replace(checklist, facts=replace(facts, fillable={*facts.fillable, *ticked}))


def _require_answered(item: ServiceItem, answers: Mapping[str, Any], document: str) -> None:
    omissible = online_forms.list_omissible(item.form, answers, [document])
    validation.require_valid(answers, item.validator, answers, omissible)
