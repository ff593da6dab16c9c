"""A message at midnight is in the inbox at once, but its mail is sent only in the morning, once and in order. So it
wakes nobody."""

from __future__ import annotations

import uuid
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from email.message import EmailMessage

import pytest

from chassis.db.database import Database
from services.notify import delivery_tracking, queries, store
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.rendering import events, shipped
from services.notify.sender import store as deliveries
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.night_hours import Night
from services.notify.sender.worker import DeliverySender
from tests.support.fakes.mail_delivery import Directory, MailServer, Office, text_of


class NightHarness(Office):
    """A city in which it is midnight. It has processes that send messages to its people."""

    def __init__(self, database: Database, server: MailServer) -> None:
        super().__init__(database)
        self.server = server
        now = datetime.now(UTC)
        hours = (now - timedelta(hours=2), now + timedelta(hours=2))
        self.night = Night.of("-".join(f"{each:%H:%M}" for each in hours), "UTC")

    def process(self, night: Night | None) -> DeliverySender:
        contents = {NOTIFICATION: Notifications(Directory(), "https://hall.example", night=night)}
        return self.sender({"mail": [self.server.provider()]}, contents, fallbacks=("mail",))

    def notify(self, subject: str, *events: str, number: str = "N-1") -> None:
        for event in events:
            notice = store.Notice(str(uuid.uuid4()), event, subject, datetime.now(UTC), number, "elderly-card")
            with self.database.transaction() as session:
                store.add_notification(session, notice, DEFAULT_CHANNELS)

    def let_morning_come(self) -> None:
        """Let the morning come and send what has waited. Two new processes do this, so they only know what is in the
        database."""
        self.pass_minutes(121)
        self.send(self.process(None), self.process(None))

    def delivered(self) -> list[str]:
        return [str(mail["Subject"])[:4] for mail in self.server.received]


@pytest.fixture
def city(notify_database: Database) -> Iterator[NightHarness]:
    server = MailServer()
    server.start()
    city = NightHarness(notify_database, server)
    yield city
    city.close()
    server.stop()


def event_of(mail: EmailMessage) -> str:
    """Return the event about which this mail tells its reader. It is found by the subject."""
    return next(
        event
        for event in events()
        if str(mail["Subject"]).startswith(shipped(event, "zh-Hant")["subject"].split("{")[0])
    )


@pytest.fixture
def wang() -> str:
    return f"wang-{uuid.uuid4()}"


def test_lapse_at_midnight_is_mailed_in_the_morning(city: NightHarness, wang: str) -> None:
    city.notify(wang, "case.lapsed")
    city.send(city.process(city.night))
    assert city.delivered() == []
    with city.database.transaction() as session:
        assert [row.event for row in queries.list_inbox(session, wang, None, 20).rows] == ["case.lapsed"]
        # mails that wait until morning cause no alarm
        assert deliveries.count_pending(session) == (0, 0)
        (mail,) = (
            row
            for row in map(
                delivery_tracking._view, delivery_tracking.find(session, delivery_tracking.Filters("N-1", wang))
            )
            if row["channel"] == "mail"
        )
    assert (mail["status"], mail["reason"], mail["attempts"]) == ("waiting", "night", 0)
    city.let_morning_come()
    assert len(city.delivered()) == 1
    city.let_morning_come()
    assert len(city.delivered()) == 1


def test_night_hold_keeps_the_order_per_case_and_blocks_no_other_case(city: NightHarness, wang: str) -> None:
    sender = city.process(city.night)
    city.notify(wang, "case.lapsed")
    city.send(sender)
    # an officer reopens the case at night, and the applicant, who is awake, files another one
    city.notify(wang, "case.reopened")
    city.notify(wang, "case.submitted", number="N-2")
    city.send(sender)
    (received,) = city.server.received
    assert "/cases/N-2\n" in text_of(received)
    with city.database.transaction() as session:
        assert deliveries.count_pending(session) == (0, 0)
    city.let_morning_come()
    assert len(city.delivered()) == 3
    assert [event_of(mail) for mail in city.server.received[1:]] == ["case.lapsed", "case.reopened"]


def test_mail_delayed_into_the_night_waits_for_the_morning(city: NightHarness, wang: str) -> None:
    city.notify(wang, "case.submitted")
    city.run("UPDATE messages SET at = at - interval '2 hours'")
    city.send(city.process(city.night))
    assert city.delivered() == []
    city.let_morning_come()
    assert len(city.delivered()) == 1


def test_a_request_without_an_address_fails_at_once_and_one_with_an_address_waits(city, wang):
    for person in ("nobody", wang):
        city.notify(person, "reminder.answer-due")
    city.send(city.process(city.night))
    assert sorted(row.last_error for row in city.rows().values()) == ["night", "no-address"]
