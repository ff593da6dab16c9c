"""Who sees an external case, and what becomes of it with its person's account."""

import json
import uuid
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import ExternalCaseRemoved, NotFound, NotPermitted, SignInTooOld
from onehall.contracts.events import AccountsJoined, RectificationAppealed, RectificationOpened
from services.cases import account_erasure, account_merge
from services.cases.casework.rectification_event_handler import handle_rectification
from services.cases.lists.my_cases.queries import get_overview, list_by_state
from tests.support.cases.driver import CLERK, NOW, OFFICER, SUPERVISOR
from tests.support.cases.external_cases import ITEM, SITE, SiteDriver
from tests.support.checks.sql_counter import counting

TAX_OFFICER = replace(OFFICER, department="tax")
AT_COUNTER = {"act": "carol", "client": "hall", "channel": "hall"}
URL = "https://tax.example/cases/81"
COPY = """
    INSERT INTO external_cases
    SELECT copy.* FROM external_cases AS e, generate_series(1, 7000) AS n, jsonb_populate_record(e, jsonb_build_object(
        'number', e.number || n, 'key', e.number || n, 'status', 'accepted',
        'applicant', CASE WHEN n % 7 = 0 THEN e.applicant ELSE md5(CAST(n % 1001 AS text)) END
    )) AS copy
    WHERE e.number = :number
"""
"""A thousand accepted copies for the applicant, and a few for each of many other people."""
ROWS_READ = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'external_cases'"


@pytest.fixture
def site(cases_database):
    return SiteDriver(cases_database)


@pytest.fixture
def number(site):
    return site.report()["number"]


def rectify(site, number, event_class, **facts):
    event = event_class("k7mn-p3xq-9rtw", number, ITEM, "tax", "511602", site.citizen.subject, **facts)
    site.do(handle_rectification, Envelope(str(uuid.uuid4()), 1, NOW, "web", "officer", event))


def list_viewers(site, number):
    bodies = site.sql("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' ORDER BY id")
    accesses = [json.loads(body)["data"] for body in bodies]
    return [(access["viewer"], access["role"]) for access in accesses if access["number"] == number]


@pytest.mark.parametrize(
    ("fields", "url", "viewers"),
    [
        ({}, URL, []),
        ({"client": "app-pages", "channel": "app"}, URL, []),
        ({"client": "kiosk", "channel": "kiosk"}, None, []),
        ({"is_silent": True}, None, []),
        ({"client": "other-app"}, None, [("other-app", "client")]),
        ({"act": "guardian"}, None, [("guardian", "agent")]),
        ({"act": "agent", "mandate": Mandate(item=ITEM)}, None, [("agent", "agent")]),
        (AT_COUNTER, None, [("carol", "clerk")]),
    ],
    ids=["web", "app", "kiosk", "wechat", "client", "guardian", "agent", "counter"],
)
def test_only_the_applicant_gets_the_url_and_other_readers_are_logged(site, number, fields, url, viewers):
    assert site.read(number, site.acting(**fields))["url"] == url
    assert site.list_numbers(site.acting(**fields)) == [number]
    assert list_viewers(site, number) == viewers


def test_a_mandate_shows_only_what_it_covers(site, number):
    refund = site.report_new(item="tax-refund")
    for mandate in (Mandate(item="tax-refund"), Mandate(case=refund)):
        agent = site.acting(act="agent", mandate=mandate)
        assert site.list_numbers(agent) == [refund]
        assert [row["number"] for row in site.call("list_by_state", actor=agent)["external"]["items"]] == [refund]
        with pytest.raises(NotFound):
            site.read(number, agent)


@pytest.mark.parametrize("reader", [Actor("stranger", "web"), CLERK, TAX_OFFICER, SITE], ids=lambda one: one.subject)
def test_the_case_does_not_exist_for_others(site, number, reader):
    for entrypoint in ("get_external_case", "remove_external_case"):
        with pytest.raises(NotFound):
            site.call(entrypoint, number, actor=reader)
    assert list_viewers(site, number) == []


def test_a_rectification_opens_the_case_to_the_departments_officers(site, number):
    rectify(site, number, RectificationOpened)
    case = site.read(number, TAX_OFFICER)
    assert (case["url"], case["is_applicant"], case["can_remove"]) == (None, False, False)
    assert list_viewers(site, number) == [(TAX_OFFICER.subject, "officer")]
    guardian = replace(TAX_OFFICER, represents=(site.citizen.subject,))
    for reader in (OFFICER, CLERK, SITE, guardian):
        with pytest.raises(NotFound):
            site.read(number, reader)


def test_a_review_opens_the_case_to_the_reviewing_supervisors(site, number):
    rectify(site, number, RectificationOpened)
    with pytest.raises(NotFound):
        site.read(number, SUPERVISOR)
    rectify(site, number, RectificationAppealed, reviewer=SUPERVISOR.department)
    assert site.read(number, SUPERVISOR)["url"] is None
    for reader in (OFFICER, replace(SUPERVISOR, department="health")):
        with pytest.raises(NotFound):
            site.read(number, reader)


def test_the_applicant_removes_a_wrong_case_for_good(site, number):
    for fields in ({"act": "guardian"}, AT_COUNTER, {"client": "other-app"}):
        with pytest.raises(NotPermitted):
            site.call("remove_external_case", number, actor=site.acting(**fields))
    with pytest.raises(SignInTooOld):
        site.call("remove_external_case", number, actor=site.acting(is_silent=True))
    site.call("remove_external_case", number)
    with pytest.raises(ExternalCaseRemoved):
        site.report(2)
    assert (site.list_numbers(), site.list_event_types(number)) == ([], ["changed", "deleted"])


def test_lists_begin_with_the_last_changed_and_reach_every_case(site):
    assert "external" not in site.call("list_by_state")
    numbers = [site.report_new(at=NOW - timedelta(days=count // 2)) for count in range(11, -1, -1)][::-1]
    first = site.call("list_by_state")["external"]
    assert ([row["number"] for row in first["items"]], first["has_more"]) == (numbers[:3], True)
    for entrypoint in ("list_external_cases", "list_own_external_cases"):
        one = site.call(entrypoint, None, 7)
        two = site.call(entrypoint, one["next"], 7)
        assert ([row["number"] for row in one["items"] + two["items"]], two["next"]) == (numbers, None)
    assert site.call("list_external_cases", None, 3)["items"] == first["items"]


@pytest.mark.parametrize(
    "call", [("list_by_state",), ("list_external_cases", None, None), ("list_own_external_cases", None, None)], ids=str
)
def test_external_cases_add_no_statement_to_a_list(site, call):
    counts = []
    for _ in range(3):
        site.call(*call)
        with counting(site.database) as statements:
            site.call(*call)
        counts.append(len(statements))
        site.report_new()
    assert len(set(counts)) == 1


def read_among_a_thousand(site, number, query):
    """Return the query's result, and how many external cases the database has read for it."""
    site.sql(COPY, number=number)
    site.sql("ANALYZE external_cases")
    with site.transaction() as tx:
        # A write begins the transaction, within which the counters are not reset.
        tx.session.execute(text("DELETE FROM removed_external_cases WHERE false"))
        before = tx.session.execute(text(ROWS_READ)).scalar_one()
        result = query(tx)
        rows_read = tx.session.execute(text(ROWS_READ)).scalar_one() - before
    site.sql("DELETE FROM external_cases WHERE number LIKE :number || '%'", number=number)
    return result, rows_read


def test_my_applications_reads_one_page_of_a_thousand_cases(site, number):
    by_state, rows_read = read_among_a_thousand(site, number, list_by_state)
    assert (len(by_state["external"]["items"]), by_state["external"]["has_more"]) == (3, True)
    assert 3 < rows_read < 10


def test_the_home_page_reads_only_the_awaited_one_of_a_thousand_cases(site, number):
    site.report(2, "submitted", "correction_requested")
    overview, rows_read = read_among_a_thousand(site, number, partial(get_overview, age=None))
    assert [row["number"] for row in overview["external"]["items"]] == [number]
    assert 0 < rows_read < 10


def test_the_export_is_only_for_the_person(site, number):
    assert site.call("list_own_external_cases", None, None)["items"] == [site.read(number)]
    with pytest.raises(NotPermitted):
        site.call("list_own_external_cases", None, None, actor=site.acting(act="guardian"))


def test_the_database_shows_neither_url_nor_reference_nor_subject(site, number):
    [row] = site.sql("SELECT CAST(e AS text) FROM external_cases e WHERE number = :number", number=number)
    for secret in (URL, site.reference, site.sub):
        assert secret not in row
        assert secret.encode().hex() not in row


def test_a_case_whose_key_is_lost_keeps_its_steps_until_the_site_reports_again(site, number):
    site.sql("UPDATE external_cases SET content = sha512(content) WHERE number = :number", number=number)
    case = site.read(number)
    assert (case["status"], case["url"], case["reference"]) == ("submitted", None, None)
    site.report(2)
    assert site.read(number)["url"] == URL


def test_after_a_merge_the_site_updates_the_case_with_either_subject(site, number):
    kept = SiteDriver(site.database).given(reference=site.reference)
    joined = AccountsJoined(notice=str(uuid.uuid4()), former=site.citizen.subject, account=kept.citizen.subject)
    with site.transaction() as tx:
        account_merge.merge_accounts(tx.session, Envelope(str(uuid.uuid4()), 1, NOW, "web", "operator", joined))
    site.given(has_consented=False).report(2, "submitted", "accepted")
    kept.report(3, "submitted", "accepted", "approved")
    assert (site.list_numbers(), kept.list_numbers()) == ([], [number])
    assert {event["data"]["applicant"] for event in site.list_events(number)[1:]} == {kept.citizen.subject}
    moves = site.sql("SELECT body FROM outbox WHERE routing_key LIKE 'applicant.joined.%'")
    assert number in [json.loads(body)["data"]["number"] for body in moves]


def test_a_closed_account_looks_like_a_removed_case_to_the_site(site, number):
    for _ in range(2):
        site.do(lambda tx: account_erasure.erase_account(tx.session, site.citizen.subject))
    assert site.list_numbers() == []
    with pytest.raises(ExternalCaseRemoved):
        site.given(has_consented=False).report(2)
