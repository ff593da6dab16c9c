"""Questions with the names of a page's controls and of a form's properties work with scripts, too."""

import uuid

import pytest
from playwright.sync_api import Page, expect

from tests.support.browsers.kiosks import at_kiosk
from tests.support.e2e.catalogue import wait_for_item
from tests.support.e2e.pages import base, browser, open_signed_in, press, visiting
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser")

pytestmark = pytest.mark.slow

ITEM = "taken-names"
SOURCE = f"""
code: {ITEM}
name: 生育津贴
department: civil-affairs
region: 511602
promised_days: 5
statutory_days: 20
applicant: false
asks:
  情况:
    item: Goods
    action: {{title: Reason, choices: {{birth: Birth, other: Other}}}}
    base: {{title: Wage, kind: amount}}
    leave: {{title: Days, kind: number, if: {{action: birth}}}}
    content: {{title: Total, kind: amount, product: [base, leave], if: {{action: birth}}}}
    elements: {{title: Explanation, if: {{base: {{from: 100}}}}}}
result: {{name: 决定书, fields: [item]}}
"""
LAST_ACCOUNT = "import('/static/app/device.js').then((device) => device.lastAccount())"
ANSWERS = {"item": "chair", "action": "birth", "base": "150.00", "leave": 158, "elements": "overtime"}


@pytest.fixture(scope="module", autouse=True)
def published(onehall, platform, tmp_path_factory):
    file = tmp_path_factory.mktemp("items") / f"{ITEM}.yaml"
    file.write_text(SOURCE, encoding="utf-8")
    onehall("catalogue", "publish", str(file))
    wait_for_item(platform, ITEM)
    yield
    onehall("catalogue", "withdraw", ITEM)
    wait_for_item(platform, ITEM, online=False)


def type_answers(page: Page) -> None:
    page.get_by_label("Goods").fill("chair")
    expect(page.get_by_role("textbox", name="Days")).to_be_hidden()
    page.get_by_label("Birth").check()
    page.get_by_role("textbox", name="Days").fill("158")
    expect(page.get_by_role("textbox", name="Explanation")).to_be_hidden()
    page.get_by_label("Wage").fill("150")
    expect(page.get_by_role("status", name="Total")).to_contain_text("23700")
    page.get_by_role("textbox", name="Explanation").fill("overtime")


def expect_saved(citizen, draft: str) -> None:
    def is_saved() -> bool:
        return ANSWERS.items() <= citizen.get(f"/api/v1/drafts/{draft}").json().get("form", {}).items()

    wait_until("the draft has the answers", is_saved)


def begin_draft(citizen) -> str:
    return citizen.post("/api/v1/drafts", json={"item": ITEM, "form": {}}).raise_for_status().json()["id"]


def test_answers_are_shown_computed_and_saved_while_somebody_types(browser, base, people):
    citizen = people.sign_in("citizen")
    draft = begin_draft(citizen)
    with visiting(browser, base) as page:
        open_signed_in(page, f"/drafts/{draft}/questions/1")
        type_answers(page)
        expect_saved(citizen, draft)
        press(page, "filing.continue")
        expect(page.locator(".oh-answer", has_text="Days")).to_contain_text("158")


def test_the_apps_offline_form_sends_them(browser, base, people):
    draft = str(uuid.uuid4())
    with visiting(browser, base) as page:
        open_signed_in(page, "/app/login")
        wait_until("the app knows its account", lambda: page.evaluate(LAST_ACCOUNT))
        page.goto(f"/app/offline/items/{ITEM}#{draft}")
        type_answers(page)
        press(page, "app.send")
    expect_saved(people.sign_in("citizen"), draft)


def test_a_kiosk_asks_them_without_loading_a_page(browser, base, people):
    citizen = people.sign_in("citizen2")
    draft = begin_draft(citizen)
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.goto(f"/kiosk/drafts/{draft}")
        kiosk.evaluate("window.isSamePage = true")
        kiosk.get_by_role("textbox", name="Goods").fill("chair")
        kiosk.keyboard.press("Enter")
        kiosk.get_by_role("button", name="Birth").click()
        expect(kiosk.get_by_role("textbox", name="Wage")).to_be_visible()
        assert kiosk.evaluate("window.isSamePage")
    assert citizen.get(f"/api/v1/drafts/{draft}").json()["form"] == {"item": "chair", "action": "birth"}
