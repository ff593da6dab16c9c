"""A clerk's look at an officer's answer is limited, counted and notified like a look at a record."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.errors import NotPermitted, TooManyAttempts
from services.cases.catalogue.links.model import Links, ResultLink
from services.cases.documents import counter_lookups
from services.cases.documents.applicant_identity.closed_accounts import mark_closed
from services.cases.documents.records import registers
from tests.support.cases.driver import CLERK
from tests.support.cases.result_drafts import Office, service

SECRET = "累计缴费186个月"
ITEMS = [service("proof", Links(results={"proof": ResultLink((("", "answers"),))}), generated=True)]
DOORS = (("get_result",), ("download_result", "zh-Hans"), ("download_result_file",), ("download_sealed_result",))


@pytest.fixture
def office(cases_database):
    office = Office(cases_database, ITEMS)
    office.clerk = replace(CLERK, subject=str(uuid.uuid4()), client="hall", channel="hall", hall="east")
    yield office
    office.sql("DELETE FROM registries WHERE name = 'closed'")
    office.sql("DELETE FROM clerk_enquiries")


def answer(office):
    number = office.apply("proof")
    assert office.approve(number, granted_line=SECRET, concerns_nobody=True) == {}
    return number


def visit(office):
    return replace(office.citizen, client="hall", channel="hall", act=office.clerk.subject, checks=("id-number",))


def count_lookups(office):
    return sum(office.sql("SELECT enquiries FROM clerk_enquiries WHERE clerk = :clerk", clerk=office.clerk.subject))


def count_notices(office):
    found = "SELECT id FROM outbox WHERE body ~ 'record.read-at-counter' AND body ~ :who"
    return len(office.sql(found, who=office.citizen.subject))


def close_counters(office):
    owner = office.officer.department
    connection = registers.Connection("closed", owner, "https://records.example", "onehall", ["social-insurance"])
    office.do(lambda tx: registers.connect(tx.session, connection, [owner], plain=False, now=tx.now))


def test_a_clerks_reading_is_counted_once_and_notified(office):
    number = answer(office)
    office.call("get_result", number, actor=office.citizen)
    assert SECRET not in str(office.call("get_case_file", number, actor=visit(office)))
    assert (count_lookups(office), count_notices(office)) == (0, 0)
    assert SECRET in str(office.call("download_result", number, "zh-Hans", actor=visit(office)))
    assert SECRET in str(office.call("get_result", number, actor=visit(office)))
    assert (count_lookups(office), count_notices(office)) == (1, 1)


def test_the_daily_limit_closes_every_door(office, monkeypatch):
    monkeypatch.setattr(counter_lookups, "CLERK_DAILY_LIMIT", 0)
    number = answer(office)
    for method, *arguments in DOORS:
        with pytest.raises(TooManyAttempts):
            office.call(method, number, *arguments, actor=visit(office))


def test_without_lookups_a_counter_only_hands_out_what_cannot_be_read_online(office):
    close_counters(office)
    readable = answer(office)
    for method, *arguments in DOORS:
        with pytest.raises(NotPermitted, match="answer-withheld"):
            office.call(method, readable, *arguments, actor=visit(office))
    assert office.call("get_case_file", readable, actor=visit(office))["result"]["withheld"] == "counter-off"

    office.citizen = replace(office.citizen, acr=2)
    waiting = answer(office)
    result = office.call("get_result", waiting, actor=visit(office))["result"]
    office.call("note_result_download", waiting, "zh-Hans", "0" * 64, result, actor=visit(office))
    assert office.call("get_result", waiting, actor=visit(office))["delivered_by"] == "counter"
    assert (count_lookups(office), count_notices(office)) == (1, 1)
    office.now += timedelta(hours=1)
    with pytest.raises(NotPermitted):
        office.call("get_result", waiting, actor=visit(office))


def test_a_clerk_hands_out_the_answer_of_a_closed_account_once(office):
    # A case number at the counter leads to the staff's page, which is on the web.
    office.clerk = replace(office.clerk, client="web", channel="web", hall=None)
    answered, pending = answer(office), office.apply("proof")
    with pytest.raises(NotPermitted):
        office.call("get_result", answered, actor=office.clerk)
    with office.database.transaction() as session:
        # imported and very old cases have no such record
        session.execute(text("DELETE FROM case_filers WHERE number = :number"), {"number": answered})
    office.do(lambda tx: mark_closed(tx, office.citizen.subject))
    assert office.approve(pending, granted_line=SECRET, concerns_nobody=True) == {}
    for number in (answered, pending):
        assert SECRET not in str(office.call("get_case_file", number, actor=office.clerk))
        result = office.call("get_result", number, actor=office.clerk)
        assert (SECRET in str(result), result["may_concern_another"]) == (True, True)
    assert (count_lookups(office), count_notices(office)) == (2, 0)
    office.act(answered, "deliver", office.clerk, way="counter")
    office.now += timedelta(hours=1)
    with pytest.raises(NotPermitted):
        office.call("get_result", answered, actor=office.clerk)
