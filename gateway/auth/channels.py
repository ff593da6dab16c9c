"""The channels in which pages are shown: each has its own path prefix, session cookie and OAuth client.

The pages of items and cases are the same in every channel; this module says what differs.
"""

from __future__ import annotations

from dataclasses import dataclass

from gateway.auth.sessions import APP, CLERK, KIOSK, VISIT, WEB


@dataclass(frozen=True, slots=True)
class Channel:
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


WEB_CHANNEL = Channel("web", "", "/login/start", WEB, "web", is_own_device=True)
APP_CHANNEL = Channel("app", "/app", "/app/login", APP, "app-pages", is_own_device=True)
KIOSK_CHANNEL = Channel("kiosk", "/kiosk", "/kiosk/", KIOSK, "kiosk")
HALL_CHANNEL = Channel("hall", "/hall", "/hall/login", CLERK, "hall")
VISIT_CHANNEL = Channel("visit", "/hall/visit", "/hall/", VISIT, "hall")
"""The pages about a citizen who is at the counter. A clerk uses them and acts for the citizen."""

_CHANNELS = (VISIT_CHANNEL, HALL_CHANNEL, KIOSK_CHANNEL, APP_CHANNEL)


def channel_for_path(path: str) -> Channel:
    return next((channel for channel in _CHANNELS if path.startswith(f"{channel.base}/")), WEB_CHANNEL)
