"""The page that sets up an authenticator app, in the security settings and during a sign-in of staff.

The app may already have the key that the page has shown. So a cookie keeps the encrypted key through a wrong code, a
change of language, and the reload with which phones return from the app.
"""

from __future__ import annotations

from typing import Any

from starlette.responses import Response

from gateway.branding.authenticator_labels import named_totp_offer
from gateway.web.page import Page

_COOKIE, _COOKIE_SECONDS = "onehall_authenticator", 900
_MAX_LENGTH = 1_000


def read_offer(page: Page, posted: str) -> str | None:
    """Return the encrypted key that this browser has shown. That of a posted form comes first."""
    sealed = posted or page.cookies.read(page.request, _COOKIE) or ""
    return sealed[:_MAX_LENGTH] or None


def render_offer(page: Page, offer: dict[str, str], posted: str, error: str | None, **values: Any) -> Response:
    """Respond with the page. `posted` is the encrypted key for which a code was refused, if any."""
    if posted and posted != offer["sealed"]:
        error = page.translate("factor.app-expired")
    named = named_totp_offer(offer, page.translate)
    response = page.render("shared/auth/set_up_app.html", 422 if error else 200, offer=named, fault=error, **values)
    page.cookies.set(response, _COOKIE, offer["sealed"], _COOKIE_SECONDS)
    return response


def forget_offer(page: Page, response: Response) -> Response:
    """Delete the cookie, because the key is in use now and must not be shown again."""
    page.cookies.delete(response, _COOKIE)
    return response
