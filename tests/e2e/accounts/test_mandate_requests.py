"""A child asks to act for a parent. Each has a phone, and the tests count the pages and clicks of both."""

import json

import pytest
from playwright.sync_api import expect

from gateway.i18n import CATALOGUES, LANGUAGES
from services.identity.demo import PARTICULARS
from tests.harness.variants import long
from tests.support.browsers.click_counter import Cost, InteractionCounter
from tests.support.checks.accessibility import PHONE, require_for_everybody
from tests.support.e2e.pages import base, browser, follow, sign_in_unseen, visiting  # noqa: F401 - fixtures
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

CHILD, PARENTS = "citizen", ("officer5", "officer4", "officer3", "clerk2")
"""The user names of the child and of the parents. Staff can be parents, because they are citizens in their own matters.
Each test has another parent, since a phone number gets only few messages."""

POLL_MILLISECONDS = 4_000
"""How often the child's page polls for the parent's answer."""


def messages_to(platform, phone):
    # a file whose name begins with a dot is still being written
    sent = [json.loads(path.read_text()) for path in platform.state.sms.glob("[!.]*.json")]
    return [each["text"] for each in sent if each["to"] == phone and "/agree" in each["text"]]


def total_cost(*journeys: InteractionCounter) -> Cost:
    """Return the cost for several people together. The first page of each person counts, too."""
    costs = [journey.cost for journey in journeys]
    return Cost(len(journeys) + sum(each.pages for each in costs), *(sum(each[n] for each in costs) for n in (1, 2)))


@pytest.mark.parametrize(
    ("item", "who", "scripts"), [("elderly-card", PARENTS[0], True), long("residence-permit", PARENTS[1], False)]
)
def test_a_child_acts_for_a_parent(browser, base, platform, item, who, scripts):  # noqa: F811
    phone = str(PARTICULARS[who].phone)
    with visiting(browser, base, scripts=scripts) as child, visiting(browser, base, scripts=scripts) as parent:
        for page, username in ((child, CHILD), (parent, who)):
            page.set_viewport_size(PHONE)
            sign_in_unseen(page, username)
        before = len(messages_to(platform, phone))
        child.clock.install()
        child.goto("/")
        asking = InteractionCounter(child)
        asking.follow(child.locator("main a[href='/account/mandates/ask']").first)
        asking.type(child.locator("#phone"), phone)
        asking.choose(child.locator("#item"), item)
        asking.follow(child.locator("main form button").first)
        wait_until("the message is there", lambda: len(messages_to(platform, phone)) > before)
        # this URL is in the message
        parent.goto("/agree")
        answering = InteractionCounter(parent)
        answering.follow(parent.locator("form[action^='/agree/']:not([action$=decline]) button").first)
        if scripts:
            child.clock.run_for(POLL_MILLISECONDS)
        else:
            asking.follow(child.get_by_role("link", name=CATALOGUES["en"]("family.look-again")))
        beginning = child.locator("[data-status=agreed] form[action$='/act'] button")
        expect(beginning).to_be_visible()
        # without scripts, the child has to ask whether there is an answer
        assert total_cost(asking, answering) == ((5, 4, 1) if scripts else (6, 5, 1))
        follow(beginning)
        expect(child.locator(".oh-acting")).to_be_visible()
        expect(child).to_have_url(f"{base}/items/{item}")
        # one click ends the permission
        follow(parent.locator("form[action$='/end'] button").first)
        expect(parent.get_by_role("status").first).to_contain_text(CATALOGUES["en"]("mandate-told.ended"))


@pytest.mark.parametrize(
    ("who", "tags"), [pytest.param(PARENTS[2], ["zh-Hans"], id="zh-Hans"), long(PARENTS[3], list(LANGUAGES), id="all")]
)
def test_the_mandate_request_pages_are_accessible(browser, base, who, tags):  # noqa: F811
    """The child asks for permission to act in all matters. Both the child and the parent then see a request that waits
    until a clerk has checked their documents."""
    with visiting(browser, base) as child, visiting(browser, base) as parent:
        for page, username in ((child, CHILD), (parent, who)):
            sign_in_unseen(page, username)
        child.clock.install()
        in_each_language(child, tags, "/account/mandates/ask")
        child.locator("#phone").fill("1")
        follow(child.locator("main form button").first)
        require_for_everybody(child, tags[-1])
        child.locator("#phone").fill(str(PARTICULARS[who].phone))
        child.locator("#item").select_option("all")
        follow(child.locator("main form button").first)
        in_each_language(child, tags)
        in_each_language(parent, tags, "/agree")
        follow(parent.locator("form[action^='/agree/']:not([action$=decline]) button").first)
        in_each_language(parent, tags)
        child.clock.run_for(POLL_MILLISECONDS)
        expect(child.locator("[data-status=counter]")).to_be_visible()
        in_each_language(child, tags)
        in_each_language(child, tags, "/")


def in_each_language(page, tags, url=None):
    """Check the page at this URL, or else the present one. The last language stays."""
    url = url or page.url.partition("?")[0]
    for language in tags:
        page.goto(f"{url}?lang={language}")
        require_for_everybody(page, language)
