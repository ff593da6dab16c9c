"""Lets test modules share one browser, because it takes longer to start than most tests to run."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Final

from tests.debian_servers import require_installed

if TYPE_CHECKING:
    import pytest
    from playwright.sync_api import Browser, Playwright

CHROMIUM: Final = Path("/usr/bin/chromium-headless-shell")
ARGUMENTS: Final = ["--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu", "--disable-background-networking"]


class SharedBrowser:
    """A browser that starts when a test needs it, and stays open for the next ones."""

    def __init__(self) -> None:
        self._open: tuple[Playwright, Browser] | None = None
        self._module = ""

    def open(self) -> Browser:
        if self._open is None:
            require_installed("chromium-headless-shell fonts-noto-cjk", CHROMIUM)
            # tests without a browser need not load this
            from playwright.sync_api import sync_playwright

            playwright = sync_playwright().start()
            self._open = playwright, playwright.chromium.launch(executable_path=CHROMIUM, args=ARGUMENTS)
        return self._open[1]

    def make_way(self, test: pytest.Item) -> None:
        """Close the browser before a test that does not use it, unless an earlier test of the same module did.
        Playwright leaves an event loop running until it is stopped, so the test could not start one."""
        module = test.nodeid.partition("::")[0]
        if _is_used_by(test):
            self._module = module
        elif module != self._module:
            self.close()

    def close(self) -> None:
        if self._open is not None:
            (playwright, browser), self._open = self._open, None
            browser.close()
            playwright.stop()


def _is_used_by(test: pytest.Item) -> bool:
    """Return whether a test uses the shared browser. In some modules, `browser` is a client of their own."""
    info = getattr(test, "_fixtureinfo", None)
    found = info.name2fixturedefs.get("browser") if info else None
    return bool(found) and found[-1].func.__module__ == "tests.e2e.test_pages"


SHARED: Final = SharedBrowser()
