"""Larger text: a switch on every page. The choice is saved for people who are signed in, and otherwise in the browser.

`?text-size=large` and `?text-size=usual` show a page in that size, as `?lang=` shows it in another language.
"""

from __future__ import annotations

import asyncio
import logging
from typing import Final

from fastapi import Request

from gateway.auth.channels import KIOSK_PLACE, Place
from gateway.auth.sessions import CHOSEN_TEXT_SIZE, NEW_TEXT_SIZE, TEXT_SIZE, Visitor
from gateway.rpc.client import rpc_of
from gateway.rpc_methods import identity
from gateway.web.pending_preferences import LONGEST, keep_for_next_page

log = logging.getLogger(__name__)

PARAMETER: Final = "text-size"
LARGE, USUAL = "large", "usual"
SIZES: Final = (LARGE, USUAL)


def asked_size(request: Request) -> str | None:
    asked = request.query_params.get(PARAMETER)
    return asked if asked in SIZES else None


def is_large(request: Request, place: Place, visitor: Visitor | None) -> bool:
    """Return whether this page needs the styles for larger text. At a kiosk it does not: its text is always large, and
    its pages fill the screen."""
    if place is KIOSK_PLACE:
        return False
    # what is known of the visitor may be half a minute old
    if chosen := asked_size(request) or _kept(request, CHOSEN_TEXT_SIZE) or _kept(request, NEW_TEXT_SIZE):
        return chosen == LARGE
    if visitor is not None and visitor.large_text is not None:
        return visitor.large_text
    return _kept(request, TEXT_SIZE) == LARGE


async def keep_text_size(request: Request, place: Place, visitor: Visitor) -> None:
    """Save the chosen text size for the account. The choice may be from this request, or from just before the sign-in.
    If the account has no choice yet, save an older one from the browser."""
    # a link on another site must not change somebody's choice
    is_own = request.headers.get("sec-fetch-site") not in ("cross-site", "same-site")
    asked = asked_size(request) if is_own else None
    chosen = asked or _kept(request, CHOSEN_TEXT_SIZE)
    if chosen is None and visitor.large_text is None:
        chosen = _kept(request, TEXT_SIZE)
    # a choice of this moment is always saved, as with languages (`language_preference`)
    is_known = asked is None and (chosen == LARGE) == visitor.large_text
    if chosen is None or is_known or not place.is_own_device or visitor.actor.act is not None:
        return
    state = request.app.state
    try:
        async with asyncio.timeout(LONGEST):
            await rpc_of(request).by(visitor.actor).call(identity.choose_text_size, chosen == LARGE)
    except Exception as error:
        log.warning("the text size that somebody has chosen could not be saved: %s", type(error).__name__)
        keep_for_next_page(request, CHOSEN_TEXT_SIZE, chosen)
        return
    state.web_sessions.forget(visitor.secret)


def _kept(request: Request, cookie: str) -> str | None:
    kept = request.app.state.cookies.read(request, cookie)
    return kept if kept in SIZES else None
