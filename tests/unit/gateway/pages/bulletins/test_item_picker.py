"""The author of a bulletin finds its services by name, and types no code."""

from __future__ import annotations

import re
from typing import Any

from onehall.contracts.errors import BulletinChanged, Fault, InvalidInput
from tests.support.gateway.department_messages import OF_PARKS
from tests.support.gateway.fakes import FakeRpc, GatewayClient
from tests.support.gateway.sessions import signed_in

ID = "6f1c2a52-7c0e-4d3a-9f43-0b6f0d1f5a11"
EDIT = f"/department/bulletins/{ID}/edit"
CARD = {"code": "elderly-card", "name": {"zh-Hans": "老年人优待证"}, "region": "511602"}
ALLOWANCE = {"code": "allowance", "name": {"zh-Hans": "高龄津贴"}, "region": "511602"}
SAVED = {
    "id": ID,
    "revision": 3,
    "kind": "news",
    "region": None,
    "publish_at": None,
    "actions": ["save"],
    "sites": [],
    "texts": {},
    "items": [CARD],
    "links": [],
    "topics": [],
    "post_to": [],
}
TYPED = {"revision": "3", "text-en": "From 8 to 5", "items": "allowance", "_name-allowance": "高龄津贴"}


def start(save: object = 4) -> tuple[FakeRpc, GatewayClient]:
    answers: dict[str, Any] = {
        "notify.list_department_bulletins": {"items": [], "next": None, "sites": []},
        "notify.get_department_bulletin": SAVED,
        "notify.save_bulletin": save,
        "cases.list_items": {"items": [CARD, ALLOWANCE], "next": None},
    }
    return signed_in(answers, **OF_PARKS)


def find_boxes(page: str) -> list[tuple[str, bool]]:
    """Return the label of each service's box, and whether it is ticked."""
    boxes = re.findall(r'<input ([^>]*name="items"[^>]*)>\s*<label[^>]*>(?:<span[^>]*>)?([^<]*)', page)
    return [(label, " checked" in attributes) for attributes, label in boxes]


def test_saved_services_are_ticked_by_name() -> None:
    rpc, gateway = start()
    assert find_boxes(gateway.get(EDIT).text) == [("老年人优待证", True)]
    assert rpc.of("cases.list_items") == []


def test_a_search_keeps_what_was_typed_and_saves_nothing() -> None:
    rpc, gateway = start()
    page = gateway.post(EDIT, data=TYPED | {"find": "老年"}).text
    assert find_boxes(page) == [("高龄津贴", True), ("老年人优待证", False)]
    assert "From 8 to 5" in page
    assert [call[:2] for call in rpc.of("cases.list_items")] == [("老年", None)]
    assert rpc.of("notify.save_bulletin") == []


def test_an_empty_search_lists_the_services_of_the_department() -> None:
    rpc, gateway = start()
    gateway.post(EDIT, data=TYPED | {"_search": "1"})
    assert [call[:2] for call in rpc.of("cases.list_items")] == [(None, OF_PARKS["department"])]


def test_all_ticked_services_are_saved() -> None:
    rpc, gateway = start()
    gateway.post(EDIT, data={"revision": "3", "items": ["allowance", "elderly-card"], "find": ""})
    assert rpc.of("notify.save_bulletin")[0][2]["items"] == ["allowance", "elderly-card"]


def test_ticks_outlive_an_error_and_a_change_of_language() -> None:
    _, gateway = start(InvalidInput([Fault(pointer="/texts/en/title", rule="minLength", value=1)]))
    assert find_boxes(gateway.post(EDIT, data=TYPED).text) == [("高龄津贴", True)]
    translated = gateway.post(f"{EDIT}?lang=en&unsent=back", data=TYPED | {"_sent_to": EDIT})
    assert find_boxes(translated.text) == [("高龄津贴", True), ("老年人优待证", False)]


def test_the_services_that_a_colleague_has_saved_are_named() -> None:
    _, gateway = start(BulletinChanged(ID, 4))
    page = gateway.post(EDIT, data=TYPED).text
    assert "老年人优待证" in page.partition('id="items-theirs"')[2].partition("</div>")[0]
