"""A bank files for a customer whose identity it has checked. The customer reads who it was, and everybody finds the
case by the number that the bank has for it."""

from __future__ import annotations

import uuid
from collections.abc import Iterator

import httpx2
import pytest
from playwright.sync_api import expect

from cli.demo import ITEM, SECRET
from gateway.languages import CATALOGUES
from services.identity.demo import ACCOUNTS, PARTICULARS
from tests.e2e.test_pages import base, browser, needs_chromium, sign_in_unseen, visiting  # noqa: F401

CITIZEN = next(account for account in ACCOUNTS if account.username == "citizen")
say = CATALOGUES["en"]


@pytest.fixture
def bank(issuer: str) -> Iterator[httpx2.Client]:
    """The demo's bank, with an access token."""
    asked = {"grant_type": "client_credentials", "scope": "cases:file"}
    token = httpx2.post(f"{issuer}/oauth/token", auth=("org-city-bank", SECRET), data=asked).raise_for_status().json()
    with httpx2.Client(base_url=issuer, headers={"Authorization": f"Bearer {token['access_token']}"}) as client:
        yield client


def file(bank: httpx2.Client) -> tuple[dict[str, str], str]:
    """File a case for the demo's citizen. Return the answer, and the bank's reference."""
    form, reference = bank.get(f"/api/v1/items/{ITEM}").json()["example"], f"L-{uuid.uuid4().hex[:12]}"
    person = {"name": CITIZEN.name, "id_number": PARTICULARS["citizen"].id_number}
    said = {"item": ITEM, "form": form, "applicant": person, "reference": reference}
    return bank.post("/api/v1/cases", json=said).raise_for_status().json(), reference


@needs_chromium
def test_the_customer_reads_who_has_filed_and_finds_the_case_by_the_banks_number(browser, base, bank):  # noqa: F811
    filed, reference = file(bank)
    with visiting(browser, base, "en", scripts=False) as page:
        sign_in_unseen(page)
        page.goto(f"/cases?q={reference}")
        page.locator(f"main a[href$='{filed['number']}']").first.click()
        expect(page.locator("main")).to_contain_text(say("one-case.by-partner", name="City Bank"))
        expect(page.locator("body")).to_contain_text(reference)
        expect(page.get_by_role("button", name=say.word("action", "withdraw"))).to_be_visible()


@needs_chromium
def test_an_officer_finds_the_case_by_the_banks_number(browser, base, bank):  # noqa: F811
    filed, reference = file(bank)
    with visiting(browser, base, "en", scripts=False) as page:
        sign_in_unseen(page, "officer")
        page.goto("/work/person")
        page.locator("#id_number").fill(reference.lower().replace("-", " "))
        page.get_by_role("button", name=say("person-cases.search")).click()
        expect(page.locator("main")).to_contain_text(say("case.by-partner", name="City Bank"))
        assert page.url.endswith(f"/cases/{filed['number']}")


def test_the_link_on_the_receipt_opens_the_progress_and_nothing_else(bank):
    filed, _ = file(bank)
    link = filed["progress_page"].rpartition("#")[2]
    assert filed["number"] in httpx2.post(bank.base_url.join("/progress"), data={"link": link}).text
    progress = bank.base_url.join(f"/api/v1/progress/{filed['number']}")
    assert httpx2.get(progress, params={"code": link[:40]}).status_code == httpx2.codes.NOT_FOUND
