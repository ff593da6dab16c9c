"""A browser at a kiosk in which somebody has signed in by phone, and the accessibility check of its pages."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager

import httpx2
from playwright.sync_api import Browser, Page, ViewportSize

from cli.demo.stories import PASSWORD
from tests.support.checks import accessibility
from tests.support.e2e.pages import AS_PAGE, QUICK, visiting
from tests.support.servers.processes import SLOW

UPRIGHT, WIDE = ViewportSize(width=1080, height=1920), ViewportSize(width=1920, height=1080)


@contextmanager
def at_kiosk(
    browser: Browser, base: str, username: str, language: str = "en", *, scripts: bool = True, name: str | None = QUICK
) -> Iterator[Page]:
    with visiting(browser, base, language, scripts=scripts, name=name) as kiosk:
        kiosk.set_viewport_size(UPRIGHT)
        waiting = kiosk.request.post("/kiosk/start", headers={"Origin": base}).text()
        code = re.search(r"[B-Z]{4}-[B-Z]{4}", waiting)
        assert code is not None
        _allow_by_phone(base, username, code[0])
        assert kiosk.request.get("/kiosk/wait").ok
        yield kiosk


def _allow_by_phone(base: str, username: str, code: str) -> None:
    """Sign in and allow the kiosk, over HTTP. `tests/e2e/channels/test_kiosk_and_counter.py` does this in a browser."""
    with httpx2.Client(base_url=base, headers=AS_PAGE, follow_redirects=True, timeout=SLOW) as phone:
        login = phone.get("/device", params={"user_code": code}).raise_for_status()
        phone.post(login.url, data={"username": username, "password": PASSWORD}).raise_for_status()
        phone.post("/device", data={"user_code": code, "decision": "allow"}).raise_for_status()


def require_accessible(page: Page, language: str, screen: ViewportSize) -> None:
    """Check a page at the size of a kiosk's screen. The quick check runs axe only on the upright one."""
    accessibility.require_fitting(page, language, screen)
    if screen == UPRIGHT or accessibility.is_full:
        accessibility.require_no_violations(page, language)
