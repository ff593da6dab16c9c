"""The phone has a network, but gets no page from the platform. A saved certificate can be shown all the same."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, Route, expect

from tests.harness.variants import long
from tests.support.e2e.installed_app import phone
from tests.support.e2e.pages import base, browser, follow, open_signed_in, translate
from tests.support.factories.demo_users import People

__all__ = ("base", "browser", "phone")

pytestmark = pytest.mark.slow

HANGS = None


def break_platform(phone: Page, status: int | None) -> None:
    def respond(route: Route) -> None:
        if status is not HANGS:
            route.fulfill(status=status, body="the proxy's page")

    phone.context.route("**/*", respond)


@pytest.fixture
def code(phone: Page, people: People) -> str:
    """The verification code of a certificate that is saved on the phone."""
    number = people.file("citizen2", item="elderly-card").raise_for_status().json()["number"]
    people.close(number)
    open_signed_in(phone, f"/app/certificates/{number}-1", "citizen2")
    phone.evaluate("navigator.serviceWorker.ready")
    phone.get_by_label(translate("certificates.keep")).check()
    expect(phone.locator("[data-keeping]")).not_to_have_attribute("aria-busy", "true")
    return phone.locator(".oh-shown__code .oh-number").inner_text()


@pytest.mark.parametrize("statuses", [(503, 502, 504), long((HANGS,))], ids=["outage", "hanging connection"])
def test_a_saved_certificate_is_shown_from_the_start_page_and_its_own(
    phone: Page, code: str, statuses: tuple[int | None, ...]
) -> None:
    own_page = phone.url
    shown_code = phone.locator("[data-certificates] .oh-shown__code", has_text=code)
    for status in statuses:
        break_platform(phone, status)
        phone.goto("/app/")
        phone.locator("[data-certificates] summary").first.click()
        expect(shown_code).to_be_visible()
        phone.goto(own_page)
        expect(shown_code).to_be_visible()
        phone.context.unroute_all(behavior="ignoreErrors")
    follow(phone.get_by_role("button", name=translate("app.try-again")))
    expect(phone.locator("#shown")).to_contain_text(code)


@pytest.mark.long
def test_a_sign_out_during_an_outage_is_finished_afterwards(phone: Page, code: str) -> None:
    phone.goto("/app/me")
    break_platform(phone, 503)
    follow(phone.get_by_role("button", name=translate("sign-out.button"), exact=True))
    expect(phone.get_by_text(translate("app.signed-out"))).to_be_visible()
    assert code not in phone.content()
    phone.context.unroute_all(behavior="ignoreErrors")
    phone.goto("/app/certificates")
    expect(phone).to_have_url(re.compile("/login"))


@pytest.mark.long
def test_the_offline_page_has_a_sign_out(phone: Page, code: str) -> None:
    break_platform(phone, 503)
    phone.goto("/app/")
    sign_out = phone.get_by_role("button", name=translate("sign-out.button"), exact=True)
    follow(sign_out)
    expect(phone.get_by_text(translate("app.signed-out"))).to_be_visible()
    expect(sign_out).to_be_hidden()
    assert code not in phone.content()
    phone.context.unroute_all(behavior="ignoreErrors")
    phone.goto("/app/certificates")
    expect(phone).to_have_url(re.compile("/login"))
