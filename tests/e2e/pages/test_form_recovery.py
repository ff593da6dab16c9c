"""What was typed is kept if the session has ended in the meantime: with and without scripts, on the web and at the
counter."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from cli.demo.stories import ITEM
from services.identity.demo import PARTICULARS
from tests.harness.variants import with_scripts
from tests.support.e2e.pages import base, browser, follow, open_answers, press, sign_in, translate, visiting  # noqa: F401 (two are fixtures)

pytestmark = pytest.mark.slow

APPLY = f"/items/{ITEM}/apply?anew=1"
WORDS = "Zwanzig Minuten 二十分钟"


@with_scripts
def test_two_tabs_sign_in_and_what_one_types_outlives_the_others_sign_out(browser, base, scripts):  # noqa: F811
    with visiting(browser, base, scripts=scripts) as one:
        two = one.context.new_page()
        one.goto("/inbox")
        two.goto(APPLY)
        sign_in(one)
        sign_in(two)
        expect(one).to_have_url(f"{base}/inbox")
        expect(two).to_have_url(f"{base}{APPLY}")
        open_answers(two)
        press(one, "sign-out.button")
        text = two.locator("#registered_address")
        text.fill(WORDS)
        if scripts:
            # the page notices by itself that it can no longer save
            follow(two.get_by_role("button", name=translate("unsent.sign-in")))
        else:
            press(two, "filing.continue")
        sign_in(two)
        expect(two.get_by_role("status").first).to_contain_text(translate("unsent.title"))
        expect(two.locator("#registered_address")).to_have_value(WORDS)


def test_what_a_clerk_typed_comes_back_with_the_citizen(browser, base):  # noqa: F811
    with visiting(browser, base, scripts=False) as page:
        page.goto("/hall/")
        sign_in(page, "clerk")
        read_card(page, "citizen2")
        page.goto(f"/hall/visit{APPLY}")
        follow(page.locator("button[name=begin]"))
        open_answers(page)
        other = page.context.new_page()
        other.goto("/hall/visit/")
        press(other, "hall.end")
        press(other, "sign-out.button")
        page.locator("#registered_address").fill(WORDS)
        press(page, "filing.continue")
        sign_in(page, "clerk")
        expect(page.locator("main")).to_contain_text(translate("hall.awaited"))
        read_card(page, "citizen2")
        expect(page.locator("#registered_address")).to_have_value(WORDS)
        press(page, "hall.end")


def read_card(page, username):
    page.locator("#id_number").fill(str(PARTICULARS[username].id_number))
    follow(page.locator("form[action='/hall/visits'] button"))
