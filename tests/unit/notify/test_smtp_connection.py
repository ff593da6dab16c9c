"""Sending mails over an SMTP connection, with and without pipelining (RFC 2920)."""

from __future__ import annotations

import asyncio
import datetime as dt
import smtplib
import socket
from collections.abc import Iterator, Sequence
from typing import Any

import pytest

from services.notify.channels.base import Deferred, Message, Unanswered, Unavailable, Unreachable
from services.notify.channels.mail import Mail, MailSettings, deliver
from services.notify.channels.smtp_connection import SmtpConnection
from services.notify.rendering import Text
from tests.support.fakes.smtp import Controller

SENDER, MAIL = "no-reply@hall.example", b"Subject: 1\r\n\r\n.a line that begins with a point\r\n"


class Server:
    """A mail server that refuses who is called `nobody`. If `is_careless`, it waits for a mail although nobody shall
    get it. If `is_busy`, it refuses `DATA` once. If `hangs_up`, it ends the connection after refusing a recipient.
    `arrived` has what came at once, and `mails` those that were taken."""

    def __init__(self) -> None:
        self.supports_pipelining = True
        self.is_careless = False
        self.is_busy = False
        self.hangs_up = False
        self.reply_to_mail = "250 OK"
        self.arrived: list[bytes] = []
        self.mails: list[tuple[list[str], bytes]] = []

    async def handle_EHLO(  # noqa: N802
        self, server: Any, session: Any, envelope: Any, hostname: str, responses: list[str]
    ) -> list[str]:
        session.host_name = hostname
        receive = server.data_received

        def note(data: bytes) -> None:
            self.arrived.append(data)
            receive(data)

        async def take_data(arg: str) -> None:
            if self.is_busy:
                self.is_busy = False
                await server.push("451 4.3.0 try again later")
            else:
                await server.smtp_DATA(arg)

        server.data_received = note
        server._smtp_methods["DATA"] = take_data
        return [responses[0], "250-PIPELINING", *responses[1:]] if self.supports_pipelining else responses

    async def handle_MAIL(  # noqa: N802
        self, server: Any, session: Any, envelope: Any, address: str, options: list[str]
    ) -> str:
        if address.startswith("nobody"):
            return "530 log in first"
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(  # noqa: N802
        self, server: Any, session: Any, envelope: Any, address: str, options: list[str]
    ) -> str:
        is_known = not address.startswith("nobody")
        if is_known or self.is_careless:
            envelope.rcpt_tos.append(address)
        elif self.hangs_up:
            # after the reply, which is written next
            asyncio.get_running_loop().call_soon(server.transport.close)
        return "250 OK" if is_known else "550 5.1.1 no such user"

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:  # noqa: N802
        self.mails.append((list(envelope.rcpt_tos), envelope.original_content))
        return self.reply_to_mail


@pytest.fixture
def server() -> Server:
    return Server()


@pytest.fixture
def port(server: Server) -> Iterator[int]:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    controller = Controller(server, hostname="127.0.0.1", port=port)
    controller.start()
    try:
        yield port
    finally:
        controller.stop()


@pytest.fixture
def line(port: int) -> Iterator[SmtpConnection]:
    with SmtpConnection("127.0.0.1", port, timeout=10) as line:
        yield line


@pytest.mark.parametrize("supports_pipelining", [True, False])
def test_commands_are_pipelined_if_the_server_supports_it(
    server: Server, line: SmtpConnection, supports_pipelining: bool
) -> None:
    server.supports_pipelining = supports_pipelining
    for recipient in ("li@example.org", "wang@example.org"):
        deliver(line, SENDER, recipient, MAIL)
    assert server.mails == [(["li@example.org"], MAIL), (["wang@example.org"], MAIL)]
    first = next(part for part in server.arrived if part.lower().startswith(b"mail"))
    assert (first.count(b"\r\n"), first.lower().endswith(b"\r\ndata\r\n")) == (
        (3, True) if supports_pipelining else (1, False)
    )


@pytest.mark.parametrize("supports_pipelining", [True, False])
def test_refusal_is_classified_and_does_not_block_the_next_mail(
    server: Server, line: SmtpConnection, supports_pipelining: bool
) -> None:
    server.supports_pipelining = supports_pipelining
    with pytest.raises(Unreachable):
        deliver(line, SENDER, "nobody@example.org", MAIL)
    with pytest.raises(Unavailable):
        deliver(line, "nobody@hall.example", "li@example.org", MAIL)
    deliver(line, SENDER, "li@example.org", MAIL)
    assert server.mails == [(["li@example.org"], MAIL)]


def test_a_server_that_waits_for_a_mail_to_nobody_gets_none(server: Server, line: SmtpConnection) -> None:
    server.is_careless = True
    with pytest.raises(Unreachable):
        deliver(line, SENDER, "nobody@example.org", MAIL)
    deliver(line, SENDER, "li@example.org", MAIL)
    assert [content for _, content in server.mails if content] == [MAIL]


@pytest.mark.parametrize("supports_pipelining", [True, False])
def test_a_mail_that_is_refused_before_its_text_has_no_effect_on_the_next(
    server: Server, line: SmtpConnection, supports_pipelining: bool
) -> None:
    server.supports_pipelining, server.is_busy = supports_pipelining, True
    with pytest.raises(Deferred):
        deliver(line, SENDER, "li@example.org", MAIL)
    deliver(line, SENDER, "wang@example.org", MAIL)
    assert server.mails == [(["wang@example.org"], MAIL)]


def test_nobody_gets_an_empty_mail_if_the_server_still_has_another_sender(server: Server, line: SmtpConnection) -> None:
    line.ehlo()
    line.docmd("mail", "FROM:<other@hall.example>")
    with pytest.raises(Unavailable):
        deliver(line, SENDER, "li@example.org", MAIL)
    assert server.mails == []


@pytest.mark.parametrize("word", ["TO", "to"])
def test_a_mail_has_its_text_however_python_writes_the_commands(
    server: Server, line: SmtpConnection, monkeypatch: pytest.MonkeyPatch, word: str
) -> None:
    """SMTP ignores the case of commands, and releases of `smtplib` differ in it."""

    def rcpt(self: smtplib.SMTP, recip: str, options: Sequence[str] = ()) -> tuple[int, bytes]:
        self.putcmd("rcpt", f"{word}:{smtplib.quoteaddr(recip)}")
        return self.getreply()

    monkeypatch.setattr(smtplib.SMTP, "rcpt", rcpt)
    deliver(line, SENDER, "li@example.org", MAIL)
    assert server.mails == [(["li@example.org"], MAIL)]


def test_client_reconnects_if_the_server_hangs_up_after_a_refusal(server: Server, port: int) -> None:
    server.hangs_up = True
    known: dict[str, Any] = {"environment": "local", "base_url": "https://hall.example", "mail_from": SENDER}
    settings = MailSettings(smtp_host="127.0.0.1", smtp_port=port, smtp_starttls=False, **known)

    def to(name: str) -> Message:
        return Message(name, f"{name}@example.org", "en", Text("1", "2"), dt.datetime(2026, 3, 4, tzinfo=dt.UTC), "")

    async def send() -> None:
        mail = Mail(settings)
        try:
            with pytest.raises(Unreachable):
                await mail.send(to("nobody"))
            await mail.send(to("li"))
        finally:
            await mail.close()

    asyncio.run(send())
    assert [recipients for recipients, _ in server.mails] == [["li@example.org"]]


@pytest.mark.parametrize("reply", ["queued", "252 maybe"])
def test_an_unclear_reply_to_the_whole_mail_leaves_open_whether_it_was_sent(
    server: Server, line: SmtpConnection, reply: str
) -> None:
    server.reply_to_mail = reply
    with pytest.raises(Unanswered):
        deliver(line, SENDER, "wang@example.org", MAIL)
    assert len(server.mails) == 1


def test_address_cannot_inject_an_smtp_command(server: Server, line: SmtpConnection) -> None:
    with pytest.raises(ValueError, match="line break"):
        deliver(line, SENDER, '"\r\nDATA', MAIL)
    assert server.mails == []
