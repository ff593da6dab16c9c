"""Pages that people open often show first what they came for."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.harness.variants import browser_variants, variants_without_scripts
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import base, browser, fill_in, press, sign_in_unseen, visiting, words_of  # noqa: F401 - fixtures
from tests.support.e2e.registration import new_number
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

REFUND = "medical-reimbursement"


def top_of(page, selector: str) -> float:
    return page.locator(selector).first.bounding_box()["y"]


@browser_variants
def test_the_search_is_under_the_greeting_and_each_case_is_one_line(browser, base, people, language, scripts):  # noqa: F811
    for _ in range(3):
        people.file().raise_for_status()
    with visiting(browser, base, language, scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        sign_in_unseen(page)
        page.goto("/")
        assert top_of(page, "#q") < PHONE["height"] / 2
        rows = page.locator("#under-way + .oh-rows .oh-row")
        expect(rows.nth(2)).to_be_visible()
        heights = [row.bounding_box()["height"] for row in rows.all()]
        # English names take two lines on a phone
        assert max(heights) <= (104 if language == "en" else 90), heights


@variants_without_scripts
def test_applications_come_first_in_ones_account(browser, base, language, scripts):  # noqa: F811
    with visiting(browser, base, language, scripts=scripts) as page:
        sign_in_unseen(page)
        page.goto("/account/")
        expect(page.locator("main .oh-menu a").first).to_have_attribute("href", "/cases")
        expect(page.locator("main h2").nth(3)).to_be_attached()


@browser_variants
def test_a_refund_takes_two_pages_like_a_permit(browser, base, people, language, scripts):  # noqa: F811
    with visiting(browser, base, language, scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        sign_in_unseen(page)
        # the identity of whoever asks for money must have been checked
        if page.goto("/account/assurance") and page.locator("#number").count():
            page.locator("details:has(#number) summary").click()
            page.locator("#number").fill(new_number(1891))
            press(page, "identity.check")
        page.goto(f"/items/{REFUND}/apply?anew=1")
        fill_in(page, people.example(REFUND))
        press(page, "filing.continue")
        if "/check" not in page.url:
            # the last day in hospital is only asked after the first answers, if there are no scripts
            fill_in(page, people.example(REFUND))
            press(page, "filing.continue")
        expect(page).to_have_url(re.compile("/check"))
        expect(page.locator("#documents")).to_be_visible()


def test_the_rating_is_shown_once_in_the_open_case_history(browser, base, people):  # noqa: F811
    number = people.file().json()["number"]
    people.close(number)
    people.rate(number, 5).raise_for_status()
    wait_until("its history says so", lambda: "case.rated" in [entry["event"] for entry in people.history(number)])
    with visiting(browser, base) as page:
        sign_in_unseen(page)
        page.goto(f"/cases/{number}")
        rated = words_of(page).word("happened", "case.rated")
        expect(page.locator("#history [data-channel=app]", has_text=rated)).to_be_visible()
        expect(page.locator("#rating")).to_contain_text(words_of(page).word("score", 5))
        expect(page.locator(".oh-timeline__event", has_text=rated)).to_have_count(1)


def test_the_access_log_names_the_service_and_groups_one_access_into_one_entry(browser, base, people):  # noqa: F811
    number = people.file().json()["number"]
    for part in ("", "/history"):
        people.sign_in("officer").get(f"/api/v1/cases/{number}{part}").raise_for_status()
    with visiting(browser, base) as page:
        sign_in_unseen(page)

        def entries():
            page.goto(f"/account/access-log?number={number}")
            return page.locator("main .oh-row")

        wait_until("both parts of the look are there", lambda: entries().locator("a[href^='/cases/']").count() == 2)
        expect(entries()).to_have_count(1)
        expect(entries()).to_contain_text("Residence permit")


def test_a_phone_offers_no_code_that_it_would_have_to_scan_itself(browser, base, people):  # noqa: F811
    number = people.file().json()["number"]
    with visiting(browser, base) as page:
        sign_in_unseen(page)
        page.goto(f"/cases/{number}")
        page.locator("details:has(#progress) summary").click()
        expect(page.locator("#progress .oh-qr")).to_be_visible()
        page.set_viewport_size(PHONE)
        expect(page.locator("#progress .oh-qr")).to_be_hidden()
