"""The channels in which pages are shown: each has its own path prefix, session cookie and OAuth client.

The pages of items and cases are the same in every channel; this module says what differs.
"""

from __future__ import annotations

from dataclasses import dataclass

from gateway.auth.sessions import APP, CLERK, KIOSK, VISIT, WEB


@dataclass(frozen=True, slots=True)
class Place:
    """A channel in which pages are shown, such as the web, the app or a kiosk. The paths of its pages about items and
    cases begin with `base`. People who are not signed in are redirected to `start`.

    `is_own_device` says that people use their own device there, and sign in by themselves.
    """

    name: str
    base: str
    start: str
    cookie: str
    client: str
    is_own_device: bool = False


WEB_PLACE = Place("web", "", "/login/start", WEB, "web", is_own_device=True)
APP_PLACE = Place("app", "/app", "/app/login", APP, "app-pages", is_own_device=True)
KIOSK_PLACE = Place("kiosk", "/kiosk", "/kiosk/", KIOSK, "kiosk")
HALL_PLACE = Place("hall", "/hall", "/hall/login", CLERK, "hall")
VISIT_PLACE = Place("visit", "/hall/visit", "/hall/", VISIT, "hall")
"""The pages about a citizen who is at the counter. A clerk uses them and acts for the citizen."""

_PLACES = (VISIT_PLACE, HALL_PLACE, KIOSK_PLACE, APP_PLACE)


def place_of(path: str) -> Place:
    return next((place for place in _PLACES if path.startswith(f"{place.base}/")), WEB_PLACE)
