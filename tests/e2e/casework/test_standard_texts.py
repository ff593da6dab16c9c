"""Standard texts in a browser: a supervisor writes one, and an officer answers a message with it."""

from __future__ import annotations

import uuid

import pytest
from playwright.sync_api import expect

from tests.harness.variants import languages, with_scripts, without_scripts
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, follow, speak  # noqa: F401 - fixtures
from tests.support.e2e.worklist import working

pytestmark = pytest.mark.slow

PATH = "/department/texts"


def write(page, title, text):
    """Add a standard text, beginning at the list of them. This takes two pages, two clicks and two fields."""
    page.goto(f"{PATH}?lang=en")
    follow(page.get_by_role("button", name="Add a text"))
    page.get_by_label("Name", exact=True).first.fill(title)
    page.get_by_label("Text", exact=True).first.fill(text)
    follow(page.get_by_role("button", name="Save"))


@with_scripts
def test_a_supervisor_adds_changes_and_removes_a_text(browser, base, scripts):  # noqa: F811
    title = f"Lease {uuid.uuid4().hex[:8]}"
    with working(browser, base, "supervisor", scripts=scripts) as page:
        write(page, title, "Please hand in the lease.")
        expect(page.get_by_role("status").filter(has_text="Saved")).to_be_visible()
        follow(page.get_by_role("link", name=title))
        page.get_by_label("Text", exact=True).first.fill("Please hand in the whole lease.")
        follow(page.get_by_role("button", name="Save"))
        expect(page.get_by_text("Please hand in the whole lease.")).to_have_count(1)
        follow(page.get_by_role("link", name=title))
        follow(page.get_by_role("button", name="Remove"))
        expect(page.get_by_text("Please hand in the whole lease.")).to_have_count(1)
        follow(page.get_by_role("button", name="Yes, remove it"))
        expect(page.get_by_text(title)).to_have_count(0)


def test_concurrent_edits_show_the_conflict_and_lose_nothing(browser, base):  # noqa: F811
    title = f"Photo {uuid.uuid4().hex[:8]}"
    with working(browser, base, "supervisor") as first, working(browser, base, "supervisor") as second:
        write(first, title, "Take it again.")
        for page in (first, second):
            page.goto(PATH)
            follow(page.get_by_role("link", name=title))
        first.get_by_label("Text", exact=True).first.fill("Take it again in daylight.")
        follow(first.get_by_role("button", name="Save"))
        second.get_by_label("Text", exact=True).first.fill("Take it again, please.")
        follow(second.get_by_role("button", name="Save"))
        expect(second.get_by_text("Somebody else has just changed this text")).to_be_visible()
        expect(second.get_by_text("Take it again in daylight.")).to_be_visible()
        expect(second.get_by_label("Text", exact=True).first).to_have_value("Take it again, please.")
        follow(second.get_by_role("button", name="Save"))
        expect(second.get_by_text("Take it again, please.")).to_be_visible()


@without_scripts
def test_an_officer_answers_with_a_text_in_two_clicks_and_no_typing(browser, base, people, scripts):  # noqa: F811
    payload = {"kind": "question", "text": "How far is my application?", "department": "civil-affairs"}
    message = people.sign_in("citizen").post("/api/v1/messages", json=payload).raise_for_status().json()["id"]
    title, text = f"Thanks {uuid.uuid4().hex[:8]}", "Thank you. We will tell you."
    added = {"texts": {"en": {"title": title, "text": text}}, "used_for": "answer"}
    people.sign_in("supervisor").post("/api/v1/standard-texts", json=added).raise_for_status()
    with working(browser, base, "officer", scripts=scripts) as page:
        page.goto(f"/work/messages/{message}")
        page.locator("#standard-text").select_option(label=title)
        follow(page.get_by_role("button", name="Send answer"))
        expect(page.locator(".oh-timeline").get_by_text(text)).to_be_visible()


@languages
def test_the_standard_text_pages_are_accessible(browser, base, language):  # noqa: F811
    with working(browser, base, "supervisor", language) as page:
        speak(page.context, base, language)
        for path in (PATH, f"{PATH}?q=zzz", f"{PATH}/new"):
            page.goto(path)
            require_for_everybody(page, language)
        follow(page.locator("main form button").last)
        expect(page.get_by_role("alert")).to_be_visible()
        require_for_everybody(page, language)
        page.goto(PATH)
        follow(page.locator("main .oh-row a").first)
        require_for_everybody(page, language)
        follow(page.locator("main .oh-buttons a"))
        require_for_everybody(page, language)
