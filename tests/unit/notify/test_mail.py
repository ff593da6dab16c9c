from __future__ import annotations

import smtplib
from datetime import UTC, datetime
from email import message_from_string, policy
from email.message import EmailMessage
from email.utils import getaddresses
from typing import Any, cast

import pytest

from services.notify.channels.base import (
    AccountRefused,
    Deferred,
    Interrupted,
    Message,
    NotSent,
    Refused,
    Unavailable,
    Unreachable,
)
from services.notify.channels.mail import SmtpConnection, deliver
from services.notify.channels.mail_mime import compose
from services.notify.rendering import Text

AT = datetime(2026, 3, 4, 5, 6, 7, tzinfo=UTC)
DELIVERY = "0b9fd1f0-2f0b-4b5c-9d63-3c1f7b1d2f11"


def letter(
    recipient: str = "wang@example.org", subject: str = "您的申请已受理：老年人优待证（1）", **more: Any
) -> bytes:
    """Return a mail in the form in which it is sent."""
    text = Text(subject, "您好：\n\n正文")
    message = Message(DELIVERY, recipient, "zh-Hans", text, AT, "case.accepted", **more)
    return compose("OneHall <no-reply@hall.example>", message)


def read(mail: bytes) -> EmailMessage:
    return cast(EmailMessage, message_from_string(mail.decode(), policy=policy.default))


def send(error: Exception) -> None:
    """Send a mail to a server. `error` is what smtplib raises when this is tried."""
    deliver(cast(SmtpConnection, Smtp(error)), "no-reply@hall.example", "wang@example.org", letter())


def test_headers() -> None:
    sent = read(letter())
    assert sent["From"] == "OneHall <no-reply@hall.example>"
    assert sent["To"] == "wang@example.org"
    assert sent["Subject"] == "您的申请已受理：老年人优待证（1）"
    assert sent["Date"] == "Wed, 04 Mar 2026 05:06:07 +0000"
    assert sent["Message-ID"] == f"<{DELIVERY}@hall.example>"
    assert sent["Auto-Submitted"] == "auto-generated"
    assert sent.get_content_type() == "multipart/alternative"
    # a mail client shows the last part that it understands (RFC 2046, section 5.1.4)
    plain, html = sent.iter_parts()
    assert (plain.get_content_type(), html.get_content_type()) == ("text/plain", "text/html")
    assert (plain.get_content_charset(), html.get_content_charset()) == ("utf-8", "utf-8")
    assert plain.get_content().splitlines() == ["您好：", "", "正文"]


def test_on_the_wire_headers_are_ascii() -> None:
    headers = letter().partition(b"\r\n\r\n")[0]
    assert headers.isascii()
    assert max(map(len, headers.split(b"\r\n"))) <= 78


@pytest.mark.parametrize(
    "subject",
    ["Work has begun: " + "a long name, " * 12, "优待证 " * 40, "=?utf-8?q?not_this?=", "a\r\nBcc: all@x.example"],
)
def test_a_subject_is_read_as_it_was_written(subject: str) -> None:
    mail = letter(subject=subject)
    assert read(mail)["Subject"] == " ".join(subject.split())
    assert max(map(len, mail.partition(b"\r\n\r\n")[0].split(b"\r\n"))) <= 78


def test_list_unsubscribe_header_is_not_folded() -> None:
    url = f"https://hall.example/unsubscribe/{'a' * 80}"
    mail = letter(unsubscribe=url)
    assert f"\r\nList-Unsubscribe: <{url}>\r\n".encode() in mail
    assert read(mail)["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"


def test_every_attempt_sends_the_same_bytes() -> None:
    assert letter() == letter()


@pytest.mark.parametrize(
    "recipient",
    [
        "wang@example.org\r\nBcc: all@example.org",
        "wang@example.org, all@example.org",
        "wang@example.org,all@example.org",
        "wang@example.org;all@example.org",
        "wang <all@example.org>",
        "all: wang@example.org, all@example.org;",
        "wang@all@example.org",
        "=?utf-8?q?wang=40example=2Eorg=2C?=all@example.org",
        "wang\ud800@example.org",
        "wang",
        "",
    ],
)
def test_anything_but_a_single_recipient_address_is_rejected(recipient: str) -> None:
    with pytest.raises(Refused, match=r"\Aaddress\Z"):
        letter(recipient)


@pytest.mark.parametrize(
    "recipient", ["wang@example.org", "o'neill+x=y@mail.example", "a..b.@mail.example", "用户@例子.中国"]
)
def test_one_address_is_addressed(recipient: str) -> None:
    header = read(letter(recipient))["To"]
    assert [address.addr_spec for address in header.addresses] == [recipient]
    assert getaddresses([header]) == [("", recipient)]


class Smtp:
    """A fake connection to a mail server. It raises an error as smtplib would."""

    has_mail = False

    def __init__(self, error: Exception) -> None:
        self._error = error

    def sendmail(self, *mail: object) -> None:
        raise self._error


@pytest.mark.parametrize(
    ("error", "expected_error"),
    [
        (smtplib.SMTPRecipientsRefused({"wang@example.org": (550, b"no such user")}), Refused),
        (smtplib.SMTPRecipientsRefused({"wang@example.org": (550, b"Ip frequency limited")}), Deferred),
        (smtplib.SMTPDataError(550, b"5.7.1 Too many messages, try again later"), Deferred),
        (smtplib.SMTPRecipientsRefused({"wang@example.org": (451, b"greylisted")}), Deferred),
        (smtplib.SMTPRecipientsRefused({"wang@example.org": (421, b"closing")}), Interrupted),
        (smtplib.SMTPDataError(554, b"spam"), Refused),
        (smtplib.SMTPDataError(452, b"disk full"), Deferred),
        (smtplib.SMTPSenderRefused(530, b"log in first", "no-reply@hall.example"), Unavailable),
        (smtplib.SMTPHeloError(554, b"HL:IPB 163 mx33"), Unavailable),
        (smtplib.SMTPServerDisconnected("gone"), Interrupted),
        (TimeoutError(), Interrupted),
        (smtplib.SMTPNotSupportedError("SMTPUTF8"), Refused),
    ],
)
def test_smtp_errors_are_classified(error: Exception, expected_error: type[Exception]) -> None:
    with pytest.raises(expected_error):
        send(error)


@pytest.mark.parametrize(
    ("code", "reply", "expected_error"),
    [
        # the address is wrong
        (550, "5.1.1 <wang@example.org>: Recipient address rejected: User unknown", Unreachable),
        (554, "5.1.2 no such domain", Unreachable),
        (550, "Mailbox not found", Unreachable),
        (550, "User not found: wang@example.org", Unreachable),
        (551, "User not local", Unreachable),
        (553, "5.1.3 bad address syntax", Unreachable),
        (550, "5.1.1 <max@send.example>: unknown in relay recipient table, see https://mx.example/limits", Unreachable),
        (559, "Invalid rcptto [@sm070102]", Unreachable),
        (563, "Rcptto is on the account-level bounce suppression list", Unreachable),
        # only this mail is refused, or the recipient's server does not accept mails from us
        (552, "5.2.2 mailbox full", Refused),
        (552, "5.2.2 The email account that you tried to reach is over quota", Refused),
        (552, "Message too large. Please try again with a smaller one", Refused),
        (552, "Requested mail action aborted: exceeded mailsize limit", Refused),
        (552, "5.3.4 Your message exceeded Google's message size limits. Send large files as links", Refused),
        (550, "5.7.1 your server is on a list", Refused),
        (550, "5.1.8 sender's domain not found", Refused),
        (550, "Blocked as spam", Refused),
        (550, "Mail is rejected by recipients", Refused),
        (550, "MI:SPF 163 mx49,Y8CowABHDZS0MLtb", Refused),
        # the mail should be tried again later
        (550, "Ip frequency limited", Deferred),
        (550, "Mailbox unavailable or access denied", Deferred),
        (550, "Connection denied", Deferred),
        (550, "5.2.1 The user is receiving mail at a rate that prevents additional messages", Deferred),
        (450, "4.1.1 user unknown in table, later", Deferred),
        # our account has a problem
        (551, "Main account unavailable", AccountRefused),
        (552, "Daily sending quota exceeded", AccountRefused),
        (552, "Not enough sending quota", AccountRefused),
        (550, "5.4.5 Daily user sending limit exceeded\n5.4.5 https://support.google.com/a", AccountRefused),
        (550, "5.7.1 Daily SMTP relay limit exceeded for customer", AccountRefused),
        (550, "5.1.90 You have reached your daily limit for message recipients", AccountRefused),
        (550, "RP:TRC 163 mx14,QMCowAD3f5", AccountRefused),
        (436, '"MAIL FROM" doesn\'t conform with authentication [@sm060104]', AccountRefused),
        (554, "5.7.1 <wang@example.org>: Relay access denied", AccountRefused),
    ],
)
def test_recipient_refusals_are_classified_by_code_and_text(
    code: int, reply: str, expected_error: type[NotSent]
) -> None:
    with pytest.raises(NotSent) as refusal:
        send(smtplib.SMTPRecipientsRefused({"wang@example.org": (code, reply.encode())}))
    assert type(refusal.value) is expected_error


@pytest.mark.parametrize(
    ("code", "reply", "expected_error"),
    [
        (550, b"no", Refused),
        (550, b"Mailbox not found", Refused),
        (550, b"5.1.1 no such user", Unreachable),
        (559, b"Invalid rcptto at DATA State", Unreachable),
        (552, b"Monthly sending quota exceeded", AccountRefused),
    ],
)
def test_data_refusal_means_unreachable_only_if_it_names_the_recipient(
    code: int, reply: bytes, expected_error: type[NotSent]
) -> None:
    with pytest.raises(NotSent) as refusal:
        send(smtplib.SMTPDataError(code, reply))
    assert type(refusal.value) is expected_error


def test_oversized_mail_refused_at_mail_from_does_not_block_other_mails() -> None:
    """smtplib sends the size together with the sender's address, so the server refuses it there."""
    with pytest.raises(Refused):
        send(smtplib.SMTPSenderRefused(552, b"5.3.4 Message size exceeds fixed limit", "no-reply@hall.example"))
    with pytest.raises(Unavailable):
        send(smtplib.SMTPSenderRefused(552, b"Daily sending quota exceeded", "no-reply@hall.example"))
