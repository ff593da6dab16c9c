"""A call to the counter goes by push only and expires. A reminder of a booking does not."""

import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from contracts.envelope import Envelope
from contracts.events import TicketChanged
from services.notify import commands
from services.notify.sender.delivery_attempt_types import Claim
from services.notify.sender.staleness import is_too_late


@pytest.fixture
def session(notify_database):
    with notify_database.transaction() as session:
        session.execute(
            text("DELETE FROM deliveries; INSERT INTO providers (name) VALUES ('push') ON CONFLICT DO NOTHING")
        )
        yield session


def notify(session, change, minutes_ago=0):
    event = TicketChanged(str(uuid.uuid4()), "wang", "elderly-card", change, "A001", "3")
    at = datetime.now(UTC) - timedelta(minutes=minutes_ago)
    commands.notify_of_ticket(session, Envelope(str(uuid.uuid4()), 1, at, "hall", "clerk", event))


def sent_after(session, minutes):
    now = datetime.now(UTC) + timedelta(minutes=minutes)
    rows = session.execute(text("SELECT id, event, recipient, channel, number, item, 0, created_at FROM deliveries"))
    return sorted((row.event, row.channel) for row in rows if not is_too_late(Claim(*row, now, None), now))


def test_after_ten_minutes_without_a_sender_only_the_reminder_is_sent(session):
    for change in ("tomorrow", "near", "near", "called"):
        notify(session, change)
    reminders = [("ticket.tomorrow", "mail"), ("ticket.tomorrow", "push")]
    assert sent_after(session, 0) == [("ticket.called", "push"), ("ticket.near", "push"), *reminders]
    assert sent_after(session, 10) == reminders


def test_the_time_in_the_broker_counts(session):
    notify(session, "near", minutes_ago=6)
    notify(session, "called", minutes_ago=3)
    assert (sent_after(session, 0), sent_after(session, 3)) == ([("ticket.called", "push")], [])
