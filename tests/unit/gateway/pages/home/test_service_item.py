"""The public page of a service item, and its API. Both show everything that the item says, in the reader's language."""

from __future__ import annotations

import html
import re
from typing import Any

import pytest
import yaml

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.home.procedure_diagram import limit_in_words
from services.cases.catalogue.validation.item_rules import _ITEM_SCHEMA
from services.cases.catalogue.yaml_loader import shipped
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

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
    expected = [
        *(translate.pick(item[name]) for name in ("name", "summary", "region_name", "legal_basis")),
        *(translate.word(name, item[name]) for name in ("kind", "audience", "level")),
        *(limit_in_words(item[name], unit, translate) for name in ("promised_days", "statutory_days")),
        translate.pick(item["fee"]["text"]),
        *(translate.pick(each["name"]) for each in (*documents, *steps, result)),
        *([translate("item.we-fetch", names=translate("list.separator").join(fetched))] if fetched else []),
        *(translate("item.electronic") for each in documents if each["electronic"] and each["source"] == "applicant"),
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
    described = make_gateway_client(FakeRpc({})).app.openapi()["components"]["schemas"]
    schema = yaml.safe_load(_ITEM_SCHEMA.read_text(encoding="utf-8"))["properties"]
    assert {*described["Item"]["properties"]} == {
        *schema,
        "region_name",
        "contacts",
        "fetched",
        "declaration",
        "part_of",
        "withdrawn",
    }
    documents = schema["documents"]["items"]["properties"]
    assert {*described["ItemDocument"]["properties"]} == {*documents, "items", "is_past", "is_printed"}
    for name, part in (
        ("ItemStep", schema["steps"]["items"]),
        *((model, schema[field]) for model, field in (("ItemResult", "result"), ("Fee", "fee"))),
        *((model, schema[field]) for model, field in (("CrossRegion", "cross_region"), ("Commitment", "commitment"))),
        ("ProvisionalAcceptance", schema["provisional_acceptance"]),
    ):
        assert {*described[name]["properties"]} == {*part["properties"]}, name
