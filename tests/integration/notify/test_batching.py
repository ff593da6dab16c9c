"""Batching: the number of SQL statements for messages that arrive together. A one-time code does not wait for the
batch."""

from __future__ import annotations

import uuid
from collections.abc import Callable, Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from threading import Event

import pytest

from chassis.db.database import Database
from chassis.db.postgres import listen
from services.notify import store
from services.notify.contact_and_case_client import Contact
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import MAIL
from services.notify.otp_client import Code
from services.notify.sender import store as deliveries
from services.notify.sender.content_lookup import Codes, Notifications
from services.notify.sender.delivery_attempt_types import Claim
from services.notify.sender.worker import MAX_CLAIMED_EACH, DeliverySender
from tests.support.checks.sql_counter import counting
from tests.support.fakes.mail_delivery import Directory, MailServer, Office
from tests.support.fakes.otp_sender import FakeCodeApi
from tests.support.servers.processes import SLOW, wait_until

MAX_STATEMENTS = 7
"""The most SQL statements for a batch of messages. Three claim the messages, one saves the results, and at most three
more are made every few seconds."""

TEN = [f"r{number}" for number in range(10)]


class SlowDirectory(Directory):
    """A fake of `identity`, which has the addresses. It blocks until `is_awake` is set."""

    def __init__(self) -> None:
        super().__init__()
        self.is_awake = Event()
        self.is_awake.set()

    def contacts(self, subjects: Collection[str]) -> dict[str, Contact]:
        found = super().contacts(subjects)
        assert self.is_awake.wait(SLOW)
        return found


class MailHarness(Office):
    """Sends mails in these tests. The sender polls for work when something urgent wakes it, and otherwise only once a
    minute."""

    def __init__(self, database: Database, server: MailServer) -> None:
        super().__init__(database)
        self.directory, self.book = SlowDirectory(), FakeCodeApi()
        contents = {
            NOTIFICATION: Notifications(self.directory, "https://hall.example"),
            "code": Codes(self.book, "https://hall.example"),
        }
        self.replica = self.sender({"mail": [server.provider()]}, contents, turn_seconds=60, seconds_each=60)

    def add(self, *recipients: str) -> None:
        for recipient in recipients:
            about = (str(uuid.uuid4()), "elderly-card")
            notice = store.Notice(str(uuid.uuid4()), "case.accepted", recipient, datetime.now(UTC), *about)
            with self.database.transaction() as session:
                store.add_notification(session, notice, [MAIL])

    def add_code(self, address: str) -> None:
        challenge = uuid.uuid4().hex
        self.book.codes[challenge] = Code(address, "123456", "en", 5)
        with self.database.transaction() as session:
            store.add_code(session, str(uuid.uuid4()), "code.issued", challenge, store.CODE_MAIL)

    def claim(self) -> list[Claim]:
        """Return the messages that a sender would send next, and delete them."""
        with self.database.transaction() as session:
            claims = deliveries.claim(session, {MAIL: 100}, 60)
            deliveries.remove(session, [claim.id for claim in claims])
        return claims

    @contextmanager
    def running_sender(self) -> Iterator[Callable[[Callable[[DeliverySender], None]], object]]:
        """Run the sender as its process does, until the block ends. Yield a function with which a test can call a
        method of the sender."""
        loop = self._runner.get_loop()
        with ThreadPoolExecutor(1) as thread:
            running = thread.submit(self._runner.run, self.replica.run())
            try:
                yield lambda method: loop.call_soon_threadsafe(method, self.replica)
            finally:
                loop.call_soon_threadsafe(self.replica.stop)
                running.result(SLOW)


@pytest.fixture
def server() -> Iterator[MailServer]:
    server = MailServer()
    server.start()
    yield server
    server.stop()


@pytest.fixture
def post(notify_database: Database, server: MailServer) -> Iterator[MailHarness]:
    harness = MailHarness(notify_database, server)
    yield harness
    harness.close()


def test_ten_messages_cost_the_statements_of_one(post, server):
    post.add("first")
    post.send(post.replica)
    post.add(*TEN)
    with counting(post.database) as statements:
        assert post._runner.run(post.replica.send_due()) == len(TEN)
    assert len(server.received) == 1 + len(TEN)
    assert len(statements) <= MAX_STATEMENTS


def test_batch_needs_one_contact_lookup_and_does_not_delay_a_code(post, server):
    post.add("first")
    with post.running_sender() as call_on_sender:
        wait_until("the first message does not wait", lambda: server.received)
        post.directory.is_awake.clear()
        for recipient in TEN:
            post.add(recipient)
            call_on_sender(DeliverySender.wake_soon)
        post.add_code("li@example.org")
        call_on_sender(DeliverySender.wake)
        wait_until("the code is sent", lambda: "li" in server.recipients())
        assert server.recipients() == ["first", "li"]
        post.directory.is_awake.set()
        wait_until("all others are sent", lambda: len(server.received) == 2 + len(TEN))
    assert post.directory.questions == [{"first"}, set(TEN)]
    assert {row.status for row in post.rows().values()} == {"sent"}


def test_writing_results_does_not_end_the_pause(post, server):
    post.add(*TEN)
    post.directory.is_awake.clear()
    with post.running_sender() as call_on_sender:
        wait_until("the batch is claimed", lambda: post.directory.questions)
        post.add("later")
        call_on_sender(DeliverySender.wake_soon)
        post.directory.is_awake.set()
        wait_until("its results are written", lambda: all(post.rows()[name].status == "sent" for name in TEN))
        assert post.rows()["later"].attempts == 0
        call_on_sender(DeliverySender.wake)
        wait_until("the later one is sent", lambda: "later" in server.recipients())


def test_a_backlog_is_sent_without_a_pause_in_large_batches(post, server):
    backlog = [f"r{number}" for number in range(2 * MAX_CLAIMED_EACH + MAX_CLAIMED_EACH // 4)]
    post.add(*backlog)
    with post.running_sender():
        wait_until("all are sent", lambda: len(server.received) == len(backlog))
    *full, _ = post.directory.questions
    assert min(map(len, full)) >= MAX_CLAIMED_EACH // 2


def test_messages_that_one_transaction_adds_about_a_case_arrive_in_their_order(post, server):
    number, steps = str(uuid.uuid4()), ("submitted", "accepted", "closed")
    with post.database.transaction() as session:
        for step in steps:
            for recipient in TEN:
                notice = store.Notice(str(uuid.uuid4()), f"case.{step}", recipient, datetime.now(UTC), number)
                store.add_notification(session, notice, [MAIL])
    batches = []
    while claims := post.claim():
        batches.append({claim.event for claim in claims})
    assert batches == [{f"case.{step}"} for step in steps]


def test_only_a_code_wakes_the_sender_at_once(post):
    def notified_channels() -> set[str]:
        connection.poll()
        return {notified.channel for notified in connection.notifies}

    with closing(listen(post.database.url, ["deliveries", "codes"], "test")) as connection:
        post.add("wang")
        assert wait_until("the message is heard of", notified_channels) == {"deliveries"}
        post.add_code("li@example.org")
        wait_until("the code is heard of", lambda: notified_channels() == {"deliveries", "codes"})
