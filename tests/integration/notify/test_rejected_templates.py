"""If a provider refuses one text, all other texts are still sent. With a stand-in for Alibaba Cloud, an SMSC and
PostgreSQL."""

from __future__ import annotations

import itertools
import uuid
from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import UTC, datetime

import pytest
import smpp34
from sqlalchemy import text

from chassis.db.database import Database
from onehall.contracts.actors import Actor
from services.notify import delivery_tracking, store
from services.notify.contact_and_case_client import Contact
from services.notify.custom_templates import store as texts
from services.notify.custom_templates.cache import TTL_SECONDS, TemplateCache
from services.notify.custom_templates.store import Text
from services.notify.domain import MAIL
from services.notify.locales import LOCALES
from services.notify.sender import rejected_templates
from services.notify.sender.content_lookup import Codes, Notifications
from services.notify.sender.rejected_templates import BACKOFF_SECONDS, PROBE_SECONDS
from services.notify.sender.worker import DeliverySender
from tests.support.fakes.aliyun_sms import TEMPLATES, AliyunServer
from tests.support.fakes.mail_delivery import Directory, MailServer, choose_sms
from tests.support.fakes.otp_sender import CodeOffice
from tests.support.fakes.smsc import Smsc

OPERATOR = Actor("olga", "web", roles=("operator",))
BAD, GOOD = "case.accepted", "case.submitted"
MISTYPED, RIGHT = "SMS_33", "SMS_3"


class Phones(Directory):
    """A fake of `identity`, which has the addresses. Everybody has a phone number. People whose name begins with
    `no-mail` have no email address."""

    def contacts(self, subjects: Collection[str]) -> dict[str, Contact]:
        return {
            name: replace(
                contact,
                phone=f"+86138{int(name.rpartition('-')[2]):08}",
                email="" if name.startswith("no-mail") else contact.email,
            )
            for name, contact in super().contacts(subjects).items()
        }


class TemplateHarness(CodeOffice):
    """Sends messages about cases, and codes. `seconds` is the time by which the sender decides when it may try a
    refused text again."""

    def __init__(self, database: Database) -> None:
        super().__init__(database)
        self.run("TRUNCATE message_texts")
        self.seconds = 0.0
        self.live = TemplateCache(database, map(float, itertools.count(0, int(TTL_SECONDS) + 1)).__next__)

    def by(self, *sms, mail=(), fallbacks=()) -> DeliverySender:
        contents = {
            "": Notifications(Phones(), "https://hall.example", self.live),
            "code": Codes(self.book, "https://hall.example"),
        }
        sender = self.sender({"mail": mail, "sms": sms}, contents, fallbacks=fallbacks)
        sender._route.texts._now = lambda: self.seconds
        return sender

    def notify(self, event: str, *people: str) -> None:
        for person in people:
            notice = store.Notice(
                str(uuid.uuid4()), event, person, datetime.now(UTC), str(uuid.uuid4()), "elderly-card"
            )
            with self.database.transaction() as session:
                choose_sms(session, person)
                store.add_notification(session, notice, [MAIL])

    def name_template(self, event: str, template: str) -> None:
        """Enter the provider's template for the text of an event, as an operator does at `/operator/texts`."""
        content = {locale: {"subject": "x", "body": "x"} for locale in LOCALES}
        with self.database.transaction() as session:
            approved = {locale: {"aliyun": template} for locale in LOCALES}
            texts.publish(session, event, "sms", texts.save(session, Text(event, "sms", 0, content, approved), "olga"))

    def reported_rejections(self) -> list[tuple[str, str, str, str]]:
        """Return the refused texts that an operator sees. Each is a tuple: provider, text, event and reason."""
        with self.database.transaction() as session:
            seen = delivery_tracking.list_failed(session, OPERATOR)
        assert seen["items"] == [], "operators are told of the text, not of each message"
        return [(each["provider"], each["text"], each["event"], each["reason"]) for each in seen["texts"]]

    def statuses(self) -> Counter[tuple[str, str]]:
        with self.database.transaction() as session:
            return Counter(map(tuple, session.execute(text("SELECT event, status FROM deliveries"))))


@pytest.fixture
def aliyun() -> Iterator[AliyunServer]:
    server = AliyunServer()
    yield server
    server.stop()


@pytest.fixture
def smsc() -> Iterator[Smsc]:
    smsc = Smsc()
    yield smsc
    smsc.stop()


@pytest.fixture
def post(notify_database: Database) -> Iterator[TemplateHarness]:
    harness = TemplateHarness(notify_database)
    yield harness
    harness.run("TRUNCATE message_texts, refused_texts")
    harness.close()


def test_mistyped_template_blocks_neither_other_notifications_nor_codes(post, aliyun):
    sender = post.by(aliyun.provider(aliyun_templates="zh-Hans=SMS_1"))
    post.name_template(BAD, MISTYPED)
    post.notify(BAD, *(f"bad-{number}" for number in range(20)))
    post.notify(GOOD, *(f"good-{number}" for number in range(20, 65)))
    code = post.issue("+8613900000001")
    post.send(sender)
    assert post.statuses() == {(GOOD, "sent"): 45, (BAD, "pending"): 20, ("code.issued", "sent"): 1}
    assert post.outcome(code) == ("sent", None, "aliyun")
    assert post.reported_rejections() == [("aliyun", MISTYPED, BAD, "isv.SMS_TEMPLATE_ILLEGAL")]


def test_rejected_template_is_probed_with_one_message_at_a_time(post, aliyun):
    sender = post.by(aliyun.provider())
    post.name_template(BAD, MISTYPED)
    post.notify(BAD, "bad-1")
    post.send(sender)
    post.notify(BAD, *(f"bad-{number}" for number in range(2, 20)))
    post.send(sender)
    assert len(aliyun.refused) == 1
    post.seconds += BACKOFF_SECONDS
    post.make_due()
    post.send(sender)
    assert len(aliyun.refused) == 2


@pytest.mark.slow
def test_pending_messages_are_sent_once_the_template_is_approved(post, aliyun):
    sender = post.by(aliyun.provider())
    post.name_template(BAD, MISTYPED)
    post.notify(BAD, *(f"bad-{number}" for number in range(20)))
    post.send(sender)
    aliyun.approved[MISTYPED] = TEMPLATES[RIGHT]
    post.seconds += BACKOFF_SECONDS + PROBE_SECONDS
    post.notify(BAD, "bad-20")
    post.send(sender)
    assert post.statuses() == {(BAD, "sent"): 21}
    assert post.reported_rejections() == []


@pytest.mark.slow
def test_pending_messages_are_sent_once_the_template_is_corrected(post, aliyun):
    sender = post.by(aliyun.provider())
    post.name_template(BAD, MISTYPED)
    post.notify(BAD, *(f"bad-{number}" for number in range(20)))
    post.send(sender)
    post.name_template(BAD, RIGHT)
    post.make_due()
    post.send(sender)
    assert post.statuses() == {(BAD, "sent"): 20}


def test_the_next_provider_takes_a_text_that_the_first_refuses(post, aliyun):
    second = AliyunServer()
    try:
        other = second.provider()
        other.name = "other"
        post.name_template(BAD, MISTYPED)
        post.notify(BAD, "bad-1", "bad-2")
        post.notify(GOOD, "good-3")
        post.send(post.by(aliyun.provider(), other))
        assert (len(aliyun.sent), len(second.sent)) == (1, 2)
        assert post.reported_rejections() == [("aliyun", MISTYPED, BAD, "isv.SMS_TEMPLATE_ILLEGAL")]
    finally:
        second.stop()


def test_rejected_template_falls_back_to_the_next_channel(post, aliyun):
    """People without an email address get the message when the text has been corrected."""
    mail = MailServer()
    mail.start()
    try:
        sender = post.by(aliyun.provider(), mail=[mail.provider()], fallbacks=["mail", "sms"])
        post.name_template(BAD, MISTYPED)
        post.notify(BAD, "wang-1", "no-mail-2")
        post.send(sender)
        assert mail.recipients() == ["wang-1"]
        post.name_template(BAD, RIGHT)
        post.make_due()
        post.send(sender)
        assert [message["PhoneNumbers"] for message in aliyun.sent] == ["8613800000002"]
        assert mail.recipients() == ["wang-1"]
    finally:
        mail.stop()


def test_a_code_whose_template_is_refused_waits_for_it_and_an_operator_knows(post, aliyun):
    code = post.issue("+8613900000001")
    post.notify(GOOD, "good-1")
    post.send(post.by(aliyun.provider(aliyun_templates="zh-Hans=SMS_99")))
    assert post.outcome(code) == ("pending", "text isv.SMS_TEMPLATE_ILLEGAL", None)
    assert post.statuses()[GOOD, "sent"] == 1
    assert post.reported_rejections() == [("aliyun", "SMS_99", "code.issued", "isv.SMS_TEMPLATE_ILLEGAL")]
    post.make_due()
    post.send(post.by(aliyun.provider()))
    assert post.outcome(code) == ("sent", None, "aliyun")


def test_replicas_share_which_text_is_refused(post, aliyun):
    first, second = post.by(aliyun.provider()), post.by(aliyun.provider())
    post.name_template(BAD, MISTYPED)
    post.notify(BAD, "bad-1")
    post.send(first)
    aliyun.approved[MISTYPED] = TEMPLATES[RIGHT]
    post.notify(BAD, "bad-2")
    post.send(second)
    assert post.statuses() == {(BAD, "sent"): 2}, "the second replica has found out that the text is accepted again"


def test_a_filter_of_the_smsc_stops_only_the_text_that_it_refuses(smsc, post):
    """The SMSC refuses the text with a code of its own. The same code might be about the number or the account."""
    smsc.filtered["Work on your application has begun"] = smpp34.ESME_RUNKNOWNERR
    sender = post.by(smsc.provider())
    post.notify(BAD, *(f"bad-{number}" for number in range(30)))
    post.notify(GOOD, *(f"good-{number}" for number in range(30, 75)))
    post.send(sender)
    assert post.statuses()[GOOD, "sent"] == 45
    assert post.reported_rejections() == [("smpp", f"{BAD} en", BAD, "0xFF")]


def test_template_rejection_expires_when_unused(post, aliyun):
    post.name_template(BAD, MISTYPED)
    post.notify(BAD, "bad-1")
    post.send(post.by(aliyun.provider()))
    post.run("UPDATE refused_texts SET refused_at = refused_at - interval '1 hour'")
    with post.database.transaction() as session:
        assert rejected_templates.list_refused(session) == []
