"""Finds bank accounts that the person who confirms an offer may not have entered. An unknown author counts as another.

Agents, clerks and colleagues write into the same drafts, and their filings prefill later forms.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from sqlalchemy import text

from chassis.domain import for_whom as for_whom_fields
from onehall.contracts.actors import Actor
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.results import payee
from services.cases.filing.drafts.domain import Draft
from services.cases.rules.workflow.case import Case

_IS_OWN_IN_CASES: Final = text(
    """
    SELECT bool_and(entry.actor_subject = :person) FROM cases JOIN case_history AS entry USING (number)
    WHERE cases.applicant = :applicant AND entry.event IN ('case.submitted', 'case.corrected', 'case.supplied')
        AND EXISTS (SELECT FROM jsonb_each_text(cases.form) AS answer WHERE answer.value = :account)
    """
)


def record_authors(actor: Actor, item: ServiceItem, before: Draft, after: Draft) -> Draft:
    """Return the draft with the actor as the author of the accounts that a save has changed."""
    old = _read_accounts(item, before)
    changed = [name for name, account in _read_accounts(item, after).items() if account != old.get(name)]
    if not changed:
        return after
    return replace(after, authors={**after.authors, **dict.fromkeys(changed, actor.hand)})


def list_foreign(
    tx: Transaction, item: ServiceItem, answers: Mapping[str, Any], prefilled: Collection[str], draft: Draft | None
) -> list[str]:
    """Return the fields of such accounts. Answers that are not `prefilled` were typed into the `draft`."""
    person = tx.actor.member or tx.actor.subject
    foreign = []
    answers = {**answers, **(draft.for_whom if draft else {})}
    for name in _list_fields(item):
        if name not in answers:
            continue
        if draft is None or name in prefilled:
            values = {"person": person, "applicant": tx.actor.subject, "account": str(answers[name])}
            is_own = tx.session.execute(_IS_OWN_IN_CASES, values).scalar()
        else:
            is_own = draft.authors.get(name) in (person, tx.actor.hand)
        if not is_own:
            foreign.append(name)
    return foreign


def move_to_cases(tx: Transaction, item: ServiceItem, draft: Draft, cases: Collection[Case]) -> None:
    """Record if whoever files a draft has not entered its account."""
    own = (tx.actor.hand, tx.actor.member)
    if any(draft.authors.get(name, "") not in own for name in _read_accounts(item, draft)):
        for case in cases:
            payee.record_author(tx, case.number, "unknown")


def _read_accounts(item: ServiceItem, draft: Draft) -> dict[str, Any]:
    return {name: entry.value for name in _list_fields(item) if (entry := draft.entries.get(name)) and entry.value}


def _list_fields(item: ServiceItem) -> list[str]:
    return [*payee.list_account_questions(item), for_whom_fields.ACCOUNT]
