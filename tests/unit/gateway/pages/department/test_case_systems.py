"""The pages on which officers see their department's own systems."""

from __future__ import annotations

from typing import Any

from onehall.contracts.errors import InvalidInput
from tests.support.gateway.fakes import CASE, ITEM
from tests.support.gateway.sessions import signed_in

SYSTEM = {"subject": "their-system", "name": "民政业务系统", "called_at": "2026-03-02T02:00:00Z", "open": 3}
FOUND = {
    "systems": [SYSTEM],
    "items": [{"code": ITEM["code"], "name": ITEM["name"], "region": "511602", "system": "their-system"}],
    "may_choose": True,
}
SUPERVISOR = ["officer", "supervisor"]


def test_a_supervisor_chooses_who_gets_new_cases() -> None:
    done = {"moved": 2, "more": True}
    rpc, gateway = signed_in({"cases.get_systems": FOUND, "cases.choose_system": done}, roles=SUPERVISOR)
    assert "民政业务系统</td>" in gateway.get("/work/systems?lang=en").text
    assert "Tick at least one" in gateway.post("/work/systems", data={"system": "their-system"}).text
    chosen = {"item": ITEM["code"], "system": "their-system", "open": "1"}
    there = gateway.post("/work/systems", data=chosen).headers["location"]
    assert "assigned to the system: 2. The others follow" in gateway.get(there).text
    gateway.post("/work/systems", data={"item": ITEM["code"], "system": ""})
    assert rpc.of("cases.choose_system") == [
        ([ITEM["code"]], "their-system", True),
        ([ITEM["code"]], None, False),
    ]


def test_unsuitable_system_shows_an_error_and_keeps_the_selection() -> None:
    refused = InvalidInput([{"pointer": "/system", "rule": "systemRegion", "value": True}])
    _, gateway = signed_in({"cases.get_systems": FOUND, "cases.choose_system": refused}, roles=SUPERVISOR)
    response = gateway.post("/work/systems?lang=en", data={"item": ITEM["code"], "system": "their-system"})
    assert response.status_code == 422
    assert "does not serve the region" in response.text
    assert f'value="{ITEM["code"]}" checked' in response.text


def test_officers_are_asked_before_all_cases_leave_a_system() -> None:
    done = {"moved": 50, "more": False}
    rpc, gateway = signed_in({"cases.get_systems": FOUND, "cases.take_back_cases": done}, roles=["officer"])
    system = {"system": "their-system", "name": "民政业务系统"}
    assert "Return all cases of “民政业务系统”" in gateway.post("/work/systems/taking-back?lang=en", data=system).text
    assert rpc.of("cases.take_back_cases") == []
    response = gateway.post("/work/systems/taking-back", data=system | {"sure": "yes"})
    assert response.headers["location"] == "/work/systems?done=back&moved=50"
    assert rpc.of("cases.take_back_cases") == [("their-system",)]


def test_worklist_shows_when_a_system_last_responded() -> None:
    colleagues: list[dict[str, Any]] = [{"subject": "erin", "name": "Erin"}, SYSTEM]
    work = {"items": [CASE], "next": None, "colleagues": colleagues}
    _, gateway = signed_in({"cases.list_work": work, "rating.get_work_counts": {}}, roles=["officer"])
    page = gateway.get("/work?assigned=their-system&lang=en").text
    assert page.count("Last response") == 2
    assert "Return all cases to officers" in page


def test_services_of_the_same_name_are_told_apart_by_their_regions() -> None:
    items = [
        {"code": region, "name": {"en": "Aid"}, "region": region, "system": None} for region in ("511602", "511603")
    ]
    _, gateway = signed_in({"cases.get_systems": FOUND | {"items": items}}, roles=SUPERVISOR)
    assert "Aid · Qianfeng District" in gateway.get("/work/systems?lang=en").text
