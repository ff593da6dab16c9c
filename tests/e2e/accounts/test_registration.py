"""Somebody without an account registers, and the population register confirms them. Then the browser shows the page
that has demanded the account."""

from __future__ import annotations

import json
from contextlib import ExitStack, closing

import httpx2
import pytest
from playwright.sync_api import expect

from cli.demo import oidc_client
from tests.harness.variants import languages
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, follow, open_signed_in, press, sign_in, submit, translate, visiting  # noqa: F401 (two are fixtures)
from tests.support.e2e.registration import begin, give_codes, give_details, new_number, skip_identity_check

pytestmark = pytest.mark.slow

APP = oidc_client.Client("app", "http://127.0.0.1:9777/callback")
ITEM = "medical-reimbursement"
"""The code of an item for which the person's identity must have been checked."""


def test_registering_in_the_middle_of_an_application_returns_to_it(browser, base, platform, people):  # noqa: F811
    form = people.example(ITEM)
    with visiting(browser, base, scripts=False) as page, ExitStack() as stack:
        page.goto(f"/items/{ITEM}/apply")
        follow(page.get_by_role("link", name=translate("register.none-yet")))
        contacts = begin(page, "phone")
        give_codes(page, platform, contacts)
        password = give_details(page, new_number(1892))
        skip_identity_check(page)
        # nobody has to sign in first: the application opens, and says which level it demands
        expect(page.locator("h1")).to_have_text(translate("step-up.title"))
        app = stack.enter_context(closing(oidc_client.sign_in(base, APP, contacts["phone"], password)))
        refused = app.post("/api/v1/cases", json={"item": ITEM, "form": form})
        # the response tells the client how to get a token that is good enough (RFC 9470, section 3)
        assert refused.status_code == httpx2.codes.UNAUTHORIZED
        challenge = refused.headers["www-authenticate"]
        assert 'error="insufficient_user_authentication"' in challenge
        assert 'acr_values="2"' in challenge
        follow(page.get_by_role("button", name=translate("identity.check")))
        press(page, "identity.check")
        expect(page.get_by_role("alert")).to_contain_text(translate("registry.unavailable"))
        page.locator("#number").fill(new_number(1990))
        press(page, "identity.check")
        expect(page.get_by_role("alert")).to_contain_text(translate("registry.no-match"))
        page.locator("#number").fill(new_number(1891))
        press(page, "identity.check")
        page.wait_for_url(f"**/items/{ITEM}/apply")
        submit(page, form)
        expect(page.get_by_role("status")).to_contain_text(translate("case.submitted-banner"))
        # a renewed token has the new level, so nobody has to sign in again
        app.refresh_token(f"{base}/oauth/token")
        filed = app.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status().json()
        page.goto("/account/data")
        with page.expect_download() as download:
            page.locator("a[download]").click()
        data = json.loads(download.value.path().read_text())
        assert filed["number"] in {case["number"] for case in data["cases"]["items"]}
        # the pages did not ask for what the account knows, and the case has the kind of the identity document, too
        typed = {name: value for name, value in form.items() if name not in ("insured_name", "id_number", "telephone")}
        assert all(typed.items() <= case["form"].items() for case in data["cases"]["items"])
        assert {message["event"] for message in data["messages"]["items"]} >= {"account.registered"}

        page.goto("/account/close")
        page.locator("#sure").check()
        page.locator("#password").fill(password)
        press(page, "close.button")
        expect(page.locator("h1")).to_have_text(translate("close.done-title"))
        page.goto("/cases")
        sign_in(page, contacts["phone"], password)
        expect(page.get_by_role("alert")).to_contain_text(translate("sign-in.refused"))


@languages
def test_the_registration_pages_are_accessible(browser, base, platform, language):  # noqa: F811
    with visiting(browser, base, language) as page, visiting(browser, base, language) as mine:
        page.goto("/register")
        require_for_everybody(page, language)
        contacts = begin(page, "phone", "email")
        require_for_everybody(page, language)
        follow(page.locator("form[action^='/register/codes?'] button"))
        require_for_everybody(page, language)
        give_codes(page, platform, contacts)
        follow(page.locator("form[action^='/register/details'] button"))
        require_for_everybody(page, language)
        give_details(page, new_number(1990))
        require_for_everybody(page, language)
        skip_identity_check(page)
        page.wait_for_url("**/register/done")
        require_for_everybody(page, language)
        page.goto(f"/items/{ITEM}/apply")
        page.locator("a[href^='/account/assurance']").wait_for()
        require_for_everybody(page, language)
        follow(page.locator("a[href^='/account/assurance']"))
        require_for_everybody(page, language)
        open_signed_in(mine, "/account/assurance")
        mine.wait_for_url("**/account/assurance")
        require_for_everybody(mine, language)
        for path in ("/account/data", "/account/close", "/account-closed"):
            mine.goto(path)
            require_for_everybody(mine, language)
    with visiting(browser, base, language) as hall:
        open_signed_in(hall, "/hall/", "clerk")
        follow(hall.locator("a[href='/hall/assurance']"))
        require_for_everybody(hall, language)
        hall.locator("#username").fill("nobody-at-all")
        hall.locator("#id_number").fill(new_number(1990))
        hall.locator("#name").fill("陈晓明")
        follow(hall.locator("form[action='/hall/assurance'] button"))
        require_for_everybody(hall, language)
