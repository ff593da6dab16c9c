"""Fixtures and steps for browser tests of the kiosk."""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest

from chassis.db.database import Database
from cli.demo.stories import PASSWORD
from onehall.contracts.actors import Actor
from services.identity.core import account_creation
from services.identity.core.accounts.domain import Account
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Configuration
from tests.support.factories.id_numbers import new_id_number


@dataclass(frozen=True)
class Person:
    username: str
    phone: str
    id_number: str


@pytest.fixture
def person(platform: Any) -> Iterator[Person]:
    """A new person who has never used a kiosk, and is old enough for every service. Their phone number and ID number
    are confirmed."""
    database = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"])
    keys = Keys(platform.environment["ONEHALL_COOKIE_KEY"])
    here = Configuration("local", platform.environment["ONEHALL_BASE_URL"])
    call = Call(Actor("", ""), datetime.now(UTC), here, lambda: keys, database, lambda do, *given: do(*given))
    id_number = new_id_number(date(1891, 1, 1) + timedelta(days=secrets.randbelow(365)))
    new = Person(f"kiosk-{secrets.token_hex(6)}", f"+86137{secrets.randbelow(10**8):08}", id_number)
    account = account_creation.register_account(call, Account("", new.username, "陈晓明"), Particulars(), PASSWORD)
    with call.transaction() as tx:
        own = Particulars(id_number=new.id_number, phone=new.phone)
        identifiers.save(tx.session, keys.vault, account.subject, own, tx.now)
    yield new
    database.dispose()
