"""A company's notifications reach the members whose rights cover the service, and its letters reach the company."""

import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseSubmitted, CompanyChanged, CompanyMembersChanged
from services.notify import commands, deliveries, inbox_threads, queries, recipients, store
from services.notify.applicant_reached_reports import report_changes
from services.notify.domain import NOTIFICATION_CHANNELS
from services.notify.handlers.applicants import notify_applicant
from services.notify.sender.store import claim

COMPANY, REQUEST, NUMBER = "company:1", "case.correction-requested", "2026120100000001"


class Company:
    def __init__(self, database):
        self.database = database

    def do(self, command, *arguments):
        with self.database.transaction() as session:
            return command(session, *arguments)

    def sql(self, statement):
        return sorted(self.do(lambda session: session.execute(text(statement)).scalars().all()))

    def change(self, account, change="joined", role="handler", items="-", cause="-"):
        event = CompanyMembersChanged(COMPANY, account, change, role, items, cause)
        return self.handle(recipients.follow_members, event)

    def rename(self, name, version):
        self.handle(recipients.follow_name, CompanyChanged("-", COMPANY, version, "-", name, "-", "registered", "-"))

    def fail(self, channel):
        failed = self.sql(f"UPDATE deliveries SET status = 'failed' WHERE channel = '{channel}' RETURNING id::text")  # noqa: S608
        self.do(deliveries.fall_back, failed)

    def handle(self, handler, event):
        envelope = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "citizen", event)
        self.do(handler, envelope)
        return envelope

    def notify(self, event=REQUEST, number=NUMBER):
        now = datetime.now(UTC)
        notice = store.Notice(str(uuid.uuid4()), event, COMPANY, now, number, "food", None, now.date() + timedelta(9))
        self.do(recipients.add_notification, notice, NOTIFICATION_CHANNELS)

    def inboxes(self):
        return [each for each in self.sql("SELECT recipient FROM messages") if each != COMPANY]

    def list_events(self, account):
        return sorted(message.event for message in self.do(store.list_messages, account, None, 9))

    def mails(self):
        return self.sql("SELECT recipient FROM deliveries WHERE channel = 'mail'")


@pytest.fixture
def company(notify_database):
    with notify_database.transaction() as session:
        session.execute(text("DELETE FROM messages; DELETE FROM deliveries; DELETE FROM company_members"))
        session.execute(text("DELETE FROM news_channels; DELETE FROM company_names; DELETE FROM bundle_parts"))
    return Company(notify_database)


def test_members_are_notified_of_their_services_until_they_leave(company):
    for account, items in (("a", "-"), ("b", "food road"), ("c", "road")):
        company.change(account, items=items)
    company.notify("case.accepted")
    assert (company.inboxes(), company.mails()) == (["a", "b"], [])
    company.notify()
    assert company.mails() == ["a", "b"]
    company.change("a", "left")
    company.notify()
    assert company.mails() == ["b", "b"]


@pytest.mark.parametrize("event", ["rectification.answered", "rectification.closed"])
def test_members_get_the_answer_to_their_rating_by_email(company, event):
    company.change("a")
    company.change("b", items="road")
    company.notify(event)
    assert company.mails() == ["a"]


@pytest.mark.parametrize(
    ("cause", "kept"),
    [("removed", ["company.member-removed"]), ("replaced", ["company.representative-replaced"]), ("-", [])],
)
def test_whoever_leaves_loses_the_companys_notifications(company, cause, kept):
    company.change("leaves")
    company.change("stays")
    company.notify()
    company.change("leaves", "left", cause=cause)
    assert company.list_events("leaves") == kept
    assert company.list_events("stays") == [REQUEST]


@pytest.mark.parametrize(("items", "kept"), [("road", []), ("food road", [REQUEST]), ("-", [REQUEST])])
def test_a_member_with_other_rights_keeps_only_what_these_cover(company, items, kept):
    company.change("a")
    company.change("b")
    company.notify()
    company.change("a", "left", cause="rejoins")
    company.change("a", items=items, cause="changed")
    expected = [*kept, "company.rights-changed"]
    assert company.list_events("a") == expected
    assert company.sql("SELECT event FROM deliveries WHERE recipient = 'a' AND channel = 'mail'") == expected


@pytest.mark.parametrize(("event", "page"), [("draft.expiring", "/cases"), ("reminder.apply-now", "/items/food/apply")])
def test_a_link_without_a_case_names_the_company(company, event, page):
    company.change("a")
    company.notify(event, number=None)
    (message,) = queries.present_inbox(company.do(queries.list_inbox, "a", None, 9), lambda _: {}, "")["items"]
    (thread,) = inbox_threads.present_threads(company.do(inbox_threads.open_inbox, "a", None, 9), lambda _: {}, "")[
        "items"
    ]
    assert message["page"] == thread["messages"][0]["page"] == f"{page}?for-company={COMPANY}"


def test_a_notification_waits_for_the_first_member(company):
    company.notify()
    company.change("a")
    assert company.inboxes() == ["a"]


def test_each_member_hears_once_of_a_new_representative(company):
    company.change("a")
    company.do(recipients.follow_members, company.change("b", role="representative"))
    assert company.inboxes() == company.mails() == ["a", "b"]


def test_an_invited_person_only_gets_the_invitation(company):
    company.change("a", "invited")
    company.notify()
    assert company.sql("SELECT event FROM messages WHERE recipient = 'a'") == ["company.invited"]


def test_one_letter_goes_to_the_company_if_mails_fail(company):
    company.sql("INSERT INTO news_channels VALUES ('letter') RETURNING channel")
    company.change("a")
    company.change("b")
    company.notify()
    company.do(deliveries.fall_back, company.sql("UPDATE deliveries SET status = 'failed' RETURNING CAST(id AS text)"))
    assert company.sql("SELECT recipient FROM deliveries WHERE channel = 'letter'") == [COMPANY]


def test_a_company_is_reached_if_one_member_is(company):
    company.change("a")
    company.change("b")
    company.notify()
    company.sql("UPDATE deliveries SET status = 'failed' RETURNING id")
    reports = []
    report_changes(company.database, reports.append)
    company.do(inbox_threads.mark_all_read, "a")
    report_changes(company.database, reports.append)
    assert reports == [{NUMBER: "unreached"}, {NUMBER: "reached"}]


def test_a_leaver_who_reads_a_request_does_not_make_the_company_reached(company):
    company.change("a")
    company.notify()
    company.fail("mail")
    company.change("a", "left")
    company.do(inbox_threads.mark_all_read, "a")
    reports = []
    report_changes(company.database, reports.append)
    assert reports == [{NUMBER: "unreached"}]


def test_a_failed_letter_falls_back_to_the_members_who_wanted_only_letters(company):
    company.sql("INSERT INTO news_channels VALUES ('letter') RETURNING channel")
    for account in ("stays", "leaves"):
        company.change(account)
        chosen = {"locale": "en", "channels": ["inbox", "mail"], "topics": {"action": ["inbox", "letter"]}}
        company.do(commands.set_preferences, Actor(account, "web"), chosen)
    company.notify()
    company.change("leaves", "left")
    assert company.mails() == []
    company.fail("letter")
    assert company.mails() == ["stays"]


def test_the_handler_of_a_bundle_hears_of_its_parts_and_not_of_the_service_alone(company):
    company.change("a", items="shop")
    for number, joint, bundle in (("first", "9", "shop"), ("later", "9", "-"), ("alone", "-", "-")):
        company.handle(notify_applicant, CaseSubmitted(number, "food", "-", "-", "-", COMPANY, joint, bundle))
        company.notify(number=number)
    assert company.sql("SELECT number FROM deliveries WHERE recipient = 'a' AND channel = 'mail'") == ["first", "later"]


@pytest.mark.parametrize(
    ("cause", "subject"),
    [("removed", "You can no longer act for this company"), ("replaced", "You are no longer the legal representative")],
)
def test_who_is_put_out_is_notified_with_the_present_name_of_the_company(company, cause, subject):
    company.rename("Bamboo Ltd", 2)
    company.rename("Former Ltd", 1)
    company.change("a")
    company.change("a", "left", cause=cause)
    (message,) = queries.present_inbox(company.do(queries.list_inbox, "a", None, 9), dict, "")["items"]
    (thread,) = inbox_threads.present_threads(company.do(inbox_threads.open_inbox, "a", None, 9), dict, "")["items"]
    assert message["subject"]["en"] == thread["messages"][0]["title"]["en"] == f"Bamboo Ltd · {subject}"
    assert [mail.company_name for mail in company.do(claim, {"mail": 9}, 60)] == ["Bamboo Ltd"]
