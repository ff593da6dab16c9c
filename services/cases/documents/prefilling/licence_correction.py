"""A correction of a form that its chosen licence has filled in.

If it chooses another licence, the answers that are still those of the former one follow. Otherwise the approval would
undo a change that the newer licence has. Pages show the result before they send it, so their forms are saved as sent.
"""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.open_data import Answers
from onehall.contracts import access
from onehall.contracts.errors import NotFound
from onehall.contracts.questions import held_licence
from services.cases.catalogue.applicant_facts import CERTIFICATE
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log, origins, protected_answers
from services.cases.core import store as cases
from services.cases.core.origins import Origin, State, is_same_answer
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling.form_fill import list_payment_questions
from services.cases.documents.prefilling.licence_answers import load_answers
from services.cases.documents.results.licences import choices
from services.cases.rules import validation
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case


def get_followed_answers(tx: Transaction, number: str, form: dict[str, Any], shown: str) -> Answers:
    """Return the answers that change because the form has chosen another licence than the `shown` one. None empties an
    answer. Nothing is saved."""
    case = cases.load_case(tx.session, number) if is_case_number(number) else None
    if case is None or case.status not in states.AWAITING or states.CITIZEN not in roles.roles_of(tx.actor, case):
        raise NotFound("case", number[:64])
    roles.require_mandate_for(tx.actor, case.item)
    item = tx.item(case.item, case.item_version)
    validation.require_storable(form, "/form", item.validator.max_bytes)
    followed = _list_followed(tx, item, case, form | {held_licence.QUESTION: shown}, form)
    protected_answers.require_readable(tx, item, followed)
    return followed


def follow_choice(
    tx: Transaction, item: ServiceItem, case: Case, filed: Mapping[str, Any], sent: dict[str, Any]
) -> dict[str, Any]:
    """Return the form that an API client has sent, with the values of a newly chosen licence. What it omits stays
    omitted."""
    if tx.actor.is_page:
        return sent
    followed = _list_followed(tx, item, case, filed, sent)
    if not followed:
        return sent
    changes = {name: value for name, value in followed.items() if sent.get(name) is not None}
    answers = {name: value for name, value in (sent | changes).items() if value is not None}
    return item.form.asked(validation.as_filed(answers, item.validator))


def _list_followed(
    tx: Transaction, item: ServiceItem, case: Case, before: Mapping[str, Any], form: dict[str, Any]
) -> dict[str, Any]:
    if choices.find_number(item, form) in (None, choices.find_number(item, before)):
        return {}
    stated = load_answers(tx, item, case.applicant, form)
    if not stated:
        return {}
    access_log.log_personal_data_access(tx, case.applicant, access.RESULT)
    former = load_answers(tx, item, case.applicant, before)
    answers = validation.as_filed(form, item.validator)
    followed: dict[str, Any] = {}
    for name in former | stated:
        answer = answers.get(name)
        if is_same_answer(former.get(name), stated.get(name)) or is_same_answer(answer, stated.get(name)):
            continue
        # the applicant has not asked to remove a value that they have never seen
        if answer is None or is_same_answer(answer, former.get(name)):
            followed[name] = stated.get(name)
    payment = list_payment_questions(item)
    if any(answers.get(name) not in (None, former.get(name), stated.get(name)) for name in payment if name in stated):
        # a typed number keeps its bank, and a typed bank its number
        followed = {name: value for name, value in followed.items() if name not in payment}
    elif not followed.keys().isdisjoint(payment):
        followed |= {name: None for name in payment if name in answers and name not in stated}
    for group in item.form.groups:
        if followed.get(group.name):
            followed[group.name] = _keep_row_ids(followed[group.name], answers.get(group.name, []))
    return followed


def _keep_row_ids(rows: list[dict[str, Any]], before: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Files belong to a row's id, so only an unchanged row keeps it."""
    unused = list(before)
    kept = []
    for row in rows:
        if same := next((old for old in unused if is_same_answer(old, row)), None):
            unused.remove(same)
        kept.append(same or {"id": uuid.uuid4().hex[:10], **row})
    return kept


def update_origins(
    tx: Transaction, item: ServiceItem, case: Case, filed: Mapping[str, Any], sent: Mapping[str, Any]
) -> None:
    """Compare the saved correction with its licence. A page sends no empty answers, and an API client sends null."""
    form = cases.load_form(tx, case.number)
    number = choices.find_number(item, form)
    before = origins.load(tx.session, case.number)
    stated = load_answers(tx, item, case.applicant, form)
    is_page = tx.actor.is_page
    is_other = number != choices.find_number(item, filed)
    former = load_answers(tx, item, case.applicant, filed) if is_other else stated
    after = {name: origin for name, origin in before.items() if origin.licence is None}
    for name, value in stated.items():
        if name in form:
            if name not in after or after[name].state is not State.KEPT:
                after[name] = Origin(CERTIFICATE, origins.find_state(value, form[name]), number)
            continue
        is_as_before = is_same_answer(former.get(name), value)
        # a page has filled in what the newly chosen licence states differently
        is_emptied_now = (name in filed and (is_page or name in sent)) or (is_page and not is_as_before)
        was_emptied = name in before and before[name].state is State.EMPTIED and before[name].licence is not None
        if is_emptied_now or (was_emptied and is_as_before):
            after[name] = Origin(CERTIFICATE, State.EMPTIED, number)
    origins.save(tx.session, case.number, after)
