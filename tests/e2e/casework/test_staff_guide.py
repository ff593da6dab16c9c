"""Every link of the guide for staff leads to a page that its reader may open."""

import pytest
from playwright.sync_api import expect

from tests.support.e2e.pages import base, browser, follow, sign_in_unseen, visiting  # noqa: F401 - fixtures

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("username", "begins"), [("clerk", "/hall/"), ("supervisor", "/work")])
def test_each_link_of_the_staff_guide_opens_for_its_reader(browser, base, username, begins):  # noqa: F811
    with visiting(browser, base, "en") as page:
        sign_in_unseen(page, username)
        page.goto(begins)
        follow(page.get_by_role("link", name="Staff guide"))
        answers = page.locator(".oh-card details")
        answers.first.locator("summary").click()
        expect(answers.first.locator("li").first).to_be_visible()
        hrefs = {each.get_attribute("href") for each in answers.locator("a").all()}
        assert begins in hrefs
        assert {href: page.request.get(href).status for href in hrefs} == dict.fromkeys(hrefs, 200)
