"""The page on which supervisors open and close services."""

from __future__ import annotations

import math
import re
from typing import get_args

import pytest

from chassis.domain.responses.item_opening import State
from gateway.web import batch_progress
from onehall.contracts.errors import InvalidInput
from tests.support.gateway.sessions import signed_in

SUPERVISOR = ["officer", "supervisor"]
ROW = {
    "name": {"zh-Hans": "养犬登记"},
    "main_item": None,
    "region": "511602",
    "missing": ["statutory_days"],
    "documents": 2,
}
FOUND = {
    "items": [ROW | {"code": state, "state": state, "has_forms": state == "guide"} for state in get_args(State)],
    "counts": dict.fromkeys(get_args(State), 1),
    "page": 1,
    "pages": 2,
}


def test_each_row_has_its_button_or_its_reason() -> None:
    _, gateway = signed_in({"cases.list_department_items": FOUND}, roles=SUPERVISOR)
    page = gateway.get("/department/items?lang=en&q=dog").text
    assert re.findall('name="open" value="(.*?)"', page) == ["guide", "no-documents"]
    assert re.findall('name="close" value="(.*?)"', page) == ["open"]
    assert re.findall("/department/items/([a-z-]*)/forms", page) == ["guide"]
    assert "The statutory time limit is missing" in page
    assert not re.search("no-source|long-form|missing-limit|no-documents", re.sub("<[^>]*>", "", page))
    assert "?q=dog&amp;page=2" in page


def test_all_services_are_opened_or_closed_on_the_tab_that_lists_them() -> None:
    _, gateway = signed_in({"cases.list_department_items": FOUND}, roles=SUPERVISOR)
    for tab, actions in {"guide": ["open"], "open": ["close"], "incomplete": []}.items():
        page = gateway.get(f"/department/items?tab={tab}").text
        assert re.findall(r'name="(\w+)" value="\*"', page) == actions
        assert len(re.findall('class="govuk-button(?! govuk-button--secondary)', page)) == 1


def test_one_press_opens_all_batches_of_a_search(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(batch_progress, "REPORT_SECONDS", math.inf)
    batches = [{"codes": ["a", "b"], "left": 1}, {"codes": ["c"], "left": 0}]
    rpc, gateway = signed_in({"cases.set_items_online": lambda *_: batches.pop(0)}, roles=SUPERVISOR)
    assert gateway.post("/department/items", data={"close": ""}).status_code == 400
    assert "count=3" in gateway.post("/department/items?q=dog", data={"open": "*"}).headers["location"]
    assert rpc.of("cases.set_items_online") == [(True, None, "dog")] * 2


def test_a_service_that_fails_a_check_is_named() -> None:
    broken = InvalidInput([{"pointer": "/code", "rule": "known", "value": ["dog"]}])
    _, gateway = signed_in({"cases.list_department_items": FOUND, "cases.set_items_online": broken}, roles=SUPERVISOR)
    assert "The service dog has failed a check" in gateway.post("/department/items?lang=en", data={"open": "*"}).text


def test_an_editor_is_led_to_drafts_and_reviews_and_opens_nothing() -> None:
    row = ROW | {"has_forms": False, "state": "guide"}
    rows = [row | {"code": f"{each}-1", "draft": each, "draft_code": each} for each in ("draft", "submitted")]
    _, gateway = signed_in({"cases.list_department_items": FOUND | {"items": rows}}, roles=["officer", "editor"])
    page = gateway.get("/department/items").text
    assert re.findall('id="name-.*?/items/(.*?)"', page) == ["draft/service", "submitted/review"]
    assert not re.search('name="(open|close)"', page + gateway.get("/department/items?tab=guide").text)
