"""Actions on many services show their progress, and go on from the form of that page."""

from __future__ import annotations

import re
from html import unescape

import pytest
from httpx2 import Response

from gateway.web import batch_progress
from gateway.web.form_recovery import SEEN_AT
from tests.support.gateway.fakes import GatewayClient
from tests.support.gateway.sessions import signed_in

SUPERVISOR = ["officer", "supervisor"]
BROWSER = {"User-Agent": "Mozilla/5.0"}
NO_LINKS = {"groups": [], "counts": {}, "types": {}, "outdated": 0, "page": 1, "pages": 1}
NO_MATERIALS = {"materials": [], "lacking_situation": 0, "proposed": {}, "counts": {}, "page": 1, "pages": 1}


@pytest.fixture(autouse=True)
def report_after_each_batch(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(batch_progress, "REPORT_SECONDS", 0)


def read_progress(page: Response) -> tuple[int, int]:
    [(done, total)] = re.findall(r'<progress[^>]* value="(\d+)" max="(\d+)"', page.text)
    return int(done), int(total)


def go_on(gateway: GatewayClient, page: Response) -> Response:
    [(url, form)] = re.findall(
        r'<form method="post" action="([^"]*)" id="form-post">(.*?)</form>', page.text, re.DOTALL
    )
    fields: dict[str, list[str]] = {}
    for name, value in re.findall(r'name="(\w+)" value="([^"]*)"', form):
        fields.setdefault(name, []).append(unescape(value))
    return gateway.post(unescape(url), data=fields, headers=BROWSER)


@pytest.mark.parametrize("wish", ["open", "close"])
def test_opening_and_closing_keep_their_search_and_their_count(wish: str) -> None:
    batches = [{"codes": ["a", "b"], "left": 3}, {"codes": ["c", "d"], "left": 1}, {"codes": ["e"], "left": 0}]
    rpc, gateway = signed_in({"cases.set_items_online": lambda *_: batches.pop(0)}, roles=SUPERVISOR)
    first = gateway.post("/department/items?q=dog", data={wish: "*"}, headers=BROWSER)
    assert read_progress(first) == (2, 5)
    assert "form-post.js" in first.text
    assert re.search(r'id="form-post">((?!<button).)*<noscript>\s*<button', first.text, re.DOTALL)
    assert SEEN_AT not in first.text, "the script submits sooner than a person could"
    second = go_on(gateway, first)
    assert read_progress(second) == (4, 5)
    assert go_on(gateway, second).headers["location"] == f"/department/items?q=dog&page=1&done={wish}&count=5"
    assert rpc.of("cases.set_items_online") == [(wish == "open", None, "dog")] * 3


def test_a_batch_that_does_nothing_ends_the_action(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(batch_progress, "REPORT_SECONDS", 3_600)
    batches = [{"codes": ["a"], "left": 2}, {"codes": [], "left": 2}]
    _, gateway = signed_in({"cases.set_items_online": lambda *_: batches.pop(0)}, roles=SUPERVISOR)
    page = gateway.post("/department/items?lang=en", data={"open": "*"})
    assert read_progress(page) == (1, 3)
    assert "The work has stopped" in page.text
    assert "form-post" not in page.text


@pytest.mark.parametrize("typed", ["-1", "x", "²", "9" * 5_000], ids=["negative", "letter", "superscript", "long"])
def test_a_count_that_is_no_number_begins_at_zero(typed: str) -> None:
    _, gateway = signed_in({"cases.set_items_online": {"codes": ["a"], "left": 1}}, roles=SUPERVISOR)
    assert read_progress(gateway.post("/department/items", data={"open": "*", "progress_done": typed})) == (1, 2)


def test_a_decision_on_links_is_saved_once_and_refused_services_are_not_tried_again() -> None:
    batches = [
        {"published": 2, "refused": {"dog": "broken", "cat": "broken"}, "left": 1},
        {"published": 1, "refused": {}, "left": 0},
    ]
    asked = []

    def publish(refused: list[str]) -> object:
        asked.append(list(refused))
        return batches.pop(0)

    answers = {
        "cases.confirm_document_links": None,
        "cases.publish_document_links": publish,
        "cases.list_document_links": NO_LINKS,
    }
    rpc, gateway = signed_in(answers, roles=SUPERVISOR)
    first = gateway.post("/department/document-links", data={"row": "1"})
    assert read_progress(first) == (4, 5)
    last = go_on(gateway, first)
    assert (last.status_code, "dog, cat" in last.text) == (409, True)
    assert asked == [[], ["dog", "cat"]]
    assert len(rpc.of("cases.confirm_document_links")) == 1


def test_situations_go_on_at_their_cursor_and_name_the_refusals_of_earlier_requests() -> None:
    refusal = {"name": {"zh-Hans": "养犬登记"}, "region": "511602", "reason": {"zh-Hans": "自动审批"}}
    batches = [
        {"count": 29, "refusals": [refusal], "next": "dog", "left": 2},
        {"count": 2, "refusals": [], "next": "", "left": 0},
    ]
    answers = {"cases.add_no_situation": lambda _: batches.pop(0), "cases.list_form_materials": NO_MATERIALS}
    rpc, gateway = signed_in(answers, roles=SUPERVISOR)
    first = gateway.post("/department/additions", data={"situations": "1"})
    assert read_progress(first) == (30, 32)
    last = go_on(gateway, first)
    assert (last.status_code, "养犬登记" in last.text) == (422, True)
    assert rpc.of("cases.add_no_situation") == [("",), ("dog",)]


def test_each_ticked_material_is_changed_once() -> None:
    ids = [f"dog:m-{number}" for number in range(12)]
    rpc, gateway = signed_in({"cases.replace_form_materials": {"count": 3, "refusals": []}}, roles=SUPERVISOR)
    first = gateway.post("/department/additions?tab=upload", data={"material": ids, "state": "online"})
    assert read_progress(first) == (10, 12)
    assert "saved=6" in go_on(gateway, first).headers["location"]
    assert rpc.of("cases.replace_form_materials") == [(ids[:10], "upload", "online"), (ids[10:], "upload", "online")]
