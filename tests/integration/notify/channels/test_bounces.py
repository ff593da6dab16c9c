"""Bounces, from a real mailbox to the rows of the messages, with PostgreSQL."""

from __future__ import annotations

import os
import socket
import threading
import uuid
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

import psycopg2
import pytest

from chassis.db.database import Database
from services.notify import store
from services.notify.bounces import mailbox, poller
from services.notify.bounces.mailbox import BounceSettings, MailboxUnavailable
from services.notify.bounces.poller import BounceReader
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import MAIL
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.preferences import commands as preferences
from services.notify.sender.content_lookup import Notifications
from tests.harness.variants import long
from tests.support.factories.bounces import ADDRESS, complaint, report
from tests.support.fakes.mail_delivery import Directory, MailServer, Office
from tests.support.servers import dovecot
from tests.support.servers.dovecot import PASSWORD, USER, Dovecot

LARGE = b"Subject: holidays\r\n\r\n" + (b"A" * 76 + b"\r\n") * 270_000
STRANGE = (
    b"Subject: =?gb2312?B?//8=?=\r\nContent-Type: text/plain; charset=klingon\r\n\r\n\xff\xfe\x00",
    b"Content-Type: multipart/report; boundary=\r\n\r\n",
    b"From: wang@example.org\r\nAuto-Submitted: auto-replied\r\nSubject: Out of office\r\n\r\nI am away.\r\n",
    b"\r\n",
)


class Identity:
    """A fake of `identity`, and records which accounts were marked because their email address does not exist."""

    def __init__(self) -> None:
        self.marked: list[Mapping[str, datetime]] = []
        self.is_down = False

    def mark(self, accounts: Mapping[str, datetime]) -> None:
        if self.is_down:
            raise ApiUnavailable("down")
        self.marked.append(accounts)


class BounceHarness(Office):
    """The processes of these tests: a sender of mails, and the program that reads the mailbox to which undelivered
    mails come back."""

    def __init__(self, database: Database, server: MailServer, imap: Dovecot) -> None:
        super().__init__(database)
        self.server, self.imap, self.identity = server, imap, Identity()
        contents = {NOTIFICATION: Notifications(Directory(), "https://hall.example")}
        self.sender_ = self.sender({"mail": [server.provider(bounce_address=ADDRESS)]}, contents)
        self.reader = self.reader_of()
        # when a sender starts, it says which channels have a provider
        self.send(self.sender_)
        self.run("INSERT INTO news_channels VALUES ('mail'), ('sms')")

    def reader_of(self, **changed: Any) -> BounceReader:
        return BounceReader(settings_of(self.imap.port, **changed), self.database, self.identity.mark)

    def notify(self, recipient: str = "wang", event: str = "case.accepted") -> str:
        """Send a mail about a case to this person, and return the id of its delivery."""
        notice = store.Notice(str(uuid.uuid4()), event, recipient, datetime.now(UTC), "N-1", "elderly-card")
        with self.database.transaction() as session:
            store.add_notification(session, notice, [MAIL])
        self.send(self.sender_)
        return str(self.row(recipient).id)

    def states(self) -> dict[str, tuple[str, str | None]]:
        with self.database.transaction() as session:
            rows = session.execute(store.deliveries.select()).all()
        return {row.channel: (row.status, row.last_error) for row in rows}


def settings_of(port: int, **changed: Any) -> BounceSettings:
    values = {
        "environment": "local",
        "base_url": "https://hall.example",
        "smtp_host": "127.0.0.1",
        "mail_from": "OneHall <no-reply@hall.example>",
        "bounce_address": ADDRESS,
        "imap_host": "127.0.0.1",
        "imap_port": port,
        "imap_user": USER,
        "imap_password": PASSWORD,
    }
    return BounceSettings(**values | changed)


@pytest.fixture(scope="module")
def imap() -> Iterator[Dovecot]:
    with dovecot.serving() as server, pytest.MonkeyPatch.context() as environment:
        environment.setitem(os.environ, "SSL_CERT_FILE", str(server.certificates))
        yield server


@pytest.fixture
def hall(notify_database: Database, imap: Dovecot) -> Iterator[BounceHarness]:
    server = MailServer()
    server.start()
    harness = BounceHarness(notify_database, server, imap)
    yield harness
    harness.close()
    server.stop()
    imap.empty()


def test_each_mail_has_its_own_bounce_address(hall):
    delivery = hall.notify()
    assert hall.server.senders == [f"bounces+{delivery}@hall.example"]
    assert hall.server.received[0]["From"] == "OneHall <no-reply@hall.example>"


def test_bounced_notification_falls_back_to_the_next_channel(hall):
    delivery = hall.notify()
    hall.imap.receive(report(delivery))
    assert hall.reader.poll()
    assert hall.states() == {"mail": ("failed", "undelivered 5.1.1"), "sms": ("pending", None)}
    with hall.database.transaction() as session:
        created_at = (
            session.execute(store.deliveries.select().where(store.deliveries.c.id == delivery)).one().created_at
        )
    assert hall.identity.marked == [{"wang": created_at}]
    assert hall.imap.count_unseen() == 0


@pytest.mark.parametrize(
    ("status", "action", "state"),
    [
        ("5.2.2", "failed", ("failed", "undelivered 5.2.2")),
        ("4.4.7", "failed", ("failed", "undelivered 4.4.7")),
        ("4.4.1", "delayed", ("sent", None)),
        ("2.0.0", "delivered", ("delivered", None)),
    ],
)
def test_only_a_wrong_address_is_marked(hall, status, action, state):
    hall.imap.receive(report(hall.notify(), status, action))
    hall.reader.poll()
    assert hall.states()["mail"] == state
    assert hall.identity.marked == []


def test_malformed_and_unrelated_mails_are_skipped(hall):
    delivery = hall.notify()
    hall.imap.receive(*STRANGE, LARGE, report(delivery, to="someone@hall.example"))
    assert hall.reader.poll()
    assert hall.states()["mail"] == ("failed", "undelivered 5.1.1")
    assert hall.imap.count_unseen() == 0


def test_a_repeated_report_changes_nothing(hall):
    delivery = hall.notify()
    hall.imap.receive(report(delivery), report(delivery, "2.0.0", "delivered"))
    hall.reader.poll()
    before = hall.states()
    hall.run("UPDATE deliveries SET status = 'sent', provider = 'tencent' WHERE channel = 'sms'")
    hall.imap.receive(report(delivery))
    hall.reader.poll()
    assert before["mail"] == hall.states()["mail"] == ("failed", "undelivered 5.1.1")
    assert hall.states()["sms"] == ("sent", None)


def test_forged_reports_change_nothing(hall):
    """The reports name an id that nobody has, a mail that was never sent, and a text message."""
    hall.server.answers = {"waits": "451 later", "li": "550 5.7.1 spam"}
    waiting, refused, sms = hall.notify("waits"), hall.notify("li"), hall.notify("wang")
    hall.run("UPDATE deliveries SET channel = 'sms', provider = 'tencent' WHERE recipient = 'wang'")
    before = hall.rows()
    hall.imap.receive(*map(report, (str(uuid.uuid4()), waiting, refused, sms)))
    hall.reader.poll()
    assert hall.rows() == before
    assert hall.identity.marked == []


def test_bounce_is_retried_after_an_api_outage(hall):
    hall.imap.receive(report(hall.notify()))
    hall.identity.is_down = True
    with pytest.raises(ApiUnavailable):
        hall.reader.poll()
    assert hall.imap.count_unseen() == 1
    hall.identity.is_down = False
    hall.reader.poll()
    assert [set(accounts) for accounts in hall.identity.marked] == [{"wang"}]
    assert hall.imap.count_unseen() == 0


def test_spam_complaint_unsubscribes_from_optional_mails(hall):
    with hall.database.transaction() as session:
        preferences.save(session, "li", {"locale": "en", "channels": ["inbox", "mail"]}, "UTC")
    about_wang, _ = hall.notify("wang"), hall.notify("li")
    hall.imap.receive(complaint(about_wang), complaint(str(uuid.uuid4())), complaint(hall.notify("li"), "not-spam"))
    assert hall.reader.poll()
    assert hall.imap.count_unseen() == 0
    hall.server.received.clear()
    for recipient in ("wang", "li"):
        for event in ("case.accepted", "rating.invited", "case.correction-requested"):
            hall.notify(recipient, event)
    received = [(mail["To"].partition("@")[0], mail["Subject"].split()[0]) for mail in hall.server.received]
    assert [recipient for recipient, _ in received] == ["wang", "li", "li", "li"]
    assert hall.identity.marked == []


def test_a_complaint_about_a_code_changes_no_choice(hall):
    """Anybody can have a code sent to an address that belongs to somebody else."""
    delivery = hall.notify()
    hall.run("UPDATE deliveries SET channel = 'code-mail'")
    hall.imap.receive(complaint(delivery))
    hall.reader.poll()
    with hall.database.transaction() as session:
        assert preferences.store.find(session, "wang") is None


def test_one_replica_reads_at_a_time(hall):
    hall.imap.receive(report(hall.notify()))
    with psycopg2.connect(hall.database.url) as other, other.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_lock(%s)", (poller._LOCK,))
        hall.reader.poll()
        assert hall.imap.count_unseen() == 1
    other.close()
    hall.reader.poll()
    assert hall.imap.count_unseen() == 0


def test_a_refusal_at_sending_marks_the_address(hall):
    hall.server.answers = {"wang": "550 5.1.1 no such user", "li": "550 5.7.1 spam"}
    contents = {NOTIFICATION: Notifications(Directory(), "https://hall.example")}
    hall.sender_ = hall.sender({"mail": [hall.server.provider()]}, contents, mark_unreachable=hall.identity.mark)
    hall.notify("wang")
    hall.notify("li")
    assert hall.identity.marked == []
    hall.notify("chen")
    assert {name: row.last_error for name, row in hall.rows().items()} == {
        "wang": "refused 550",
        "li": "refused 550",
        "chen": None,
    }
    assert hall.identity.marked == [{"wang": hall.row("wang").created_at}]


@pytest.mark.slow
# Dovecot delays the next sign-ins for seconds after a wrong password
@pytest.mark.parametrize("changed", [long({"imap_password": "wrong"}), {"imap_folder": 'no "such\\'}])
def test_wrong_password_or_folder_makes_the_mailbox_unavailable(hall, changed):
    with pytest.raises(MailboxUnavailable):
        hall.reader_of(**changed).poll()


def test_refused_connection_makes_the_mailbox_unavailable(hall):
    # this port belongs to the test, but nothing listens there
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        with pytest.raises(MailboxUnavailable):
            hall.reader_of(imap_port=closed.getsockname()[1]).poll()


def test_endless_imap_response_times_out(hall, monkeypatch):
    """Each piece arrives in time, so only a timeout for the whole response can end this."""
    monkeypatch.setattr(mailbox, "TURN_SECONDS", 0.5)
    is_left = threading.Event()

    def respond(server: socket.socket) -> None:
        connection, _ = server.accept()
        with connection, suppress(OSError):
            while not is_left.wait(0.05):
                connection.sendall(b"*")

    with socket.create_server(("127.0.0.1", 0)) as server:
        thread = threading.Thread(target=respond, args=(server,))
        thread.start()
        try:
            with pytest.raises(MailboxUnavailable):
                hall.reader_of(imap_port=server.getsockname()[1], imap_tls=False).poll()
        finally:
            is_left.set()
            thread.join()
