"""The idle timeout of the kiosk: how long a page waits for a touch, and which page then follows."""

from __future__ import annotations

from typing import Final
from urllib.parse import urlencode

SECONDS: Final = 90
FORM_SECONDS: Final = 240
"""How many seconds a page with a form waits for a touch. Other pages wait less long, but here people have to look for
their documents."""
ANSWER_SECONDS: Final = 30
"""How many seconds people have to answer that they are still there. WCAG 2.2.1 asks for at least twenty."""

FIRST_PAGE: Final = "/kiosk/"
_FORM_PATHS: Final = ("/apply", "/correct", "/drafts/")


def seconds_at(path: str) -> int:
    return FORM_SECONDS if any(part in path for part in _FORM_PATHS) else SECONDS


def refresh_of(page: str, seconds: int, *, is_signed_in: bool) -> str:
    """Return the value of the header `Refresh`, with which the browser opens another page after these seconds, without
    scripts.

    People who are signed in are then asked whether they are still there, and come back to the same page. For others,
    the kiosk returns to its home page, and only what is on the screen is lost.
    """
    if not is_signed_in:
        return f"{seconds}; url=/kiosk/timeout"
    query = "" if page == FIRST_PAGE else f"?{urlencode({'next': page})}"
    return f"{seconds}; url=/kiosk/idle{query}"
