"""A newcomer with an English browser, who does only what the tour's page says."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager

from playwright.sync_api import Browser, Locator, Page, expect

from tests.support.checks.accessibility import WIDE, require_no_violations
from tests.support.checks.untranslated import untranslated_in_page
from tests.support.e2e.pages import QUICK
from tests.support.servers.processes import SLOW


class Newcomer:
    def __init__(self, tour: Page) -> None:
        self.tour = tour
        self.tab = tour
        self.untranslated: dict[str, str] = {}
        """The Chinese texts that they have met, each with its URL."""
        self._instruction = ""

    def open(self, stop: str) -> Page:
        """Close the previous tab, press the button of this stop, and read the new tab."""
        if self.tab is not self.tour:
            self.tab.close()
        row = self.tour.locator(f"#stop-{stop}")
        self._instruction = row.inner_text()
        with self.tour.context.expect_page() as opened:
            row.get_by_role("button").last.click()
        self.tab = opened.value
        self.tab.locator("main").wait_for()
        self.tab.wait_for_load_state()
        self.read()
        return self.tab

    def copy(self, stop: str) -> str:
        return self.tour.locator(f"#stop-{stop} pre").inner_text()

    def choose(self, words: str) -> None:
        assert f"“{words}”" in self._instruction
        self.tab.get_by_role("radio", name=words, exact=True).check()

    def press(self, words: str) -> None:
        assert f"“{words}”" in self._instruction
        self.follow(self.tab.get_by_role("button", name=words, exact=True))

    def follow(self, control: Locator) -> None:
        # A draft's first page changes its URL when it saves, which is no new page.
        with self.tab.expect_event("load"):
            control.click()
        self.read()

    def read(self) -> None:
        expect(self.tab.locator("html")).to_have_attribute("lang", "en")
        self.untranslated |= dict.fromkeys(untranslated_in_page(self.tab.content(), "en"), self.tab.url)


@contextmanager
def taking_tour(browser: Browser, base: str) -> Iterator[Newcomer]:
    """Go from the home page to the tour, in a browser in which nobody has chosen a language."""
    with closing(browser.new_context(base_url=base, viewport=WIDE, locale="en-GB", user_agent=QUICK)) as context:
        context.set_default_timeout(SLOW * 1000)
        newcomer = Newcomer(context.new_page())
        newcomer.tour.goto("/")
        require_no_violations(newcomer.tour, "en")
        newcomer.tour.get_by_role("link", name="Take the tour").click()
        newcomer.tour.wait_for_url("**/tour")
        newcomer.read()
        yield newcomer
