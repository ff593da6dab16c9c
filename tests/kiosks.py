"""A browser at a kiosk in which somebody has signed in by phone, for tests that begin there."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, Page, ViewportSize

from tests.e2e.test_pages import QUICK, follow, open_signed_in, visiting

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
        with visiting(browser, base, scripts=False) as phone:
            open_signed_in(phone, f"/device?user_code={code[0]}", username)
            follow(phone.locator("button[value=allow]"))
        assert kiosk.request.get("/kiosk/wait").ok
        yield kiosk
