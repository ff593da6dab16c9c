"""Accessibility: people with unsteady hands can press everything on a phone, and people who hear the page know where
they are."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.harness.variants import long, with_and_without_scripts
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import base, begin, browser, press, sign_in_unseen, translate, visiting  # noqa: F401 - fixtures

pytestmark = pytest.mark.slow

FINGER = 44
PUBLIC_PAGES = ("/", "/login", "/register", "/recover", "/progress", "/items/residence-permit")
WITH_AN_ACCOUNT = ("/", "/cases", "/account/", "/inbox", "/account/security", "/messages/new", "/help")
TOO_LOW = """least => {
    const isText = node => node.nodeType === Node.TEXT_NODE && node.textContent.trim().length > 1;
    // the height of a link between words is that of their line (WCAG 2.5.8 exempts it)
    const isInText = each => each.matches("a") && getComputedStyle(each).display === "inline"
        && [...each.parentElement.childNodes].some(isText);
    // a label of a field is no target of its own, but that of a box to tick or of a file is
    const targets = `a[href], button, summary, select, textarea, .oh-choose__label,
        .govuk-radios__item label, .govuk-checkboxes__item label, input:not([type=file], [type=hidden])`;
    // the link of a card can be pressed anywhere on the card
    const pressed = each => getComputedStyle(each, "::after").position === "absolute" ? each.offsetParent : each;
    return [...document.querySelectorAll(targets)]
        .filter(each => each.checkVisibility() && !each.closest(".govuk-visually-hidden, .govuk-skip-link"))
        .filter(each => !isInText(each))
        .map(each => [each, pressed(each).getBoundingClientRect().height])
        .filter(([, height]) => height > 1 && height < least - 0.5)
        .map(([each, height]) => `${Math.round(height)} ${each.outerHTML.slice(0, 120)}`);
}"""


# Chinese texts are the shortest, and so least likely to wrap
@pytest.mark.parametrize("language", ["zh-Hans", long("zh-Hant"), long("en")])
def test_touch_targets_on_a_phone_are_at_least_44_pixels_high(browser, base, people, language):  # noqa: F811
    number = people.file().json()["number"]
    low = set()
    with visiting(browser, base, language) as page:
        page.set_viewport_size(PHONE)

        def measure(*urls: str) -> None:
            for url in urls:
                page.goto(url)
                low.update(page.evaluate(TOO_LOW, FINGER))

        measure(*PUBLIC_PAGES)
        sign_in_unseen(page)
        begin(page)
        measure(*WITH_AN_ACCOUNT, f"/cases/{number}", page.url)
    assert "\n".join(sorted(low)) == ""


@with_and_without_scripts
def test_after_an_error_the_error_summary_has_the_focus(browser, base, scripts):  # noqa: F811
    with visiting(browser, base, scripts=scripts) as page:
        page.goto("/register")
        press(page, "register.send-codes")
        expect(page.locator(".govuk-error-summary")).to_be_focused()


def test_after_an_upload_the_named_document_has_the_focus(browser, base, tmp_path):  # noqa: F811
    with visiting(browser, base) as page:
        sign_in_unseen(page)
        begin(page)
        press(page, "draft.save")
        page.goto(f"{page.url.partition('?')[0]}/check")
        page.locator("#file-identity-card").set_input_files(photo_of(tmp_path, "card"))
        box = page.get_by_role("group", name=f"Identity card or travel permit {translate('document.there')}")
        expect(box).to_be_focused()
