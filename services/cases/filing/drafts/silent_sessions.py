"""A silent session opens a draft only if its protected answers (`protected_answers`) were typed in such a session."""

from __future__ import annotations

from dataclasses import replace

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts.actors import SILENT
from services.cases.core import protected_answers
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts.domain import Draft


def require_open(tx: Transaction, draft: Draft) -> Draft:
    """Return the draft. Raise `SignInTooOld` if it has something that this session may not read."""
    if not tx.actor.is_silent:
        return draft
    # the questions of left-over answers are gone, so nothing says that these are harmless
    if draft.left_over or for_whom_fields.ACCOUNT in draft.for_whom:
        require_usual_sign_in(tx.actor)
    for name in protected_answers.list_withheld(tx, tx.item(draft.item, draft.item_version), draft.form):
        if draft.authors.get(name) != _name_author(tx) or any(draft.list_sources(name)):
            require_usual_sign_in(tx.actor)
    return draft


def record_authors(tx: Transaction, before: Draft, after: Draft) -> Draft:
    """Return the draft with a note of which protected answers were last changed in a silent session. Raise
    `SignInTooOld` if the save has filled in one that this session may not read."""
    noted = [name for name, author in after.authors.items() if author.startswith(f"{SILENT}:")]
    if not (noted or tx.actor.is_silent):
        return after
    old = before.form
    new = after.form
    authors = dict(after.authors)
    for name in noted:
        if new.get(name) != old.get(name):
            del authors[name]
    for name in protected_answers.list_withheld(tx, tx.item(after.item, after.item_version), new):
        if new[name] != old.get(name):
            authors[name] = _name_author(tx)
    return require_open(tx, replace(after, authors=authors))


def _name_author(tx: Transaction) -> str:
    return f"{SILENT}:{tx.actor.hand}"
