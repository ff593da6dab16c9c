"""Firefox and WebKitGTK, which is most like Safari, for tests of what citizens do most."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from cli.demo.stories import PASSWORD
from gateway.i18n import CATALOGUES
from tests.support.browsers.web_driver import SECONDS, Driver, WebDriverError, driving
from tests.support.servers.processes import wait_until

translate = CATALOGUES["en"]


class Window:
    """A window of a browser in which somebody visits the pages."""

    def __init__(self, driver: Driver, base: str) -> None:
        self._driver, self._base = driver, base
        self.open("/")
        driver.do("cookie", cookie={"name": "onehall_language", "value": "en"})

    def open(self, path: str) -> None:
        self._driver.do("url", url=self._base + path)

    def sign_in(self, username: str) -> None:
        self.type("#username", username)
        self.type("#password", PASSWORD)
        self.follow("main form button.govuk-button")

    def type(self, selector: str, text: str) -> None:
        field = self._shown(selector)
        self._driver.do(f"element/{field}/clear")
        self._driver.do(f"element/{field}/value", text=text)

    def attach(self, selector: str, file: Path) -> None:
        # the page shows a label instead of the field
        (field,) = self._driver.find(selector)
        self._driver.do(f"element/{field}/value", text=str(file))

    def click(self, selector: str) -> None:
        self._driver.do(f"element/{self._shown(selector)}/click")

    def follow(self, selector: str) -> None:
        """Click something that leads to another page, and wait for that page."""
        self._leave(self._shown(selector))

    def press(self, key: str) -> None:
        """Press the button or link with this text. It leads to another page."""
        text = translate(key)
        path = f'//button[normalize-space()="{text}"] | //a[normalize-space()="{text}"]'
        self._leave(self._shown(path, by="xpath"))

    def expect(self, text: str, selector: str = "main") -> None:
        wait_until(f"{text!r} is in {selector}", lambda: text in self._text_of(selector), SECONDS)

    def _leave(self, control: str) -> None:
        # a press on a page that nobody can have seen yet is ignored (gateway/web/double_submit_guard.py)
        wait_until("the page is seen", lambda: not self._driver.find("[name=_seen_at]"), SECONDS)
        (before,) = self._driver.find("html")
        self._driver.do(f"element/{control}/click")
        wait_until("another page", lambda: self._driver.find("html") not in ([before], []), SECONDS)

    def _shown(self, selector: str, *, by: str = "css selector") -> str:
        def find() -> str | None:
            found = self._driver.find(selector, by=by)
            return next((each for each in found if self._driver.get(f"element/{each}/displayed")), None)

        return wait_until(f"{selector} is shown", find, SECONDS) or ""

    def _text_of(self, selector: str) -> str:
        # the page may replace the element at this very moment
        with suppress(WebDriverError):
            return " ".join(self._driver.get(f"element/{each}/text") for each in self._driver.find(selector))
        return ""


@contextmanager
def webkit() -> Iterator[Driver]:
    browser = next(Path("/usr/lib").glob("*/webkit*gtk-*/MiniBrowser"), None)
    driver_binary = shutil.which("WebKitWebDriver")
    if not (browser and driver_binary and shutil.which("Xvfb")):
        pytest.skip("WebKitGTK is missing: apt-get install webkit2gtk-driver xvfb")
    options = {"webkitgtk:browserOptions": {"binary": str(browser), "args": ["--automation"]}}
    with _screen() as display, driving(driver_binary, options, os.environ | {"DISPLAY": display}) as driver:
        yield driver


@contextmanager
def firefox() -> Iterator[Driver]:
    browser = shutil.which("firefox-esr")
    installed = next(Path(sys.prefix).glob("programs/geckodriver*/bin/geckodriver"), None)
    driver_binary = shutil.which("geckodriver") or installed
    if not (browser and driver_binary):
        pytest.skip("Firefox is missing: apt-get install firefox-esr, and geckodriver from conda-forge")
    options = {"moz:firefoxOptions": {"binary": browser, "args": ["-headless"]}}
    with driving(str(driver_binary), options) as driver:
        yield driver


@contextmanager
def _screen() -> Iterator[str]:
    """Start a screen that nobody sees, and yield its name."""
    reading, writing = os.pipe()
    command = ["Xvfb", "-displayfd", str(writing), "-screen", "0", "1280x1024x24", "-nolisten", "tcp"]
    with subprocess.Popen(command, pass_fds=[writing], stderr=subprocess.DEVNULL) as server:
        os.close(writing)
        try:
            with os.fdopen(reading) as numbers:
                yield f":{numbers.readline().strip()}"
        finally:
            server.terminate()


BROWSERS = {"WebKitGTK": webkit, "Firefox": firefox}
