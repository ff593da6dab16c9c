"""A citizen on a phone does not have to know how the administration is divided. They find a service in their own words,
and write to the right department. The tests count pages, taps and typed fields, the first page included."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from playwright.sync_api import Browser, Page, expect

from gateway.i18n import CATALOGUES
from tests.harness.variants import long, with_scripts
from tests.support.browsers.click_counter import Cost, InteractionCounter
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import base, browser, sign_in_unseen, visiting  # noqa: F401

translate = CATALOGUES["zh-Hans"]


@contextmanager
def at_home(browser: Browser, base: str, *, scripts: bool) -> Iterator[tuple[Page, InteractionCounter]]:  # noqa: F811
    """Open the first page for a citizen who is signed in. Yield the page, and a counter in which this page already
    counts."""
    with visiting(browser, base, "zh-Hans", scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        sign_in_unseen(page)
        journey = InteractionCounter(page)
        page.goto("/")
        yield page, journey


@with_scripts
@pytest.mark.parametrize(("typed", "service"), [("孩子医保", "newborn-insurance"), long("老人公交卡", "elderly-card")])
def test_own_words_lead_to_the_right_service(browser, base, scripts, typed, service):  # noqa: F811
    with at_home(browser, base, scripts=scripts) as (page, journey):
        journey.type(page.locator("#q"), typed)
        journey.follow(page.get_by_role("button", name=translate("home.search-button"), exact=True))
        journey.follow(page.locator(".oh-card__link").first)
        expect(page).to_have_url(f"{base}/items/{service}")
        assert journey.cost == Cost(pages=3, clicks=2, fields=1)


def test_a_referral_to_an_external_service_is_the_first_search_result(browser, base):  # noqa: F811
    with at_home(browser, base, scripts=True) as (page, _):
        page.goto("/?q=社保卡丢了")
        card = page.locator("main .oh-card").first
        expect(card.get_by_role("link", name="12333")).to_have_attribute("href", "tel:12333")
        page.goto("/?q=我要投诉")
        page.get_by_role("button", name=translate("message.new"), exact=True).click()
        expect(page.locator("[name=kind]:checked")).to_have_value("complaint")


@with_scripts
@pytest.mark.parametrize("text", ["居住证丢了怎么补？", "我家楼下的路灯坏了三天了"])
def test_a_question_to_a_department_needs_no_department(browser, base, scripts, text):  # noqa: F811
    """The first question is about a service. The second one resembles no service, so the front office passes it on."""
    with at_home(browser, base, scripts=scripts) as (page, journey):
        journey.follow(page.get_by_role("link", name=translate("message.new"), exact=True))
        journey.type(page.locator("#text"), text)
        journey.follow(page.get_by_role("button", name=translate("message.send"), exact=True))
        expect(page.locator("main")).to_contain_text(translate("message.received"))
        assert journey.cost == Cost(pages=3, clicks=2, fields=1)


def test_my_position_is_used_and_taken_back_with_one_button(browser, base):  # noqa: F811
    with at_home(browser, base, scripts=True) as (page, _):
        page.context.grant_permissions(["geolocation"], origin=base)
        page.context.set_geolocation({"latitude": 30.4564, "longitude": 106.6333})
        page.goto("/messages/new")
        page.get_by_text(translate("message.add-more")).click()
        page.get_by_role("button", name=translate("message.use-position")).click()
        expect(page.locator("[name=latitude]")).to_have_value("30.45640")
        page.get_by_role("button", name=translate("message.position-take-back")).click()
        expect(page.locator("[name=latitude]")).to_have_value("")
