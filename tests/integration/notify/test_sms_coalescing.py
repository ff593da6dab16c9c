"""One press by an officer sends one text message, the most important one. The inbox and the emails keep everything."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing

import pytest
from sqlalchemy import text

from chassis.db.database import Database
from services.notify.sender import sms_coalescing
from tests.support.notify.recipients import Town


@pytest.fixture
def town(notify_database: Database, monkeypatch: pytest.MonkeyPatch) -> Iterator[Town]:
    monkeypatch.setattr(sms_coalescing, "HOLD_SECONDS", 60)
    with closing(Town(notify_database)) as town:
        town.request = "one-press"
        yield town


def approve(town: Town, person: str, *events: str, number: str = "") -> str:
    for event in events:
        number = town.notify(person, event, number, "closed", "approved")
    return number


@pytest.mark.parametrize(
    ("events", "sent"),
    [
        (("case.accepted", "case.approved"), "case.approved"),
        (("case.approved", "collection.announced"), "case.approved"),
        (("case.resumed", "collection.announced"), "collection.announced"),
        (("case.resumed", "case.transferred"), "case.resumed"),
        (("case.accepted",), "case.accepted"),
    ],
)
def test_somebody_with_only_a_phone_gets_the_most_important_message(town: Town, events, sent: str) -> None:
    person = town.settle_in("wang", email="")
    approve(town, person, *events)
    town.pass_hours(1)
    assert town.received_by(person) == [("sms", sent)]
    assert town.waiting_letters() == []
    with town.database.transaction() as session:
        inbox = session.execute(text("SELECT event FROM messages WHERE recipient = :person"), {"person": person})
        assert set(inbox.scalars()) == set(events)


def test_one_invitation_to_rate_follows_the_decisions(town: Town, monkeypatch) -> None:
    monkeypatch.setattr(sms_coalescing, "INVITATION_SECONDS", 600)
    person = town.settle_in("wang", email="")
    for _ in range(2):
        approve(town, person, "case.approved", "rating.invited")
    town.deliver()
    assert town.received_by(person) == [("sms", "case.approved")] * 2
    town.pass_hours(1)
    assert town.received_by(person)[2:] == [("sms", "rating.invited")]


def test_a_decision_does_not_wait_for_an_invitation_that_arrived_first(town: Town, monkeypatch) -> None:
    monkeypatch.setattr(sms_coalescing, "INVITATION_SECONDS", 600)
    person = town.settle_in("wang", email="")
    approve(town, person, "rating.invited", "case.approved")
    town.deliver()
    assert town.received_by(person) == [("sms", "case.approved")]
    town.pass_hours(1)
    assert town.received_by(person)[1:] == [("sms", "rating.invited")]


def test_emails_are_not_coalesced(town: Town) -> None:
    person = town.settle_in("wang")
    town.choose(person, topics={"action": ["inbox", "mail", "sms"], "progress": ["inbox", "mail", "sms"]})
    approve(town, person, "case.accepted", "case.approved")
    town.pass_hours(1)
    expected = [("mail", "case.accepted"), ("mail", "case.approved"), ("sms", "case.approved")]
    assert sorted(town.received_by(person)) == expected


def test_another_press_and_a_later_timer_send_their_own_messages(town: Town) -> None:
    person = town.settle_in("wang", email="")
    number = approve(town, person, "case.accepted")
    town.request = "another-press"
    approve(town, person, "case.approved", number=number)
    town.pass_hours(1)
    approve(town, person, "case.delivered", number=number)
    town.pass_hours(1)
    assert [event for _, event in town.received_by(person)] == ["case.accepted", "case.approved", "case.delivered"]
