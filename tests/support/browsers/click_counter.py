"""Counts what it takes a person to get something done on the pages: pages shown, clicks, and typed fields.

Open the first page, and make a `InteractionCounter` there. Do everything with it that the person does, and compare the
cost:

    way = CountedWay(page)
    way.type(page.locator("#id_number"), "13800138000")   # a field
    way.enter()                                           # the key Enter sends it: no click, and the next page
    way.click(page.locator("input[name=case]").first)     # a click that stays on the page: a tick, a fold, a key
    way.choose(page.locator("select"), "photo")           # a choice counts as a click
    way.follow(page.get_by_role("button", name="Accept")) # a click that leads to a page, until that is there
    assert way.cost == (2, 3, 1)                          # pages, clicks, fields

It works with scripts and without. The first page is not counted, and neither is anything that the test does without it.
`read_card` acts as a card reader, which costs the person nothing. `tap` types on keys that the page shows.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from playwright.sync_api import Locator, Page


class Cost(NamedTuple):
    pages: int
    clicks: int
    fields: int


class InteractionCounter:
    def __init__(self, page: Page) -> None:
        self._page = page
        self._pages = self._clicks = self._fields = 0
        page.on("domcontentloaded", self._count_page)

    @property
    def cost(self) -> Cost:
        # the last page may still be loading
        self._page.wait_for_load_state()
        return Cost(self._pages, self._clicks, self._fields)

    def click(self, control: Locator) -> None:
        control.click()
        self._clicks += 1

    def follow(self, control: Locator) -> None:
        with self._page.expect_navigation():
            self.click(control)

    def choose(self, select: Locator, value: str) -> None:
        select.select_option(value)
        self._clicks += 1

    def attach(self, control: Locator, file: Path) -> None:
        """Choose a file in a field of the page. This counts as one click."""
        control.set_input_files(file)
        self._clicks += 1

    def type(self, field: Locator, text: str) -> None:
        field.fill(text)
        self._fields += 1

    def tap(self, key_of: Callable[[str], Locator], text: str) -> None:
        """Fill in a field with keys that the page shows. This counts as one typed field. `key_of` returns the key for a
        character."""
        for character in text:
            key_of(character).click()
        self._fields += 1

    def enter(self) -> None:
        """Press Enter in the field that was just typed, which sends its form. This costs no click."""
        with self._page.expect_navigation():
            self._page.keyboard.press("Enter")

    def read_card(self, number: str) -> None:
        """Type a number and Enter as a card reader does, at the place of the cursor. This costs nothing. The test
        itself waits for what the page then does."""
        self._page.keyboard.type(number)
        self._page.keyboard.press("Enter")

    def _count_page(self, _: Page) -> None:
        self._pages += 1
