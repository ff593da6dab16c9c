"""A sender of one-time codes for tests, and the API from which it gets them."""

from __future__ import annotations

import uuid
from collections.abc import Collection
from typing import Any

from chassis.db.database import Database
from services.notify import store
from services.notify.channels.base import Provider
from services.notify.otp_client import Code
from services.notify.sender.content_lookup import Codes
from services.notify.sender.worker import DeliverySender
from tests.support.fakes.mail_delivery import Office


class FakeCodeApi:
    """A fake of the API from which the sender gets the codes. `codes` has them by the ids of their challenges."""

    def __init__(self) -> None:
        self.codes: dict[str, Code] = {}

    def find(self, challenges: Collection[str]) -> dict[str, Code]:
        return {challenge: self.codes[challenge] for challenge in challenges if challenge in self.codes}

    def confirm_sent(self, challenges: Collection[str]) -> None:
        """Do nothing, so that each code can be read again."""


class CodeOffice(Office):
    """Sends one-time codes by text message in tests. A test names the providers, and the first one is preferred."""

    def __init__(self, database: Database) -> None:
        super().__init__(database)
        self.book = FakeCodeApi()

    def by(self, *providers: Provider) -> DeliverySender:
        return self.sender({"sms": providers}, {"code": Codes(self.book, "https://hall.example")})

    def issue(self, number: str, code: str = "123456", locale: str = "zh-Hans") -> str:
        challenge = uuid.uuid4().hex
        self.book.codes[challenge] = Code(number, code, locale, 5)
        with self.database.transaction() as session:
            store.add_code(session, str(uuid.uuid4()), "code.issued", challenge, store.CODE_SMS)
        return challenge

    def outcome(self, challenge: str) -> tuple[Any, ...]:
        row = self.row(challenge)
        return row.status, row.last_error, row.provider
