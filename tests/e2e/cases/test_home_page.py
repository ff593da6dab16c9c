"""What waits for a person is one click away from the first page, however much has happened since."""

import pytest
from playwright.sync_api import expect

from gateway.i18n import CATALOGUES
from tests.harness.variants import browser_variants, long
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import base, browser, follow, sign_in_unseen, visiting  # noqa: F401 - fixtures

pytestmark = pytest.mark.slow

SMALL = {"width": 320, "height": 640}


@pytest.fixture(scope="module")
def asked(people) -> str:
    """The number of a case that waits for its applicant. The applicant has filed thirty other cases since."""
    number = people.file().json()["number"]
    missing = {"note": "the lease", "missing": [{"document": "ground-proof"}]}
    people.act("clerk", number, "request_correction", **missing).raise_for_status()
    assert all(filed.is_success for filed in people.file_many(30))
    return number


@browser_variants
def test_a_correction_is_one_click_away(browser, base, asked, language, scripts):  # noqa: F811
    translate = CATALOGUES[language]
    with visiting(browser, base, language, scripts=scripts) as page:
        sign_in_unseen(page)
        page.goto("/")
        row = page.locator(".oh-waiting .oh-row").filter(has=page.locator(f'a[href="/cases/{asked}/correct"]'))
        expect(row.locator("time")).to_be_visible()
        follow(row.get_by_role("button", name=translate("waiting-button.correct")))
        expect(page).to_have_url(f"{base}/cases/{asked}/correct")
        expect(page.get_by_role("button", name=translate("correct.submit"))).to_be_visible()


def test_a_phone_has_one_header_row_and_a_bar_that_gives_way(browser, base, asked):  # noqa: F811
    with visiting(browser, base, "zh-Hans", scripts=False) as page:
        sign_in_unseen(page)
        page.set_viewport_size(PHONE)
        page.goto("/")
        bar = page.locator(".oh-tabs")
        expect(bar.get_by_role("link")).to_contain_text(["首页", "办事", "证照", "消息", "我的"])
        expect(page.locator(".oh-languages").get_by_role("link")).to_contain_text(["繁體", "English", "大字"])
        assert bar.bounding_box()["y"] + bar.bounding_box()["height"] == PHONE["height"]
        assert page.locator("header").bounding_box()["height"] < 60
        assert page.locator("footer").bounding_box()["height"] < 200
        page.locator("#q").focus()
        expect(bar).to_be_hidden()
        page.goto(f"/cases/{asked}/correct")
        expect(bar).to_be_hidden()


# English texts are the longest
@pytest.mark.parametrize("language", ["en", long("zh-Hans"), long("zh-Hant")])
def test_the_first_pages_fit_the_smallest_phone(browser, base, asked, language):  # noqa: F811
    with visiting(browser, base, language) as page:
        sign_in_unseen(page)
        page.set_viewport_size(SMALL)
        for path in ("/", "/cases", "/?theme=child", "/help", "/account/offers"):
            page.goto(path)
            assert page.evaluate("document.documentElement.scrollWidth") <= SMALL["width"], path


def test_larger_text_is_stored_with_the_account_and_fits_the_smallest_phone(browser, base, asked):  # noqa: F811
    translate = CATALOGUES["en"]
    with visiting(browser, base) as page:
        page.set_viewport_size(SMALL)
        page.goto("/")
        follow(page.get_by_role("link", name=translate("site.larger-text")))
        assert page.evaluate("parseFloat(getComputedStyle(document.documentElement).fontSize)") == 20
        sign_in_unseen(page)
        for path in ("/", "/cases", f"/cases/{asked}", "/inbox", "/account/", "/items/residence-permit"):
            page.goto(path)
            assert page.evaluate("document.documentElement.scrollWidth") <= SMALL["width"], path
    with visiting(browser, base) as other_device:
        sign_in_unseen(other_device)
        other_device.goto("/")
        expect(other_device.locator("html.oh-large")).to_have_count(1)
        follow(other_device.get_by_role("link", name=translate("site.usual-text")))
        other_device.goto("/cases")
        expect(other_device.locator("html.oh-large")).to_have_count(0)
