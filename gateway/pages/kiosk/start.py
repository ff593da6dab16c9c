"""The home page of the kiosk. If a choice needs a sign-in, it comes after the choice."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway import city
from gateway.auth.sessions import KIOSK_HALL, KIOSK_NAME, LANGUAGE_SECONDS
from gateway.http.lazy_routes import Router
from gateway.pages.halls.kiosk_tickets import paired_kiosk
from gateway.pages.home import index
from gateway.web.kiosk_idle_timeout import FIRST_PAGE
from gateway.web.kiosk_sessions import abandon_sign_in
from gateway.web.page import Page, ThisPage

router = Router(prefix="/kiosk")

MAX_NAME: Final = 60
CHOICES: Final = ("apply", "cases", "progress", "print")
"""The names of the four buttons on the kiosk's home page. Each name is also the button's path below this page."""

Words = Annotated[str, Query(max_length=200)]


@router.get("")
async def go_to_start() -> Response:
    """Redirect people who type the URL without the last slash: all pages of the kiosk are below it
    (`gateway.auth.channels`)."""
    return RedirectResponse(FIRST_PAGE, 303)


@router.get("/")
async def show_start(page: ThisPage, filters: index.Filters, place: Words = "", hall: Words = "") -> Response:
    """Show the kiosk's home page. To give a kiosk its name, open this page once with the query `?place=<name>` when
    setting it up. `hall=<code>` gives it the district of this hall. The kiosk's browser then remembers both."""
    if filters.is_search and page.visitor:
        return await index.show_home(page, filters)
    own = city.current().hall(hall or page.cookies.read(page.request, KIOSK_HALL))
    halls = [each["code"] for each in city.current().open_halls] if hall and not own else None
    response = page.render(
        "kiosk/start.html",
        kiosk_name=name_of(page, place),
        choices=(*CHOICES, "records") if city.current().has_records else CHOICES,
        hall=own,
        valid_halls=halls,
        is_paired=paired_kiosk(page) is not None,
    )
    abandon_sign_in(page.request, response)
    if own:
        # set at each visit, or it would expire after a year
        page.cookies.set(response, KIOSK_HALL, own["code"], LANGUAGE_SECONDS)
    if place and _is_name(place):
        page.cookies.set(response, KIOSK_NAME, place.encode().hex(), LANGUAGE_SECONDS)
    return response


def name_of(page: Page, place: str = "") -> str:
    """Return the name of the kiosk that was set in its browser, or an empty string. Anybody at the kiosk can change it,
    so it proves nothing."""
    name = place or _from_cookie(page.cookies.read(page.request, KIOSK_NAME) or "")
    return name if _is_name(name) else ""


def _is_name(text: str) -> bool:
    return text.isprintable() and len(text) <= MAX_NAME


def _from_cookie(value: str) -> str:
    try:
        return bytes.fromhex(value).decode()
    except ValueError:
        return ""
