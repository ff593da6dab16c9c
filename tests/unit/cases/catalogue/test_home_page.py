"""The home page lists services by events in life and by theme, beginning with those that are filed most."""

from services.cases.catalogue.home_page import guide, offered_at
from services.cases.catalogue.in_memory import Catalogue, Filter, ServiceItem
from services.cases.catalogue.themes import LIFE_EVENTS, THEMES
from services.cases.catalogue.yaml_loader import shipped

SIGNPOST = {
    "code": "archive-search",
    "version": 1,
    "online": False,
    "name": {"zh-Hans": "查档案", "zh-Hant": "查檔案"},
    "kind": "other",
    "region": "511602",
    "level": "county",
    "audience": "any",
}


def codes(part):
    return {each["code"]: [item["code"] for item in each["items"]] for each in part}


def test_joint_item_comes_first_and_then_the_most_popular():
    shown = guide(shipped(), {"newborn-social-card": 3, "no-longer-there": 2, "elderly-card": 1})
    having_a_child = codes(shown["life_events"])["child"]
    assert having_a_child[:2] == ["birth", "newborn-social-card"]
    assert set(having_a_child) == {"birth", "birth-registration", "newborn-insurance", "newborn-social-card"}
    assert [item["code"] for item in shown["popular"]][:2] == ["newborn-social-card", "elderly-card"]
    assert len(shown["popular"]) == 6
    assert [each["code"] for each in shown["life_events"]] == ["child", "moving", "business", "old-age"]


def test_imported_item_is_listed_under_the_theme_of_its_department():
    items = [
        ServiceItem(SIGNPOST | {"code": f"{department}-{number}", "department": department})
        for department in ("housing", "qu-dang-an-guan-1a2b3c")
        for number in range(7)
    ]
    catalogue = Catalogue(items)
    shown = guide(catalogue, {})
    assert shown["life_events"] == shown["popular"] == []
    assert [(each["code"], each["total"], len(each["items"])) for each in shown["themes"]] == [
        ("housing", 7, 5),
        ("others", 7, 5),
    ]
    assert sum(Filter(theme="housing").matches(item) for item in items) == 7


def test_kiosk_offers_only_its_items_with_the_most_popular_first():
    shown = offered_at(shipped(), {"birth": 2, "residence-permit": 1}, "kiosk")
    assert [item["code"] for item in shown["popular"]] == ["residence-permit", "elderly-card"]
    assert shown["total"] == 2
    assert {"code": "old-age", "total": 1} in shown["themes"]


def test_item_with_a_document_that_cannot_be_photographed_is_not_offered_at_the_kiosk():
    permit = shipped().get("residence-permit").description
    document = permit["documents"][0]
    for accepted, is_there in ((["pdf", "jpeg"], True), (["pdf"], False)):
        item = ServiceItem(permit | {"documents": [document | {"accept": accepted}]})
        assert item.is_filed_at("kiosk") == is_there
        assert item.is_filed_at("web")
        assert Filter(channel="kiosk").matches(item) == is_there


def test_every_theme_is_known():
    assert not set(LIFE_EVENTS) & set(THEMES)
    for item in shipped().all():
        assert {*item.description["themes"]} <= {*LIFE_EVENTS, *THEMES}
