"""Finds unclaimed accounts, which a partner, the import of running cases, or a counter has created for somebody who was
not there (`persons.account_provisioning`).

Their ID number is saved, but not confirmed, so its owner can still use it for an account of their own. Only these
accounts are found by such a number: in all others, people may have entered the number of somebody else.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.name_comparison import is_same_name
from services.identity.core.assurance import AUTHORITY, PARTNER, TAKE_OVER
from services.identity.core.identifiers import store
from services.identity.core.identifiers.vault import Vault

Document = tuple[str, str]
"""The kind and the number of an identity document."""

HOLDERS_SQL: Final = """
    SELECT known.kind, known.blind_index, known.confirmed_at IS NOT NULL AS is_confirmed,
        account.subject, account.name, account.locale, account.registered_at
    FROM unnest(CAST(:kinds AS text[]), CAST(:indexes AS bytea[])) AS asked (kind, blind_index)
    JOIN identifiers AS known ON known.kind = asked.kind AND known.blind_index = asked.blind_index
    JOIN accounts AS account ON account.subject = known.subject
    WHERE account.closed_at IS NULL AND (
        known.confirmed_at IS NOT NULL OR (account.password_hash IS NULL AND EXISTS (
            SELECT FROM assurance_changes AS change
            WHERE change.subject = account.subject AND change.method = ANY (CAST(:methods AS text[]))
        ))
    )
    """
"""Selects the accounts of the owners of documents or phone numbers. `holder_values` returns its parameters."""

_FIND: Final = text(f"{HOLDERS_SQL} ORDER BY account.registered_at, account.subject")


class Holder(NamedTuple):
    """An account with a certain identity document. If it `is_confirmed`, no other account can have it."""

    subject: str
    name: str
    locale: str
    is_confirmed: bool


def find_accounts(session: Session, vault: Vault, documents: Iterable[Document]) -> dict[Document, list[Holder]]:
    """Return the accounts of the owners of these documents, with one statement.

    This is the account that has confirmed the document, and after it those that were opened for its owner.
    """
    by_index = {(kind, index): (kind, value) for kind, value in documents for index in vault.indexes(kind, value)}
    found: dict[Document, list[Holder]] = {}
    for row in session.execute(_FIND, holder_values(by_index)) if by_index else ():
        holder = Holder(row.subject, row.name, row.locale, row.is_confirmed)
        found.setdefault(by_index[row.kind, bytes(row.blind_index)], []).append(holder)
    return {document: sorted(holders, key=_confirmed_first) for document, holders in found.items()}


def holder_values(indexes: Collection[tuple[str, bytes]]) -> dict[str, object]:
    """Return the parameters of `HOLDERS_SQL` for pairs of a kind and a blind index."""
    return {
        "kinds": [kind for kind, _ in indexes],
        "indexes": [index for _, index in indexes],
        "methods": [AUTHORITY, PARTNER, TAKE_OVER],
    }


def _confirmed_first(holder: Holder) -> bool:
    return not holder.is_confirmed


def claim(session: Session, vault: Vault, document: Document, name: str, now: datetime) -> str | None:
    """Return the account that was opened for the person with this document and this name, and confirm the document
    there. Return None if there is no such account.

    Call this only after a clerk has seen the document, and after `store.is_free` has found it free.
    """
    holders = find_accounts(session, vault, [document]).get(document, [])
    subject = next((each.subject for each in holders if is_same_name(each.name, name)), None)
    if subject is not None:
        store.save_document(session, vault, subject, document, confirmed_at=now)
    return subject
