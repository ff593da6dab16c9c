"""Fills a draft with what the chosen licence states. What somebody has typed stays."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from onehall.contracts import access
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling.form_fill import list_payment_questions
from services.cases.documents.prefilling.licence_answers import load_answers
from services.cases.documents.results import holder
from services.cases.documents.results.licences import choices
from services.cases.filing.drafts import domain
from services.cases.filing.drafts.changes import split
from services.cases.filing.drafts.domain import Draft, Prefill
from services.cases.filing.drafts.prefills import drop_rejected


def follow_choice(tx: Transaction, item: ServiceItem, before: Draft, draft: Draft) -> Draft:
    """Return the draft with the values of a newly chosen licence in place of those of the former one."""
    if item.result is None or not item.result.acts_on_held:
        return draft
    number = choices.find_number(item, draft.form)
    if choices.find_number(item, before.form) == number:
        return draft
    former = load_answers(tx, item, draft.applicant, before.form)
    changes: dict[str, Any] = {name: None for name in former if draft.list_sources(name) == {facts.CERTIFICATE}}
    stated = load_answers(tx, item, draft.applicant, draft.form)
    if stated:
        access_log.log_personal_data_access(tx, draft.applicant, access.RESULT)
    current = _list_current(item, draft, stated)
    typed = {name for name in stated if None in draft.list_sources(name)}
    changes |= {name: value for name, value in stated.items() if name not in typed | current}
    unpaired = _list_unpaired(item, draft, stated) if tx.actor.is_page else set()
    changes |= dict.fromkeys(unpaired)
    changes = {name: value for name, value in changes.items() if draft.form.get(name) != value}
    sources = {name: facts.CERTIFICATE for name, value in changes.items() if value is not None}
    changes = split(changes, item.validator, draft, draft.revision, None)
    draft = domain.merge(draft, changes, draft.revision, channel=draft.channel, at=tx.now, sources=sources).draft
    prefills = {
        name: prefill for name, prefill in draft.prefills.items() if name not in former and name not in unpaired
    }
    prefills |= {name: Prefill(facts.CERTIFICATE, value, number) for name, value in stated.items()}
    return drop_rejected(tx, replace(draft, prefills=prefills))


def _list_unpaired(item: ServiceItem, draft: Draft, stated: dict[str, Any]) -> set[str]:
    """Return the questions that stay empty, because they would join a bank with the number of another account."""
    payment = list_payment_questions(item).keys()
    typed = {name for name in payment if None in draft.list_sources(name)}
    differing = {name for name in payment & stated.keys() if draft.form.get(name) != stated[name]}
    if differing & typed:
        return payment - typed
    return payment - typed - stated.keys() if differing else set()


def _list_current(item: ServiceItem, draft: Draft, stated: dict[str, Any]) -> set[str]:
    """Return the answers that the account knows better than the licence, unless that is a relative's."""
    form = item.description["form"]
    own = {name: value for name, value in draft.form.items() if draft.sources.get(name) != facts.CERTIFICATE}
    if not facts.is_about(facts.of_answers(facts.CERTIFICATE, form, stated), [facts.of_answers(facts.CASE, form, own)]):
        return set()
    return holder.list_marked(item, (facts.NAME, facts.PHONE, facts.MAIL)) & own.keys()
