"""The public page of a service item, and its API. Both show everything that the item says, in the reader's language."""

from __future__ import annotations

import html
import re
import uuid
from typing import Any

import pytest
import yaml

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.home.guide_paragraphs import paragraphs
from gateway.pages.home.procedure_diagram import limit_in_words
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.validation.item_rules import _ITEM_SCHEMA
from services.cases.catalogue.yaml_loader import shipped
from tests.support.gateway.api import describe
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.sessions import signed_in

REGION = {"zh-Hans": "四川省广安市广安区", "zh-Hant": "四川省廣安市廣安區", "en": "Guang'an District, Sichuan"}
WHOLE = ["birth-registration", "elderly-card", "medical-reimbursement", "residence-permit", "sole-trader"]


def offered(code: str) -> dict[str, Any]:
    """Return a service item in the form in which `cases` returns it."""
    return shipped().get(code).description | {"region_name": REGION}


def text_of(page: str) -> str:
    """Return the text of a page from its heading on, without the markup."""
    # a telephone number is a link within its sentence
    joined = re.sub("</?a\\b[^>]*>", "", page.partition("<h1")[2])
    return " ".join(html.unescape(re.sub("<[^>]+>", " ", joined)).split())


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("code", WHOLE)
def test_page_shows_every_part_of_the_item(code: str, language: str) -> None:
    item, translate = offered(code), CATALOGUES[language]
    unit = item["day_unit"]
    documents, steps, result = item["documents"], item["steps"], item["result"]
    fetched = [translate.pick(each["name"]) for each in documents if each["source"] != "applicant"]
    brought = [document for document in documents if document["source"] == "applicant"]
    expected = [
        *(translate.pick(item[name]) for name in ("name", "summary", "region_name", "legal_basis")),
        *(translate.word(name, item[name]) for name in ("kind", "level")),
        *(limit_in_words(item[name], unit, translate) for name in ("promised_days", "statutory_days")),
        translate.pick(item["fee"]["text"]),
        *(translate.pick(each["name"]) for each in (*documents, *steps, result)),
        *([translate("item.we-fetch", names=translate("list.separator").join(fetched))] if fetched else []),
        *(translate("item.electronic") for each in brought if each["electronic"] and each["code"] != "photo"),
        *(translate("item.may-follow") for each in documents if each.get("may_follow")),
        *(translate("item.may-be-declared") for each in documents if each.get("may_be_declared")),
        *(translate.word("where", channel) for channel in item["channels"]),
        *(translate.pick(each[part]) for each in item["questions"] for part in ("question", "answer")),
        translate.pick(item["cross_region"]["text"]),
    ]
    if item["provisional_acceptance"]["open"]:
        expected.append(translate("item.provisional-open", days=item["provisional_acceptance"]["days"]))
    if item["commitment"].get("text"):
        expected.append(translate.pick(item["commitment"]["text"]))
    page = make_gateway_client(FakeRpc({"cases.get_item": item})).get(f"/items/{code}?lang={language}").text
    read = text_of(page)
    assert [words for words in expected if " ".join(words.split()) not in read] == []
    assert '<svg class="oh-procedure"' in page


def test_the_api_gives_the_whole_item() -> None:
    item = offered("birth-registration")
    rpc = FakeRpc({"cases.get_item": item})
    gateway = make_gateway_client(rpc)
    assert gateway.get("/api/v1/items/birth-registration").json() == item
    assert gateway.get("/api/v1/items/birth-registration?version=3").json() == item
    assert rpc.of("cases.get_item") == [("birth-registration",), ("birth-registration", 3)]


@pytest.mark.slow
def test_the_api_describes_every_part_of_an_item() -> None:
    """If somebody adds a part to the schema that items are checked with, the API's description must have it, too."""
    described = describe()["components"]["schemas"]
    schema = yaml.safe_load(_ITEM_SCHEMA.read_text(encoding="utf-8"))["properties"]
    assert {*described["Item"]["properties"]} == {
        *schema,
        "region_name",
        "spared",
        "spared_at_level_3",
        "contacts",
        "fetched",
        "declaration",
        "part_of",
        "withdrawn",
        "needs_verified_identity",
        "is_instant",
        "unprovided",
    }
    documents = schema["documents"]["items"]["properties"]
    assert {*described["ItemDocument"]["properties"]} == {
        *documents,
        "items",
        "is_past",
        "is_printed",
        "blank",
        "sample",
    }
    for name, part in (
        ("ItemStep", schema["steps"]["items"]),
        *((model, schema[field]) for model, field in (("ItemResult", "result"), ("Fee", "fee"))),
        *((model, schema[field]) for model, field in (("CrossRegion", "cross_region"), ("Commitment", "commitment"))),
        ("ProvisionalAcceptance", schema["provisional_acceptance"]),
    ):
        assert {*described[name]["properties"]} == {*part["properties"]}, name


def guide(**more: Any) -> dict[str, Any]:
    """Return an imported guide that is not open, and has neither a fee, time limits nor a legal basis."""
    source = {"code": "dog", "generated": True, "name": "养犬登记", "department": "police", "region": "511603"}
    return compile_source(source | more, online=False)[0]


@pytest.mark.parametrize(
    ("base", "ask"),
    [
        ("", "/messages/new?item=dog"),
        ("/app", "/messages/new?item=dog"),
        ("/hall/visit", "/hall/visit/message?item=dog"),
        ("/kiosk", "oh-qr"),
    ],
)
def test_a_guide_says_what_it_knows_in_every_channel_and_is_never_free(base: str, ask: str) -> None:
    words = {"conditions": "有固定住所", "place": "东风路5号", "hours": "周一上午", "phone": "020-34121084"}
    item = guide(guide=words, documents={"shot": {"name": "<b>免疫证明"}})
    page = make_gateway_client(FakeRpc({"cases.get_item": item})).get(f"{base}/items/dog?lang=zh-Hans").text
    read = text_of(page)
    assert [
        each for each in (*words.values(), "<b>免疫证明", "多少钱 未公布", "多久有结果 未公布") if each not in read
    ] == []
    assert not re.search("免费|不收费|电子证照也可以|决定书|/items/dog/apply", page)
    assert ask in page


def test_an_open_guide_claims_only_what_its_list_has_said() -> None:
    def read(base: str = "", **keys: object) -> str:
        item = guide(promised_days=1, statutory_days=2, audience="any", **keys) | {"online": True}
        return make_gateway_client(FakeRpc({"cases.get_item": item})).get(f"{base}/items/dog?lang=zh-Hans").text

    silent = read(documents={"form": {"name": "申请表"}})
    assert not re.search("全市都可以办|个人和单位|不用到现场", silent)
    assert "到办理窗口领取" in silent
    assert "mandates/ask?item" in silent
    assert "mandates/ask?item" not in read(agents=False)
    assert "/items/dog/apply" not in read(handling="counter")
    assert "/items/dog/apply" in read("/hall/visit", handling="counter")


def test_an_open_guide_says_that_no_document_is_needed_only_if_its_list_says_so() -> None:
    silent = english_text_of(guide() | {"online": True})
    assert "The online application asks for no documents" in silent
    assert "You do not need any documents" not in silent
    stated = english_text_of(guide(guide={"no_documents": "无需材料"}) | {"online": True})
    assert "You do not need any documents" in stated


def test_without_a_place_in_the_guide_the_directory_says_where_to_go() -> None:
    office = {"address": "思源大道1号", "phone": "0826-5550100", "hours": "周一至周五"}
    item = guide() | {"contacts": {"office": office, "halls": [office | {"code": "centre", "name": "市民中心"}]}}
    read = text_of(make_gateway_client(FakeRpc({"cases.get_item": item})).get("/items/dog?lang=zh-Hans").text)
    assert [read.count(each) for each in (*office.values(), "市民中心", "没有列出材料")] == [1] * 5


@pytest.mark.parametrize(("words", "shown"), [({}, "周一至周五"), ({"hours": "周一上午"}, "周一上午")])
def test_a_service_has_one_set_of_opening_hours(words: dict[str, str], shown: str) -> None:
    office = {"address": "思源大道1号", "hours": "周一至周五"}
    hall = office | {"code": "centre", "name": "市民中心", "hours": "周一至周六"}
    item = guide() | {"guide": words, "contacts": {"office": office, "halls": [hall]}}
    page = make_gateway_client(FakeRpc({"cases.get_item": item})).get("/items/dog?lang=zh-Hans").text
    assert re.findall("周一(?:至周.|上午)", text_of(page)) == [shown]


@pytest.mark.parametrize(("audience", "is_shown"), [("individual", False), ("organisation", True), ("any", True)])
def test_who_can_apply_is_left_out_if_it_would_only_say_people(audience: str, is_shown: bool) -> None:
    item = offered("elderly-card") | {"audience": audience}
    page = make_gateway_client(FakeRpc({"cases.get_item": item})).get("/items/elderly-card?lang=en").text
    assert ("Who can apply" in page) == is_shown


def test_all_chinese_on_an_english_page_is_marked() -> None:
    words = {"conditions": "1.年满18周岁；2.住在A&B小区", "phone": "请拨020-34121084（工作日）"}
    item = guide(guide=words, documents={"shot": {"name": "免疫证明", "optional": True}}, legal_basis="《养犬条例》")
    gateway = make_gateway_client(FakeRpc({"cases.get_item": item}))
    page = gateway.get("/items/dog?lang=en").text
    main = page.partition("<h1")[2].partition("</main>")[0]
    assert "住在A&amp;B小区" in main
    assert re.findall("[一-鿿]+", re.sub('lang="zh-Hans">[^<]*', "", main)) == []
    assert "<title>养犬登记 – " in page
    assert 'lang="zh-Hans">养犬' not in gateway.get("/items/dog?lang=zh-Hans").text


def test_long_prose_is_split_at_its_numbers_and_folded_without_loss() -> None:
    assert paragraphs("条件：1.面积：2.5亩；（二）有住所") == (["条件：", "1.面积：2.5亩；", "（二）有住所"], [])
    shown, folded = paragraphs("申请人应当有固定住所。" * 60)
    assert (len(shown), "".join(shown + folded)) == (15, "申请人应当有固定住所。" * 60)


def test_a_question_about_a_service_goes_to_its_own_region() -> None:
    listed = {"items": [guide(region="511602")], "facets": {"department": [{"code": "police", "name": "公安局"}]}}
    rpc, gateway = signed_in(
        {"cases.get_item": guide(), "cases.list_items": listed, "rating.write_message": {"id": "1"}}
    )
    form = gateway.get("/messages/new?item=dog&lang=zh-Hans").text
    assert all(each in form for each in ("关于“养犬登记”", 'value="police" selected', 'name="item" value="dog"'))
    gateway.post(
        "/messages/new", data={"kind": "question", "text": "要带狗吗？", "department": "police", "item": "dog"}
    )
    assert rpc.of("rating.write_message")[0][1] == {"department": "police", "region": "511603"}


def test_a_draft_of_a_closed_service_says_what_happened() -> None:
    found = {"draft": {"item": "dog", "is_withdrawn": True}}
    _, gateway = signed_in({"cases.get_item": guide(), "cases.get_draft": found})
    page = gateway.get(f"/drafts/{uuid.uuid4()}?lang=zh-Hans", headers={"Accept": "text/html"}).text
    assert "部门已关闭这项服务的网上申请" in page
    assert "/items/dog#where" in page


def english_text_of(item: dict[str, Any]) -> str:
    return text_of(make_gateway_client(FakeRpc({"cases.get_item": item})).get(f"/items/{item['code']}?lang=en").text)


@pytest.mark.parametrize(("days", "limit"), [(None, "5 working days"), (2, "2 working days"), (9, "5 working days")])
def test_the_promised_time_names_the_working_days_for_checking(days: int | None, limit: str) -> None:
    item = offered("elderly-card") | {"day_unit": "calendar"}
    item["steps"] = [step | {"days": days} for step in item["steps"]]
    assert f"Checking your documents first takes up to {limit} more." in english_text_of(item)
    assert "Checking your documents" not in english_text_of(item | {"online": False})


def test_no_days_for_checking_are_added_to_a_request_for_government_information() -> None:
    item = offered("elderly-card") | {"information_request": True}
    assert "Checking your documents first" not in english_text_of(item)


def test_a_service_without_documents_announces_no_check_of_them() -> None:
    page = english_text_of(offered("elderly-card") | {"documents": []})
    assert "Checking your application first takes" in page
    assert "Checking the application" in page
    assert not re.search("Checking (your|the) documents", page)


def test_the_procedure_counts_the_acceptance_in_working_days() -> None:
    item = offered("elderly-card") | {"day_unit": "calendar"}
    item["steps"] = [step | {"days": 3} for step in item["steps"]]
    procedure = english_text_of(item).partition(CATALOGUES["en"]("item.how-it-goes"))[2]
    assert ("3 working days" in procedure, "3 days" in procedure) == (True, True)


@pytest.mark.parametrize("may_be_absent", [True, False])
def test_the_page_says_that_people_can_apply_without_a_document_that_they_lack(may_be_absent: bool) -> None:
    item = offered("elderly-card")
    item["documents"] = [document | {"may_be_absent": may_be_absent} for document in item["documents"]]
    assert ("I don't have this" in english_text_of(item)) is may_be_absent
