"""Kiosks, queue machines, boards and waiting times, from the gateway to the database."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

import pytest
from sqlalchemy import text

from chassis.db.database import Database
from chassis.domain import opening_hours
from chassis.util import clock
from gateway.i18n import CATALOGUES
from onehall.contracts.errors import ServiceUnavailable
from services.cases.hall_queue import line_schedule, store
from tests.support.checks.openapi_conformance import Description
from tests.support.gateway.channels import deleted_cookies, session_of
from tests.support.gateway.city import named, set_city
from tests.support.gateway.fakes import GatewayClient, make_gateway_client
from tests.support.gateway.openapi_calls import Calls, Person, api_document

CODE = "civic-centre"
HALL = f"/halls/{CODE}"
TUESDAY = datetime.fromisoformat("2026-11-03T10:00+08:00")
MINUTE = timedelta(minutes=1)


class Hall:
    def __init__(self, database: Database) -> None:
        self.database, self.now = database, TUESDAY
        self.browser = self.staff(None)
        self.machine = self.caller()

    def caller(self, **claims: Any) -> Person:
        machine = {"sub": "machine", "client_id": "machine", "scope": "tickets", "hall": CODE, "roles": []}
        return Person(self.browser, Description(api_document()), **machine | claims)

    def staff(self, channel: str | None, **claims: Any) -> GatewayClient:
        rpc = Calls(self.database, get_web_session=session_of(channel or "web", **claims))
        rpc.answers["rating.get_said"] = ServiceUnavailable("rating")
        rpc.answers["identity.end_web_session"] = None
        client = make_gateway_client(rpc)
        client.cookies.set("onehall_language", "en")
        if channel:
            client.cookies.set(f"onehall_{channel}", "s-1")
        return client

    def pairing_code(self) -> str:
        page = self.staff("hall", roles=["clerk"], hall=CODE).get("/hall/pairing")
        return re.findall('oh-pairing-code">([^<]+)', page.text)[0]

    def take(self, key: str, line: str = "A") -> Any:
        return self.machine.send("POST", f"{HALL}/tickets", {"Idempotency-Key": key}, json={"line": line})

    def report(self, state: str, revision: int, counter: int | None = None, key: str = "k", **more: str) -> Any:
        report = {"number": "A017", "state": state, "revision": revision, "counter": counter}
        return self.machine.send("PUT", f"{HALL}/tickets/{key}", json=report | more)

    def add(self, **values: Any) -> None:
        with self.database.transaction() as session:
            store.add(session, store.Ticket(**{"hall": CODE, "line": "A", "day": TUESDAY.date()} | values))


@pytest.fixture
def hall(cases_database: Database, monkeypatch: pytest.MonkeyPatch) -> Hall:
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM tickets; DELETE FROM hall_days; DELETE FROM counters; DELETE FROM kiosks"))
    set_city(halls=[{"code": CODE, "region": "511602", "name": named("Centre"), "lines": [{"letter": "A"}]}])
    made = Hall(cases_database)
    monkeypatch.setattr(clock, "now", lambda: made.now)
    return made


def words(page: Any) -> str:
    return " ".join(re.sub("<[^>]+>", " ", page.text).split())


def test_only_a_kiosk_with_a_clerks_fresh_code_gives_numbers(hall: Hall) -> None:
    kiosk, press = hall.browser, {"line": "A", "key": "1"}
    assert hall.staff("hall", roles=["clerk"]).get("/hall/pairing").status_code == 403
    assert "Take a number" not in kiosk.get(f"/kiosk/?hall={CODE}").text
    old = hall.pairing_code()
    hall.now += 11 * MINUTE
    for wrong in (old, "invented", "中"):
        assert kiosk.post("/kiosk/pairing", data={"code": wrong}).status_code == 422
    assert kiosk.post("/kiosk/ticket", data=press).status_code == 403

    kiosk.post("/kiosk/pairing", data={"code": hall.pairing_code()})
    kiosk.post("/kiosk/end")
    kiosk.cookies.set("onehall_language", "en")
    assert "Take a number" in kiosk.get("/kiosk/").text
    for _ in range(30):
        assert "Your number A001" in words(kiosk.post("/kiosk/ticket", data=press))
    assert kiosk.post("/kiosk/ticket", data=press).status_code == 429


def test_a_kiosk_checks_a_booking_in_or_names_its_day(hall: Hall) -> None:
    hall.add(state="booked", starts_at=TUESDAY, code="1234567890")
    hall.now -= timedelta(days=1)
    hall.browser.post("/kiosk/pairing", data={"code": hall.pairing_code()})
    assert "no such booking" in hall.browser.post("/kiosk/ticket", data={"code": "1"}).text
    assert "Your booking is at Centre" in hall.browser.post("/kiosk/ticket", data={"code": "1234567890"}).text
    hall.now = TUESDAY
    assert "A001" in words(hall.browser.post("/kiosk/ticket", data={"code": "12345 67890"}))


def test_the_halls_page_shows_a_day_that_a_clerk_has_closed(hall: Hall) -> None:
    opening = opening_hours.parse("工作日 9:00-17:00").opening
    centre = {"code": CODE, "region": "511602", "name": named("Centre"), "lines": [{"letter": "A"}]}
    set_city(halls=[centre | {"opening": opening}])
    closed = CATALOGUES["en"]("halls.not-open")
    assert f"Centre {closed}" not in words(hall.browser.get(HALL))
    with hall.database.transaction() as session:
        store.lock_day(session, CODE, TUESDAY.date())
        session.execute(store.hall_days.update().values(closed=True))
    # another gateway, because the first has cached the waits
    assert f"Centre {closed}" in words(hall.staff(None).get(HALL))
    hall.browser.post("/kiosk/pairing", data={"code": hall.pairing_code()})
    for screen in (f"{HALL}/board", "/kiosk/ticket"):
        assert "The hall is closed today" in words(hall.browser.get(screen))


@pytest.mark.parametrize("paper", ["a4", "slip", "none"])
def test_a_kiosk_prints_the_ticket_with_its_day(hall: Hall, paper: str) -> None:
    hall.browser.post("/kiosk/pairing", data={"code": hall.pairing_code(), "paper": paper})
    page = hall.browser.post("/kiosk/ticket", data={"line": "A", "key": "1"}).text
    assert ("kiosk-print" in page, "oh-number--roll" in page) == (paper != "none", paper == "slip")
    assert re.search("oh-number--paper.*A001.*Centre.*Nov.*2026.*<svg", page, re.DOTALL)


def test_a_retry_gets_the_same_number_and_a_phone_follows_it(hall: Hall) -> None:
    first, second, again = (hall.take(key).json() for key in "121")
    assert (first, second["number"]) == (again, "A002")
    assert hall.take("1", "B").is_client_error
    assert (second["minutes"], second["outlook"]) == (15, "unstaffed")
    clerk = hall.staff("hall", roles=["clerk"], hall=CODE)
    clerk.post("/hall/queue", data={"action": "counter", "counter": "1", "lines": "A"})
    assert "Counter 1 · A Open" in words(clerk.get("/hall/figures"))
    assert "A002 1 ahead of you, about 15 min" in words(hall.browser.get(f"/tickets/{second['id']}"))
    assert hall.browser.get("/tickets/A002").status_code == 404
    assert hall.machine.get(f"{HALL}/lines")["items"][0]["waiting"] == 2
    assert hall.report("waiting", 1).status_code == 409


def test_a_machine_that_calls_reports_in_any_order(hall: Hall, monkeypatch: pytest.MonkeyPatch) -> None:
    usual = line_schedule.require_hall
    monkeypatch.setattr(line_schedule, "require_hall", lambda *args: replace(usual(*args), machine_calls=True))
    assert hall.take("1").status_code == 409
    assert hall.report("called", 2).status_code == 422
    for report in (("called", 2, 3), ("waiting", 1), ("called", 2, 3)):
        assert hall.report(*report).json()["state"] == "called"
    assert hall.machine.get(f"{HALL}/board")["calls"] == [
        {"number": "A017", "counter": 3, "counter_label": None, "calls": 1}
    ]
    assert "A017 Counter 3" in words(hall.browser.get(f"{HALL}/board"))

    hall.add(state="booked", starts_at=TUESDAY, code="1234567890", account="alice", item="elderly-card")
    assert [each["count"] for each in hall.machine.get(f"{HALL}/bookings?day=2026/11/3")["items"]] == [1]
    assert hall.machine.send("GET", f"{HALL}/bookings?day=soon").status_code == 422
    booking = hall.machine.post(f"{HALL}/arrivals", code="1234567890")["id"]
    (arrived,) = hall.machine.get(f"{HALL}/arrivals")["items"]
    assert (arrived["id"], datetime.fromisoformat(arrived["starts_at"])) == (booking, TUESDAY)
    assert hall.report("called", 1, 4, key=booking).json()["id"] == booking
    assert hall.machine.get(f"{HALL}/arrivals")["items"] == []

    for number in ("A1001", "YA001"):
        ticket = hall.report("called", 1, key=number, number=number, counter_label="A3").json()
        assert (ticket["line"], ticket["counter"]) == ("A", 3)
        assert f"{number} Counter A3" in words(hall.staff(None).get(f"{HALL}/board"))
    assert hall.report("waiting", 1, key="n", number="2001").status_code == 404
    assert hall.report("waiting", 1, key="n", number="2001", line="B").json()["line"] == "B"


def test_one_kiosk_is_unpaired_and_the_other_goes_on(hall: Hall) -> None:
    kiosks = [hall.staff(None), hall.staff(None)]
    for kiosk in kiosks:
        hall.now += MINUTE
        kiosk.post("/kiosk/pairing", data={"code": hall.pairing_code()})
        assert "Take a number, or check in?" in kiosk.get("/kiosk/ticket").text
    clerk = hall.staff("hall", roles=["clerk"], hall=CODE)
    newest = {"remove": re.findall('value="(kiosk-[^"]+)', clerk.get("/hall/pairing").text)[0]}
    assert hall.staff("hall", roles=["clerk"], hall="other").post("/hall/pairing", data=newest).is_client_error
    clerk.post("/hall/pairing", data=newest)
    assert [kiosk.post("/kiosk/ticket", data={"line": "A", "key": "1"}).status_code for kiosk in kiosks] == [200, 403]


def test_a_ticket_is_given_up_on_its_page(hall: Hall) -> None:
    url = f"/tickets/{hall.take('1').json()['id']}"
    assert f"{url}/give-up" in hall.browser.get(url).text
    assert "Give up number A001?" in hall.browser.get(f"{url}/give-up").text
    assert hall.browser.post("/tickets/A001/give-up").status_code == 404
    for _ in range(2):
        assert "This number is cancelled" in hall.browser.post(f"{url}/give-up", follow_redirects=True).text


@pytest.mark.parametrize("claims", [{"hall": "other"}, {"scope": "cases"}, {"sub": "alice"}])
def test_only_the_halls_own_machine_is_let_in(hall: Hall, claims: dict[str, str]) -> None:
    other = hall.machine = hall.caller(**claims)
    responses = [hall.take("1"), hall.report("waiting", 1), other.send("GET", f"{HALL}/bookings?day=2026-11-03")]
    responses.append(other.send("POST", f"{HALL}/arrivals", json={"code": "1"}))
    responses.append(other.send("GET", f"{HALL}/arrivals"))
    assert {each.status_code for each in responses} == {403}


def test_long_waits_reach_the_halls_staff_its_page_and_the_department(hall: Hall) -> None:
    times = {"arrived_at": TUESDAY, "called_at": TUESDAY + 40 * MINUTE, "ended_at": TUESDAY + 47 * MINUTE}
    for number in range(10):
        hall.add(line="C", state="served", number=f"C00{number}", **times)
    hall.add(line="C", state="lapsed", starts_at=TUESDAY)
    hall.now += timedelta(days=1)
    figures = words(hall.staff("hall", roles=["clerk"], hall=CODE).get("/hall/figures?days=7"))
    assert "C Businesses 10 10 0 1 40 7" in figures
    assert "10:00 10 10 0 1 40 7" in figures
    for outsider in ({"roles": []}, {"roles": ["clerk"], "hall": "other"}):
        assert hall.staff("web", **outsider).get(f"{HALL}/figures").status_code == 403
    assert "Hour Tu 10:00 40" in words(hall.browser.get(HALL))
    for department, is_concerned in (("market-regulation", True), ("civil-affairs", False)):
        head = hall.staff("web", roles=["officer", "supervisor"], department=department)
        assert ("Shorten the wait for “Businesses”" in words(head.get("/work/mend?month=2026-11"))) is is_concerned


def test_taking_a_number_signs_out_whoever_is_signed_in(hall: Hall) -> None:
    kiosk = hall.staff("kiosk")
    kiosk.post("/kiosk/pairing", data={"code": hall.pairing_code()})
    assert "is signed in" in kiosk.get("/kiosk/ticket").text
    ticket = kiosk.post("/kiosk/ticket", data={"line": "A", "key": "1"})
    assert "A001" in words(ticket)
    assert "onehall_kiosk" in deleted_cookies(ticket)
    assert "oh-kiosk__person" not in ticket.text
