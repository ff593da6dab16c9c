"""What an editor does in a browser, by the words on the pages."""

from __future__ import annotations

from playwright.sync_api import Locator, Page, expect

from gateway.i18n import CATALOGUES
from tests.support.browsers.click_counter import InteractionCounter

t = CATALOGUES["zh-Hans"]


class Editor(InteractionCounter):
    def __init__(self, page: Page) -> None:
        super().__init__(page)
        self.page = page

    def tab(self, name: str) -> None:
        self.follow(self.page.locator("#editor-bar").get_by_role("link", name=t(f"editor.tab-{name}")))

    def field(self, key: str) -> Locator:
        return self.page.get_by_label(t(key), exact=True)

    def entry(self, title: str) -> Locator:
        return self.page.locator(f'.oh-editor-card:has(> * > button > span:first-of-type:text-is("{title}"))')

    def open(self, entry: Locator) -> None:
        self.click(entry.locator("[name=show]").first)
        expect(entry.locator("[name=show]").first).to_have_attribute("aria-expanded", "true")

    def paste(self, card: str, text: str) -> None:
        box = self.page.locator(f'[name="{card}:paste"]')
        self.type(box, text)
        self.click(self.page.locator(f'[value="{card}:paste"]'))
        expect(box).to_have_value("")

    def only_if(self, entry: Locator, *tests: str) -> None:
        self.open(entry)
        for test in tests:
            self.choose(entry.locator(f'select:not([name$=any-of]):has(option:text-is("{test}"))'), test)
            self.expect_saved()

    def expect_saved(self) -> None:
        expect(self.page.locator("#editor-status")).to_have_text(t("editor.saved"))
