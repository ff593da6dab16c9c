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

from chassis.db import scheduled_events
from chassis.db.database import Database
from contracts.errors import InvalidInput, NotFound
from services.notify import delivery_tracking, store
from services.notify.bounces import store as bounces
from services.notify.bounces.dsn_parser import Report
from services.notify.deliveries import NEWS
from services.notify.domain import DEFAULT_CHANNELS, NEWS_CHANNELS
from services.notify.preferences import commands as choices
from services.notify.preferences import digests
from services.notify.preferences.topics import ACTION, DIGEST, GATHERED, OPTIONAL, TOPIC_OF_EVENT, TOPICS
from services.notify.sender import store as deliveries
from services.notify.sender.content_lookup import News
from services.notify.sender.digests import Digests
from tests.support.fakes.mail_delivery import MOST, Directory, MailServer, Office, text_of
from tests.support.servers.processes import SLOW

ZONE = "Asia/Shanghai"
OLD = {"locale": "en", "channels": ["inbox", "mail"]}
"""The choices that a client of the first release sends. That release knew no others."""


BASE_URL = "https://one-hall.public-services.of-a-city-with-a-long-name.example"


def each(topics: Iterable[str], *channels: str) -> dict[str, list[str]]:
    return {topic: list(channels) for topic in topics}


class Hall(Office):
    """Sends messages to people who have chosen how they want to be notified. `server` is the mail server."""

    def __init__(self, database: Database, server: MailServer) -> None:
        super().__init__(database)
        self.server = server
        directory = Directory()
        contents = {NEWS: News(directory, BASE_URL), "digest": Digests(directory, BASE_URL)}
        self.replica = self.sender({"mail": [server.provider()]}, contents, fallbacks=("mail",))

    def choose(self, subject: str, **chosen: Any) -> dict[str, Any]:
        with self.database.transaction() as session:
            return choices.save(session, subject, OLD | chosen, ZONE)

    def chosen(self, subject: str) -> dict[str, Any]:
        with self.database.transaction() as session:
            return choices.get(session, subject, ZONE)

    def tell(self, subject: str, event: str, number: str = "N-1") -> None:
        notice = store.Notice(str(uuid.uuid4()), event, subject, datetime.now(UTC), number, "elderly-card")
        with self.database.transaction() as session:
            store.tell(session, notice, DEFAULT_CHANNELS)

    def told(self, subject: str) -> list[tuple[str, str]]:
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
        scheduled_events.run_due(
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
def hall(notify_database: Database, server: MailServer) -> Iterator[Hall]:
    server.received.clear()
    hall = Hall(notify_database, server)
    yield hall
    hall.close()


@pytest.fixture
def wang() -> str:
    return f"wang-{uuid.uuid4()}"


def test_a_topic_comes_by_the_channels_that_were_chosen_for_it(hall: Hall, wang: str) -> None:
    hall.choose(wang, topics={"progress": ["mail"], "rating": [], "drafts": ["inbox"]})
    for event in ("case.accepted", "rating.invited", "draft.expired", "work.given"):
        hall.tell(wang, event)
    assert hall.told(wang) == [
        ("draft.expired", "inbox"),
        ("work.given", "inbox"),
        ("case.accepted", "mail"),
        ("work.given", "mail"),
    ]


def test_text_messages_can_be_chosen_where_they_can_tell_news(hall: Hall, wang: str) -> None:
    with pytest.raises(InvalidInput) as refused:
        hall.choose(wang, topics={"progress": ["sms"]})
    assert [fault["pointer"] for fault in refused.value.faults] == ["/topics/progress/0"]
    hall.run("INSERT INTO news_channels VALUES ('sms')")
    assert hall.choose(wang, topics={"progress": ["sms"]})["offered"] == ["inbox", "mail", "sms"]
    hall.tell(wang, "case.accepted")
    assert hall.told(wang) == [("case.accepted", "sms")]
    # a sender first has to report what its providers can do now
    hall.send_due()
    hall.tell(wang, "case.supplied")
    assert ("case.supplied", "sms") not in hall.told(wang)


def test_a_program_of_the_first_release_changes_only_what_it_knows(hall: Hall, wang: str) -> None:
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
    hall.tell(wang, "draft.expired")
    assert hall.told(wang) == [("draft.expired", "inbox")]
    assert hall.choose(wang) == before


def test_a_channel_that_no_topic_uses_can_be_switched_on_by_such_a_program(hall: Hall, wang: str) -> None:
    assert hall.choose(wang, topics=each(TOPICS, "inbox"))["channels"] == ["inbox"]
    assert hall.choose(wang)["topics"] == each(TOPICS, "inbox", "mail")


def test_preferences_of_the_first_release_mean_what_they_did(hall: Hall, wang: str) -> None:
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
    hall.tell(wang, "case.accepted")
    assert hall.told(wang) == [("case.accepted", "mail")]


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
def test_a_wrong_choice_is_named_and_nothing_is_saved(hall: Hall, wang: str, name: str) -> None:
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
    [event for event, topic in TOPIC_OF_EVENT.items() if topic == ACTION and event not in GATHERED]
)


@pytest.mark.slow
@settings(
    max_examples=settings().max_examples // 5,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(st.lists(everything, max_size=4), demanding, st.booleans())
def test_no_choice_silences_what_demands_action(
    hall: Hall, chosen: list[dict[str, Any]], event: str, unsubscribes: bool
) -> None:
    li = f"li-{uuid.uuid4()}"
    for one in chosen:
        try:
            hall.choose(li, **one)
        except InvalidInput:
            continue
    if unsubscribes:
        with hall.database.transaction() as session:
            tokens = choices.store.tokens_of(session, {(li, topic) for topic in (DIGEST, *OPTIONAL)})
            for token in tokens.values():
                choices.unsubscribe(session, token)
    hall.server.received.clear()
    hall.tell(li, event)
    told = hall.told(li)
    assert (event, "inbox") in told
    assert {channel for _, channel in told} <= {"inbox", "mail"}
    # mails are sent at once, because quiet hours and digests do not apply to these events
    hall.send_due()
    assert len(hall.server.received) == len(told) - 1


@pytest.mark.parametrize(
    "event",
    [
        *("case.correction-requested", "case.provisionally-accepted", "reminder.answer-due"),
        *("rectification.settled", "message.answered", "draft.expiring"),
    ],
)
def test_a_question_whose_silence_has_an_effect_waits_for_no_digest(hall: Hall, wang: str, event: str) -> None:
    hall.choose(wang, topics=each(OPTIONAL), digest="week")
    hall.tell(wang, event)
    assert hall.told(wang) == [(event, "inbox"), (event, "mail")]


def test_codes_and_notices_follow_no_choice(hall: Hall, wang: str) -> None:
    hall.choose(wang, topics=each(TOPICS, "inbox"), digest="week")
    notice = store.Notice(str(uuid.uuid4()), "account.security-changed", wang, datetime.now(UTC))
    with hall.database.transaction() as session:
        store.add_notice(session, notice, "password-changed", "alert", [(store.NOTICE_MAIL, wang)])
        store.add_code(session, str(uuid.uuid4()), "code.issued", wang, store.CODE_MAIL)
    assert {channel for _, channel in hall.told(wang)} == {"inbox", store.CODE_MAIL, store.NOTICE_MAIL}


def test_a_digest_lists_what_happened_and_nothing_is_told_twice(hall: Hall, wang: str) -> None:
    hall.choose(wang, digest="day")
    for event, number in (("case.accepted", "N-1"), ("case.supplied", "N-1"), ("case.submitted", "N-2")):
        hall.tell(wang, event, number)
    hall.tell(wang, "case.correction-requested")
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

    hall.tell(wang, "case.resumed")
    hall.let_digests_come()
    assert hall.server.received[2]["Subject"] == "What is new: 1 message"


def test_transactions_that_tell_the_same_people_never_wait_for_each_other(hall: Hall) -> None:
    people, have_begun = [f"{name}-{uuid.uuid4()}" for name in ("li", "wang")], Barrier(2, timeout=SLOW)
    for person in people:
        hall.choose(person, digest="day")

    def tell(order: list[str]) -> None:
        with hall.database.transaction() as session:
            for person in order:
                notice = store.Notice(str(uuid.uuid4()), "case.accepted", person, datetime.now(UTC), "N-1")
                store.tell(session, notice, DEFAULT_CHANNELS)
                have_begun.wait()

    with ThreadPoolExecutor(2) as pool:
        list(pool.map(tell, (people, people[::-1])))
    hall.let_digests_come()
    assert sorted(mail["Subject"] for mail in hall.server.received) == ["What is new: 2 messages"] * 2


def test_a_digest_that_is_tried_again_lists_the_same(hall: Hall, wang: str) -> None:
    hall.choose(wang, digest="week")
    hall.tell(wang, "case.accepted")
    hall.server.answers[wang] = "451 later"
    hall.let_digests_come()
    hall.tell(wang, "case.supplied")
    del hall.server.answers[wang]
    hall.make_due()
    hall.send_due()
    assert hall.server.received[0]["Subject"] == "What is new: 1 message"
    hall.let_digests_come()
    assert [mail["Subject"] for mail in hall.server.received[1:]] == ["What is new: 1 message"]
    assert "received the missing documents" in text_of(hall.server.received[1])


def _sent_about(hall: Hall, number: str, subject: str) -> list[dict[str, Any]]:
    with hall.database.transaction() as session:
        return [
            delivery_tracking._view(row)
            for row in delivery_tracking.find(session, delivery_tracking.Wanted(number, subject))
        ]


def now_quiet() -> dict[str, str]:
    now = datetime.now(UTC)
    return {name: f"{now + timedelta(hours=hours):%H:%M}" for name, hours in (("from", -2), ("until", 2))}


def test_quiet_hours_keep_what_can_wait_and_let_pass_what_cannot(hall: Hall, wang: str) -> None:
    hall.choose(wang, quiet_hours=now_quiet(), time_zone="UTC")
    hall.tell(wang, "case.accepted")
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
    hall.tell(wang, "case.correction-requested")
    hall.send_due()
    assert [mail["Subject"][:22] for mail in hall.server.received] == ["Your application needs"]
    # without quiet hours, nothing has to wait any more
    hall.choose(wang, quiet_hours=None)
    hall.send_due()
    assert len(hall.server.received) == 2


def test_a_mail_that_may_be_switched_off_says_how(hall: Hall, wang: str) -> None:
    hall.choose(wang, digest=None)
    hall.tell(wang, "case.accepted")
    hall.tell(wang, "rating.invited", "N-2")
    hall.tell(wang, "case.approved", "N-3")
    hall.send_due()
    assert len(hall.server.received) == 3
    for mail in hall.server.received:
        may_be_off = "approved" not in mail["Subject"]
        assert (mail["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click") is may_be_off
        assert (mail["List-Unsubscribe"] is not None) is may_be_off
        last = text_of(mail).rstrip().splitlines()[-1]
        assert last.endswith(f"{BASE_URL}/inbox/preferences") is may_be_off


def test_the_token_of_a_mail_switches_its_topic_off(hall: Hall, wang: str) -> None:
    hall.tell(wang, "rating.invited")
    hall.send_due()
    address = hall.server.received[0]["List-Unsubscribe"]
    assert address.startswith(f"<{BASE_URL}/unsubscribe/")
    assert wang not in address
    token = address.strip("<>").rpartition("/")[2]
    hall.tell(wang, "rating.reminded")
    with hall.database.transaction() as session:
        assert choices.get_topic(session, token) == "rating"
        assert choices.unsubscribe(session, token) == choices.unsubscribe(session, token) == "rating"
    # messages that were waiting are not sent any more either
    hall.send_due()
    assert len(hall.server.received) == 1
    usual = each(TOPICS, "inbox", "mail")
    assert hall.chosen(wang)["topics"] == usual | {"rating": ["inbox"]}
    assert hall.chosen(wang)["locale"] is None


def test_the_token_of_a_digest_switches_off_all_that_digests_list(hall: Hall, wang: str) -> None:
    hall.choose(wang, digest="day")
    hall.tell(wang, "case.accepted")
    hall.let_digests_come()
    token = hall.server.received[0]["List-Unsubscribe"].strip("<>").rpartition("/")[2]
    with hall.database.transaction() as session:
        assert choices.unsubscribe(session, token) == DIGEST
    assert hall.chosen(wang)["topics"] == each(OPTIONAL, "inbox") | {ACTION: ["inbox", "mail"]}


def test_a_closed_account_leaves_nothing_behind(hall: Hall, wang: str) -> None:
    hall.choose(wang, digest="day")
    with hall.database.transaction() as session:
        token = choices.store.tokens_of(session, {(wang, "rating")})[wang, "rating"]
    hall.tell(wang, "case.accepted")
    with hall.database.transaction() as session:
        store.forget(session, wang)
        left = text("SELECT count(*) FROM schedule WHERE key = :key")
        assert session.execute(left, {"key": wang}).scalar_one() == 0
        for unknown in (token, str(uuid.uuid4()), "x", ""):
            with pytest.raises(NotFound):
                choices.unsubscribe(session, unknown)
    assert hall.told(wang) == []
    assert hall.chosen(wang)["digest"] is None


def test_browsers_hear_of_a_topic_unless_it_is_off(hall: Hall, wang: str) -> None:
    hall.run("INSERT INTO providers (name) VALUES ('push')")
    hall.choose(wang, topics={"rating": [], "progress": ["inbox"]})
    for event in ("rating.invited", "case.accepted"):
        notice = store.Notice(str(uuid.uuid4()), event, wang, datetime.now(UTC), "N-1", "elderly-card")
        with hall.database.transaction() as session:
            store.tell(session, notice, NEWS_CHANNELS)
    assert hall.told(wang) == [("case.accepted", "inbox"), ("case.accepted", "push")]


def test_a_digest_may_list_more_cases_than_the_api_tells_at_a_time(hall: Hall, wang: str) -> None:
    hall.choose(wang, digest="day")
    for number in range(MOST + 1):
        hall.tell(wang, "case.accepted", f"N-{number}")
    hall.let_digests_come()
    [mail] = hall.server.received
    assert mail["Subject"] == f"What is new: {MOST + 1} messages"


def test_what_a_digest_lists_did_not_arrive_if_the_digest_came_back(hall: Hall, wang: str) -> None:
    hall.choose(wang, digest="day")
    hall.tell(wang, "case.accepted")
    hall.let_digests_come()
    with hall.database.transaction() as session:
        mail = text("SELECT CAST(id AS text) FROM deliveries WHERE channel = 'digest-mail'")
        report = Report(session.execute(mail).scalar_one(), "5.1.1")
        bounces.settle(session, [report])
        assert set(bounces.list_unreachable(session, [report])) == {wang}
        states = session.execute(text("SELECT status, last_error FROM deliveries")).all()
    assert {tuple(state) for state in states} == {("failed", "undelivered 5.1.1")}


def test_who_wants_a_digest_sooner_gets_it_sooner(hall: Hall, wang: str) -> None:
    zone = ZoneInfo(ZONE)
    monday = datetime.now(zone).replace(hour=9, minute=0, second=0, microsecond=0)
    monday -= timedelta(days=monday.weekday() or 7)
    hall.choose(wang, digest="week")
    hall.tell(wang, "case.accepted")
    with hall.database.transaction() as session:
        session.execute(text("UPDATE deliveries SET created_at = :at"), {"at": monday})
    hall.choose(wang, digest="day")
    with hall.database.transaction() as session:
        due = session.execute(text("SELECT due_at FROM schedule WHERE key = :key"), {"key": wang}).scalar_one()
    assert due.astimezone(zone) == monday.replace(hour=8) + timedelta(days=1)
