"""The record's page and its proof say what the register has said, and nothing where it was silent."""

from __future__ import annotations

import html
import io
from typing import Any

import pytest
from pypdf import PdfReader

from gateway.i18n import CATALOGUES
from gateway.official_seals import documents
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts
from tests.support.gateway.fakes import DEFAULTS, ITEM
from tests.support.gateway.sessions import signed_in

t = CATALOGUES["en"]
EN = {"Accept-Language": "en", "Accept": "text/html"}
ID = "7d1c5b0e-3a52-4f6b-8e19-5c2a9d4b7f30"
URL = f"/records/fund/{ID}"
MARKUP = '<script>#panic("run")</script>'
NAME = {"zh-Hans": "公积金", "en": "Fund"}
PERIOD = {"first": "2024-01", "last": "2024-12"}
TILE = {
    **dict.fromkeys(("name", "hint", "title", "source"), NAME),
    "type": "fund",
    "max_months": 60,
    "proof_days": 90,
    "at_counter": False,
    "application": {"item": ITEM["code"], "name": NAME},
}
DATE, TEXT, AMOUNT = (
    {"name": kind, "title": NAME, "format": kind, "labels": {}} for kind in ("date", "text", "amount")
)
RECORD = {
    "holder": "张三",
    "document_number": "11010519491231002X",
    "as_of": "2025-01-04T09:30:00+08:00",
    "area": "示例市",
    "period": PERIOD,
    "is_invented": False,
    "key_field": "amount",
    "status_field": None,
    "fields": [AMOUNT | {"value": None}],
    "rows_title": NAME,
    "columns": [DATE, TEXT, AMOUNT],
    "rows": [["2024-12-15", MARKUP, "-4511.5"], ["2024-11-15", "汇缴", None]],
}
ENQUIRY = {
    "id": ID,
    "type": TILE,
    "period": PERIOD,
    "asked_at": RECORD["as_of"],
    "record": None,
    "can_issue_proof": False,
    "proof": None,
    "is_proof_sealed": True,
    "other_types": [],
}
PROOF = {
    "id": ID,
    "number": "P1",
    "name": NAME,
    "code": "ABCD-EFGH",
    "issued_on": "2025-01-04",
    "valid_until": "2025-04-04",
    "is_invented": True,
    "issuer": {"authority": "fund", "name": NAME, "official_code": None, "seal": None},
}


def with_register(level: str = "3", **responses: Any):
    responses["get_guide"] = DEFAULTS["cases.get_guide"] | {"records": [TILE]}
    return signed_in({f"cases.{method}": response for method, response in responses.items()}, acr=level)


def test_a_city_without_a_register_has_no_tiles() -> None:
    assert "/records/" in with_register()[1].get("/").text
    assert "/records/" not in signed_in({})[1].get("/").text


def test_a_search_shows_the_tile_of_its_record_and_no_hotline() -> None:
    referral = {"code": "records", "name": TILE["title"], "office": None, "how": None, "records": [TILE]}
    found = {"items": [], "next": None, "total": 0, "did_you_mean": None, "uncertain": False, "elsewhere": [referral]}
    page = with_register(list_items=found)[1].get("/?q=balance", headers=EN).text
    assert f'formaction="/records/{TILE["type"]}"' in page
    assert t("search.ask-us") not in page
    assert t("home.nothing-found") not in page


def test_a_missing_value_is_not_zero_and_markup_stays_text() -> None:
    _, gateway = with_register(get_enquiry=ENQUIRY | {"status": "provided", "record": RECORD})
    page = gateway.get(URL, headers=EN).text
    assert page.count(t("record.not-provided")) == 2
    assert "0.00" not in page
    assert "-4,511.50" in page
    assert "<script>#" not in page
    assert MARKUP in html.unescape(page)


@pytest.mark.parametrize("status", ["failed", "not-found", "needs-citizen", "too-many-rows"])
def test_silence_offers_a_retry_and_an_officer_but_no_proof(status: str) -> None:
    _, gateway = with_register(get_enquiry=ENQUIRY | {"status": status})
    page = gateway.get(URL, headers=EN).text
    assert t(f"record-state.{status}") in page
    assert 'action="/records/fund"' in page
    assert f"/items/{ITEM['code']}/apply" in page
    assert f'action="{URL}"' not in page


def test_a_waiting_page_reloads_without_asking_again() -> None:
    rpc, gateway = with_register(get_enquiry=ENQUIRY | {"status": "waiting"})
    assert gateway.get(URL).headers["refresh"] == "2"
    assert not rpc.of("cases.start_enquiry")


@pytest.mark.parametrize("method", ["GET", "POST"])
def test_an_expired_record_can_be_looked_up_again(method: str) -> None:
    _, gateway = with_register(get_enquiry=NotFound("enquiry"), issue_proof=NotFound("enquiry"))
    page = gateway.request(method, URL, headers=EN).text
    assert t("record-state.expired") in page
    assert 'action="/records/fund"' in page


def test_an_unverified_person_learns_both_ways_on() -> None:
    _, gateway = with_register(level="2")
    page = gateway.get(gateway.post("/records/fund").headers["location"], headers=EN).text
    assert t("record-state.level-hint") in page
    assert f"/items/{ITEM['code']}/apply" in page


@pytest.mark.parametrize(
    ("error", "status", "state"),
    [
        (InvalidInput([]), 422, "bad-period"),
        (TooManyAttempts(60), 429, "too-often"),
        (NotPermitted("read_record", "no-document"), 403, "no-document"),
    ],
)
def test_a_refused_enquiry_says_why(error: Exception, status: int, state: str) -> None:
    rpc, gateway = with_register(start_enquiry=error)
    months = {"first-year": "2024", "first-month": "01", "last-year": "2024", "last-month": "12"}
    page = gateway.post("/records/fund", data=months, headers=EN)
    assert page.status_code == status
    assert t(f"record-state.{state}") in page.text
    assert rpc.of("cases.start_enquiry")[0][2] == PERIOD


@pytest.mark.slow
def test_a_copy_has_all_600_rows_and_the_seal_service_gets_no_values() -> None:
    proof = PROOF | {"record": RECORD | {"rows": RECORD["rows"] * 300}}
    _, gateway = with_register(download_proof={"printed": proof, "sealed": None})
    pdf = gateway.get(f"/proofs/{ID}/document").content
    text = "".join("".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf)).pages).split())
    assert text.count("4,511.50") == text.count(MARKUP) == 300
    assert text.count("未提供") == 301
    for mark in ("result.copy-without-seal", "record.invented"):
        assert CATALOGUES["zh-Hans"](mark) in text

    request = documents.of({"id": ID, "identifier": None, "proof": proof}, pdf)
    assert request.place.page == 1
    assert (request.data["fields"], request.data["holder"]) == ([], None)
