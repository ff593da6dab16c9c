"""Notifications about bookings and calls, and that nothing is sent once it is untrue."""

import asyncio
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import permutations
from types import SimpleNamespace

import pytest
from sqlalchemy import text

from chassis.db.job_scheduler import Due
from services.notify import deliveries, queries, ticket_notices
from services.notify.channels.approved_sms_templates import approved_for
from services.notify.contact_and_case_client import Contact
from services.notify.kinds.topics import DIGEST
from services.notify.sender import store
from services.notify.sender.content_lookup import Notifications, NotWanted
from services.notify.sender.delivery_attempt_types import Claim
from services.notify.sender.enrichment import enrich
from services.notify.sender.staleness import is_too_late
from tests.support.factories.tickets import ticket_changed
from tests.support.fakes.mail_delivery import Directory

TEN = "2999-12-28T10:00:00+08:00"


@pytest.fixture
def session(notify_database):
    with notify_database.transaction() as session:
        for table in ("deliveries", "messages", "bookings", "preferences"):
            session.execute(text(f"DELETE FROM {table}"))  # noqa: S608
        session.execute(text("INSERT INTO providers (name) VALUES ('push') ON CONFLICT DO NOTHING"))
        yield session


def notify(session, *arguments, **fields):
    ticket_notices.notify_of_ticket(session, ticket_changed(*arguments, **fields))


def still_true(session, channel="mail"):
    return [claim for claim in store.claim(session, {channel: 10}, 60) if not claim.is_over]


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


@pytest.mark.parametrize("change", ["moved", "cancelled", "hall-closed", "unavailable", "withdrawn"])
def test_the_old_time_is_not_sent_in_whatever_order_the_events_come(session, change):
    for ticket, events in enumerate(permutations([("booked", 2), ("tomorrow", 0), (change, 1, TEN)])):
        for event in events:
            notify(session, *event, ticket=str(ticket))
        assert [claim.event for claim in still_true(session)] == [f"ticket.{change}"]


def test_somebody_without_progress_messages_is_reminded_only_of_what_is_still_booked(session):
    no_progress = "INSERT INTO preferences (subject, channels, topics) VALUES ('wang', '{inbox,mail}', :topics)"
    session.execute(text(no_progress), {"topics": '{"progress": []}'})
    for ticket in ("kept", "moved"):
        notify(session, "booked", 2, ticket=ticket)
        notify(session, "tomorrow", 1, ticket=ticket)
    notify(session, "moved", 0, TEN, "moved")
    notify(session, "tomorrow", 0, "2020-01-01T09:00:00+08:00", "past")
    assert [claim.ticket["id"] for claim in still_true(session)] == ["kept"]


def test_a_digest_leaves_out_the_old_time(session):
    notify(session, "booked", 1)
    notify(session, "moved", 0, TEN)
    (digest,) = still_true(session, "push")
    listing = (
        "UPDATE deliveries SET listed_in = (SELECT event_id FROM deliveries WHERE id = :id) WHERE channel = 'mail'"
    )
    session.execute(text(listing), {"id": digest.id})
    (digest,) = enrich(session, [replace(digest, event=DIGEST)])
    assert [each.ticket["starts_at"] for each in digest.listed] == [TEN]


def test_the_inbox_and_the_next_channel_keep_time_and_hall(session):
    notify(session, "tomorrow")
    (message,) = queries.present_inbox(queries.list_inbox(session, "wang", None, 5), lambda _: {}, "")["items"]
    assert (message["number"], message["page"]) == (None, "/bookings")
    assert "east on 28 Dec 09:00" in message["body"]["en"]
    failing = (
        "UPDATE deliveries SET channel = 'sms', status = 'failed' WHERE channel = 'mail' RETURNING CAST(id AS text)"
    )
    deliveries.fall_back(session, session.execute(text(failing)).scalars().all())
    assert [claim.ticket["hall"] for claim in still_true(session)] == ["east"]


class Phones(Directory):
    def contacts(self, subjects):
        return {"wang": Contact("", "zh-Hans", "", phone="+8613800000000", wechat="openid")}


@pytest.mark.parametrize(
    ("change", "says"),
    [
        ("tomorrow", "预约提醒，12月28日 09:00"),
        ("hall-closed", "大厅关闭，已取消12月28日 09:00"),
        ("called", "请 A001 到 3 号窗口"),
    ],
)
def test_a_short_message_says_what_matters_first_and_has_no_case_number(session, change, says):
    notify(session, change)
    (claim,) = still_true(session, "push")
    wechat = asyncio.run(Notifications(Phones(), "").find(replace(claim, channel="wechat")))
    assert (says in wechat.text.subject[:20], wechat.values) == (True, ())


@pytest.mark.parametrize(("change", "has_template"), [("tomorrow", False), ("hall-closed", True)])
def test_a_text_message_names_the_time_or_needs_a_template_of_its_own(session, change, has_template):
    notify(session, change)
    (claim,) = still_true(session)
    sms = asyncio.run(Notifications(Phones(), "").find(replace(claim, channel="sms")))
    assert "12月28日 09:00" in sms.text.body
    settings = SimpleNamespace(sms_news_templates="zh-Hans=1")
    assert bool(approved_for(sms, settings, "tencent", "sms")) == has_template
    assert approved_for(replace(sms, approved={"tencent": "2"}), settings, "tencent", "sms").template == "2"


class Booked(Directory):
    agent = "son"

    def contacts(self, subjects):
        return {subject: Contact(f"{subject}@example.org", "en", "") for subject in subjects}

    def bookings(self, ids):
        documents = [{"name": {"en": "Photo"}, "status": "bring"}, {"name": {"en": "Deed"}, "status": "spared"}]
        facts = {"address": {"en": "1 East St"}, "code": "1234567890", "documents": documents, "other_times": [TEN]}
        return {"one": facts | {"account": "wang", "agent": self.agent}}


@pytest.mark.parametrize(
    ("change", "says", "omits"),
    [("booked", ["1 East St", "12345 67890", "- Photo"], "Deed"), ("unavailable", ["- 28 Dec 10:00"], "12345")],
)
def test_a_mail_has_what_the_visit_needs_or_other_times(session, change, says, omits):
    notify(session, change)
    (claim,) = still_true(session)
    body = asyncio.run(Notifications(Booked(), "").find(claim)).text.body
    assert [part for part in (*says, omits) if part in body] == says


def notify_with_agent(session, **fields):
    envelope = ticket_changed("booked")
    ticket_notices.notify_of_ticket(session, replace(envelope, data=replace(envelope.data, agent="son", **fields)))


def test_an_agent_is_notified_only_while_the_mandate_lasts(session):
    notify_with_agent(session)
    taking = text("DELETE FROM schedule WHERE name = :name RETURNING key, due_at, CAST(data AS jsonb)")
    due = Due(*session.execute(taking, {"name": ticket_notices.AGENT_NOTICE}).one())
    ended = Booked()
    ended.agent = None
    ticket_notices.notify_agent(session, due, ended)
    assert session.scalars(text("SELECT recipient FROM messages")).all() == ["wang"]
    guardian = Booked()
    guardian.contacts = lambda subjects: dict.fromkeys(subjects, Contact("son@example.org", "en", ""))
    ticket_notices.notify_agent(session, due, guardian)
    assert [claim.recipient for claim in still_true(session)] == ["wang"]
    ticket_notices.notify_agent(session, due, Booked())
    (claim,) = still_true(session)
    mail = asyncio.run(Notifications(Booked(), "").find(claim))
    assert (claim.recipient, "for somebody else" in mail.text.body) == ("son", True)
    with pytest.raises(NotWanted):
        asyncio.run(Notifications(ended, "").find(claim))


def test_of_a_companys_members_the_one_who_has_booked_gets_the_mail(session):
    joining = text("INSERT INTO company_members (company, account, items) VALUES ('company:booked', :account, '{}')")
    session.execute(joining, [{"account": "son"}, {"account": "colleague"}])
    notify_with_agent(session, account="company:booked")
    assert [claim.recipient for claim in still_true(session)] == ["son"]
