"""What a licence states, as answers to the form of a service that acts on it. Drafts and corrections read the same."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from onehall.contracts.actors import is_company
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling.queries import list_allowed_facts
from services.cases.documents.results import holder
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.licences import choices, values
from services.cases.documents.results.licences.values import Stated
from services.cases.rules import online_forms


def load_answers(tx: Transaction, item: ServiceItem, applicant: str, form: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answers of the licence that this form has chosen, if any. Only a renewal asks for new days."""
    chosen = choices.load_chosen(tx, item, applicant, form)
    if chosen is None:
        return {}
    # one answer would make all questions of a form required, which a client that uploads it does not know
    unknown = set() if tx.actor.is_page else online_forms.list_omissible(item.form, dict(form))
    answers = list_answers(tx, item, chosen.result, chosen.content, unknown)
    if choices.find_effect(item, form) == "renews":
        return answers
    days = values.keep_days(item, chosen.result)
    return answers | {name: day for name, day in days.items() if name in item.form.questions and name not in unknown}


def list_answers(
    tx: Transaction, item: ServiceItem, result: Result, content: Content, without: Collection[str] = ()
) -> dict[str, Any]:
    """Return what a licence states as answers to this form. A company's name and its member are those of today."""
    left_out = {*without, *granted_in(item.description), *values.find_day_fields(item).values()}
    left_out |= holder.list_marked(item, (facts.AGE,))
    if is_company(result.holder):
        left_out |= holder.list_agent_fields(item, result.company)
        left_out |= holder.list_marked(item, (facts.COMPANY_NAME, facts.CREDIT_CODE))
    asked = values.list_fields(item, left_out)
    if (allowed := list_allowed_facts(tx.actor)) is not None:
        asked = {name: field for name, field in asked.items() if field.get(facts.MARK) in (None, *allowed)}
    stated = Stated.of(content, tx.item(result.item, result.item_version))
    tables = {name: rows for name, rows in values.carry_rows(content, item).items() if name not in without}
    return values.carry(stated, asked) | tables
