"""Records confirmations of the forms that the checklist lets the actor confirm."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import Any

from onehall.contracts.errors import ActionNotAllowed, CaseChanged, Fault, InvalidInput, VersionNeeded
from services.cases.catalogue import applicant_facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.locking_and_history import require_own
from services.cases.core.transaction import Transaction
from services.cases.documents.confirmations import store
from services.cases.documents.confirmations.record import Confirmation, find_capacity, hash_answers
from services.cases.documents.requirements import loaders
from services.cases.documents.requirements.checklist import Checklist, State
from services.cases.documents.requirements.ways import Category
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions

CONFIRM = "confirm"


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
    answers = cases.load_form(tx, case.number)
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
                is_about_account=_is_about_account(tx, item, answers),
            )
            store.add(tx, case.number, confirmation)
    # whoever has filled a form in does not lack it, whatever their draft said before
    due = checklist.due + checklist.list_in(State.STATED_ABSENT)
    return [code for code in checklist.confirmable if code in due and code not in documents]


def lacks_form(tx: Transaction, item: ServiceItem, case: Case) -> bool:
    """Unlike other documents, a form can go missing after the acceptance, when an answer changes."""
    if case.joint or not item.online_forms:
        return False
    return not {form.code for form in item.online_forms}.isdisjoint(loaders.load_for_case(tx, case).due)


def has_unread_form(tx: Transaction, item: ServiceItem, case: Case) -> bool:
    """Return whether the result may lack what an uploaded blank says. Without a required answer, none is issued."""
    if not item.online_forms:
        return False
    answers = cases.load_form(tx, case.number)
    if not item.list_unread(answers) or item.list_unanswered(answers):
        return False
    confirmed = [confirmation.document for confirmation in store.list_for_case(tx, case)]
    lines = loaders.load_for_case(tx, case).lines
    left_out = [line.code for line in lines if not (line.is_required or line.recorded)]
    return bool(item.list_unread(answers, [*confirmed, *left_out]))


def list_unconfirmed_errors(documents: Iterable[str]) -> list[Fault]:
    return [Fault(pointer=f"/documents/{code}", rule="unconfirmed", value=code) for code in documents]


def _load_checklist(tx: Transaction, case: Case, answers: Mapping[str, Any], ticked: Collection[str]) -> Checklist:
    checklist = loaders.load_for_case(tx, case, is_for_applicant=True)
    facts = loaders.add_online_forms(tx, case, answers, checklist.facts)
    # all questions of a form may be optional
    return replace(checklist, facts=replace(facts, fillable={*facts.fillable, *ticked}))


def _is_about_account(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> bool:
    stated = applicant_facts.of_answers(applicant_facts.CASE, item.description["form"], answers)
    return applicant_facts.is_about(stated, list(applicant_facts.of_account(tx.account or {})))


def _require_answered(item: ServiceItem, answers: Mapping[str, Any], document: str) -> None:
    omissible = online_forms.list_omissible(item.form, answers, [document])
    validation.require_valid(answers, item.validator, answers, omissible)
