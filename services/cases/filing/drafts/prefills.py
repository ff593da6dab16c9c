"""Remembers what was filled into a draft, so that its case can say which answers were kept, changed or emptied."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import origins
from services.cases.core.origins import Origin, State
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling.form_fill import list_payment_questions
from services.cases.documents.prefilling.queries import is_rejected, known_answers
from services.cases.filing.drafts import bank_accounts, domain, store
from services.cases.filing.drafts.domain import Draft, Prefill
from services.cases.rules.workflow.case import Case

_EARLIER: Final = (facts.CASE, facts.CERTIFICATE)


def record(before: Draft, draft: Draft, filled: Mapping[str, str]) -> Draft:
    """Return the draft with the values that a save has `filled` in. A stored draft may have only their sources."""
    prefills = {name: Prefill(source, before.form[name]) for name, source in before.sources.items() if "-" not in name}
    prefills |= draft.prefills
    for name, source in filled.items():
        if draft.list_sources(name) == {source} and name in draft.form:
            prefills[name] = Prefill(source, draft.form[name])
    return draft if prefills == draft.prefills else replace(draft, prefills=prefills)


def drop_rejected(tx: Transaction, draft: Draft) -> Draft:
    """Return the draft as pages get it: without a reused bank account that has been refused or corrected since. The
    person may type it again. What an API client has read stays."""
    reused = {name: source for name, source in draft.sources.items() if source in _EARLIER}
    if not reused or not tx.actor.is_page:
        return draft
    marks = list_payment_questions(tx.item(draft.item, draft.item_version))
    payment = {name: str(draft.entries[name].value) for name in marks if name in reused}
    account = next((value for name, value in payment.items() if marks[name] == facts.BANK_ACCOUNT), None)
    is_from_case = any(reused[name] == facts.CASE for name in payment)
    if account is None or not is_rejected(tx, draft.applicant, account, payment.values(), is_from_case=is_from_case):
        return draft
    return replace(
        draft,
        entries={name: entry for name, entry in draft.entries.items() if name not in payment},
        prefills={name: prefill for name, prefill in draft.prefills.items() if name not in payment},
    )


def drop_unfitting(tx: Transaction, item: ServiceItem, before: Draft, draft: Draft, typed: Collection[str]) -> Draft:
    """Empty reused values that no longer go with the other answers: a bank whose account number was replaced, or the
    applicant's address in a form that now names their mother. What the save has sent stays, and so does all that an API
    client omits."""
    reused = {
        name: item.form.questions[name].schema.get(facts.MARK)
        for name, source in draft.sources.items()
        if source in (facts.ACCOUNT, *_EARLIER) and "-" not in name and name not in typed
    }
    if not reused or not tx.actor.is_page:
        return draft
    unfitting = set()
    if _has_other_account(item, before, draft, typed):
        unfitting |= {name for name, fact in reused.items() if fact in facts.OF_PAYMENT}
    if names_somebody_else(item, draft) and not names_somebody_else(item, before):
        personal = {name for name, fact in reused.items() if fact not in (None, facts.DOCUMENT, *facts.OF_FILER)}
        unfitting |= {name for name in personal if name in draft.prefills and draft.prefills[name].licence is None}
    if not unfitting:
        return draft
    emptied = domain.merge(draft, dict.fromkeys(unfitting), draft.revision, channel=draft.channel, at=tx.now).draft
    return replace(emptied, prefills={name: old for name, old in draft.prefills.items() if name not in unfitting})


def _has_other_account(item: ServiceItem, before: Draft, draft: Draft, typed: Collection[str]) -> bool:
    return any(
        draft.form.get(name) != before.form[name]
        for name in list_payment_questions(item)
        if name in typed and name in before.sources
    )


def names_somebody_else(item: ServiceItem, draft: Draft) -> bool:
    return facts.names_somebody_else(facts.of_answers(facts.CASE, item.description["form"], draft.form), draft.about)


def move_to_cases(
    tx: Transaction,
    draft_id: str | None,
    applicant: str,
    item: ServiceItem,
    answers: Mapping[str, Any],
    cases: Mapping[str, Case],
) -> None:
    """Save the origins of the filed `answers` with the case, or with each part of a joint case that has begun."""
    draft = store.load(tx.session, tx.ciphers.drafts, draft_id, applicant) if draft_id else None
    if draft is None or draft.item != item.code:
        return
    bank_accounts.move_to_cases(tx, item, draft, cases.values())
    found = _list_origins(item, record(draft, draft, {}), answers)
    fields = {part.item: part.fields for part in item.parts}
    for code, case in cases.items():
        own = found
        if code in fields:
            own = {name: found[asked] for name, asked in fields[code].items() if asked in found}
        if own:
            origins.save(tx.session, case.number, own)
        if draft.begun_from:
            origins.save_begun_from(tx.session, case.number, draft.begun_from)


def _list_origins(item: ServiceItem, draft: Draft, answers: Mapping[str, Any]) -> dict[str, Origin]:
    """A client may file a form with the draft's id, and omit an answer that the draft has. That is not emptied."""
    form = draft.form
    omitted = item.form.asked({**form, **answers}).keys() - answers.keys()
    found = {}
    for name, prefill in draft.prefills.items():
        if name in answers and name in draft.sources and answers[name] == form[name]:
            source = draft.sources[name]
            found[name] = Origin(source, State.KEPT, prefill.licence if source == prefill.source else None)
        elif name not in omitted:
            found[name] = Origin(prefill.source, origins.find_state(prefill.value, answers.get(name)), prefill.licence)
    return found


def save_for_offer(tx: Transaction, case: Case, answers: Mapping[str, Any]) -> None:
    """Save the origins of an offer that was confirmed on its own page, without a draft."""
    found = {
        name: Origin(source, origins.find_state(value, answers.get(name)))
        for name, (value, source) in known_answers(tx, case.item, tx.account, {}).items()
    }
    if found:
        origins.save(tx.session, case.number, found)
