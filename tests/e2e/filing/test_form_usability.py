"""Forms tell people at once what they need, keep what was typed, and offer a way on instead of an error."""

from __future__ import annotations

import secrets

import pytest
from playwright.sync_api import Page, expect

from tests.harness.variants import browser_variants
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import (  # noqa: F401 - fixtures
    answer,
    base,
    begin,
    browser,
    fill_in,
    follow,
    open_answers,
    open_signed_in,
    press,
    visiting,
    words_of,
)
from tests.support.e2e.registration import begin as begin_registration
from tests.support.e2e.registration import give_codes, new_number

pytestmark = pytest.mark.slow

BIRTH, PARENTS = "birth", 2
"""A service item, and the number of its page with the questions about the parents."""


def needed_note(page: Page, field: str):
    return page.locator(f"label[for={field}] [data-needed-if]")


@browser_variants
def test_a_father_knows_at_once_that_his_own_name_is_needed(browser, base, people, language, scripts):  # noqa: F811
    mine = people.sign_in("citizen2")
    draft = mine.post("/api/v1/drafts", json={"item": BIRTH, "form": {}}).raise_for_status().json()["id"]
    with visiting(browser, base, language, scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        open_signed_in(page, f"/drafts/{draft}/questions/{PARENTS}", "citizen2")
        translate = words_of(page)
        for field in ("father_name", "father_id_number"):
            # nobody reads "optional" at a question that one of the answers makes necessary
            expect(page.locator(f"label[for={field}]")).not_to_contain_text(translate("form.optional"))
            expect(needed_note(page, field)).to_be_visible()
        page.locator("[name=register_with][value=father]").check()
        if scripts:
            expect(needed_note(page, "father_name")).to_be_hidden()
            page.locator("[name=register_with][value=mother]").check()
            expect(needed_note(page, "father_name")).to_be_visible()
            page.locator("[name=register_with][value=father]").check()
        press(page, "filing.continue")
        expect(page.locator(".govuk-error-summary a[href='#father_name']")).to_be_visible()
        expect(needed_note(page, "father_name")).to_be_hidden()
    mine.delete(f"/api/v1/drafts/{draft}").raise_for_status()


def test_a_registration_keeps_the_input_and_shows_all_errors_at_once(browser, base, platform):  # noqa: F811
    with visiting(browser, base, "zh-Hans", scripts=False) as page:
        page.set_viewport_size(PHONE)
        page.goto("/register")
        translate = words_of(page)
        contacts = begin_registration(page, "phone")
        page.locator("#phone").fill("000000")
        press(page, "register.continue")
        expect(page.locator("#phone")).to_have_value("000000")
        give_codes(page, platform, contacts)
        for field, value in {"name": "同上", "id_number": "123", "password": "short"}.items():
            page.locator(f"#{field}").fill(value)
        press(page, "register.finish")
        for field in ("name", "id_number", "password"):
            expect(page.locator(f".govuk-error-summary a[href='#{field}']")).to_be_visible()
        # the name is mistyped, and the person notices it in the last step
        for field, value in {
            "name": "陈小名",
            "id_number": new_number(1990),
            "password": f"{secrets.token_hex(6)} {secrets.token_hex(4)}",
        }.items():
            page.locator(f"#{field}").fill(value)
        press(page, "register.finish")
        expect(page.locator("h1")).to_have_text(translate("identity.last-step"))
        press(page, "identity.check")
        expect(page.locator(".govuk-error-summary")).to_contain_text(translate("registry.no-match"))
        expect(page.locator("#name")).to_have_value("陈小名")
        page.locator("#name").fill("陈小明")
        page.locator("#number").fill(new_number(1891))
        press(page, "identity.check")
        page.goto("/account/")
        expect(page.get_by_text(translate("account.signed-in-as", name="陈小明"))).to_be_visible()
