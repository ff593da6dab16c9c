"""Messages that wait are sent to a real SMTP server, with PostgreSQL."""

from __future__ import annotations

import asyncio
import uuid
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any, cast

import pytest
from sqlalchemy import text

from chassis.db.database import Database, Session
from onehall.contracts.errors import ServiceUnavailable
from services.notify import store
from services.notify.channels.base import (
    Deferred,
    Interrupted,
    Message,
    NotSent,
    QueueFull,
    Refused,
    Unanswered,
    Unavailable,
    Unexplained,
)
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import MAIL
from services.notify.preferences import commands as preferences
from services.notify.rendering import CaseState
from services.notify.sender import store as deliveries
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.delivery_attempt_types import Outcome
from services.notify.sender.provider_failover import MAX_INTERRUPTED
from services.notify.sender.worker import MAX_CLAIMED_EACH, DeliverySender
from tests.support.fakes.mail_delivery import Directory, MailServer, Office, text_of
from tests.support.fakes.otp_sender import CodeOffice


class SenderHarness(Office):
    """Sends mails in these tests to a mail server. All tables are empty at the beginning."""

    def __init__(self, database: Database, server: MailServer) -> None:
        super().__init__(database)
        self.directory = Directory()
        self.server = server
        self.replica = self.another_replica()

    def another_replica(self, database: Database | None = None, **settings: Any) -> DeliverySender:
        contents = {NOTIFICATION: Notifications(self.directory, "https://hall.example")}
        return self.sender({"mail": [self.server.provider(**settings)]}, contents, database)

    def send_due(self) -> None:
        self.send(self.replica)

    def add(self, *recipients: str, number: str | None = None, event: str = "case.accepted") -> None:
        for recipient in recipients:
            about = (number or str(uuid.uuid4()), "elderly-card")
            notice = store.Notice(str(uuid.uuid4()), event, recipient, datetime.now(UTC), *about)
            with self.database.transaction() as session:
                store.add_notification(session, notice, [MAIL])


@pytest.fixture
def server() -> Iterator[MailServer]:
    server = MailServer()
    server.start()
    yield server
    server.stop()


@pytest.fixture
def post(notify_database: Database, server: MailServer) -> Iterator[SenderHarness]:
    harness = SenderHarness(notify_database, server)
    yield harness
    harness.close()


def test_a_mail_is_sent_once(post, server):
    post.add("wang", number="N-1")
    post.send_due()
    post.send_due()
    [message] = server.received
    row = post.row("wang")
    assert message["To"] == "wang@example.org"
    assert message["Subject"] == "您的申請材料齊全，已開始辦理：敬老優待證"
    assert message["Message-ID"] == f"<{row.id}@hall.example>"
    assert text_of(message).startswith("Wang，您好：")
    assert "https://hall.example/cases/N-1" in text_of(message)
    assert (row.status, row.attempts, row.locked_until, row.last_error, row.provider) == ("sent", 1, None, None, "mail")
    assert row.sent_at is not None


def test_the_preferred_language_wins_over_the_account_s(post, server):
    with post.database.transaction() as session:
        preferences.save(session, "wang", {"locale": "en", "channels": ["mail"]}, "Asia/Shanghai")
    post.add("wang", number="N-1")
    post.send_due()
    assert server.received[0]["Subject"] == "Work on your application has begun: Elderly concession card"


@pytest.mark.slow
def test_mails_share_batched_lookups_and_one_connection(post, server):
    post.add(*(f"r{number}" for number in range(MAX_CLAIMED_EACH + 5)))
    post.send_due()
    assert len(server.received) == MAX_CLAIMED_EACH + 5
    assert [len(question) for question in post.directory.questions] == [MAX_CLAIMED_EACH, 5]
    assert server.connections == 1


def test_one_recipients_failure_does_not_affect_others(post, server):
    server.answers = {"wrong": "550 no such user", "busy": "451 later", "quick": "550 Ip frequency limited"}
    post.add("wrong", "nobody", "gone", "busy", "quick", "wang")
    post.send_due()
    assert server.recipients() == ["wang"]
    rows = post.rows()
    assert {recipient: (row.status, row.last_error) for recipient, row in rows.items()} == {
        "wrong": ("failed", "refused 550"),
        "nobody": ("failed", "no-address"),
        "gone": ("failed", "no-address"),
        "busy": ("pending", "deferred 451"),
        "quick": ("pending", "deferred 550"),
        "wang": ("sent", None),
    }
    assert (rows["busy"].next_attempt_at - datetime.now(UTC)).total_seconds() == pytest.approx(5, abs=4)


def test_retry_backoff_grows_and_ends_within_a_day(post, server):
    server.answers = {"busy": "451 later"}
    post.add("busy")
    pauses, waits = Notifications.retry_policy.pauses, []
    for _ in pauses:
        post.make_due()
        post.send_due()
        waits.append((post.row("busy").next_attempt_at - datetime.now(UTC)).total_seconds())
    assert waits == pytest.approx(pauses, abs=4)
    assert sum(waits) < 86_400
    post.make_due()
    post.send_due()
    row = post.row("busy")
    assert (row.status, row.attempts) == ("failed", len(pauses) + 1)


def test_retried_mail_keeps_its_message_id(post, server):
    server.answers = {"wang": "451 later"}
    post.add("wang")
    post.send_due()
    server.answers = {}
    post.make_due()
    post.send_due()
    assert [message["Message-ID"] for message in server.received] == [f"<{post.row('wang').id}@hall.example>"]


def test_mails_about_a_case_are_sent_in_order(post, server):
    """The next mail about a case waits until the one before it is sent or has failed. Mails about other cases, or to
    other people, do not wait."""
    server.answers = {"wang": "451 later"}
    for event in ("case.submitted", "case.accepted", "case.approved"):
        post.add("wang", number="N-1", event=event)
    post.add("li", number="N-1")
    post.send_due()
    server.answers = {}
    post.add("wang", number="N-2")
    post.send_due()
    assert server.recipients() == ["li", "wang"]
    post.make_due()
    post.send_due()
    subjects = [str(message["Subject"]) for message in server.received[2:]]
    assert [subject.partition("：")[0] for subject in subjects] == [
        "已收到您的申請",
        "您的申請材料齊全，已開始辦理",
        "您的申請批准了",
    ]


def test_already_answered_request_is_not_sent(post, server):
    post.directory.cases = {"N-1": CaseState("accepted"), "N-2": CaseState("correction_requested")}
    post.add("wang", number="N-1", event="case.correction-requested")
    post.add("wang", number="N-1", event="case.corrected")
    post.add("li", number="N-2", event="case.correction-requested")
    post.send_due()
    assert sorted(server.recipients()) == ["li", "wang"]
    with post.database.transaction() as session:
        errors = session.execute(text("SELECT last_error FROM deliveries WHERE status = 'failed'")).scalars().all()
    assert errors == ["expired"]


def test_a_mail_that_breaks_the_connection_waits_and_the_others_do_not(post, server):
    server.answers = {"poison": "disconnect"}
    post.add("a", "poison", "b", "c")
    post.send_due()
    assert (post.row("poison").attempts, post.row("poison").status) == (1, "pending")
    assert post.row("poison").last_error.startswith("interrupted ")
    assert sorted(server.recipients()) == ["a", "b", "c"]


def test_internal_error_in_one_mail_blocks_no_other(post, server):
    post.add("a", "b")
    post.run("UPDATE deliveries SET event = 'case.unheard-of' WHERE recipient = 'a'")
    post.send_due()
    assert server.recipients() == ["b"]
    assert post.row("a").last_error == "fault KeyError"


def test_an_outage_of_the_mail_server_costs_no_attempt(post, server):
    post.add("a", "b")
    server.stop()
    for _ in range(20):
        post.send_due()
        post.end_rests()
    rows = post.rows()
    assert {(row.status, row.attempts, row.locked_until) for row in rows.values()} == {("pending", 0, None)}
    server.start()
    post.send_due()
    assert sorted(server.recipients()) == ["a", "b"]


def test_replicas_share_what_they_know_of_an_outage(post, server):
    """After a backoff, a single message tries the server again, and not one from each replica at every turn."""
    post.add(*(f"r{number}" for number in range(20)))
    server.stop()
    post.send_due()
    with post.database.transaction() as session:
        assert session.execute(text("SELECT rests_until > now() FROM providers WHERE name = 'mail'")).scalar()
    server.start()
    post.send(post.another_replica())
    assert server.received == []
    post.end_rests()
    post.send_due()
    assert len(server.received) == 20
    with post.database.transaction() as session:
        assert session.execute(text("SELECT failures FROM providers WHERE name = 'mail'")).scalar() == 0


def test_an_outage_of_the_directory_costs_no_attempt_and_pauses(post, server):
    post.add("a")
    post.directory.is_down = True
    post.send_due()
    post.directory.is_down = False
    post.send_due()
    assert server.received == []
    post.end_rests()
    post.send_due()
    assert server.recipients() == ["a"]
    assert post.row("a").attempts == 1


def test_backoff_resets_after_a_directory_outage(post, server):
    """If the outage were remembered, the next one would begin with the longest backoff, and a code would have to wait
    for it."""
    post.add("a")
    post.directory.is_down = True
    post.send_due()
    post.directory.is_down = False
    post.end_rests()
    post.send_due()
    assert server.recipients() == ["a"]
    with post.database.transaction() as session:
        assert session.execute(text("SELECT failures FROM providers WHERE name = 'api'")).scalar() == 0


def test_rejected_sender_address_costs_no_attempt(post, server):
    async def handle_mail(*_: Any) -> str:
        return "550 not from here"

    server.handle_MAIL = handle_mail
    post.add("a", "b")
    post.send_due()
    assert {(row.status, row.attempts) for row in post.rows().values()} == {("pending", 0)}


@pytest.mark.slow
def test_two_replicas_send_nothing_twice(post, server):
    recipients = [f"r{number}" for number in range(3 * MAX_CLAIMED_EACH)]
    post.add(*recipients)
    post.send(post.replica, post.another_replica(connections=3))
    assert sorted(server.recipients()) == sorted(recipients)


def test_replicas_share_the_providers_rate_limit(post, server):
    post.add(*(f"r{number}" for number in range(60)))
    slow = [post.another_replica(a_minute=50) for _ in range(2)]
    post.send(*slow)
    first = len(server.received)
    assert 1 <= first <= 5
    for seconds in range(45):
        post.run("UPDATE providers SET spent_at = spent_at - interval '1 second'")
        post.send(slow[seconds % 2])
    assert 35 <= len(server.received) <= 50


def test_claims_of_a_dead_replica_are_sent_after_the_lease_expires(post, server):
    post.add("a")
    with post.database.transaction() as session:
        deliveries.claim(session, {"mail": 10}, 60)
    post.send_due()
    assert server.received == []
    post.pass_minutes(1)
    post.send_due()
    post.pass_minutes(1)
    post.send_due()
    assert server.recipients() == ["a"]


def test_expired_lease_can_only_record_a_successful_send(post):
    post.add("late", "sent")
    with post.database.transaction() as session:
        stale = {claim.recipient: claim for claim in deliveries.claim(session, {"mail": 10}, 60)}
    post.run("UPDATE deliveries SET locked_until = now() + interval '2 minutes', attempts = 2")
    with post.database.transaction() as session:
        deliveries.settle(session, [(stale["late"], Outcome("pending")), (stale["sent"], Outcome("sent"))])
    rows = post.rows()
    assert (rows["late"].attempts, rows["late"].locked_until is None) == (2, False)
    assert rows["sent"].status == "sent"


class InterruptedDatabase:
    """A database that is unavailable at its second transaction. In the first one, the sender has claimed messages. In
    the second one, it would save that they were sent."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._transactions = 0

    def transaction(self) -> Any:
        self._transactions += 1
        if self._transactions == 2:
            raise ServiceUnavailable("database")
        return self._database.transaction()


def test_what_was_sent_is_marked_when_the_database_is_back(post, server):
    post.add("a", "b")
    sender = post.another_replica(cast(Database, InterruptedDatabase(post.database)))
    with pytest.raises(ServiceUnavailable):
        post.send(sender)
    assert {row.status for row in post.rows().values()} == {"pending"}
    post.send(sender)
    assert {row.status for row in post.rows().values()} == {"sent"}
    assert sorted(server.recipients()) == ["a", "b"]


class RestartingDatabase:
    """A database that shuts down just before its first commit."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._is_first = True

    @contextmanager
    def transaction(self) -> Iterator[Session]:
        is_first, self._is_first = self._is_first, False
        with self._database.transaction() as session:
            yield session
            if is_first:
                raise ServiceUnavailable("database")


def test_sender_recovers_from_a_database_restart_at_startup(post, server):
    post.add("a")
    sender = post.another_replica(cast(Database, RestartingDatabase(post.database)))
    with pytest.raises(ServiceUnavailable):
        post.send(sender)
    post.send(sender)
    assert server.recipients() == ["a"]


def test_pending_deliveries_are_measured(post):
    post.add("a", "b")
    post.run("UPDATE deliveries SET created_at = now() - interval '1 minute' WHERE recipient = 'a'")
    with post.database.transaction() as session:
        count, oldest_seconds = deliveries.count_pending(session)
    assert count == 2
    assert oldest_seconds == pytest.approx(60, abs=5)


@pytest.mark.parametrize(("people", "attempts", "waited"), [("abcde", 1, 0), ("abcde", 4, 9 * 3600), ("a", 9, 0)])
def test_deferred_messages_are_late_only_if_that_goes_on_for_several_people(post, people, attempts, waited):
    post.add(*people)
    post.run(
        "UPDATE deliveries SET created_at = now() - interval '9 hours', last_error = 'deferred 451',"
        " next_attempt_at = now() + interval '1 minute'"
    )
    for _ in range(attempts):
        post.run("UPDATE deliveries SET attempts = attempts + 1")
    with post.database.transaction() as session:
        assert deliveries.count_pending(session) == (len(people), pytest.approx(waited, abs=5))


def test_a_message_behind_a_deferred_one_of_its_case_is_not_late(post):
    post.add("a")
    post.run("UPDATE deliveries SET last_error = 'deferred 452', attempts = 9, next_attempt_at = now() + interval '1h'")
    post.add("a")
    post.run("UPDATE deliveries SET number = '1', created_at = created_at - interval '9 hours'")
    with post.database.transaction() as session:
        assert deliveries.count_pending(session) == (2, 0)


# Several providers and channels


class ScriptedProvider:
    """A provider that raises the error that a test has set. It counts the messages that it gets."""

    max_concurrent = 10
    per_minute = None
    sends_notifications = True

    def __init__(self, name: str, error: NotSent | None = None) -> None:
        self.name = name
        self.error = error
        self.taken: Counter[str] = Counter()
        self.call_counts = 0

    async def send(self, message: Message) -> str | None:
        self.call_counts += 1
        if self.error is not None:
            raise self.error
        self.taken[message.address] += 1
        return f"{self.name}-{message.id}"

    async def close(self) -> None:
        pass


class CrashingProvider(ScriptedProvider):
    """A provider that accepts four messages. At the next one, the process of the sender dies, together with all
    messages that it has claimed."""

    def __init__(self, taken: Counter[str]) -> None:
        super().__init__("mail")
        self.taken = taken
        self.is_dying = asyncio.Event()

    async def send(self, message: Message) -> str | None:
        if self.call_counts == 4:
            self.is_dying.set()
            await asyncio.Event().wait()
        return await super().send(message)

    async def live(self, sender: DeliverySender) -> None:
        await sender._poll(MAX_CLAIMED_EACH)
        messages = asyncio.gather(*sender._in_flight, return_exceptions=True)
        dying = asyncio.create_task(self.is_dying.wait())
        await asyncio.wait([messages, dying], return_when=asyncio.FIRST_COMPLETED)
        for task in (dying, *sender._in_flight):
            task.cancel()
        await messages


def test_crash_loop_sends_a_mail_at_most_three_times(post, server):
    """Nobody has saved which messages the dead process has sent. Most of those that it had claimed were not sent."""
    people = [f"r{number}" for number in range(50)]
    contents, taken = {NOTIFICATION: Notifications(post.directory, "https://hall.example")}, Counter()
    post.add(*people)
    for _ in range(21):
        provider = CrashingProvider(taken)
        post._runner.run(provider.live(post.sender({"mail": [provider]}, contents)))
        post.pass_minutes(1)
    assert max(taken.values()) <= 3
    last = ScriptedProvider("mail")
    last.taken = taken
    sender = post.sender({"mail": [last]}, contents)
    for _ in range(3):
        post.pass_minutes(100)
        post.send(sender)
    assert {row.status for row in post.rows().values()} == {"sent"}
    assert taken.keys() == {f"{name}@example.org" for name in people}


class PickyProvider(ScriptedProvider):
    """A provider that raises its error only for Wang's messages."""

    async def send(self, message: Message) -> str | None:
        if message.address.startswith("wang"):
            return await super().send(message)
        self.taken[message.address] += 1
        return None


@pytest.mark.parametrize(("error", "attempts"), [(Unexplained("99999"), 5), (Interrupted("403"), 11)])
def test_the_retries_of_one_message_end_and_hold_back_nobody_else(post, error, attempts):
    picky = PickyProvider("mail", error)
    sender = post.sender({"mail": [picky]}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")})
    post.add("wang")
    for _ in range(12):
        post.send(sender)
        post.pass_minutes(500)
        with post.database.transaction() as session:
            assert session.execute(text("SELECT max(failures) FROM providers")).scalar_one() == 0
    assert (picky.call_counts, post.rows()["wang"].status) == (attempts, "failed")
    post.add("li")
    post.send(sender)
    assert picky.taken == {"li@example.org": 1}


def test_after_an_unknown_code_the_next_provider_takes_the_message(post):
    providers = [ScriptedProvider("first", Unexplained("99999")), ScriptedProvider("second")]
    post.add("wang")
    post.send(post.sender({"mail": providers}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")}))
    assert post.rows()["wang"].provider == "second"


def test_one_recipients_full_queue_is_no_outage_and_its_retries_end(post):
    full = ScriptedProvider("full", QueueFull("0x14"))
    sender = post.sender({"mail": [full]}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")})
    post.add("wang")
    for _ in range(14):
        post.send(sender)
        post.pass_minutes(600)
    assert (full.call_counts, post.row("wang").status) == (11, "failed")


def test_after_a_full_queue_the_next_provider_takes_the_message(post):
    providers = [ScriptedProvider("first", QueueFull("0x14")), ScriptedProvider("second")]
    post.add("wang")
    post.send(post.sender({"mail": providers}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")}))
    assert post.rows()["wang"].provider == "second"


def test_provider_timeout_is_retried_with_backoff(post):
    """The provider has sent the message, but answers too late for us. The pauses between attempts grow, and the third
    attempt is the last one."""
    silent = ScriptedProvider("silent", Unanswered("ReadTimeout"))
    sender = post.sender({"mail": [silent]}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")})
    post.add("wang")
    call_counts = []
    for _ in range(120):
        post.send(sender)
        call_counts.append(silent.call_counts)
        post.pass_minutes(1)
    assert [call_counts.index(copies) for copies in (1, 2, 3)] == [0, 1, 11]
    assert (silent.call_counts, post.row("wang").status) == (3, "failed")


def test_code_fails_over_to_the_next_provider_after_a_timeout(notify_database):
    office = CodeOffice(notify_database)
    try:
        code, next_one = office.issue("+8613800000001"), ScriptedProvider("next")
        office.send(office.by(ScriptedProvider("silent", Unanswered("ReadTimeout")), next_one))
        assert office.outcome(code) == ("sent", None, "next")
    finally:
        office.close()


@pytest.mark.parametrize(
    ("answer", "row"),
    [
        (Unavailable("outage"), ("sent", "second")),
        (Refused("black-list"), ("sent", "second")),
        (Deferred("too-soon", 9), ("pending", None)),
        (Interrupted("reset"), ("pending", None)),
    ],
)
def test_the_next_provider_takes_what_the_first_cannot_send(post, answer, row):
    first, second = ScriptedProvider("first", answer), ScriptedProvider("second")
    sender = post.sender(
        {"mail": [first, second]}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")}
    )
    post.add("wang")
    post.send(sender)
    found = post.row("wang")
    assert (found.status, found.provider) == row
    assert found.reference == (f"second-{found.id}" if row[1] else None)


def test_provider_is_probed_with_one_message_after_an_outage(post):
    first, second = ScriptedProvider("first", Unavailable("outage")), ScriptedProvider("second")
    sender = post.sender(
        {"mail": [first, second]}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")}
    )
    post.add("a")
    post.send(sender)
    post.end_rests()
    first.call_counts = 0
    post.add(*(f"r{number}" for number in range(10)))
    post.send(sender)
    assert (first.call_counts, sum(second.taken.values())) == (1, 11)
    first.error = None
    post.end_rests()
    post.add("b")
    post.send(sender)
    assert first.taken == {"b@example.org": 1}


def test_server_that_resets_every_connection_counts_as_down(post):
    broken = ScriptedProvider("broken", Interrupted("reset"))
    sender = post.sender({"mail": [broken]}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")})
    post.add(*(f"r{number}" for number in range(5 * broken.max_concurrent)))
    post.send(sender)
    assert broken.call_counts <= MAX_INTERRUPTED + broken.max_concurrent
    assert {row.status for row in post.rows().values()} == {"pending"}


def test_failed_notification_falls_back_to_the_next_channel_once(post):
    mail, sms = ScriptedProvider("mail", Refused("550")), ScriptedProvider("sms-provider")
    post.directory.phone = "+8613800000001"
    contents = {NOTIFICATION: Notifications(post.directory, "https://hall.example")}
    sender = post.sender({"mail": [mail], "sms": [sms]}, contents, fallbacks=["mail", "sms"])
    post.add("wang")
    post.send(sender)
    assert sms.taken == {"+8613800000001": 1}
    with post.database.transaction() as session:
        rows = session.execute(text("SELECT channel, status FROM deliveries ORDER BY channel")).all()
    assert [tuple(row) for row in rows] == [("mail", "failed"), ("sms", "sent")]


class SelectiveProvider(ScriptedProvider):
    """A provider that reports an outage for some addresses. It accepts the messages to all others."""

    def __init__(self, *refused: str) -> None:
        super().__init__("particular")
        self.refused = refused

    async def send(self, message: Message) -> str | None:
        self.error = Unavailable("unheard-of") if message.address.partition("@")[0] in self.refused else None
        return await super().send(message)


def test_message_that_looks_like_an_outage_does_not_block_others(post):
    """Providers have undocumented error codes, and some of these are about one number only."""
    provider = SelectiveProvider("a", "b")
    sender = post.sender({"mail": [provider]}, {NOTIFICATION: Notifications(post.directory, "https://hall.example")})
    post.add("a", "b", "c", "d")
    for _ in range(6):
        post.send(sender)
        post.end_rests()
    assert sorted(provider.taken) == ["c@example.org", "d@example.org"]
    assert {post.row(name).attempts for name in ("a", "b")} == {0}
