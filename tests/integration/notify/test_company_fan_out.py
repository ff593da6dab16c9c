"""A company's notifications reach the members whose rights cover the service, and its letters reach the company."""

import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CompanyMembersChanged
from services.notify import company_fan_out, deliveries, inbox_threads, store
from services.notify.applicant_reached_reports import report_changes
from services.notify.domain import NOTIFICATION_CHANNELS

COMPANY, REQUEST, NUMBER = "company:1", "case.correction-requested", "2026120100000001"


class Company:
    def __init__(self, database):
        self.database = database

    def do(self, command, *arguments):
        with self.database.transaction() as session:
            return command(session, *arguments)

    def sql(self, statement):
        return sorted(self.do(lambda session: session.execute(text(statement)).scalars().all()))

    def change(self, account, change="joined", role="handler", items="-"):
        event = CompanyMembersChanged(COMPANY, account, change, role, items)
        envelope = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "citizen", event)
        self.do(company_fan_out.follow_members, envelope)
        return envelope

    def notify(self, event=REQUEST):
        now = datetime.now(UTC)
        notice = store.Notice(str(uuid.uuid4()), event, COMPANY, now, NUMBER, "food", None, now.date() + timedelta(9))
        self.do(company_fan_out.add_notification, notice, NOTIFICATION_CHANNELS)

    def inboxes(self):
        return [each for each in self.sql("SELECT recipient FROM messages") if each != COMPANY]

    def mails(self):
        return self.sql("SELECT recipient FROM deliveries WHERE channel = 'mail'")


@pytest.fixture
def company(notify_database):
    with notify_database.transaction() as session:
        session.execute(text("DELETE FROM messages; DELETE FROM deliveries; DELETE FROM company_members"))
    return Company(notify_database)


def test_members_are_notified_of_their_services_until_they_leave(company):
    for account, items in (("a", "-"), ("b", "food road"), ("c", "road")):
        company.change(account, items=items)
    company.notify("case.accepted")
    assert (company.inboxes(), company.mails()) == (["a", "b"], [])
    company.notify()
    assert company.mails() == ["a", "b"]
    assert company.do(company_fan_out.count_waiting, "b") == {COMPANY: 1}
    company.change("a", "left")
    company.notify()
    assert company.mails() == ["b", "b"]


def test_a_notification_waits_for_the_first_member(company):
    company.notify()
    company.change("a")
    assert company.inboxes() == ["a"]


def test_each_member_hears_once_of_a_new_representative(company):
    company.change("a")
    company.do(company_fan_out.follow_members, company.change("b", role="representative"))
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
