"""Mail relays of large providers, with their documented provider-specific reply codes."""

from __future__ import annotations

import uuid
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any

import pytest

from chassis.db.database import Database
from chassis.observability import dependency_health
from services.notify import store
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import MAIL
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.provider_failover import MAX_INTERRUPTED, MAX_REFUSED
from tests.support.fakes.mail_delivery import Directory, MailServer, Office


class DirectMail(MailServer):
    """A mail server that answers like that of Alibaba Cloud. It only accepts as many mails as `quota` says, and refuses
    the addresses in `invalid`, because they do not exist."""

    def __init__(self) -> None:
        super().__init__()
        self.quota = 1_000
        self.invalid: set[str] = set()
        self.asked = 0

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:  # noqa: N802
        self.asked += 1
        if envelope.rcpt_tos[0].partition("@")[0] in self.invalid:
            return "559 Invalid rcptto [@sm070102]"
        if not self.quota:
            return "552 Daily sending quota exceeded"
        self.quota -= 1
        return await super().handle_DATA(server, session, envelope)


class RelayHarness(Office):
    """Sends mails in these tests. It records the accounts that it has marked because their address does not exist."""

    def __init__(self, database: Database, server: MailServer) -> None:
        super().__init__(database)
        self.marked: set[str] = set()
        contents = {NOTIFICATION: Notifications(Directory(), "https://hall.example")}
        self.replica = self.sender(
            {"mail": [server.provider()]}, contents, fallbacks=("mail",), mark_unreachable=self._mark
        )

    def _mark(self, accounts: Mapping[str, datetime]) -> None:
        self.marked |= set(accounts)

    def notify(self, *recipients: str) -> None:
        for recipient in recipients:
            notice = store.Notice(str(uuid.uuid4()), "case.accepted", recipient, datetime.now(UTC), "N-1", "card")
            with self.database.transaction() as session:
                store.add_notification(session, notice, [MAIL])
        self.send(self.replica)


@pytest.fixture
def relay() -> Iterator[DirectMail]:
    relay = DirectMail()
    relay.start()
    yield relay
    relay.stop()


@pytest.fixture
def post(notify_database: Database, relay: DirectMail) -> Iterator[RelayHarness]:
    harness = RelayHarness(notify_database, relay)
    yield harness
    harness.close()


def test_a_quota_that_is_empty_for_days_loses_no_mail_and_marks_no_address(post, relay):
    relay.quota = 0
    people = [f"r{number}" for number in range(MAX_INTERRUPTED + 1)]
    post.notify(*people)
    assert relay.asked < len(people), "after some answers the relay rests"
    for _ in range(2 * len(Notifications.retry_policy.pauses)):
        post.make_due()
        post.send(post.replica)
    assert {row.status for row in post.rows().values()} == {"pending"}
    relay.quota = 1_000
    post.make_due()
    post.send(post.replica)
    assert sorted(relay.recipients()) == sorted(people)
    assert post.marked == set()


def test_invalid_address_is_marked_once_the_relay_accepts_another_mail(post, relay):
    relay.invalid = {"wang"}
    post.notify("wang")
    assert post.marked == set(), "nobody knows yet whether the relay takes anything at all"
    post.notify("li")
    assert (relay.recipients(), post.marked) == (["li"], {"wang"})


@pytest.mark.parametrize("smtp_reply", ["550 refused", "550 5.1.1 no such user", "554 5.7.1 service refused"])
def test_a_relay_that_refuses_everybody_marks_no_address_and_gets_the_mails_later(post, relay, smtp_reply):
    people = [f"r{number}" for number in range(MAX_REFUSED + 3)]
    relay.answers = dict.fromkeys(people, smtp_reply)
    for person in people:
        post.notify(person)
    waiting = {name for name, row in post.rows().items() if row.status == "pending"}
    assert len(waiting) == len(people) - MAX_REFUSED + 1, "the first ones were told on the next channel"
    assert "provider" in next(part for part, sight in dependency_health.statuses().items() if sight and sight.fault)
    relay.answers = {}
    for _ in range(2):
        post.make_due()
        post.send(post.replica)
    assert set(relay.recipients()) == waiting
    post.notify("li")
    assert post.marked == set()


@pytest.mark.parametrize(
    ("smtp_reply", "status"),
    [
        ("550 Mailbox unavailable or access denied", "pending"),
        ("550 Connection denied", "pending"),
        ("550 5.4.5 Daily user sending quota exceeded", "pending"),
        ("550 RP:TRC 163 mx49,Y8CowABHDZS0MLtb", "pending"),
        ("436 MAIL FROM does not conform with authentication", "pending"),
        ("552 Message too large", "failed"),
        ("550 Mail is rejected by recipients", "failed"),
    ],
)
def test_per_message_rejection_marks_no_address_and_blocks_no_other_mail(post, relay, smtp_reply, status):
    relay.answers = {"wang": smtp_reply}
    post.notify("wang", "li")
    assert relay.recipients() == ["li"]
    assert {name: row.status for name, row in post.rows().items()} == {"wang": status, "li": "sent"}
    assert post.marked == set()
