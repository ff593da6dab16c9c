"""Delivery receipts from providers, in PostgreSQL."""

from __future__ import annotations

import uuid
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

import pytest
from sqlalchemy import text

from chassis.db.database import Database
from services.notify import delivery_receipts, store
from services.notify.channels.base import Receipt
from services.notify.deliveries import PENDING, SENT
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.sender import store as deliveries
from services.notify.sender.delivery_attempt_types import Claim, Outcome
from tests.support.fakes.mail_delivery import choose_sms

SMS = "sms"


class Sent:
    """Makes messages that a sender has begun to send (claimed). A provider may have accepted some of them."""

    def __init__(self, database: Database) -> None:
        self.database = database
        with database.transaction() as session:
            session.execute(text("TRUNCATE deliveries"))

    def claim(self, channel: str = SMS) -> Claim:
        event, recipient = str(uuid.uuid4()), str(uuid.uuid4())
        notice = store.Notice(event, "case.accepted", recipient, datetime.now(UTC), "N-1", "elderly-card")
        with self.database.transaction() as session:
            if channel == SMS:
                choose_sms(session, recipient)
                store.add_notification(session, notice, DEFAULT_CHANNELS)
            else:
                store.add_code(session, event, "code.issued", recipient, channel)
            [claim] = deliveries.claim(session, {channel: 1}, 60)
        return claim

    def take(self, claim: Claim, provider: str = "tencent", reference: str | None = "5000:1") -> None:
        with self.database.transaction() as session:
            deliveries.settle(session, [(claim, Outcome(SENT, provider=provider, reference=reference))])

    def send(self, channel: str = SMS, **taken: Any) -> Claim:
        claim = self.claim(channel)
        self.take(claim, **taken)
        return claim

    def report(self, *reports: Receipt) -> int:
        with self.database.transaction() as session:
            return len(delivery_receipts.settle(session, reports))

    def early(self, *reports: Receipt) -> set[str]:
        with self.database.transaction() as session:
            return delivery_receipts.find_early(session, reports)

    def states(self, claim: Claim) -> dict[str, tuple[str, str | None]]:
        """Return the status and the error of each message about the same event, by its channel."""
        with self.database.transaction() as session:
            found = session.execute(
                text(
                    "SELECT * FROM deliveries WHERE event_id = (SELECT event_id FROM deliveries"
                    " WHERE id = CAST(:id AS uuid))"
                ),
                {"id": claim.id},
            )
            return {row.channel: (row.status, row.last_error) for row in found}


@pytest.fixture
def sent(notify_database: Database) -> Iterator[Sent]:
    return Sent(notify_database)


@pytest.mark.parametrize("named", ["delivery", "reference", "both"])
def test_receipt_matches_by_our_id_or_the_providers_reference(sent, named):
    one, other = sent.send(reference="5000:1"), sent.send(reference="5000:2")
    delivery = None if named == "reference" else one.id
    reference = None if named == "delivery" else "5000:1"
    assert sent.report(Receipt(delivery, "tencent", None, reference)) == 1
    assert sent.states(one) == {"sms": ("delivered", None)}
    assert sent.states(other) == {"sms": ("sent", None)}


def test_receipts_are_batched_and_unknown_ones_ignored(sent):
    claims = [sent.send(reference=f"5000:{number}") for number in range(5)]
    others = [Receipt(None, "tencent", None, "5000:77"), Receipt(str(uuid.uuid4()), "tencent", "X")]
    assert sent.report(*others, *(Receipt(None, "tencent", None, f"5000:{number}") for number in range(5))) == 5
    assert {state for claim in claims for state in sent.states(claim).values()} == {("delivered", None)}


def test_first_receipt_wins(sent):
    arrived, lost = sent.send("code-sms", reference="5000:1"), sent.send("code-sms", reference="5000:2")
    assert sent.report(Receipt(None, "tencent", None, "5000:1"), Receipt(None, "tencent", "EXPIRED", "5000:2")) == 2
    assert sent.report(Receipt(None, "tencent", "EXPIRED", "5000:1"), Receipt(None, "tencent", None, "5000:2")) == 0
    assert sent.report(Receipt(arrived.id, "tencent", "EXPIRED")) == 0
    assert sent.states(arrived) == {"code-sms": ("delivered", None)}
    assert sent.states(lost) == {"code-sms": ("failed", "undelivered EXPIRED")}


def test_receipt_from_another_provider_is_ignored(sent):
    claim = sent.send(provider="tencent", reference="77")
    assert sent.report(Receipt(None, "smpp", "UNDELIV", "77"), Receipt(claim.id, "aliyun", "UNDELIV")) == 0
    assert sent.states(claim) == {"sms": ("sent", None)}


def test_late_receipt_of_the_first_attempt_does_not_affect_the_retry(sent):
    claim = sent.send("code-sms", provider="aliyun", reference="first")
    assert sent.report(Receipt(claim.id, "aliyun", "EXPIRED", "first")) == 1
    with sent.database.transaction() as session:
        session.execute(text("UPDATE deliveries SET status = 'pending', next_attempt_at = now()"))
        [again] = deliveries.claim(session, {"code-sms": 1}, 60)
    late = Receipt(claim.id, "aliyun", "EXPIRED", "first")
    assert sent.report(late) == 0, "a late report does not count for the second attempt"
    sent.take(again, "aliyun", "second")
    assert sent.report(late) == 0
    assert sent.report(Receipt(claim.id, "aliyun", None, "second")) == 1
    assert sent.states(claim) == {"code-sms": ("delivered", None)}


def test_early_receipt_is_not_lost(sent):
    by_id, by_reference = sent.claim("code-sms"), sent.claim("code-sms")
    assert sent.report(Receipt(by_id.id, "aliyun", None, "biz-1")) == 1
    sent.take(by_id, "aliyun", "biz-1")
    assert sent.states(by_id) == {"code-sms": ("delivered", None)}
    early = Receipt(None, "tencent", None, "5000:1")
    assert (sent.report(early), sent.early(early)) == (0, {"5000:1"})
    sent.take(by_reference)
    assert sent.early(early) == set()
    assert sent.report(early) == 1


def test_unknown_receipt_is_not_early(sent):
    sent.send()
    assert sent.early(Receipt(None, "tencent", None, "5000:77"), Receipt(str(uuid.uuid4()), "aliyun")) == set()


def test_undelivered_notification_falls_back_to_mail_but_a_code_does_not(sent):
    news, code = sent.send(reference="1"), sent.send("code-sms", reference="2")
    for _ in range(2):
        sent.report(Receipt(None, "tencent", "UNDELIV", "1"), Receipt(None, "tencent", "UNDELIV", "2"))
    assert sent.states(news) == {"sms": ("failed", "undelivered UNDELIV"), "mail": (PENDING, None)}
    assert sent.states(code) == {"code-sms": ("failed", "undelivered UNDELIV")}


def test_undelivered_chat_message_has_no_fallback(sent):
    """A message in a chat is an addition to the chosen channels, and the person may have chosen no mails."""
    claim = sent.claim()
    with sent.database.transaction() as session:
        session.execute(text("UPDATE deliveries SET channel = 'wechat'"))
    sent.take(claim, "wechat", "200000001")
    assert sent.report(Receipt(None, "wechat", "failed-user-block", "200000001")) == 1
    assert sent.states(claim) == {"wechat": ("failed", "undelivered failed-user-block")}


def test_fallback_keeps_the_order_of_a_cases_notifications(sent):
    events = [str(uuid.uuid4()) for _ in range(8)]
    for event in events:
        notice = store.Notice(event, "case.accepted", "wang", datetime.now(UTC), "N-1", "elderly-card")
        with sent.database.transaction() as session:
            choose_sms(session, "wang")
            store.add_notification(session, notice, DEFAULT_CHANNELS)
            [claim] = deliveries.claim(session, {SMS: 1}, 60)
        sent.take(claim, reference=event)
    assert sent.report(*(Receipt(None, "tencent", "UNDELIV", event) for event in reversed(events))) == len(events)
    with sent.database.transaction() as session:
        mails = text("SELECT CAST(event_id AS text) FROM deliveries WHERE channel = 'mail' ORDER BY created_at, id")
        assert session.execute(mails).scalars().all() == events
