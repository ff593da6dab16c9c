"""A bank files for a customer whose identity it has checked. The customer reads who it was, and everybody finds the
case by the number that the bank has for it."""

from __future__ import annotations

import uuid
from collections.abc import Iterator

import httpx2
import pytest

from cli.demo.stories import ITEM, SECRET
from gateway.i18n import CATALOGUES
from services.identity.demo import ACCOUNTS, PARTICULARS
from tests.support.browsers.page_client import browsing, text_of

CITIZEN = next(account for account in ACCOUNTS if account.username == "citizen")
translate = CATALOGUES["en"]


@pytest.fixture
def bank(issuer: str) -> Iterator[httpx2.Client]:
    """The demo's bank, with an access token."""
    grant = {"grant_type": "client_credentials", "scope": "cases:file"}
    token = httpx2.post(f"{issuer}/oauth/token", auth=("org-city-bank", SECRET), data=grant).raise_for_status().json()
    with httpx2.Client(base_url=issuer, headers={"Authorization": f"Bearer {token['access_token']}"}) as client:
        yield client


def file(bank: httpx2.Client, reference: str | None = None) -> tuple[dict[str, str], str]:
    """File a case for the demo's citizen. Return the response body, and the bank's reference."""
    form, reference = bank.get(f"/api/v1/items/{ITEM}").json()["example"], reference or f"L-{uuid.uuid4().hex[:12]}"
    person = {"name": CITIZEN.name, "id_number": PARTICULARS["citizen"].id_number}
    payload = {"item": ITEM, "form": form, "applicant": person, "reference": reference}
    return bank.post("/api/v1/cases", json=payload).raise_for_status().json(), reference


def test_the_customer_reads_who_has_filed_and_finds_the_case_by_the_banks_number(issuer, bank):
    filed, reference = file(bank)
    case = f"/cases/{filed['number']}"
    with browsing(issuer, "citizen") as customer:
        assert f'href="{case}"' in text_of(customer.get("/cases", params={"q": reference}))
        page = text_of(customer.get(case))
    assert translate("one-case.by-partner", name="City Bank") in page
    assert reference in page
    assert translate.word("action", "withdraw") in page


def test_an_officer_finds_the_case_by_the_banks_number(issuer, bank):
    filed, reference = file(bank)
    with browsing(issuer, "officer") as officer:
        found = officer.post("/work/person", data={"id_number": reference.lower().replace("-", " ")})
    assert found.url.path == f"/cases/{filed['number']}"
    assert translate("case.by-partner", name="City Bank") in text_of(found)
    assert translate.word("raised-by", "partner") in text_of(found)


def test_the_link_on_the_receipt_opens_the_progress_and_nothing_else(bank):
    filed, _ = file(bank)
    link = filed["progress_page"].rpartition("#")[2]
    assert filed["number"] in httpx2.post(bank.base_url.join("/progress"), data={"link": link}).text
    progress = bank.base_url.join(f"/api/v1/progress/{filed['number']}")
    assert httpx2.get(progress, params={"code": link[:40]}).status_code == httpx2.codes.NOT_FOUND


def test_the_bank_withdraws_a_mistake_and_the_customer_reads_who_it_was(issuer, bank):
    filed, reference = file(bank)
    assert file(bank, reference)[0]["number"] == filed["number"]
    bank.post(f"/api/v1/cases/{filed['number']}/actions", json={"action": "withdraw"}).raise_for_status()
    with browsing(issuer, "citizen") as customer:
        page = text_of(customer.get(f"/cases/{filed['number']}"))
    assert translate("acted.case.withdrawn", name="City Bank") in page
    assert "You withdrew" not in page
