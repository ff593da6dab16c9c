"""An operator changes the text of a notification in a browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.support.e2e.pages import base, browser, open_signed_in, press, translate, visiting  # noqa: F401 (two are fixtures)

pytestmark = pytest.mark.slow

TEXT = "/operator/texts/case.suspended"


def test_an_operator_previews_saves_and_tests_a_simplified_text(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        open_signed_in(page, TEXT, "operator")
        page.locator("#texts-zh-Hans-subject").fill("请带证件")
        press(page, "texts.preview")
        expect(page.locator(".oh-preview[lang=zh-Hant]")).to_contain_text("請帶證件")
        press(page, "texts.test")
        expect(page.locator("main")).to_contain_text(translate("texts.done-sent"))
        expect(page.locator("#texts-zh-Hant-subject")).to_have_value("請帶證件")
