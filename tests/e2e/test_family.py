"""A child asks to act for a parent. Each has a phone, and the tests count the pages and clicks of both."""

import json

import pytest
from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import expect

from gateway.languages import CATALOGUES, LANGUAGES
from services.identity.demo import PARTICULARS
from tests.counted_ways import Cost, CountedWay
from tests.e2e.test_pages import (  # noqa: F401 - fixtures
    PHONE,
    base,
    browser,
    follow,
    needs_chromium,
    open_signed_in,
    require_for_everybody,
    sign_in_unseen,
    visiting,
)
from tests.processes import wait_until

pytestmark = [needs_chromium, pytest.mark.slow]

CHILD, PARENTS = "citizen", ("officer5", "officer4", "officer3")
"""The user names of the child and of the parents. Staff can be parents, because they are citizens in their own matters.
Each test has another parent, since a phone number gets only few messages."""


def messages_to(platform, phone):
    # a file whose name begins with a dot is still being written
    sent = [json.loads(path.read_text()) for path in platform.state.sms.glob("[!.]*.json")]
    return [each["text"] for each in sent if each["to"] == phone and "/agree" in each["text"]]


def together(*ways: CountedWay) -> Cost:
    """Return the cost for several people together. The first page of each person counts, too."""
    costs = [way.cost for way in ways]
    return Cost(len(ways) + sum(each.pages for each in costs), *(sum(each[n] for each in costs) for n in (1, 2)))


@pytest.mark.parametrize(
    ("item", "who", "scripts"), [("elderly-card", PARENTS[0], True), ("residence-permit", PARENTS[1], False)]
)
def test_a_child_acts_for_a_parent(browser, base, platform, item, who, scripts):  # noqa: F811
    phone = str(PARTICULARS[who].phone)
    with visiting(browser, base, scripts=scripts) as child, visiting(browser, base, scripts=scripts) as parent:
        for page, username in ((child, CHILD), (parent, who)):
            page.set_viewport_size(PHONE)
            sign_in_unseen(page, username)
        before = len(messages_to(platform, phone))
        child.goto("/")
        asking = CountedWay(child)
        asking.follow(child.locator("main a[href='/account/mandates/ask']"))
        asking.type(child.locator("#phone"), phone)
        asking.choose(child.locator("#item"), item)
        asking.follow(child.locator("main form button").first)
        wait_until("the message is there", lambda: len(messages_to(platform, phone)) > before)
        # this address is in the message
        parent.goto("/agree")
        answering = CountedWay(parent)
        answering.follow(parent.locator("form[action^='/agree/']:not([action$=decline]) button").first)
        if not scripts:
            asking.follow(child.get_by_role("link", name=CATALOGUES["en"]("family.look-again")))
        beginning = child.locator("[data-status=agreed] form[action$='/act'] button")
        expect(beginning).to_be_visible()
        # without scripts, the child has to ask whether there is an answer
        assert together(asking, answering) == ((5, 4, 1) if scripts else (6, 5, 1))
        follow(beginning)
        expect(child.locator(".oh-acting")).to_be_visible()
        assert child.url == f"{base}/items/{item}"
        # one click ends the permission
        follow(parent.locator("form[action$='/end'] button").first)
        expect(parent.get_by_role("status").first).to_contain_text(CATALOGUES["en"]("mandate-told.ended"))


def test_its_pages_are_for_everybody(browser, base):  # noqa: F811
    """The child asks for permission to act in all matters. Both the child and the parent then see a request that waits
    until a clerk has checked their documents."""
    with visiting(browser, base) as child, visiting(browser, base) as parent:
        for page, username in ((child, CHILD), (parent, PARENTS[2])):
            page.add_init_script(AXE_SCRIPT)
            open_signed_in(page, "/login/start?next=/account/", username)
        child.goto("/account/mandates/ask")
        in_each_language(child)
        child.locator("#phone").fill("1")
        follow(child.locator("main form button").first)
        require_for_everybody(child, "en")
        child.locator("#phone").fill(str(PARTICULARS[PARENTS[2]].phone))
        child.locator("#item").select_option("all")
        follow(child.locator("main form button").first)
        in_each_language(child)
        parent.goto("/agree")
        in_each_language(parent)
        follow(parent.locator("form[action^='/agree/']:not([action$=decline]) button").first)
        in_each_language(parent)
        expect(child.locator("[data-status=counter]")).to_be_visible()
        in_each_language(child)
        child.goto("/")
        in_each_language(child)


def in_each_language(page):
    address = page.url.partition("?")[0]
    # English is last, because the test goes on in it
    for language in sorted(LANGUAGES, key=lambda each: each == "en"):
        page.goto(f"{address}?lang={language}")
        require_for_everybody(page, language)
