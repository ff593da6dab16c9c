"""Delivery of one-time codes (OTP), from the moment they are issued to a mail server and a provider of text messages,
with PostgreSQL."""

from __future__ import annotations

import re
import socket
import uuid
from collections.abc import Collection, Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, cast

import httpx2
import pytest
from pydantic import SecretStr
from sqlalchemy import select

from chassis.db.database import Database
from cli.local.fakes import sms_provider
from onehall.contracts import security
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CodeIssued, SecurityChanged
from services.notify import commands, store
from services.notify.deliveries import NOTIFICATION
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.handlers.accounts import notify_owner, send_code
from services.notify.locales import LOCALES
from services.notify.otp_client import AddressTaken, Announcement, Code, CodeClient
from services.notify.preferences import commands as preferences
from services.notify.security_notice_client import NoticeClient
from services.notify.sender.content_lookup import Codes, Notices, Notifications
from services.notify.sender.worker import DeliverySender
from tests.support.fakes.mail_delivery import Directory, MailServer, Office, choose_sms, text_of
from tests.support.fakes.sms_provider import Sms

WANG = "+8613800000001"
NEWS_TEMPLATES = sms_provider.SETTINGS["ONEHALL_SMS_NEWS_TEMPLATES"]


class Book:
    """A fake of the API from which the sender gets the codes. With `is_down`, it raises `ApiUnavailable`."""

    def __init__(self) -> None:
        self.codes: dict[str, Code | AddressTaken] = {}
        self.sent: list[str] = []
        self.is_down = False

    def find(self, challenges: Collection[str]) -> dict[str, Code | AddressTaken]:
        if self.is_down:
            raise ApiUnavailable("down")
        return {challenge: self.codes[challenge] for challenge in challenges if challenge in self.codes}

    def confirm_sent(self, challenges: Collection[str]) -> None:
        if self.is_down:
            raise ApiUnavailable("down")
        self.sent += challenges


class OtpHarness(Office):
    """Sends one-time codes in these tests, through a mail server and a provider of text messages. All tables are empty
    at the beginning."""

    def __init__(self, database: Database, sms: Sms, mail: MailServer) -> None:
        super().__init__(database)
        self.book = Book()
        self.sms = sms
        self.mail = mail
        self.replica = self.another_replica()

    def another_replica(self, **changes: Any) -> DeliverySender:
        """Return another sender that works on the same messages, as a second process does. `changes` are other settings
        for the provider of text messages."""
        channels = {"mail": [self.mail.provider()], "sms": [self.sms.client(**changes)]}
        return self.sender(channels, {"code": Codes(self.book, "https://hall.example")})

    def send_due(self) -> None:
        self.send(self.replica)

    def issue(self, address: str, kind: str = "sms", code: str = "123456", locale: str = "en") -> str:
        challenge = uuid.uuid4().hex
        self.book.codes[challenge] = Code(address, code, locale, 5)
        self.handle_event(self.event(challenge, kind))
        return challenge

    def take(self, address: str, kind: str = "sms", locale: str = "en") -> str:
        """Add a code for an address that belongs to another account. The address then gets a notice in place of the
        code."""
        challenge = uuid.uuid4().hex
        self.book.codes[challenge] = AddressTaken(address, locale)
        self.handle_event(self.event(challenge, kind))
        return challenge

    def event(self, challenge: str, kind: str) -> Envelope:
        return Envelope(
            id=str(uuid.uuid4()),
            sequence=1,
            time=datetime.now(UTC),
            channel="web",
            actor="system",
            data=CodeIssued(challenge, kind),
        )

    def handle_event(self, envelope: Envelope) -> None:
        with self.database.transaction() as session:
            send_code(session, envelope)


@pytest.fixture
def mail() -> Iterator[MailServer]:
    server = MailServer()
    server.start()
    yield server
    server.stop()


@pytest.fixture
def sms(tmp_path: Path) -> Iterator[Sms]:
    sms = Sms(tmp_path / "sms")
    yield sms
    sms.server.shutdown()
    sms.server.server_close()


@pytest.fixture
def post(notify_database: Database, sms: Sms, mail: MailServer) -> Iterator[OtpHarness]:
    harness = OtpHarness(notify_database, sms, mail)
    yield harness
    harness.close()


def test_sms_code_is_sent_once_and_confirmed(post):
    challenge = post.issue(WANG)
    post.send_due()
    post.send_due()
    [message] = post.sms.messages()
    assert message["to"] == WANG
    assert message["text"].endswith("Your code is 123456, good for 5 minutes. Tell it to nobody.")
    assert post.book.sent == [challenge]
    assert post.row(challenge).status == "sent"


def test_taken_number_gets_a_localized_notice_if_a_template_is_approved(post):
    post.replica = post.another_replica(sms_taken_templates="zh-Hans=1000010,en=1000012")
    challenge = post.take(WANG)
    post.send_due()
    [message] = post.sms.messages()
    assert message["text"].endswith("Yours? Sign in. Not yours? Use an email address, or come to a counter.")
    assert message["parameters"] == []
    assert post.book.sent == [challenge]


def test_without_a_template_for_it_a_taken_number_is_no_failure(post):
    challenge = post.take(WANG)
    post.send_due()
    assert post.sms.messages() == []
    assert challenge not in post.rows()


@pytest.mark.parametrize("locale", LOCALES)
def test_taken_email_address_gets_a_notice_without_a_code(post, mail, locale):
    post.take("wang@example.org", "mail", locale)
    post.send_due()
    [message] = mail.received
    assert not re.search(r"[0-9]{6}", message["Subject"] + text_of(message))
    assert len(text_of(message)) > 100


class FakeApiClient:
    """A fake of the gateway's API client. It has a response for each path: the status and the JSON."""

    def __init__(self, **answers: Any) -> None:
        self.answers, self.asked = answers, []

    def post(self, path: str, body: dict[str, Any]) -> httpx2.Response:
        self.asked.append((path, body["challenges"]))
        status, payload = self.answers[path.rpartition("/")[2]]
        return httpx2.Response(status, json=payload, request=httpx2.Request("POST", "http://api"))


def test_challenges_without_a_code_are_looked_up_as_taken_or_announced():
    code = {"address": WANG, "code": "123456", "locale": "en", "seconds": 250}
    api = FakeApiClient(
        codes=(200, {"a": code}),
        taken=(200, {"b": {"address": WANG, "kind": "sms", "locale": None}}),
        announced=(200, {"d": {"address": WANG, "kind": "sms", "locale": "zh-Hant", "purpose": "mandate-offer"}}),
    )
    found = CodeClient(cast(Any, api)).find({"a", "b", "c", "d"})
    assert found == {
        "a": Code(WANG, "123456", "en", 5),
        "b": AddressTaken(WANG, "zh-Hans"),
        "d": Announcement(WANG, "zh-Hant", "mandate-offer"),
    }
    addresses = ["/api/v1/codes", "/api/v1/codes/taken", "/api/v1/codes/announced"]
    assert api.asked == list(zip(addresses, [["a", "b", "c", "d"], ["b", "c", "d"], ["c", "d"]], strict=True))
    CodeClient(cast(Any, api)).find({"a"})
    assert len(api.asked) == 4, "no code is missing, so there is no second request"
    # a failed lookup is retried, because the message would otherwise be dropped
    api.answers |= {"taken": (404, {}), "announced": (404, {})}
    with pytest.raises(ApiUnavailable):
        CodeClient(cast(Any, api)).find({"a", "b"})


def test_burst_of_codes_is_sent_in_one_run(post):
    """If codes were sent in small batches, the last person would wait for several turns of the timer."""
    challenges = [post.issue(f"wang{n}@example.org", "mail") for n in range(45)]
    post.send_due()
    assert sorted(post.book.sent) == sorted(challenges)


@pytest.mark.parametrize(
    ("locale", "subject"),
    [("zh-Hans", "验证码：123456"), ("zh-Hant", "驗證碼：123456"), ("en", "Your code: 123456")],
)
def test_a_code_arrives_by_mail_in_its_language(post, mail, locale, subject):
    challenge = post.issue("wang@example.org", "mail", locale=locale)
    post.send_due()
    [message] = mail.received
    assert message["Subject"] == subject
    assert message["Message-ID"] == f"<{post.row(challenge).id}@hall.example>"
    assert "http" not in text_of(message)


def test_duplicate_event_sends_once(post):
    challenge = uuid.uuid4().hex
    post.book.codes[challenge] = Code(WANG, "123456", "en", 5)
    event = post.event(challenge, "sms")
    post.handle_event(event)
    post.handle_event(event)
    post.send_due()
    assert len(post.sms.messages()) == 1


def test_neither_code_nor_address_is_in_a_row(post):
    challenge = post.issue(WANG)
    post.send_due()
    assert not [value for value in post.row(challenge) if "123456" in str(value) or WANG in str(value)]


def test_expired_code_is_not_sent(post):
    challenge = post.issue(WANG)
    del post.book.codes[challenge]
    post.send_due()
    assert (post.row(challenge).status, post.row(challenge).last_error) == ("failed", "expired")
    assert post.sms.messages() == []


def test_invalid_number_fails_and_the_next_is_sent(post):
    wrong, right = post.issue("+86123"), post.issue(WANG)
    post.send_due()
    assert post.row(wrong).last_error == "refused InvalidParameterValue.IncorrectPhoneNumber"
    assert (post.row(wrong).status, post.row(right).status) == ("failed", "sent")


def test_a_number_abroad_has_its_own_template_and_holds_up_nobody(post):
    there, here = post.issue("+85261234567"), post.issue(WANG)
    post.send_due()
    assert {message["to"] for message in post.sms.messages()} == {"+85261234567", WANG}
    assert (post.row(there).status, post.row(here).status) == ("sent", "sent")


@pytest.mark.parametrize(
    ("templates", "becomes"),
    [
        ("", ("failed", "refused NotConfigured")),
        ("en=1000003", ("pending", "text UnsupportedOperation.ChineseMainlandTemplateToGlobalPhone")),
        ("en=2999999", ("pending", "text FailedOperation.TemplateUnapprovedOrNotExist")),
    ],
)
def test_international_template_error_affects_only_that_number(post, templates, becomes):
    post.replica = post.another_replica(sms_abroad_templates=templates)
    there, here = post.issue("+85261234567"), post.issue(WANG)
    post.send_due()
    assert (post.row(there).status, post.row(there).last_error) == becomes
    assert post.row(here).status == "sent"


def test_rate_limited_number_is_retried(post):
    both = post.issue(WANG), post.issue(WANG, code="654321")
    post.send_due()
    # both are sent at the same time, and the provider accepts only the first
    [second] = [challenge for challenge in both if post.row(challenge).status != "sent"]
    assert (post.row(second).status, post.row(second).attempts) == ("pending", 1)
    assert post.row(second).last_error == "deferred LimitExceeded.PhoneNumberThirtySecondLimit"
    post.sms.seconds += 30
    post.make_due()
    post.send_due()
    assert post.row(second).status == "sent"
    assert {message["parameters"][0] for message in post.sms.messages()} == {"123456", "654321"}


def test_a_code_goes_before_other_messages_to_its_phone_whichever_replica_has_them(post):
    directory = Directory()
    contents = {
        NOTIFICATION: Notifications(directory, "https://hall.example"),
        "code": Codes(post.book, "https://hall.example"),
    }
    replica = post.sender({"sms": [post.sms.client(sms_news_templates=NEWS_TEMPLATES)]}, contents)

    def notify(phone):
        directory.phone = phone
        with post.database.transaction() as session:
            choose_sms(session, "wang")
            notice = store.Notice(str(uuid.uuid4()), "case.accepted", "wang", datetime.now(UTC), uuid.uuid4().hex, "i")
            store.add_notification(session, notice, ["mail"])
        post.send(replica)

    def sent():
        return [(message["to"], "123456" in message["text"]) for message in post.sms.messages()]

    notify(WANG)
    post.issue(WANG)
    post.send_due()
    # the phone may get a message again, and the code's next attempt is not due yet
    post.sms.seconds += 30
    notify(WANG)
    notify("+8613800000002")
    assert sorted(sent()) == [(WANG, False), ("+8613800000002", False)]
    directory.phone = WANG
    post.make_due()
    post.send(replica)
    assert (WANG, True) in sent()
    post.sms.seconds += 30
    post.make_due()
    post.send(replica)
    assert sent().count((WANG, False)) == 2


def test_number_over_its_daily_limit_fails(post):
    post.sms.restart(a_day=0)
    challenge = post.issue(WANG)
    post.send_due()
    assert post.row(challenge).last_error == "refused LimitExceeded.PhoneNumberDailyLimit"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "limits", "reason"),
    [
        ({}, {"a_second": 0}, "away RequestLimitExceeded"),
        ({"sms_secret_key": SecretStr("wrong")}, {}, "away AuthFailure.SignatureFailure"),
        ({"sms_secret_id": "wrong"}, {}, "away AuthFailure.SecretIdNotFound"),
        ({"sms_app_id": "1"}, {}, "away UnauthorizedOperation.SmsSdkAppIdVerifyFail"),
        ({"sms_sign_name": "1"}, {}, "away FailedOperation.SignatureIncorrectOrUnapproved"),
        ({"sms_templates": "en=7"}, {}, "text FailedOperation.TemplateUnapprovedOrNotExist"),
        ({"sms_templates": "en=1000006"}, {}, "text FailedOperation.TemplateParamSetNotMatchApprovedTemplate"),
    ],
)
def test_provider_error_keeps_sms_pending_and_does_not_block_mail(post, mail, changes, limits, reason):
    post.sms.restart(**limits)
    waiting = post.another_replica(**changes)
    first, second = post.issue(WANG), post.issue("+8613800000002")
    by_mail = post.issue("wang@example.org", "mail")
    post.send(waiting)
    rows = [post.row(first), post.row(second)]
    assert [row.status for row in rows] == ["pending", "pending"]
    assert reason in {row.last_error for row in rows}
    assert post.row(by_mail).status == "sent"
    post.sms.restart()
    post.make_due()
    post.send_due()
    assert len(post.sms.messages()) == 2


def test_clock_skew_is_rejected_by_the_provider(post):
    post.sms.restart()
    post.sms.provider._now = lambda: post.sms.seconds + 301
    challenge = post.issue(WANG)
    post.send_due()
    assert post.row(challenge).last_error == "away AuthFailure.SignatureExpire"


def test_code_is_retried_after_an_api_outage(post):
    challenge = post.issue(WANG)
    post.book.is_down = True
    post.send_due()
    assert (post.row(challenge).status, post.row(challenge).attempts) == ("pending", 0)
    post.book.is_down = False
    post.end_rests()
    post.send_due()
    assert post.row(challenge).status == "sent"


def test_code_is_retried_after_a_provider_outage(post):
    challenge = post.issue(WANG)
    with socket.socket() as silent:
        # a port that belongs to the test, at which nothing listens
        silent.bind(("127.0.0.1", 0))
        post.send(post.another_replica(sms_url=f"http://127.0.0.1:{silent.getsockname()[1]}"))
    assert post.row(challenge).last_error.startswith("away Connect")
    post.make_due()
    post.send_due()
    assert post.row(challenge).status == "sent"


def test_sms_code_fails_as_not_configured_without_a_provider(post):
    challenge = post.issue(WANG)
    post.send(post.sender({"sms": []}, {"code": Codes(post.book, "https://hall.example")}))
    assert post.row(challenge).last_error == "refused NotConfigured"


# Notices about the security of an account


class NoticeApi:
    """A fake of the API from which the sender gets security notices, for one channel."""

    def __init__(self, channel: str) -> None:
        self.answer: dict[str, Any] = {}
        self.book = NoticeClient(cast(Any, self), channel)

    def post(self, path: str, content: dict[str, Any]) -> httpx2.Response:
        found = {name: self.answer[name] for name in content["notices"] if name in self.answer}
        return httpx2.Response(200, json=found, request=httpx2.Request("POST", "http://api"))


@pytest.mark.parametrize(("language", "expected"), [("zh-Hant", "zh-Hant"), ("-", "en")])
def test_messages_are_in_the_language_in_which_the_account_was_recovered(post, language, expected):
    owner = str(uuid.uuid4())
    event = SecurityChanged(owner, security.PASSWORD_RECOVERED, uuid.uuid4().hex, language=language)
    with post.database.transaction() as session:
        commands.set_preferences(session, Actor(owner, "web"), {"locale": "en", "channels": ["mail"]})
        notify_owner(session, Envelope(str(uuid.uuid4()), 2, datetime.now(UTC), "web", "citizen", event))
        assert preferences.get(session, owner, "Asia/Shanghai")["locale"] == expected


def test_security_notice_reaches_inbox_mail_phone_and_previous_email(post, mail):
    alert, owner = uuid.uuid4().hex, str(uuid.uuid4())
    details = {"change": "totp-added", "code": "abcd-efgh-jkmn", "locale": "en", "name": "Li"}
    addresses = {"mail": "new@example.org", "mail-former": "old@example.org", "sms": WANG}
    event = SecurityChanged(owner, "totp-added", alert, "mail mail-former sms")
    envelope = Envelope(str(uuid.uuid4()), 2, datetime.now(UTC), "web", "citizen", event)
    for _ in range(2):
        with post.database.transaction() as session:
            commands.set_preferences(session, Actor(owner, "web"), {"locale": "en", "channels": ["mail"]})
            notify_owner(session, envelope)
    sources = {"mail": NoticeApi("mail"), "sms": NoticeApi("sms")}
    for source in sources.values():
        source.answer[alert] = details | {"addresses": addresses}
    books = {channel: source.book for channel, source in sources.items()}
    contents = {"notice": Notices(books, "https://hall.example")}
    post.send(post.sender({"mail": [mail.provider()], "sms": [post.sms.client()]}, contents))
    sent = {str(each["To"]): text_of(each) for each in mail.received}
    assert set(sent) >= {"new@example.org", "old@example.org"}
    assert "https://hall.example/not-me/abcd-efgh-jkmn" in sent["old@example.org"]
    assert [(each["to"], each["parameters"]) for each in post.sms.messages()] == [(WANG, ["abcd", "efgh", "jkmn"])]
    with post.database.transaction() as session:
        (message,) = store.list_messages(session, owner, None, 10)
        left = select(store.deliveries.c.status).where(store.deliveries.c.event_id == envelope.id)
        assert [row.status for row in session.execute(left)] == ["sent"] * 3
    assert (message.change, message.notice) == ("totp-added", alert), "security notices ignore what people prefer"


def text_about(post: OtpHarness, change: str, invited_as: str = "", **settings: str) -> str:
    """Return the text message that a notice of this change becomes, with these settings of the provider."""
    alert = uuid.uuid4().hex
    event = SecurityChanged(str(uuid.uuid4()), change, alert, "sms")
    with post.database.transaction() as session:
        notify_owner(session, Envelope(str(uuid.uuid4()), 2, datetime.now(UTC), "web", "citizen", event))
    source = NoticeApi("sms")
    source.answer[alert] = {"change": change, "code": "abcd-efgh-jkmn", "locale": "en", "addresses": {"sms": WANG}}
    source.answer[alert]["invited_as"] = invited_as
    contents = {"notice": Notices({"sms": source.book}, "https://hall.example")}
    post.send(post.sender({"sms": [post.sms.client(**settings)]}, contents))
    (message,) = post.sms.messages()
    assert message["parameters"] == ["abcd", "efgh", "jkmn"]
    return str(message["text"])


GENERAL = "There is a security notice"


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (security.NEW_DEVICE, "Somebody signed in"),
        (security.MANDATE_GIVEN, "act for you"),
        ("totp-added", "password, sign-in methods or contact details"),
        (security.RECOVERY_BEGUN, "recovering your account"),
        (security.PASSKEY_COPIED, GENERAL),
    ],
)
def test_security_text_says_what_has_happened(post, change, words):
    demo = sms_provider.SETTINGS.items()
    templates = {name.removeprefix("ONEHALL_").lower(): value for name, value in demo if "_NOTICE_" in name}
    assert words in text_about(post, change, **templates)


@pytest.mark.parametrize(
    ("invited_as", "template", "words"),
    [("wang", "en=1000069", "staff account"), ("wang", "", "new password"), ("", "en=1000069", "new password")],
)
def test_an_invitation_has_its_own_text_where_one_is_approved(post, invited_as, template, words):
    assert words in text_about(post, security.RECOVERY_LINK, invited_as, sms_invitation_templates=template)


@pytest.mark.parametrize("template", ["", "zh-Hans=1000058", "en=7"], ids=["none", "other language", "not approved"])
def test_general_security_text_replaces_an_unusable_template(post, template):
    assert GENERAL in text_about(post, security.MANDATE_GIVEN, sms_notice_mandate_templates=template)
