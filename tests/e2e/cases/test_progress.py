"""Applicants learn how far their application is: without signing in, in the inbox, and on the phone."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from gateway.i18n import CATALOGUES
from tests.harness.variants import languages, variants_without_scripts
from tests.support.browsers.click_counter import InteractionCounter
from tests.support.checks.accessibility import PHONE
from tests.support.checks.sent_mails import mails
from tests.support.e2e.pages import base, browser, open_signed_in, visiting  # noqa: F401
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def asked(people) -> str:
    """The number of a case in which staff have asked the applicant for a correction."""
    number = people.file().json()["number"]
    missing = {"note": "Please send your card.", "missing": [{"document": "identity-card"}]}
    people.act("officer", number, "request_correction", **missing).raise_for_status()
    return str(number)


@languages
def test_the_link_of_a_mail_shows_the_progress_at_once(platform, browser, base, asked, language):  # noqa: F811
    """The applicant needs one page, and neither taps nor types."""

    def find_link():
        found = [re.search(r"http\S+/progress#\S+", mail.text) for mail in mails(platform.state) if asked in mail.text]
        return found[0][0] if found and found[0] else None

    link = wait_until("the mail is there", find_link)
    with visiting(browser, base, language) as page:
        page.set_viewport_size(PHONE)
        sent = []
        page.on("request", lambda request: sent.append(request.url + str(request.headers)))
        journey = InteractionCounter(page)
        page.goto(link)
        expect(page.locator("#stands")).to_be_visible()
        expect(page.locator("#task-correct")).to_be_visible()
        assert journey.cost == (1, 0, 0)
        assert link.partition("#")[2] not in "".join(sent), "browsers send nothing after the # to a server"
        page.reload()
        expect(page.locator("#stands")).to_be_visible()


@variants_without_scripts
def test_one_short_code_shows_the_progress_from_the_first_page(browser, base, people, asked, language, scripts):  # noqa: F811
    """The applicant needs two pages with the first one, one tap, and one field."""
    code = people.sign_in("citizen").get(f"/api/v1/cases/{asked}").json()["progress_code"]
    assert re.fullmatch("[2-9a-hjkmnp-z]{5}-[2-9a-hjkmnp-z]{5}", code)
    with visiting(browser, base, language, scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        page.goto("/")
        journey = InteractionCounter(page)
        journey.type(page.locator("#code"), code.upper().replace("-", " "))
        journey.follow(page.get_by_role("button", name=CATALOGUES[language]("progress.show")))
        expect(page.locator("#stands")).to_be_visible()
        assert journey.cost == (1, 1, 1), "the first page is not counted"


def test_the_inbox_has_one_thread_per_case_and_shows_the_deadline(browser, base, people, asked):  # noqa: F811
    due = people.sign_in("citizen").get(f"/api/v1/cases/{asked}").json()["answer_by"]
    with visiting(browser, base, "zh-Hans") as page:
        page.set_viewport_size(PHONE)
        open_signed_in(page, "/login/start")
        count = page.locator('nav a[href="/inbox"] .oh-count')

        def is_counted():
            page.goto("/")
            return count.count() == 1

        wait_until("the navigation counts what is new", is_counted)
        page.goto("/items/residence-permit")
        expect(count).to_have_count(1)
        thread = page.locator("article", has=page.locator(f'a[href="/cases/{asked}"]'))

        def is_notified():
            page.goto("/inbox")
            return "需要补充材料" in "".join(thread.locator("h2").all_inner_texts())

        wait_until("the inbox says that something is needed", is_notified)
        expect(thread).to_have_count(1)
        _, month, day = (int(part) for part in due.split("-"))
        expect(thread.locator("h2")).to_have_text(f"您的申请需要补充材料，请在{month}月{day}日前补交")
        expect(count).to_have_count(0)
