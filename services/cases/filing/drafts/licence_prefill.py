"""Fills a draft with what the chosen licence states. What somebody has typed stays."""

from __future__ import annotations

from typing import Any

from onehall.contracts import access
from onehall.contracts.actors import is_company
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in
from services.cases.core import access_log
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling.queries import list_allowed_facts
from services.cases.documents.results import holder
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.licences import choices, values
from services.cases.documents.results.licences.values import Stated
from services.cases.filing.drafts import domain
from services.cases.filing.drafts.changes import split
from services.cases.filing.drafts.domain import Draft


def follow_choice(tx: Transaction, item: ServiceItem, before: Draft, draft: Draft) -> Draft:
    """Return the draft with the values of a newly chosen licence in place of those of the former one."""
    if item.result is None or not item.result.acts_on_held:
        return draft
    if choices.find_number(item, before.form) == choices.find_number(item, draft.form):
        return draft
    changes: dict[str, Any] = {}
    if former := choices.load_chosen(tx, item, draft.applicant, before.form):
        filled = list_answers(tx, item, former.result, former.content) | _list_days(item, before, former.result)
        changes = {name: None for name in filled if _list_sources(draft, name) == {facts.CERTIFICATE}}
    if chosen := choices.load_chosen(tx, item, draft.applicant, draft.form):
        access_log.log_personal_data_access(tx, draft.applicant, access.RESULT)
        stated = list_answers(tx, item, chosen.result, chosen.content) | _list_days(item, draft, chosen.result)
        current = _list_current(item, draft, stated)
        for name, value in stated.items():
            if None not in _list_sources(draft, name) and name not in current:
                changes[name] = value
    changes = {name: value for name, value in changes.items() if draft.form.get(name) != value}
    sources = {name: facts.CERTIFICATE for name, value in changes.items() if value is not None}
    changes = split(changes, item.validator, draft, draft.revision, None)
    return domain.merge(draft, changes, draft.revision, channel=draft.channel, at=tx.now, sources=sources).draft


def _list_sources(draft: Draft, name: str) -> set[str | None]:
    """Return where an answer or the cells of a group come from. None stands for a person."""
    sources = draft.sources
    return {sources.get(key) for key in draft.answers if key.partition("-")[0] == name}


def _list_days(item: ServiceItem, draft: Draft, result: Result) -> dict[str, str]:
    if choices.find_effect(item, draft.form) == "renews":
        return {}
    return {name: day for name, day in values.keep_days(item, result).items() if name in item.form.questions}


def list_answers(tx: Transaction, item: ServiceItem, result: Result, content: Content) -> dict[str, Any]:
    """Return what a licence states as answers to this form. A company's name and its member are those of today."""
    left_out = {*granted_in(item.description), *values.find_day_fields(item).values()}
    if is_company(result.holder):
        left_out |= holder.list_agent_fields(item, result.company)
        left_out |= holder.list_marked(item, (facts.COMPANY_NAME, facts.CREDIT_CODE))
    asked = values.list_fields(item, left_out)
    if (allowed := list_allowed_facts(tx.actor)) is not None:
        asked = {name: field for name, field in asked.items() if field.get(facts.MARK) in (None, *allowed)}
    return values.carry(Stated.of(content, tx.item(result.item, result.item_version)), asked) | values.carry_rows(
        content, item
    )


def _list_current(item: ServiceItem, draft: Draft, stated: dict[str, Any]) -> set[str]:
    """Return the answers that the account knows better than the licence, unless that is a relative's."""
    form = item.description["form"]
    own = {name: value for name, value in draft.form.items() if draft.sources.get(name) != facts.CERTIFICATE}
    if not facts.is_about(facts.of_answers(facts.CERTIFICATE, form, stated), [facts.of_answers(facts.CASE, form, own)]):
        return set()
    return holder.list_marked(item, (facts.NAME, facts.PHONE, facts.MAIL)) & own.keys()
