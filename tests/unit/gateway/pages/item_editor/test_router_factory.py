"""The editor saves only what was changed, and loses no input."""

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor.router_factory import url_of_field
from onehall.contracts.errors import InvalidInput, ServiceUnavailable
from tests.support.gateway.item_editor import Drafts

t = CATALOGUES["zh-Hans"]
AREA = {"title": {"zh-Hans": "面积", "zh-Hant": "面積", "en": "Area"}, "kind": "number", "schema": {"multipleOf": 1}}


@pytest.fixture
def drafts():
    return Drafts(asks={"店铺": {"shop": "店名", "area": AREA}, "仓库": {"store": "仓库名", "size": "大小"}})


@pytest.fixture
def page(drafts):
    return drafts.open("questions", "question-area")


def area(drafts):
    return drafts.source["asks"]["店铺"]["area"]


def test_an_unchanged_page_saves_nothing(drafts, page):
    assert page.send().status == 200
    assert drafts.revision == 0


def test_what_no_field_expresses_is_shown_and_stays(drafts, page):
    assert "multipleOf: 1" in page.html
    page = page.send({"question-area.max": "１,２００", "question-area.min": "0"})
    assert area(drafts) == AREA | {"min": 0, "max": 1200}
    page.send(do="undo")
    assert area(drafts) == AREA


def test_new_chinese_is_converted_again_unless_it_is_corrected(drafts, page):
    page = page.send({"question-area.title": "建筑面积"})
    assert area(drafts)["title"] == {"zh-Hans": "建筑面积", "en": "Area"}
    page.send({"question-area.title": "楼面", "question-area.title.zh-Hant": "樓面", "question-area.title.en": ""})
    assert area(drafts)["title"] == {"zh-Hans": "楼面", "zh-Hant": "樓面"}


def test_a_wrong_number_stays_in_its_field_and_the_rest_is_saved(drafts, page):
    page = page.send({"question-area.max": "很大", "question-area.hint": "<b>按产权证</b>"})
    assert (page.status, page.values["question-area.max"]) == (422, ["很大"])
    assert area(drafts) == AREA | {"hint": "<b>按产权证</b>"}
    assert "<b>" not in page.html


def test_an_error_is_at_its_field_or_else_at_its_folded_card(page):
    page = page.send({"question-area.min": "9", "question-area.max": "2"})
    assert page.html.partition('id="question-area.max-problems">')[2].lstrip().startswith("<p")
    assert page.send(show="").html.partition('id="question-area-problems">')[2].lstrip().startswith("<p")


def test_the_later_of_two_editors_gets_a_conflict_and_loses_nothing(drafts, page):
    page.send({"question-area.hint": "甲写的", "question-area.min": "1"})
    later = page.send({"question-area.hint": "乙写的", "question-area.max": "9"})
    assert area(drafts) == AREA | {"hint": "甲写的", "min": 1, "max": 9}
    assert (later.status, later.values["question-area.hint"]) == (409, ["甲写的"])
    assert "乙写的" in later.html


def test_input_for_a_removed_question_is_shown(drafts, page):
    page.send(do="question-area:remove")
    assert "乙写的" in page.send({"question-area.hint": "乙写的"}).html
    assert list(drafts.source["asks"]["店铺"]) == ["shop"]


def test_input_does_not_go_to_the_entry_that_has_taken_the_position(drafts):
    page = drafts.open("questions", "section1-own")
    page.send(do="section1:up")
    assert page.send({"section1-own.title.en": "Warehouse"}).status == 409
    assert "translations" not in drafts.source


def test_a_button_of_an_outdated_page_does_nothing(drafts, page):
    page.send(do="section0:remove")
    assert t("editor.press-again") in page.send(do="section0:remove").html
    assert list(drafts.source["asks"]) == ["仓库"]


@pytest.mark.parametrize(
    "error", [ServiceUnavailable("cases"), InvalidInput([{"pointer": "/source", "rule": "maxBytes", "expected": 1}])]
)
def test_input_is_kept_if_the_service_does_not_save_it(drafts, page, error):
    drafts.rpc.answers["cases.save_item_draft"] = error
    html = page.send({"question-area.hint": "按产权证", "more:paste": "楼层"}, do="more:paste").html
    assert "按产权证" in html
    assert "楼层" in html


@pytest.mark.parametrize(
    ("button", "order"),
    [
        ("question-shop:down", "area shop | store size"),
        ("question-shop:up", "shop area | store size"),
        ("question-store:up", "shop area store | size"),
        ("question-area:down", "shop | area store size"),
        ("question-size:question-shop", "size shop area | store"),
        ("section1:up", "store size | shop area"),
    ],
)
def test_entries_move_within_and_between_sections(drafts, page, button, order):
    page.send(do=button)
    assert " | ".join(map(" ".join, drafts.source["asks"].values())) == order


@pytest.mark.parametrize(
    ("keys", "place"),
    [
        (["asks", "店铺", "area", "max"], "questions?open=question-area#question-area.max"),
        (["steps", 0, "days"], "procedure?open=step-0#step-0.days"),
        (["promised_days"], "procedure#limits.promised_days"),
        (["unknown"], "service#"),
    ],
)
def test_the_link_of_a_problem_opens_its_field(drafts, keys, place):
    drafts.source["steps"] = [{"name": "审核"}]
    response = drafts.client.get(url_of_field(drafts.get(), keys))
    assert response.headers["location"] == f"/department/items/shop/{place}"


def test_the_answers_that_a_result_may_state_stand_under_their_sections(drafts):
    html = drafts.open("procedure").html
    places = [html.index(each) for each in (">店铺</p>", 'value="area"', ">仓库</p>", 'value="store"')]
    assert places == sorted(places)
