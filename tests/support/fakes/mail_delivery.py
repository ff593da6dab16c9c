"""Fakes and a harness for delivery tests: an SMTP server with a scripted reply for each recipient, a contacts API, and
the senders themselves."""

from __future__ import annotations

import asyncio
import socket
from collections.abc import Collection, Mapping, Sequence
from email import message_from_bytes, policy
from email.message import EmailMessage
from typing import Any, cast

from sqlalchemy import select, text

from chassis.db.database import Database, Session
from chassis.domain.responses.bookings import BookingNotice
from services.notify import store
from services.notify.channels.base import Provider
from services.notify.channels.mail import Mail, MailSettings
from services.notify.contact_and_case_client import Contact, Matter
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.preferences import commands as preference_commands
from services.notify.rendering import CaseState
from services.notify.sender import store as deliveries
from services.notify.sender.content_lookup import Contents
from services.notify.sender.worker import DeliverySender
from tests.support.fakes.smtp import Controller


class MailServer:
    """A mail server whose answer depends on the recipient's name. `answers` has these answers, and `received` the mails
    that it has accepted."""

    answers: dict[str, str]

    def __init__(self) -> None:
        self.answers = {}
        self.received: list[EmailMessage] = []
        self.senders: list[str] = []
        self.connections = 0
        # aiosmtpd connects to its own port when it starts, so it must know the port: 0 does not work
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]

    def start(self) -> None:
        self._controller = Controller(self, hostname="127.0.0.1", port=self.port)
        self._controller.start()

    def stop(self) -> None:
        self._controller.stop()

    async def handle_EHLO(  # noqa: N802
        self, server: Any, session: Any, envelope: Any, hostname: str, responses: Any
    ) -> Any:
        self.connections += 1
        session.host_name = hostname
        return responses

    async def handle_RCPT(  # noqa: N802
        self, server: Any, session: Any, envelope: Any, address: str, options: Any
    ) -> str:
        reply = self.answers.get(address.partition("@")[0], "250 OK")
        if reply == "disconnect":
            server.transport.close()
        if reply.startswith("250"):
            envelope.rcpt_tos.append(address)
        return reply

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:  # noqa: N802
        self.senders.append(envelope.mail_from)
        self.received.append(cast(EmailMessage, message_from_bytes(envelope.content, policy=policy.default)))
        return "250 OK"

    def recipients(self) -> list[str]:
        return [str(message["To"]).partition("@")[0] for message in self.received]

    def provider(self, connections: int = 1, a_minute: int | None = None, bounce_address: str = "") -> Mail:
        settings = MailSettings(
            environment="local",
            base_url="https://hall.example",
            smtp_host="127.0.0.1",
            smtp_port=self.port,
            smtp_connections=connections,
            mail_a_minute=a_minute,
            mail_from="OneHall <no-reply@hall.example>",
            bounce_address=bounce_address,
        )
        return Mail(settings)


def text_of(mail: EmailMessage) -> str:
    """Return the plain text of a mail."""
    part = mail.get_body(("plain",))
    assert part is not None
    return str(part.get_content())


def choose_sms(session: Session, subject: str) -> None:
    """Choose for this person that notifications about the progress of their cases only comes by text message."""
    preference_commands.store.offer(session, ("mail", "sms"))
    preference_commands.save(
        session, subject, {"locale": "en", "channels": ["mail"], "topics": {"progress": ["sms"]}}, "UTC"
    )


MAX_BATCH_SIZE = 100
"""For how many people the addresses can be requested at once. The gateway refuses more
(`gateway.api.internal.contact_schemas`)."""


class Directory:
    """A fake of the gateway's API, from which a sender gets people's addresses. Everybody has an email address at
    example.org, except `nobody` and `gone`."""

    def __init__(self) -> None:
        self.questions: list[set[str]] = []
        self.is_down = False
        self.phone = ""
        self.cases: dict[str, CaseState] = {}
        self.roles: tuple[str, ...] | None = None

    def contacts(self, subjects: Collection[str]) -> dict[str, Contact]:
        if self.is_down or len(subjects) > MAX_BATCH_SIZE:
            raise ApiUnavailable("down")
        self.questions.append(set(subjects))
        return {
            subject: Contact(
                "" if subject == "nobody" else f"{subject}@example.org",
                "zh-Hant",
                subject.title(),
                self.phone,
                roles=self.roles,
                department="parks" if self.roles else None,
            )
            for subject in subjects
            if subject != "gone"
        }

    def agents(self, matters: Collection[Matter]) -> dict[Matter, list[str]]:
        return {}

    def bookings(self, ids: Collection[str]) -> dict[str, BookingNotice]:
        return {}

    def case_states(self, numbers: Collection[str]) -> dict[str, CaseState]:
        if len(numbers) > MAX_BATCH_SIZE:
            raise ApiUnavailable("HTTP 422")
        return self.cases

    def item_names(self, item: str) -> dict[str, str]:
        return {"zh-Hans": "老年人优待证", "zh-Hant": "敬老優待證", "en": "Elderly concession card"}


_PASS = text(
    """
    UPDATE deliveries SET next_attempt_at = next_attempt_at - make_interval(mins => :minutes),
        locked_until = locked_until - make_interval(mins => :minutes)
    """
)


class Office:
    """Runs one or more senders of messages, which share the same tables. All of them run on one event loop, because
    their providers need this."""

    def __init__(self, database: Database) -> None:
        self.database = database
        self._runner = asyncio.Runner()
        self._providers: list[Provider] = []
        self._senders: list[DeliverySender] = []
        self.run("TRUNCATE deliveries, preferences, providers, news_channels, refused_texts")

    def sender(
        self,
        channels: Mapping[str, Sequence[Provider]],
        contents: Mapping[str, Contents],
        database: Database | None = None,
        fallbacks: Sequence[str] = (),
        **more: Any,
    ) -> DeliverySender:
        self._providers += [provider for each in channels.values() for provider in each]
        self._senders.append(
            DeliverySender(database or self.database, channels, contents, lease_seconds=60, fallbacks=fallbacks, **more)
        )
        return self._senders[-1]

    def pass_minutes(self, minutes: int) -> None:
        """Let this many minutes pass. For this, everything that is scheduled for later is moved to an earlier time."""
        with self.database.transaction() as session:
            session.execute(_PASS, {"minutes": minutes})
        self.end_rests()
        for sender in self._senders:
            sender._released_at -= 60 * minutes

    def end_leases(self) -> None:
        """Expire the leases, so that other processes can take the messages that some have already claimed. This happens
        if a process that has claimed messages is dead."""
        self.run("UPDATE deliveries SET locked_until = now() - interval '1 second' WHERE locked_until IS NOT NULL")
        with self.database.transaction() as session:
            deliveries.release_expired_leases(session, {row.channel for row in self.rows().values()}, 60)
        self.make_due()

    def send(self, *senders: DeliverySender) -> None:
        """Let these senders send everything that is due now, and everything that becomes due because of this."""

        async def send_all() -> None:
            while any(await asyncio.gather(*(sender.send_due() for sender in senders))):
                pass

        self._runner.run(send_all())

    def close(self) -> None:
        for provider in self._providers:
            self._runner.run(provider.close())
        self._runner.close()
        # otherwise the people of other tests would also get notices in browsers
        self.run("TRUNCATE providers")

    def run(self, statement: str) -> None:
        with self.database.transaction() as session:
            session.execute(text(statement))

    def rows(self) -> dict[str, Any]:
        with self.database.transaction() as session:
            return {row.recipient: row for row in session.execute(select(store.deliveries))}

    def row(self, recipient: str) -> Any:
        return self.rows()[recipient]

    def make_due(self) -> None:
        self.run("UPDATE deliveries SET next_attempt_at = now() - interval '1 second'")
        self.end_rests()

    def end_rests(self) -> None:
        self.run("UPDATE providers SET rests_until = now()")
