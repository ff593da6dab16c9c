"""The demo as `make run` starts it: it stays well after the tour, and its work is worth opening."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest
from sqlalchemy import text

from chassis.db.database import Database
from cli.demo.sample_worklist import ASSISTANCE, ORPHAN
from cli.local.demo_activity import DEPARTMENT, DemoActivity
from cli.local.platform import Platform
from gateway.pages.platform.monitoring.chart_queries import event_delay
from tests.chaos.support.alerting import UNTIL_ANY_FIRES, Alerting, alerting_for
from tests.chaos.support.faults import hold_for, stopped
from tests.chaos.support.ports import OWN_PORT
from tests.conftest import STATE
from tests.support.browsers.page_client import browsing, text_of
from tests.support.browsers.shared_browser import SHARED
from tests.support.e2e.pages import base
from tests.support.e2e.tour import play_tour, taking_tour
from tests.support.factories.demo_users import People, department
from tests.support.servers.command_line import call_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

__all__ = ("base",)

pytestmark = pytest.mark.long

PAYMENT = {"payment": {"amount": "900", "period": "monthly", "first_month": "2026-04"}}
ENTRIES = {ASSISTANCE: PAYMENT, ORPHAN: PAYMENT}


@pytest.fixture(scope="module")
def platform() -> Iterator[Platform]:
    with pytest.MonkeyPatch.context() as settings:
        settings.setenv("ONEHALL_NIGHT_HOURS", "never")
        with fresh(STATE / "test-healthy-demo", OWN_PORT, poll_scale=0.2) as platform:
            platform.up()
            yield platform


@pytest.fixture(scope="module", autouse=True)
def alerting(platform: Platform) -> Iterator[Alerting]:
    """Prometheus already watches while the sample year is invented."""
    with alerting_for(platform) as alerting, DemoActivity(platform) as activity:
        activity.wait()
        yield alerting


@pytest.fixture(scope="module")
def people(platform: Platform) -> Iterator[People]:
    people = People(platform)
    yield people
    people.leave()


def age_events(platform: Platform) -> None:
    """Findings have a fixed wait, so the events become older instead. A new relay knows only their stored times."""
    database = Database(platform.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)
    with stopped(platform, "relay-cases"), database.transaction() as session:
        session.execute(text("UPDATE outbox SET created_at = created_at - interval '20 minutes'"))
        # a subscription gets no events from before its creation
        session.execute(text("UPDATE subscriptions SET created_at = created_at - interval '20 minutes'"))


def test_the_sample_year_is_no_delay_in_the_chart(alerting: Alerting) -> None:
    (longest,) = alerting.prometheus.query(f"max_over_time(({event_delay('1m')})[1h:2s])")
    assert float(longest["value"][1]) < 600


def test_the_report_has_something_to_show(base: str) -> None:
    with browsing(base, "leader") as leader:
        page = text_of(leader.get("/report"))
    figures = dict(re.findall(r'<dt>(.*?)</dt>\s*<dd class="oh-key-figures__value">(.*?)</dd>', page))
    assert "Guang'an, Sichuan: report" in page
    assert int(figures["Documents spared"]) > 0
    assert figures["Bad ratings put right"].endswith("%")
    assert page.count("<line ") == 5 * 11
    assert page.count("Keep the promised time") == 1
    assert "of which overdue: 0" in page


def test_all_is_well_long_after_the_tour(platform: Platform, alerting: Alerting, base: str) -> None:
    with SHARED.using() as browser, taking_tour(browser, base) as newcomer:
        number = play_tour(newcomer)
    age_events(platform)
    hold_for(UNTIL_ANY_FIRES)

    alerting.await_quiet()
    assert alerting.prometheus.query(f'onehall_queue_messages{{queue="dept.{DEPARTMENT}.cases"}} > 0')
    code, output, _ = call_command(platform.environment, "doctor")
    assert code == 0, output
    with browsing(base, "operator") as operator:
        wait_until("the page says so", lambda: "oh-verdict oh-is-well" in text_of(operator.get("/operator/platform")))
        trace = text_of(operator.get("/operator/platform/case/rating", params={"number": number}))
    assert "Everything has arrived" in trace
    assert "kept for your own subscriber" in trace


def test_the_officer_can_approve_the_waiting_cases(people: People) -> None:
    officer = people.sign_in("officer")

    def list_cases(status: str) -> list[dict[str, str]]:
        return officer.get("/api/v1/cases", params={"status": status, "limit": 100}).raise_for_status().json()["items"]

    for case in list_cases("submitted"):
        officer.post(f"/api/v1/cases/{case['number']}/actions", json={"action": "accept"}).raise_for_status()
    cases = list_cases("accepted")
    assert len(cases) >= 18
    assert {case["channel"] for case in cases} == {"web", "app", "kiosk", "hall"}
    assert {case["item"] for case in cases} > ENTRIES.keys()
    for case in cases:
        path = f"/api/v1/cases/{case['number']}"
        draft = officer.get(f"{path}/result/draft").raise_for_status().json()
        result = {"digest": draft["digest"], **ENTRIES.get(case["item"], {})}
        if "subject" in draft:
            result["granted_line"] = draft["item_name"]["zh-Hans"]
        confirmed = ["other-person"] if case["item"] == ORPHAN else []
        response = people.send_action("officer", case["number"], "approve", result=result, confirmed=confirmed)
        assert response.is_success, (case["item"], response.text)


def test_a_departments_own_unread_queue_is_reported(platform: Platform, alerting: Alerting, people: People) -> None:
    queue = f"dept.{DEPARTMENT}.own"
    with department(platform, DEPARTMENT) as client:
        client.post("/api/v1/subscriptions", json={"name": "own"}).raise_for_status()
    people.file_until_answered()
    wait_until("the alert fires", lambda: alerting.list_active().get(f"SubscriberLagging {queue}") == "firing")

    age_events(platform)
    finding = re.compile(rf"{queue} .*No program is reading")
    wait_until("the doctor reports it", lambda: finding.search(call_command(platform.environment, "doctor")[1]))
