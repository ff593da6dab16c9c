"""People are asked only for the documents of their situation and their rows, in each channel."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browsers.kiosks import at_kiosk
from tests.support.cases.company_item import company_answers, company_item
from tests.support.checks.accessibility import PHONE, require_for_everybody
from tests.support.e2e.catalogue import wait_for_item
from tests.support.e2e.counter import CARD, at_counter
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import base, browser, fill_in, follow, open_signed_in, press, send, visiting

__all__ = ("base", "browser")

pytestmark = [pytest.mark.slow, pytest.mark.long]

ITEM = "company-situations"
FIRST, SECOND = company_answers()["holders"]


@pytest.fixture(scope="module", autouse=True)
def published(onehall, platform, tmp_path_factory):
    file = tmp_path_factory.mktemp("items") / f"{ITEM}.yaml"
    item = company_item(code=ITEM, department="civil-affairs")
    item["result"]["code"] = f"{ITEM}-licence"
    file.write_text(json.dumps(item), encoding="utf-8")
    onehall("catalogue", "publish", str(file))
    wait_for_item(platform, ITEM)
    yield
    onehall("catalogue", "withdraw", ITEM)
    wait_for_item(platform, ITEM, online=False)


@pytest.fixture
def citizen(people):
    return people.sign_in("citizen2")


@pytest.fixture
def draft(citizen):
    made = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": company_answers(holders=[FIRST])})
    return f"/drafts/{made.raise_for_status().json()['id']}"


def upload(page, code, file):
    page.locator(f'[name="_file.{code}"]').first.set_input_files(file)
    expect(page.locator(f'#document-{code} a[href*="/documents/"]').first).to_be_visible()


def test_choice_before_signing_in_begins_the_draft(browser, base, citizen):
    with visiting(browser, base, "zh-Hans") as page:
        page.set_viewport_size(PHONE)
        page.goto(f"/items/{ITEM}")
        page.get_by_label("变更").check()
        press(page, "situation.show")
        expect(page.locator("[data-print]")).to_be_visible()
        require_for_everybody(page, "zh-Hans")
        open_signed_in(page, page.locator('[href*="/apply"]').last.get_attribute("href") + "&anew=1", "citizen2")
        with page.expect_response(lambda saved: "/drafts/" in saved.url) as autosave:
            fill_in(page, {"company": "好味"})
        draft = autosave.value.url.rpartition("/")[2]
    assert citizen.get(f"/api/v1/drafts/{draft}/documents").json()["missing"] == ["old-licence"]


def test_row_that_a_correction_adds_brings_its_document(browser, base, people, citizen, draft, tmp_path):
    with visiting(browser, base, "zh-Hans") as page:
        page.set_viewport_size(PHONE)
        open_signed_in(page, f"{draft}/check", "citizen2")
        upload(page, "holder-id--k3", photo_of(tmp_path, "first"))
        send(page)
        number = page.locator(".oh-number").first.inner_text()
        people.act(
            "officer", number, "request_correction", note="请补充。", missing=[{"field": "holders"}]
        ).raise_for_status()
        page.goto(f"/cases/{number}/correct")
        follow(page.locator("[name=_add_row]"))
        row = page.locator("[name^=holders-]").first.get_attribute("name").split("-")[1]
        fill_in(page, {f"holders-{row}-{name}": value for name, value in SECOND.items() if name != "id"})
        press(page, "rows.done")
        upload(page, f"holder-id--{row}", photo_of(tmp_path, "second"))
        press(page, "correct.submit")
    asked = citizen.get(f"/api/v1/cases/{number}/documents").json()["asked"]
    assert [each["code"] for each in asked if each["files"]] == ["holder-id--k3", f"holder-id--{row}"]


def test_clerk_sees_the_documents_of_a_changed_situation_before_filing(browser, base, citizen, draft):
    with at_counter(browser, base, "zh-Hans") as clerk:
        clerk.read(CARD)
        clerk.page.goto(f"/hall/visit{draft}/form")
        clerk.page.get_by_label("股东 1：身份证件").check()
        follow(clerk.page.locator("[name=_open_row]"))
        press(clerk.page, "filing.continue")
        expect(clerk.page.get_by_label("股东 1：身份证件")).to_be_checked()
        fill_in(clerk.page, {"situation": "change"})
        clerk.press("counter.submit-and-accept")
        clerk.page.get_by_label("原营业执照").check()
        clerk.press("counter.submit-and-accept")
        number = clerk.page.locator(".oh-receipt__number").first.inner_text()
    assert citizen.get(f"/api/v1/cases/{number}/documents").json()["seen"] == ["holder-id--k3", "old-licence"]


def test_kiosk_asks_for_the_documents_of_the_draft(browser, base, draft):
    with at_kiosk(browser, base, "citizen2", "zh-Hans") as kiosk:
        kiosk.goto(f"/kiosk{draft}/documents")
        expect(kiosk.locator("main")).to_contain_text("股东 1：身份证件")
        expect(kiosk.locator("main")).not_to_contain_text("原营业执照")
