"""A site reports its cases: in any order, repeatedly, and only for its own services and people who have consented."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from itertools import permutations
from threading import Barrier

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    OTHER_SITE,
    ConsentNeeded,
    ExternalCaseRemoved,
    InvalidInput,
    NotFound,
    NotPermitted,
    ReportConflict,
    TooManyExternalCases,
    TooManyStatusChanges,
)
from onehall.contracts.external_cases import MAX_NEW_CASES, MAX_STATUS_CHANGES, MAX_STEPS, MAX_VERSION, REFILL
from tests.support.cases.driver import NOW
from tests.support.cases.external_cases import EXTERNAL, SITE, SiteDriver, build_catalogue, build_item, list_steps
from tests.support.cases.transactions import ID_NUMBER

COURSE = ("submitted", "accepted", "approved")


@pytest.fixture
def site(cases_database):
    return SiteDriver(cases_database)


def test_a_reported_case_is_in_the_history_with_its_site(site):
    receipt = site.report(1, *COURSE)
    assert (receipt["outcome"], receipt["version"], receipt["status"]) == ("created", 1, "closed")
    case = site.read(receipt["number"])
    assert case["site"] == EXTERNAL | {"host": "tax.example"}
    assert [step["status"] for step in case["steps"]] == ["submitted", "accepted", "closed"]
    assert (case["decision"], case["reference"]) == ("approved", site.reference)
    assert site.sql("SELECT number FROM cases WHERE applicant = :account", account=site.citizen.subject) == []


def test_versions_3_1_2_3_cause_one_notification(site):
    receipts = [site.report(version, *COURSE[:version]) for version in (3, 1, 2, 3)]
    assert [receipt["outcome"] for receipt in receipts] == ["created", "unchanged", "unchanged", "unchanged"]
    assert {(receipt["version"], receipt["status"]) for receipt in receipts} == {(3, "closed")}
    changed, closed = site.list_events(receipts[0]["number"])
    assert (changed["sequence"], changed["data"]["status"], changed["data"]["channels"]) == (1, "closed", "all")
    assert (closed["sequence"], closed["data"]["invitation"]) == (2, "wanted")


@pytest.mark.parametrize("order", list(permutations((1, 2, 3))), ids=str)
def test_every_order_ends_with_the_newest_version(site, order):
    for version in order:
        number = site.report(version, *COURSE[:version])["number"]
    assert site.list_numbers() == [number]
    assert len(site.read(number)["steps"]) == 3
    assert site.list_event_types(number).count("closed") == 1


def test_two_first_reports_at_once_make_one_case(site):
    both = Barrier(2)

    def report(_):
        both.wait(30)
        return site.report()

    with ThreadPoolExecutor(2) as pool:
        receipts = list(pool.map(report, range(2)))
    assert sorted(receipt["outcome"] for receipt in receipts) == ["created", "unchanged"]
    assert site.list_event_types(receipts[0]["number"]) == ["changed"]


@pytest.mark.parametrize(
    "change", [{"url": "https://tax.example/other"}, {"notified": True}, {"steps": list_steps("accepted")}], ids=str
)
def test_the_same_version_with_other_content_is_refused(site, change):
    number = site.report()["number"]
    before = site.read(number)
    with pytest.raises(ReportConflict):
        site.report(**change)
    assert site.read(number) == before


def test_the_same_time_in_another_zone_is_the_same_content(site):
    site.report()
    assert site.report(steps=[{"status": "submitted", "at": "2026-03-02T10:00:00+08:00"}])["outcome"] == "unchanged"


def test_only_a_new_status_notifies_and_only_the_first_closing_invites(site):
    number = site.report()["number"]
    site.report(2, url="https://tax.example/moved")
    site.report(3, "submitted", "refused")
    site.report(4, "submitted", "refused", "approved")
    assert site.list_event_types(number) == ["changed", "changed", "closed", "changed"]


def test_a_site_can_notify_and_ask_for_a_rating_itself(site):
    changed, closed = site.list_events(site.report_new(*COURSE, notified=True, rated=True))
    assert (changed["data"]["channels"], closed["data"]["invitation"]) == ("inbox", "none")


def test_an_old_step_neither_notifies_nor_invites(site):
    [closed] = site.list_events(site.report_new(steps=list_steps(*COURSE, at=NOW - timedelta(days=8))))
    assert (closed["type"], closed["data"]["invitation"]) == ("external-case.closed", "none")


def test_only_a_new_case_needs_consent(site):
    site.report()
    withdrawn = site.given(has_consented=False)
    assert withdrawn.report(2, *COURSE)["outcome"] == "updated"
    with pytest.raises(ConsentNeeded) as refusal:
        withdrawn.report_new()
    assert refusal.value.args == ()


def test_a_company_has_no_external_cases(cases_database):
    with pytest.raises(ConsentNeeded):
        SiteDriver(cases_database, Actor("company:1", "web")).report()


def test_item_and_person_never_change(site):
    number = site.report()["number"]
    stranger = SiteDriver(site.database).given(reference=site.reference)
    for reporter, change in ((site, {"item": "tax-refund"}), (stranger, {}), (stranger.given(has_consented=False), {})):
        with pytest.raises(InvalidInput) as refusal:
            reporter.report(2, *COURSE, **change)
        assert refusal.value.faults == [{"pointer": "/reference", "rule": "unique", "value": "reference"}]
    assert (site.read(number)["status"], stranger.list_numbers()) == ("submitted", [])


@pytest.mark.parametrize(
    "change", [{"subject": "a-person"}, {"scopes": ("cases",)}, {"department": None}], ids=["person", "scope", "none"]
)
def test_only_a_sites_own_token_reports_and_deletes(site, change):
    number = site.report()["number"]
    other = site.given(site=replace(SITE, **change))
    for call in (other.report_new, other.delete):
        with pytest.raises(NotPermitted):
            call()
    assert site.list_numbers() == [number]


@pytest.mark.parametrize(
    "change",
    [{"department": "health"}, {"external": EXTERNAL | {"client": "other"}}, {"external": None}, {"withdrawn": True}],
    ids=["department", "client", "no-site", "withdrawn"],
)
@pytest.mark.parametrize("has_consented", [True, False])
def test_a_service_of_others_is_refused_whoever_the_person_is(site, change, has_consented):
    with pytest.raises(NotPermitted) as refusal:
        site.given(catalogue=build_catalogue(build_item(**change)), has_consented=has_consented).report()
    assert OTHER_SITE in refusal.value.args
    assert site.list_numbers() == []


def test_each_site_has_references_of_its_own(site):
    number = site.report()["number"]
    catalogue = build_catalogue(build_item(external=EXTERNAL | {"client": "second"}))
    second = site.given(site=replace(SITE, subject="second", client="second"), catalogue=catalogue)
    assert second.report()["number"] != number
    second.delete()
    assert site.list_numbers() == [number]


def test_a_running_case_continues_after_its_service_has_left_the_site(site):
    number = site.report()["number"]
    moved = site.given(catalogue=build_catalogue(build_item(external=None)))
    assert moved.report(2, *COURSE)["outcome"] == "updated"
    assert moved.read(number)["site"]["host"] == "tax.example"
    with pytest.raises(InvalidInput):
        moved.report(3, *COURSE, url="https://other.example/")


def test_a_running_case_can_follow_its_site_to_a_new_host(site):
    number = site.report()["number"]
    moved = site.given(catalogue=build_catalogue(build_item(external=EXTERNAL | {"url": "https://new.example/"})))
    moved.report(2, url="https://new.example/81")
    assert moved.read(number)["site"]["host"] == "new.example"


def _step(**changes):
    return {"steps": [{"status": "submitted", "at": NOW.isoformat()} | changes]}


@pytest.mark.parametrize(
    ("change", "pointer", "rule"),
    [
        ({"version": 0}, "/version", "minimum"),
        ({"version": MAX_VERSION + 1}, "/version", "maximum"),
        ({"steps": []}, "/steps", "minItems"),
        ({"steps": list_steps(*["accepted"] * (MAX_STEPS + 1))}, "/steps", "maxItems"),
        ({"steps": list_steps("submitted", "accepted")[::-1]}, "/steps/1/at", "stepOrder"),
        (_step(status="done"), "/steps/0/status", "enum"),
        (_step(status="closed"), "/steps/0/decision", "enum"),
        (_step(decision="approved"), "/steps/0/decision", "closedOnly"),
        (_step(at="yesterday"), "/steps/0/at", "stepTime"),
        (_step(at="2026-03-01T09:00:00"), "/steps/0/at", "stepTime"),
        (_step(at="0001-01-01T00:00:00+08:00"), "/steps/0/at", "stepTime"),
        (_step(at=(NOW + timedelta(minutes=6)).isoformat()), "/steps/0/at", "stepTime"),
        ({"url": "http://tax.example/81"}, "/url", "siteOrigin"),
        ({"url": "https://tax.example.other.example/81"}, "/url", "siteOrigin"),
        ({"url": "https://tax.example/" + "a" * 2000}, "/url", "maxLength"),
        ({"reference": f"T-{ID_NUMBER}"}, "/reference", "not"),
        ({"reference": "T" * 101}, "/reference", "maxLength"),
    ],
)
def test_a_wrong_report_names_its_mistake_and_changes_nothing(site, change, pointer, rule):
    with pytest.raises(InvalidInput) as refusal:
        site.report(**change)
    assert [(fault["pointer"], fault["rule"]) for fault in refusal.value.faults] == [(pointer, rule)]
    assert site.list_numbers() == []


def test_the_largest_report_is_accepted(site):
    assert site.report(MAX_VERSION, *["accepted"] * MAX_STEPS)["version"] == MAX_VERSION


def test_new_cases_are_limited_for_each_person(site):
    site.report()
    for _ in range(MAX_NEW_CASES - 1):
        site.report_new()
    with pytest.raises(TooManyExternalCases):
        site.report_new()
    assert len(site.list_numbers()) == MAX_NEW_CASES
    assert site.report(2, *COURSE)["outcome"] == "updated"
    SiteDriver(site.database).report()
    site.report_new(at=NOW + REFILL)


def test_notifications_are_limited_for_each_case(site):
    for version in range(1, MAX_STATUS_CHANGES + 1):
        number = site.report(version, ("accepted", "suspended")[version % 2])["number"]
    with pytest.raises(TooManyStatusChanges):
        site.report(99, *COURSE)
    assert (site.read(number)["status"], len(site.list_events(number))) == ("accepted", MAX_STATUS_CHANGES)
    assert site.report(99, *COURSE, at=NOW + REFILL)["status"] == "closed"


def test_no_late_report_brings_back_a_case_that_the_site_has_deleted(site):
    number = site.report()["number"]
    site.delete()
    site.delete()
    with pytest.raises(ExternalCaseRemoved):
        site.report(2)
    with pytest.raises(NotFound):
        site.read(number)
    assert site.list_event_types(number) == ["changed", "deleted"]


def test_a_deletion_may_overtake_the_first_report(site):
    site.delete()
    with pytest.raises(ExternalCaseRemoved):
        site.report()
