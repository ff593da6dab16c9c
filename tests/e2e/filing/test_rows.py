"""A form with rows is filed in each channel, and corrected."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browsers.kiosks import at_kiosk
from tests.support.cases.company_item import company_answers, company_item
from tests.support.checks.accessibility import PHONE, require_for_everybody
from tests.support.e2e.catalogue import wait_for_item
from tests.support.e2e.counter import CARD, at_counter
from tests.support.e2e.pages import base, browser, fill_in, follow, open_signed_in, press, send, visiting

__all__ = ("base", "browser")

pytestmark = pytest.mark.slow

ITEM = "company-rows"
FIRST, SECOND = ({name: value for name, value in row.items() if name != "id"} for row in company_answers()["holders"])


@pytest.fixture(scope="module", autouse=True)
def published(onehall, platform, tmp_path_factory):
    file = tmp_path_factory.mktemp("items") / f"{ITEM}.yaml"
    item = company_item(code=ITEM, department="civil-affairs", documents=[])
    del item["papers"]
    # as the issuer of business licences, it would replace the register in the tests that share this platform
    item["result"]["code"] = f"{ITEM}-result"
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
    """The path of a draft that lacks only its rows."""
    made = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": company_answers(holders=None)})
    return f"/drafts/{made.raise_for_status().json()['id']}"


def type_row(page, cells):
    follow(page.locator("[name=_add_row]"))
    row = page.locator("[name^=holders-]").first.get_attribute("name").rpartition("-")[0]
    fill_in(page, {f"{row}-{name}": value for name, value in cells.items()})
    return row


def shares_in(citizen, path):
    form = citizen.get(f"/api/v1{path}").raise_for_status().json()["form"]
    return [(row["name"], row["capital"], row["share"]) for row in form["holders"]]


def test_rows_are_filed_and_corrected_on_a_phone(browser, base, people, citizen, draft):
    with visiting(browser, base, "zh-Hans") as page:
        page.set_viewport_size(PHONE)
        open_signed_in(page, draft, "citizen2")
        first = type_row(page, FIRST)
        press(page, "filing.continue")
        with page.expect_response(lambda saved: saved.url.endswith(draft) and "capital=10" in saved.request.post_data):
            second = type_row(page, SECOND)
        assert shares_in(citizen, draft) == [("李桂芳", "30", "75"), ("王建国", "10", "25")]
        press(page, "filing.continue")
        require_for_everybody(page, "zh-Hans")
        press(page, "filing.continue")
        send(page)
        number = page.locator(".oh-number").first.inner_text()

        people.act(
            "officer", number, "request_correction", note="请核对出资额。", missing=[{"field": f"{second}-capital"}]
        ).raise_for_status()
        page.goto(f"/cases/{number}/correct")
        follow(page.locator(f"#{second} [name=_open_row]"))
        page.locator(f"#{second}-capital").fill("12.5")
        press(page, "rows.done")
        page.locator(f"#{first} summary").click()
        follow(page.locator(f"#{first} [name=_remove_row]"))
        press(page, "correct.submit")
    assert shares_in(citizen, f"/cases/{number}") == [("王建国", "12.5", "100")]


@pytest.mark.long
def test_at_the_counter(browser, base, citizen, draft):
    with at_counter(browser, base, "zh-Hans") as clerk:
        clerk.read(CARD)
        clerk.page.goto(f"/hall/visit{draft}/form")
        type_row(clerk.page, FIRST)
        press(clerk.page, "filing.continue")
        clerk.press("counter.submit-and-accept")
        number = clerk.page.locator(".oh-receipt__number").first.inner_text()
    assert shares_in(citizen, f"/cases/{number}") == [("李桂芳", "30", "100")]


@pytest.mark.long
def test_at_a_kiosk(browser, base, citizen, draft):
    def type_on_keypad(keys, shown):
        for key in keys:
            kiosk.locator(f'[data-key="{key}"]').click()
        expect(kiosk.locator("[data-keys]")).to_have_value(shown)
        next_button.click()

    with at_kiosk(browser, base, "citizen2", "zh-Hans") as kiosk:
        next_button = kiosk.get_by_role("button", name="下一步")
        kiosk.goto(f"/kiosk{draft}/questions/open-to")
        type_on_keypad(["clear", *"202701061830"], "2027-01-06 18:30")
        kiosk.locator("[name=_add_row]").click()
        kiosk.get_by_label("股东 1：名称").fill(FIRST["name"])
        next_button.click()
        kiosk.get_by_role("button", name="自然人").click()
        kiosk.get_by_label("股东 1：身份证号码").fill(FIRST["number"])
        next_button.click()
        type_on_keypad(".2.5", "0.25")
        expect(kiosk.locator("[name=_add_row]")).to_be_visible()
        next_button.click()
        send(kiosk)
        number = kiosk.locator(".oh-number").inner_text()
    assert shares_in(citizen, f"/cases/{number}") == [("李桂芳", "0.25", "100")]
