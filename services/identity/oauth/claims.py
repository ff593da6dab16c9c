"""The claims (facts about a person) that a client can get, such as the name (OpenID Connect Core, section 5.1), and the
scope that allows each of them (section 5.4)."""

from __future__ import annotations

from collections.abc import Iterable

from services.identity.core.accounts.domain import Account
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import EMAIL
from services.identity.core.transaction import Transaction

CLAIMS = {
    "profile": ("name", "preferred_username", "locale"),
    "email": ("email", "email_verified"),
}
"""The claims that each scope allows a client to read."""

SCOPE_OF = {claim: scope for scope, claims in CLAIMS.items() for claim in claims}


def claims_of_scopes(scopes: Iterable[str]) -> list[str]:
    return [claim for scope in scopes for claim in CLAIMS.get(scope, ())]


def values_of(tx: Transaction, account: Account, names: Iterable[str]) -> dict[str, str | bool]:
    """Return the values of the requested claims about a person. Claims for which the person has no value are left out.
    The email address is decrypted only if it is requested.

    With `email`, the client always gets `email_verified`, too, because many libraries accept no email address without
    it.
    """
    requested = list(names)
    requested += ["email_verified"] if "email" in requested else []
    known = {"name": account.name, "preferred_username": account.username, "locale": account.locale}
    values = known | (_mail_of(tx, account.subject) if "email_verified" in requested else {})
    return {name: values[name] for name in requested if name in values}


def _mail_of(tx: Transaction, subject: str) -> dict[str, str | bool]:
    """Return the claims about the person's email address, or nothing if they have none. `email_verified` says whether
    the person has proved with a code that the address is theirs."""
    mail = persons.get_address(tx.session, tx.keys.vault, subject, EMAIL)
    return {} if mail is None else {"email": mail.value, "email_verified": mail.is_confirmed}
