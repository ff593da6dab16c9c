"""Notification preferences decide what is sent and by which channel, with PostgreSQL and a real mail server."""

from __future__ import annotations

import uuid
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from threading import Barrier
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Database
from onehall.contracts.errors import InvalidInput, NotFound
from services.notify import delivery_tracking, store
from services.notify.bounces import store as bounces
from services.notify.bounces.dsn_parser import Report
from services.notify.contact_and_case_client import Contact
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import DEFAULT_CHANNELS, NOTIFICATION_CHANNELS
from services.notify.kinds.table import KINDS
from services.notify.kinds.topics import ACTION, DIGEST, OPTIONAL, TOPICS
from services.notify.preferences import commands as preferences
from services.notify.preferences import digests
from services.notify.sender import store as deliveries
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.digest_rendering import Digests
from tests.support.fakes.mail_delivery import MAX_BATCH_SIZE, Directory, MailServer, Office, text_of
from tests.support.servers.processes import SLOW

ZONE = "Asia/Shanghai"
OLD = {"locale": "en", "channels": ["inbox", "mail"]}
"""The choices that a client of the first release sends. That release knew no others."""


BASE_URL = "https://one-hall.public-services.of-a-city-with-a-long-name.example"


def each(topics: Iterable[str], *channels: str) -> dict[str, list[str]]:
    return {topic: list(channels) for topic in topics}


class PreferencesHarness(Office):
    """Sends messages to people who have chosen how they want to be notified. `server` is the mail server."""

    def __init__(self, database: Database, server: MailServer) -> None:
        super().__init__(database)
        self.server = server
        directory = Directory()
        contents = {NOTIFICATION: Notifications(directory, BASE_URL), "digest": Digests(directory, BASE_URL)}
        self.replica = self.sender({"mail": [server.provider()]}, contents, fallbacks=("mail",))

    def choose(self, subject: str, **chosen: Any) -> dict[str, Any]:
        with self.database.transaction() as session:
            return preferences.save(session, subject, OLD | chosen, ZONE)

    def chosen(self, subject: str) -> dict[str, Any]:
        with self.database.transaction() as session:
            return preferences.get(session, subject, ZONE)

    def notify(self, subject: str, event: str, number: str = "N-1") -> None:
        notice = store.Notice(str(uuid.uuid4()), event, subject, datetime.now(UTC), number, "elderly-card")
        with self.database.transaction() as session:
            store.add_notification(session, notice, DEFAULT_CHANNELS)

    def notified(self, subject: str) -> list[tuple[str, str]]:
        """Return everything that was sent to this person, ordered by channel. Each is a pair: event and channel."""
        query = text(
            "SELECT event, 'inbox' FROM messages WHERE recipient = :subject"
            " UNION ALL SELECT event, channel FROM deliveries WHERE recipient = :subject ORDER BY 2, 1"
        )
        with self.database.transaction() as session:
            return [(row[0], row[1]) for row in session.execute(query, {"subject": subject})]

    def send_due(self) -> None:
        self.send(self.replica)

    def let_digests_come(self) -> None:
        later = datetime.now(UTC) + timedelta(days=8)
        job_scheduler.run_due(
            self.database, "notify", DIGEST, lambda session, due: digests.send(session, due.key), later
        )
        self.send_due()


@pytest.fixture(scope="module")
def server() -> Iterator[MailServer]:
    server = MailServer()
    server.start()
    yield server
    server.stop()


@pytest.fixture
def hall(notify_database: Database, server: MailServer) -> Iterator[PreferencesHarness]:
    server.received.clear()
    harness = PreferencesHarness(notify_database, server)
    yield harness
    harness.close()


@pytest.fixture
def wang() -> str:
    return f"wang-{uuid.uuid4()}"


def test_a_topic_comes_by_the_channels_that_were_chosen_for_it(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, topics={"progress": ["mail"], "rating": [], "drafts": ["inbox"]})
    for event in ("case.accepted", "rating.invited", "draft.expired", "work.given"):
        hall.notify(wang, event)
    assert hall.notified(wang) == [
        ("draft.expired", "inbox"),
        ("work.given", "inbox"),
        ("case.accepted", "mail"),
        ("work.given", "mail"),
    ]


def test_sms_can_be_chosen_only_where_a_provider_sends_notifications(hall: PreferencesHarness, wang: str) -> None:
    with pytest.raises(InvalidInput) as refused:
        hall.choose(wang, topics={"progress": ["sms"]})
    assert [fault["pointer"] for fault in refused.value.faults] == ["/topics/progress/0"]
    hall.run("INSERT INTO news_channels VALUES ('sms')")
    assert hall.choose(wang, topics={"progress": ["sms"]})["offered"] == ["inbox", "mail", "sms"]
    hall.notify(wang, "case.accepted")
    assert hall.notified(wang) == [("case.accepted", "sms")]
    # a sender first has to report what its providers can do now
    hall.send_due()
    hall.notify(wang, "case.supplied")
    assert ("case.supplied", "sms") not in hall.notified(wang)


def test_legacy_client_changes_only_the_fields_it_knows(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(
        wang,
        topics={"progress": ["inbox"], "rating": []},
        quiet_hours={"from": "22:00", "until": "07:00"},
        time_zone="Europe/Berlin",
        digest="week",
    )
    before = hall.chosen(wang)
    assert hall.choose(wang, locale="zh-Hant") == before | {"locale": "zh-Hant"}
    # a client of the first release switches a whole channel off and on again
    hall.choose(wang, channels=["inbox"])
    hall.notify(wang, "draft.expired")
    assert hall.notified(wang) == [("draft.expired", "inbox")]
    assert hall.choose(wang) == before


def test_legacy_client_can_enable_a_channel_that_no_topic_uses(hall: PreferencesHarness, wang: str) -> None:
    assert hall.choose(wang, topics=each(TOPICS, "inbox"))["channels"] == ["inbox"]
    assert hall.choose(wang)["topics"] == each(TOPICS, "inbox", "mail")


def test_preferences_of_the_first_release_mean_what_they_did(hall: PreferencesHarness, wang: str) -> None:
    with hall.database.transaction() as session:
        stored = "INSERT INTO preferences (subject, locale, channels) VALUES (:subject, 'en', '{mail}')"
        session.execute(text(stored), {"subject": wang})
    chosen = hall.chosen(wang)
    assert (chosen["locale"], chosen["channels"], chosen["digest"], chosen["quiet_hours"]) == (
        "en",
        ["mail"],
        None,
        None,
    )
    hall.notify(wang, "case.accepted")
    assert hall.notified(wang) == [("case.accepted", "mail")]


WRONG = {
    "unknown topic": ({"topics": {"weather": ["mail"]}}, "/topics/weather"),
    "unknown channel": ({"topics": {"progress": ["inbox", "pigeon"]}}, "/topics/progress/1"),
    "no channels": ({"topics": {"progress": "mail"}}, "/topics/progress"),
    "no topics": ({"topics": ["progress"]}, "/topics"),
    "what demands action is off": ({"topics": {"action": []}}, "/topics/action"),
    "all is off": ({"topics": each(OPTIONAL) | {"action": ["inbox"]}, "channels": ["mail"]}, "/channels"),
    "no time zone": ({"time_zone": "Asia/Atlantis"}, "/time_zone"),
    "a time zone of another type": ({"time_zone": ["UTC"]}, "/time_zone"),
    "no end": ({"quiet_hours": {"from": "22:00"}}, "/quiet_hours/until"),
    "no time of day": ({"quiet_hours": {"from": "25:00", "until": "07:00"}}, "/quiet_hours/from"),
    "no length": ({"quiet_hours": {"from": "22:00", "until": "22:00"}}, "/quiet_hours/until"),
    "no hours": ({"quiet_hours": "night"}, "/quiet_hours"),
    "unknown rhythm": ({"digest": "hour"}, "/digest"),
}


@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_choice_is_named_and_nothing_is_saved(hall: PreferencesHarness, wang: str, name: str) -> None:
    before = hall.choose(wang, digest="day")
    wrong, pointer = WRONG[name]
    with pytest.raises(InvalidInput) as refused:
        hall.choose(wang, **({"locale": "zh-Hant", "digest": None, "topics": {"rating": []}} | wrong))
    assert [fault["pointer"] for fault in refused.value.faults] == [pointer]
    assert hall.chosen(wang) == before


clocks = st.times().map(lambda clock: f"{clock:%H:%M}")
quiet_hours = st.fixed_dictionaries({"from": clocks, "until": clocks}).filter(
    lambda hours: hours["from"] != hours["until"]
)
some_channels = st.lists(st.sampled_from(["inbox", "mail"]), unique=True)
everything = st.fixed_dictionaries(
    {"channels": some_channels},
    optional={
        "topics": st.dictionaries(st.sampled_from(TOPICS), some_channels),
        "quiet_hours": st.none() | quiet_hours,
        "digest": st.sampled_from([None, "day", "week"]),
        "time_zone": st.sampled_from(["UTC", "Asia/Shanghai", "America/New_York"]),
    },
)
# escalations have tests of their own, because one message a day lists all of them
demanding = st.sampled_from(
    [kind.name for kind in KINDS.values() if kind.topic == ACTION and not kind.is_in_work_digest]
)


@pytest.mark.slow
@settings(
    max_examples=settings().max_examples // 5,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(st.lists(everything, max_size=4), demanding, st.booleans())
def test_no_choice_silences_what_demands_action(
    hall: PreferencesHarness, chosen: list[dict[str, Any]], event: str, unsubscribes: bool
) -> None:
    li = f"li-{uuid.uuid4()}"
    for one in chosen:
        try:
            hall.choose(li, **one)
        except InvalidInput:
            continue
    if unsubscribes:
        with hall.database.transaction() as session:
            tokens = preferences.store.tokens_of(session, {(li, topic) for topic in (DIGEST, *OPTIONAL)})
            for token in tokens.values():
                preferences.unsubscribe(session, token)
    hall.server.received.clear()
    hall.notify(li, event)
    notified = hall.notified(li)
    assert (event, "inbox") in notified
    assert {channel for _, channel in notified} <= {"inbox", "mail"}
    # mails are sent at once, because quiet hours and digests do not apply to these events
    hall.send_due()
    assert len(hall.server.received) == len(notified) - 1


@pytest.mark.parametrize(
    "event",
    [
        *("case.correction-requested", "case.provisionally-accepted", "reminder.answer-due"),
        *("rectification.settled", "message.answered", "draft.expiring"),
    ],
)
def test_requests_with_a_deadline_bypass_the_digest(hall: PreferencesHarness, wang: str, event: str) -> None:
    hall.choose(wang, topics=each(OPTIONAL), digest="week")
    hall.notify(wang, event)
    assert hall.notified(wang) == [(event, "inbox"), (event, "mail")]


def test_codes_and_security_notices_ignore_preferences(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, topics=each(TOPICS, "inbox"), digest="week")
    notice = store.Notice(str(uuid.uuid4()), "account.security-changed", wang, datetime.now(UTC))
    with hall.database.transaction() as session:
        store.add_notice(session, notice, "password-changed", "alert", [(store.NOTICE_MAIL, wang)])
        store.add_code(session, str(uuid.uuid4()), "code.issued", wang, store.CODE_MAIL)
    assert {channel for _, channel in hall.notified(wang)} == {"inbox", store.CODE_MAIL, store.NOTICE_MAIL}


def test_digest_lists_each_notification_once(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, digest="day")
    for event, number in (("case.accepted", "N-1"), ("case.supplied", "N-1"), ("case.submitted", "N-2")):
        hall.notify(wang, event, number)
    hall.notify(wang, "case.correction-requested")
    hall.send_due()
    [urgent] = hall.server.received
    assert urgent["Subject"].startswith("Your application needs")
    [waiting] = (one for one in _sent_about(hall, "N-2", wang) if one["channel"] == "mail")
    assert (waiting["status"], waiting["reason"]) == ("waiting", "digest")
    assert datetime.fromisoformat(waiting["next_try"]) > datetime.now(UTC)

    hall.let_digests_come()
    hall.let_digests_come()
    hall.make_due()
    hall.send_due()
    [_, digest] = hall.server.received
    assert digest["Subject"] == "What is new: 3 messages"
    body = text_of(digest)
    assert body.index("Work on") < body.index("received the missing documents") < body.index(f"{BASE_URL}/cases/N-1")
    assert body.count(f"{BASE_URL}/cases/N-1") == body.count(f"{BASE_URL}/cases/N-2") == 1
    assert {one["status"] for one in _sent_about(hall, "N-2", wang)} == {"sent"}

    hall.notify(wang, "case.resumed")
    hall.let_digests_come()
    assert hall.server.received[2]["Subject"] == "What is new: 1 message"


def test_concurrent_notifications_to_the_same_people_do_not_deadlock(hall: PreferencesHarness) -> None:
    people, have_begun = [f"{name}-{uuid.uuid4()}" for name in ("li", "wang")], Barrier(2, timeout=SLOW)
    for person in people:
        hall.choose(person, digest="day")

    def notify(order: list[str]) -> None:
        with hall.database.transaction() as session:
            for person in order:
                notice = store.Notice(str(uuid.uuid4()), "case.accepted", person, datetime.now(UTC), "N-1")
                store.add_notification(session, notice, DEFAULT_CHANNELS)
                have_begun.wait()

    with ThreadPoolExecutor(2) as pool:
        list(pool.map(notify, (people, people[::-1])))
    hall.let_digests_come()
    assert sorted(mail["Subject"] for mail in hall.server.received) == ["What is new: 2 messages"] * 2


def test_retried_digest_has_the_same_content(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, digest="week")
    hall.notify(wang, "case.accepted")
    hall.server.answers[wang] = "451 later"
    hall.let_digests_come()
    hall.notify(wang, "case.supplied")
    del hall.server.answers[wang]
    hall.make_due()
    hall.send_due()
    assert hall.server.received[0]["Subject"] == "What is new: 1 message"
    hall.let_digests_come()
    assert [mail["Subject"] for mail in hall.server.received[1:]] == ["What is new: 1 message"]
    assert "received the missing documents" in text_of(hall.server.received[1])


def _sent_about(harness: PreferencesHarness, number: str, subject: str) -> list[dict[str, Any]]:
    with harness.database.transaction() as session:
        return [
            delivery_tracking._view(row)
            for row in delivery_tracking.find(session, delivery_tracking.Filters(number, subject))
        ]


def now_quiet() -> dict[str, str]:
    now = datetime.now(UTC)
    return {name: f"{now + timedelta(hours=hours):%H:%M}" for name, hours in (("from", -2), ("until", 2))}


def test_quiet_hours_defer_only_non_urgent_messages(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, quiet_hours=now_quiet(), time_zone="UTC")
    hall.notify(wang, "case.accepted")
    hall.send_due()
    assert hall.server.received == []
    row = hall.row(wang)
    assert (row.status, row.attempts, f"{row.next_attempt_at.astimezone(UTC):%H:%M}") == (
        "pending",
        0,
        now_quiet()["until"],
    )
    with hall.database.transaction() as session:
        assert deliveries.count_pending(session) == (0, 0)
    # this message does not wait for the earlier one about the same case
    hall.notify(wang, "case.correction-requested")
    hall.send_due()
    assert [mail["Subject"][:22] for mail in hall.server.received] == ["Your application needs"]
    # without quiet hours, nothing has to wait any more
    hall.choose(wang, quiet_hours=None)
    hall.send_due()
    assert len(hall.server.received) == 2


def test_optional_mail_has_unsubscribe_headers_and_link(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, digest=None)
    hall.notify(wang, "case.accepted")
    hall.notify(wang, "rating.invited", "N-2")
    hall.notify(wang, "case.approved", "N-3")
    hall.send_due()
    assert len(hall.server.received) == 3
    for mail in hall.server.received:
        may_be_off = "approved" not in mail["Subject"]
        assert (mail["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click") is may_be_off
        assert (mail["List-Unsubscribe"] is not None) is may_be_off
        last = text_of(mail).rstrip().splitlines()[-1]
        assert last.endswith(f"{BASE_URL}/inbox/preferences") is may_be_off


def test_unsubscribe_token_disables_its_topic(hall: PreferencesHarness, wang: str) -> None:
    hall.notify(wang, "rating.invited")
    hall.send_due()
    unsubscribe_url = hall.server.received[0]["List-Unsubscribe"]
    assert unsubscribe_url.startswith(f"<{BASE_URL}/unsubscribe/")
    assert wang not in unsubscribe_url
    token = unsubscribe_url.strip("<>").rpartition("/")[2]
    hall.notify(wang, "rating.reminded")
    with hall.database.transaction() as session:
        assert preferences.get_topic(session, token) == "rating"
        assert preferences.unsubscribe(session, token) == preferences.unsubscribe(session, token) == "rating"
    # messages that were waiting are not sent any more either
    hall.send_due()
    assert len(hall.server.received) == 1
    usual = each(TOPICS, "inbox", "mail")
    assert hall.chosen(wang)["topics"] == usual | {"rating": ["inbox"]}
    assert hall.chosen(wang)["locale"] is None


def test_digest_unsubscribe_token_disables_all_optional_topics(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, digest="day")
    hall.notify(wang, "case.accepted")
    hall.let_digests_come()
    token = hall.server.received[0]["List-Unsubscribe"].strip("<>").rpartition("/")[2]
    with hall.database.transaction() as session:
        assert preferences.unsubscribe(session, token) == DIGEST
    assert hall.chosen(wang)["topics"] == each(OPTIONAL, "inbox") | {ACTION: ["inbox", "mail"]}


def test_a_closed_account_leaves_nothing_behind(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, digest="day")
    with hall.database.transaction() as session:
        token = preferences.store.tokens_of(session, {(wang, "rating")})[wang, "rating"]
    hall.notify(wang, "case.accepted")
    with hall.database.transaction() as session:
        store.forget(session, wang)
        left = text("SELECT count(*) FROM schedule WHERE key = :key")
        assert session.execute(left, {"key": wang}).scalar_one() == 0
        for unknown in (token, str(uuid.uuid4()), "x", ""):
            with pytest.raises(NotFound):
                preferences.unsubscribe(session, unknown)
    assert hall.notified(wang) == []
    assert hall.chosen(wang)["digest"] is None


def test_push_is_sent_unless_the_topic_is_off(hall: PreferencesHarness, wang: str) -> None:
    hall.run("INSERT INTO providers (name) VALUES ('push')")
    hall.choose(wang, topics={"rating": [], "progress": ["inbox"]})
    for event in ("rating.invited", "case.accepted"):
        notice = store.Notice(str(uuid.uuid4()), event, wang, datetime.now(UTC), "N-1", "elderly-card")
        with hall.database.transaction() as session:
            store.add_notification(session, notice, NOTIFICATION_CHANNELS)
    assert hall.notified(wang) == [("case.accepted", "inbox"), ("case.accepted", "push")]


def test_digest_may_exceed_the_api_batch_size(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, digest="day")
    for number in range(MAX_BATCH_SIZE + 1):
        hall.notify(wang, "case.accepted", f"N-{number}")
    hall.let_digests_come()
    [mail] = hall.server.received
    assert mail["Subject"] == f"What is new: {MAX_BATCH_SIZE + 1} messages"


def test_bounced_digest_fails_its_listed_deliveries(hall: PreferencesHarness, wang: str) -> None:
    hall.choose(wang, digest="day")
    hall.notify(wang, "case.accepted")
    hall.let_digests_come()
    with hall.database.transaction() as session:
        mail = text("SELECT CAST(id AS text) FROM deliveries WHERE channel = 'digest-mail'")
        report = Report(session.execute(mail).scalar_one(), "5.1.1")
        bounces.settle(session, [report])
        assert set(bounces.list_unreachable(session, [report])) == {wang}
        states = session.execute(text("SELECT status, last_error FROM deliveries")).all()
    assert {tuple(state) for state in states} == {("failed", "undelivered 5.1.1")}


def test_switching_to_a_daily_digest_reschedules_it(hall: PreferencesHarness, wang: str) -> None:
    zone = ZoneInfo(ZONE)
    monday = datetime.now(zone).replace(hour=9, minute=0, second=0, microsecond=0)
    monday -= timedelta(days=monday.weekday() or 7)
    hall.choose(wang, digest="week")
    hall.notify(wang, "case.accepted")
    with hall.database.transaction() as session:
        session.execute(text("UPDATE deliveries SET created_at = :at"), {"at": monday})
    hall.choose(wang, digest="day")
    with hall.database.transaction() as session:
        due = session.execute(text("SELECT due_at FROM schedule WHERE key = :key"), {"key": wang}).scalar_one()
    assert due.astimezone(zone) == monday.replace(hour=8) + timedelta(days=1)


PHONE_ONLY = Contact("", "en", "Wang", phone="+8613800000001")
MAIL_ONLY = Contact("wang@example.org", "en", "Wang")


@pytest.mark.parametrize(
    ("contact", "chosen", "shown", "without_address"),
    [
        (PHONE_ONLY, ["inbox", "mail"], ["inbox", "sms"], ["mail"]),
        (PHONE_ONLY, ["inbox"], ["inbox"], ["mail"]),
        (PHONE_ONLY, ["mail", "letter"], ["letter"], ["mail"]),
        (MAIL_ONLY, ["sms"], ["mail"], ["sms"]),
        (Contact("", "en", "Wang"), ["inbox", "mail"], ["inbox", "mail"], ["mail", "sms"]),
        (None, ["inbox", "mail"], ["inbox", "mail"], []),
    ],
)
def test_preferences_show_the_channels_on_which_messages_arrive(hall, wang, contact, chosen, shown, without_address):
    with hall.database.transaction() as session:
        preferences.store.offer(session, ("mail", "sms", "letter"))
        saved = preferences.save(session, wang, OLD | {"topics": {"progress": chosen}}, ZONE, contact)
        assert preferences.get(session, wang, ZONE, contact) == saved
    assert (saved["topics"]["progress"], saved["without_address"]) == (shown, without_address)


@pytest.mark.parametrize(
    ("letter", "chosen", "lacks"), [("", ["letter"], True), ("yes", ["letter"], False), ("", ["mail"], False)]
)
def test_who_chooses_letters_without_a_postal_address_is_told(hall, wang, letter, chosen, lacks):
    contact = Contact("wang@example.org", "en", "Wang", letter=letter)
    with hall.database.transaction() as session:
        preferences.store.offer(session, ("mail", "letter"))
        saved = preferences.save(session, wang, OLD | {"topics": {"progress": chosen}}, ZONE, contact)
    assert saved.get("needs_postal_address", False) is lacks
