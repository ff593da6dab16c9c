"""The data for the print of a form. Nothing is stored: it follows from the item's version and the answers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.form_prints import FormPrint
from onehall.contracts import access
from onehall.contracts.errors import NotFound
from onehall.contracts.questions.form import Document
from services.cases.catalogue.applicant_facts import NAME, OF_COMPANY, find_answer
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.paper_forms.layout_store import load_layout
from services.cases.core import access_log, handler_id_masking, protected_answers
from services.cases.core import store as cases
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.transaction import Transaction
from services.cases.documents.confirmations import store
from services.cases.documents.confirmations.record import Confirmation, find_confirmation, hash_answers, make_check_code
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.rules.case_number import is_case_number
from services.cases.rules.online_forms import list_added
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.answer_changes import FOR_WHOM_CHANGED
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import documents_demanded


def get_case_print(tx: Transaction, number: str, document: str, purpose: str | None = None) -> FormPrint:
    """Return a form with the case's current answers. It has the readers and the access log of an uploaded file."""
    found = cases.load_to_show(tx, number) if is_case_number(number) else None
    if found is None or not roles.roles_of(tx.actor, found.case):
        raise NotFound("case", number[:64])
    case = found.case
    if case.joint:
        raise NotFound("document", document[:64])
    confirmation = find_confirmation(store.list_for_case(tx, case), document)
    if confirmation and document in documents_demanded(cases.load_history(tx, number)):
        # staff want a signature in its place
        confirmation = None
    protected_answers.require_readable(tx, tx.item(case.item, case.item_version), found.form)
    printed = describe_case_print(tx, case, document, found.form, confirmation)
    access_log.log_access(tx, case, access.DOCUMENT, purpose)
    return printed


def describe_case_print(
    tx: Transaction, case: Case, document: str, answers: Mapping[str, Any], confirmation: Confirmation | None
) -> FormPrint:
    item = tx.item(case.item, case.item_version)
    printed = describe_print(tx, item, document, answers, _list_masked(tx, item, answers), applicant=case.applicant)
    printed["number"] = case.number
    if confirmation and confirmation.digest == hash_answers(case, answers):
        printed["confirmation"] = confirmation.view()
        printed["is_confirmed_by_applicant"] = _is_by_applicant(item, answers, confirmation)
    if is_application(item, document):
        # a confirmation must not stand below a person who was entered after it
        is_outdated = confirmation and printed["confirmation"] and _has_changed_for_whom(tx, case, confirmation)
        if not is_outdated:
            add_person(tx, printed, for_whom_store.load(tx.session, tx.ciphers.for_whom, case.number))
    return printed


def is_application(item: ServiceItem, document: str) -> bool:
    """An application that replaces a paper form has no layout, and only questions that the department has added."""
    form = next(form for form in item.form.documents if form.code == document)
    return not form.layout and list_added(item.form).issuperset(form.questions)


def add_person(tx: Transaction, printed: FormPrint, for_whom: ForWhom) -> None:
    if for_whom.person:
        stated = ForWhom(for_whom.relation, for_whom.person)
        shown = for_whom_answer.mask(tx, stated)
        printed["for_whom"] = for_whom_answer.describe(shown)
        printed["is_masked"] |= shown != stated


def _has_changed_for_whom(tx: Transaction, case: Case, since: Confirmation) -> bool:
    later = [entry for entry in cases.load_history(tx, case.number) if entry.sequence > since.sequence]
    return any(FOR_WHOM_CHANGED in (entry.details or {}) for entry in later)


def describe_print(
    tx: Transaction,
    item: ServiceItem,
    document: str,
    answers: Mapping[str, Any],
    masked: handler_id_masking.MaskedFields,
    *,
    applicant: str,
) -> FormPrint:
    """Raise `NotFound` unless these answers ask for the document, and it is filled in online."""
    form = _require_online_form(item, document, answers)
    shown = handler_id_masking.mask(masked, answers)
    return {
        "item": item.description,
        "document": document,
        "layout": load_layout(tx.session, form.layout) if form.layout else None,
        "answers": shown,
        "check_code": make_check_code(item, applicant, answers),
        "is_masked": shown != answers,
        "number": None,
        "confirmation": None,
        "is_confirmed_by_applicant": False,
    }


def _list_masked(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> handler_id_masking.MaskedFields:
    """A member may have to sign the print, so it has their own ID number. That does not prove whose address it has:
    a colleague could correct only the number."""
    own = [number for _, number in (tx.account or {}).get("documents", ())]
    masked = handler_id_masking.masked_fields(tx, item)
    return {name: shown for name, shown in masked.items() if answers.get(name) not in own}


def _require_online_form(item: ServiceItem, code: str, answers: Mapping[str, Any]) -> Document:
    for applicable in item.form.documents_for(answers):
        if applicable.code == code and applicable.document.is_filled_online and not item.is_joint:
            return applicable.document
    raise NotFound("document", code[:64])


def _is_by_applicant(item: ServiceItem, answers: Mapping[str, Any], confirmation: Confirmation) -> bool:
    """People also use their own account to file for a parent, or for a company whose name they type. The applicant's
    place on such a form is the parent's, or the legal representative's."""
    if confirmation.capacity != "applicant" or not confirmation.name or not confirmation.is_about_account:
        return False
    schema = item.description["form"]
    if item.description["audience"] == "organisation" or any(find_answer(schema, answers, fact) for fact in OF_COMPANY):
        return False
    name = find_answer(schema, answers, NAME)
    return name is not None and is_same_name(name, confirmation.name)
