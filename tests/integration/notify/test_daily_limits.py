"""Notifications leave a part of a provider's daily limits for one-time codes."""

from __future__ import annotations

import uuid
from datetime import timedelta

import pytest
from sqlalchemy import select

from chassis.domain.working_days import LOCAL
from chassis.util import clock
from services.identity.demo import PARTICULARS
from services.notify import store
from services.notify.channels.base import Message, Refused, Unavailable
from services.notify.rendering import CODE, Text
from services.notify.sender import store as sender_store
from services.notify.sender.content_lookup import Codes, Notifications
from services.notify.sender.daily_limits import DailyLimit
from tests.support.fakes.mail_delivery import Office


class Recorder:
    max_concurrent, per_minute, sends_notifications = 16, None, True

    def __init__(self, name):
        self.name, self.sent, self.is_refusing = name, [], False
        self.is_down = False

    async def send(self, message):
        if self.is_down:
            raise Unavailable("timeout")
        if self.is_refusing:
            raise Refused("blacklist")
        self.sent.append(message.template)

    async def close(self):
        pass


class Texts:
    def __init__(self, like):
        self.retry_policy, self.is_urgent = like.retry_policy, like.is_urgent

    async def find(self, claim):
        return Message(claim.id, claim.recipient, "en", Text("", ""), claim.created_at, claim.event)

    async def sent(self, claim):
        pass


class Post(Office):
    def start(self, limit, *providers, **options):
        contents = {"": Texts(Notifications), CODE: Texts(Codes)}
        self.replicas = [
            self.sender({"sms": providers}, contents, daily_limits={"first": limit}, **options) for _ in range(2)
        ]

    def add(self, event, count, recipient=None, **columns):
        channel = "code-sms" if event == CODE else "sms"
        ids = [str(uuid.uuid4()) for _ in range(count)]
        rows = [
            {"id": id_, "event_id": id_, "event": event, "recipient": recipient or id_, "channel": channel} | columns
            for id_ in ids
        ]
        with self.database.transaction() as session:
            session.execute(store.deliveries.insert(), rows)
        self.send(*self.replicas)

    def list_waiting(self):
        with self.database.transaction() as session:
            return session.execute(select(store.deliveries).where(store.deliveries.c.status == "pending")).all()


@pytest.fixture
def post(notify_database):
    office = Post(notify_database)
    yield office
    office.close()


def test_offers_leave_room_for_cases_and_both_for_codes(post):
    provider = Recorder("first")
    post.start(DailyLimit(total=20), provider)
    post.add("offer.made", 30)
    post.add("case.approved", 10)
    post.add(CODE, 7)
    assert provider.sent == ["offer.made"] * 10 + ["case.approved"] * 6 + [CODE] * 7


def test_held_messages_go_on_the_next_day_and_are_not_late(post):
    provider = Recorder("first")
    post.start(DailyLimit(total=10), provider)
    post.add("offer.made", 8)
    tomorrow = clock.now().astimezone(LOCAL).date() + timedelta(days=1)
    waiting = {(row.next_attempt_at.astimezone(LOCAL).date(), row.attempts) for row in post.list_waiting()}
    assert waiting == {(tomorrow, 0)}
    post.run("UPDATE deliveries SET created_at = now() - interval '5 hours'")
    with post.database.transaction() as session:
        assert sender_store.count_pending(session) == (3, 0)

    post.run("UPDATE providers SET counted_on = counted_on - 1")
    post.make_due()
    post.send(*post.replicas)
    assert len(provider.sent) == 8


def test_a_made_up_number_gets_nothing_from_a_real_provider_and_uses_none_of_its_limit(post):
    real, fake = Recorder("first"), Recorder("second")
    phone = PARTICULARS["citizen"].phone
    for providers in ([real], [real, fake]):
        post.start(DailyLimit(total=4), *providers, demo_numbers={"first": [phone]})
        post.add("case.approved", 1, phone)
        post.add(CODE, 1, phone)
    post.add("offer.made", 2)
    assert (real.sent, fake.sent) == (["offer.made"] * 2, ["case.approved", CODE])
    assert post.list_waiting() == []


def test_next_provider_takes_what_is_over_the_limit(post):
    first, second = Recorder("first"), Recorder("second")
    post.start(DailyLimit(total=10), first, second)
    post.add("offer.made", 8)
    assert (len(first.sent), len(second.sent)) == (5, 3)

    second.is_refusing = True
    post.add("offer.made", 1)
    assert len(post.list_waiting()) == 1, "the first provider may take it tomorrow"


def test_refused_messages_do_not_count(post):
    provider = Recorder("first")
    post.start(DailyLimit(total=10), provider)
    provider.is_refusing = True
    post.add("offer.made", 5)
    provider.is_refusing = False
    post.add("offer.made", 5)
    assert len(provider.sent) == 5


def test_notifications_to_one_person_leave_room_for_their_codes(post):
    provider = Recorder("first")
    post.start(DailyLimit(per_number=6), provider)
    for _ in range(4):
        post.add("case.approved", 1, "busy")
    post.add("case.refused", 1, "other")
    post.add(CODE, 1, "busy")
    assert provider.sent == ["case.approved"] * 3 + ["case.refused", CODE]


def test_notifications_that_are_due_together_leave_room_for_codes_too(post):
    provider = Recorder("first")
    post.start(DailyLimit(per_number=6), provider)
    post.replicas.pop()
    post.add("case.approved", 8, "busy")
    assert (len(provider.sent), len(post.list_waiting())) == (3, 5)


def test_a_short_outage_of_the_provider_with_room_does_not_cost_a_day(post):
    full, other = Recorder("first"), Recorder("second")
    post.start(DailyLimit(total=10), full, other)
    post.add("offer.made", 5)
    other.is_down = True
    post.add("offer.made", 1)
    other.is_down = False
    post.pass_minutes(1)
    post.send(*post.replicas)
    assert other.sent == ["offer.made"]


def test_a_closed_hall_is_announced_when_other_notifications_wait(post):
    provider = Recorder("first")
    post.start(DailyLimit(total=10), provider)
    post.add("case.approved", 9)
    post.add("ticket.hall-closed", 1)
    assert provider.sent == ["case.approved"] * 8 + ["ticket.hall-closed"]


def test_a_message_behind_a_held_one_of_its_case_is_not_late(post):
    post.start(DailyLimit(per_number=2), Recorder("first"))
    post.add("case.approved", 3, "busy", number="1")
    post.run("UPDATE deliveries SET created_at = created_at - interval '5 hours'")
    with post.database.transaction() as session:
        assert sender_store.count_pending(session) == (2, 0)
