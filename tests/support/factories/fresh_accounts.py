"""Replaces the demo's citizens with new accounts that have the same user names, passwords and personal details.

The cases, drafts, messages, mandates, preferences and sessions of the previous accounts stay with those accounts. So a
test sees none of them, and does not depend on which tests have run before.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from functools import cache, partial
from typing import Any

from sqlalchemy import text

from chassis.db.database import Database
from onehall.contracts.actors import Actor
from services.identity import demo
from services.identity.core.account_creation import register_account
from services.identity.core.assurance import CHECKED
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Configuration, Transaction

CITIZENS = {account.username: account for account in demo.ACCOUNTS if account.username.startswith("citizen")}

_RETIRE = text("UPDATE accounts SET username = 'retired-' || subject WHERE username = ANY (:names) RETURNING subject")


def replace_citizens(environment: Mapping[str, str]) -> None:
    database = Database(environment["ONEHALL_IDENTITY_DATABASE_URL"], 1)
    keys, here = Keys(environment["ONEHALL_COOKIE_KEY"]), Configuration("local", environment["ONEHALL_BASE_URL"])
    call = Call(Actor("", ""), datetime.now(UTC), here, lambda: keys, database, _run_once)
    try:
        with database.transaction() as session:
            for subject in session.execute(_RETIRE, {"names": list(CITIZENS)}).scalars().all():
                identifiers.remove(session, subject)
        for username, account in CITIZENS.items():
            particulars = demo.PARTICULARS[username]
            register_account(call, account, particulars, demo.PASSWORD, confirm=partial(_confirm, particulars))
    finally:
        database.dispose()


@cache
def _run_once(function: Callable[..., Any], *arguments: Any) -> Any:
    """Check and hash the password only for the first module, because it is always the same."""
    return function(*arguments)


def _confirm(particulars: Particulars, tx: Transaction, subject: str) -> None:
    identifiers.save(tx.session, tx.keys.vault, subject, particulars, confirmed_at=tx.now)
    identifiers.raise_level(tx.session, subject, CHECKED, "demo", None, tx.now)
