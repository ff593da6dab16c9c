"""Account provisioning: finds the accounts of people whom somebody else has identified, and opens accounts for those
who have none.

A partner has seen the person's card, a department has known them in its legacy system, or somebody has brought their
written authority to a counter. But nobody has proved here who they are. So such an account does not reserve the ID
number (`unclaimed_accounts`), and nobody can sign in to it. Its owner can still confirm the number in an account of
their own. The cases move there when a clerk or an external login has seen the person (`merge_unclaimed`).

Other partners find the account only by number and name together. If the name differs, a second account is opened, so
that one partner's mistake does not block other partners.
"""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.domain.name_comparison import is_same_name
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account, new_username
from services.identity.core.assurance import CHECKED
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.unclaimed_accounts import Holder, find_accounts
from services.identity.core.transaction import Transaction
from services.identity.people.persons.id_documents import Card

_LOCKS: Final = 7_251_003
# a lock for each number could be more than the database server has room for, so many numbers share one
_LOCK_SHARDS: Final = text("SELECT pg_advisory_xact_lock(:locks, part) FROM unnest(CAST(:parts AS int[])) AS part")


class ProvisionedAccount(NamedTuple):
    """The account of a person, and its language. `is_new` says that it was opened just now."""

    subject: str
    locale: str
    is_new: bool = False


def find_or_open(tx: Transaction, cards: Sequence[Card], method: str) -> list[ProvisionedAccount | None]:
    """Return the account of each person, in the order of `cards`. Open one with level 2 for whoever has none.

    The result is None for a person whose document belongs to an account with another name. `method` is `AUTHORITY`,
    `PARTNER` or `TAKE_OVER` (`assurance`).

    This takes the same few statements for one person and for a thousand. Do not call it for more than that in one
    transaction, because others wait for its end.
    """
    vault = tx.keys.vault
    # only one transaction at a time opens an account for a number, so that nobody gets two
    parts = {min(vault.indexes(*card.document))[0] for card in cards}
    tx.session.execute(_LOCK_SHARDS, {"locks": _LOCKS, "parts": sorted(parts)})
    holders = find_accounts(tx.session, vault, {card.document for card in cards})
    opened: list[tuple[Account, Card]] = []
    found: list[ProvisionedAccount | None] = []
    for card in cards:
        known = holders.setdefault(card.document, [])
        holder = next((each for each in known if is_same_name(each.name, card.name)), None)
        if holder is not None:
            found.append(ProvisionedAccount(holder.subject, holder.locale))
        elif any(each.is_confirmed for each in known):
            found.append(None)
        else:
            account = Account(str(uuid.uuid4()), new_username(), card.name, assurance=CHECKED)
            opened.append((account, card))
            known.append(Holder(account.subject, account.name, account.locale, is_confirmed=False))
            found.append(ProvisionedAccount(account.subject, account.locale, is_new=True))
    if opened:
        _open(tx, opened, method)
    return found


def _open(tx: Transaction, opened: Sequence[tuple[Account, Card]], method: str) -> None:
    documents = {account.subject: card.document for account, card in opened}
    identity_store.add_unclaimed_accounts(tx.session, [account for account, _ in opened], tx.now)
    identifiers.add_unconfirmed_documents(tx.session, tx.keys.vault, documents)
    identifiers.record_level(tx.session, documents, CHECKED, method, tx.actor.subject, tx.now)
