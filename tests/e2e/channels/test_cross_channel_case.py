"""One case on all channels: it is begun in the app without a network, filed on the web, and corrected on a phone. Its
card is collected at the hall. All of this is in one history."""

from __future__ import annotations

from playwright.sync_api import Page, expect

from tests.support.e2e.installed_app import CACHED_FORMS, TYPED_HERE, come_online, phone
from tests.support.e2e.pages import (
    answer,
    base,
    browser,
    expect_history,
    follow,
    open_signed_in,
    press,
    read_draft,
    send,
    sign_in,
    translate,
    visiting,
)
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser", "phone")


CARD, CHILD = "newborn-social-card", "林安安"
CITIZEN, CLERK, OFFICER = "citizen2", "clerk", "officer4"
STEPS = [
    ("case.submitted", "web", "citizen"),
    ("case.correction-requested", "web", "officer"),
    ("case.corrected", "app", "citizen"),
    ("case.accepted", "web", "officer"),
    ("case.approved", "web", "officer"),
    ("case.closed", "web", "officer"),
    ("case.delivered", "hall", "clerk"),
]


def begin_without_network(phone: Page) -> None:
    phone.goto("/app/cases")
    sign_in(phone, CITIZEN)
    phone.goto(f"/app/items/{CARD}")
    wait_until("the form is kept", lambda: phone.evaluate(CACHED_FORMS))
    phone.context.set_offline(True)
    phone.goto(f"/app/items/{CARD}/apply")
    phone.locator("#holder_name").fill(CHILD)
    expect(phone.locator("#kept")).to_have_text(translate("app.kept"))
    phone.goto("/app/cases")
    come_online(phone)
    expect(phone.locator("#device")).to_contain_text(translate("app.sent"))
    assert phone.evaluate(TYPED_HERE) == []


def act(page: Page, number: str, action: str, **typed: str) -> None:
    page.goto(f"/cases/{number}")
    button = page.locator(f"button:is([name=action], [name=next])[value={action}]")
    if action == "approve":
        read_draft(page)
    # rare actions are folded, and so are their fields
    for folded in page.locator("details", has=button).all():
        if not folded.evaluate("details => details.open"):
            folded.locator("> summary").click()
    for name, value in typed.items():
        page.locator(f"#{name}").fill(value)
    follow(button)


def show_update(page):
    """Wait until an open page says that its case has changed, and show the change."""
    expect(page.locator("#news [aria-live]")).to_have_text(translate("one-case.changed"))
    follow(page.locator("#news a"))


def test_one_case_goes_through_app_web_phone_and_hall(browser, base, phone, people):
    begin_without_network(phone)
    with visiting(browser, base) as web, visiting(browser, base) as desk:
        open_signed_in(web, "/login/start?next=/cases", CITIZEN)
        follow(web.locator("a[href^='/drafts/']").first)
        answer(web, people.example(CARD) | {"holder_name": CHILD})
        expect(web.locator("form#application")).to_contain_text(CHILD)
        send(web)
        number = web.locator(".oh-number").first.inner_text()

        open_signed_in(desk, "/login/start?next=/work", OFFICER)
        act(desk, number, "request_correction", note="The child's name as on the birth certificate")
        press(desk, "ask.correct-anyway")

        phone.goto("/app/")
        follow(phone.locator(f"a[href*='{number}/correct'], form[action*='{number}/correct'] button").first)
        phone.locator("#holder_name").fill(f"{CHILD}安")
        press(phone, "correct.submit")
        expect_history(phone, "case.corrected", "case.correction-requested", "case.submitted")

        act(desk, number, "accept")
        act(desk, number, "approve")
        # outside the bundle, no department gives the child's page of the household register
        press(desk, "filed-by.confirm-button")
        show_update(phone)
        expect(phone.locator("main")).to_contain_text(translate("next.result-paper", name="Social security card"))
        with visiting(browser, base) as counter:
            open_signed_in(counter, "/login/start?next=/work", CLERK)
            act(counter, number, "deliver")
        show_update(phone)
        # the page mentions the decision, but not the closing, which says the same
        shown = [event for event, _, _ in STEPS if event != "case.closed"]
        expect_history(phone, *reversed(shown))

    history = people.sign_in(CITIZEN).get(f"/api/v1/cases/{number}/history").raise_for_status().json()["items"]
    assert [(entry["event"], entry["channel"], entry["actor"]) for entry in history] == STEPS
