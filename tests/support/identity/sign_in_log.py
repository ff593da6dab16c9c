"""Reads an account's sign-ins from the audit log."""

from __future__ import annotations

from collections import Counter

from sqlalchemy import text

from services.identity.core.accounts.domain import Account
from tests.support.identity.oauth_driver import Driver


def sign_ins_of(driver: Driver, account: Account) -> Counter[str]:
    found = text("SELECT what || ' ' || detail FROM access_log WHERE account = :subject AND what LIKE 'sign-in%'")
    with driver.database.transaction() as session:
        return Counter(session.execute(found, {"subject": account.subject}).scalars())
