"""A test driver for a citizen's account, and unused phone numbers."""

from __future__ import annotations

import secrets
from typing import Any

from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from tests.support.factories.id_numbers import new_id_number


def new_phone() -> str:
    return f"+86136{secrets.randbelow(10**8):08}"


class Citizen:
    """A citizen with a user name, and with a confirmed ID number, phone number and email address. They can sign in with
    each of them."""

    def __init__(self, driver: Any, phone: str | None = None) -> None:
        self.driver = driver
        self.account = driver.register()
        self.own = Particulars(new_id_number(), phone or new_phone(), f"Li.Lei.{secrets.token_hex(5)}@example.org")
        with driver.database.transaction() as session:
            persons.save(session, driver.vault, self.account.subject, self.own, driver.now)

    @property
    def names(self) -> list[str]:
        return [self.account.username, *(value for _, value in self.own.items())]
