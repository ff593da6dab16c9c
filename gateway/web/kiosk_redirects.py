"""Safe redirect targets at the kiosk: finds the page to which somebody goes next. It is always one of the kiosk's
own."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import urlencode

from fastapi import Query

from gateway.web.kiosk_idle_timeout import FIRST_PAGE
from gateway.web.redirects import MAX_URL_LENGTH, local_path

Next = Annotated[str, Query(max_length=MAX_URL_LENGTH)]


def page_at_kiosk(url: str | None) -> str:
    """Return the URL unchanged if it is a page of the kiosk. Otherwise return the URL of the kiosk's home page."""
    page = local_path(url)
    return page if page.startswith(FIRST_PAGE) and ".." not in page else FIRST_PAGE


def sign_in_for(url: str) -> str:
    """Return the URL of the page on which people at the kiosk choose how to sign in. After the sign-in, they get to
    `url`."""
    page = page_at_kiosk(url)
    return "/kiosk/sign-in" + ("" if page == FIRST_PAGE else f"?{urlencode({'next': page})}")
