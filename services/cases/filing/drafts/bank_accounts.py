"""Finds bank accounts that the person who confirms an offer may not have entered. An unknown author counts as another.

Agents, clerks and colleagues write into the same drafts, and their filings prefill later forms.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from sqlalchemy import text

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts.actors import Actor
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.store import load_readable_forms
from services.cases.core.transaction import Transaction
from services.cases.documents.results import payee
from services.cases.filing.drafts.domain import Draft
from services.cases.rules.workflow.case import Case

_BATCH_SIZE: Final = 200
# others' filings come first, so the first case that has the account decides
_CASES_BY_AUTHOR: Final = text(
    """
    SELECT number, bool_and(entry.actor_subject = :person) AS is_own
    FROM cases JOIN case_history AS entry USING (number)
    WHERE cases.applicant = :applicant AND entry.event IN ('case.submitted', 'case.corrected', 'case.supplied')
    GROUP BY number ORDER BY is_own, number DESC
    """
)


def record_authors(actor: Actor, item: ServiceItem, before: Draft, after: Draft, prefilled: Collection[str]) -> Draft:
    """Return the draft with the actor as the author of the accounts that a save has changed. Raise `SignInTooOld` if
    one was typed after a silent sign-in, because the owner would later file it as their own."""
    old = _read_accounts(item, before)
    changed = [name for name, account in _read_accounts(item, after).items() if account != old.get(name)]
    if not changed:
        return after
    if any(name not in prefilled for name in changed):
        require_usual_sign_in(actor)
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
            is_own = _is_own_in_cases(tx, person, str(answers[name]))
        else:
            is_own = draft.authors.get(name) in (person, tx.actor.hand)
        if not is_own:
            foreign.append(name)
    return foreign


def _is_own_in_cases(tx: Transaction, person: str, account: str) -> bool:
    """Return whether cases have this account, and the person has written all of them."""
    rows = tx.session.execute(_CASES_BY_AUTHOR, {"person": person, "applicant": tx.actor.subject})
    for batch in rows.partitions(_BATCH_SIZE):
        forms = load_readable_forms(tx, [row.number for row in batch])
        for row in batch:
            form = forms.get(row.number)
            if form is None and not row.is_own:
                return False
            if form and account in map(str, form.values()):
                return bool(row.is_own)
    return False


def move_to_cases(tx: Transaction, item: ServiceItem, draft: Draft, cases: Collection[Case]) -> None:
    """Record if whoever files a draft has not entered its account."""
    own = (tx.actor.hand, tx.actor.member)
    if any(draft.authors.get(name, "") not in own for name in _read_accounts(item, draft)):
        for case in cases:
            payee.record_author(tx, case.number, "unknown")


def _read_accounts(item: ServiceItem, draft: Draft) -> dict[str, Any]:
    return {name: entry.value for name in _list_fields(item) if (entry := draft.entries.get(name)) and entry.value}


def _list_fields(item: ServiceItem) -> list[str]:
    return [*list_account_questions(item), for_whom_fields.ACCOUNT]
