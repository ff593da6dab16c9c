"""Larger text: a switch on every page. The choice is saved for people who are signed in, and otherwise in the browser.

`?text-size=large` and `?text-size=usual` show a page in that size, as `?lang=` shows it in another language.
"""

from __future__ import annotations

import asyncio
import logging
from typing import Final

from fastapi import Request

from gateway.auth.channels import KIOSK_CHANNEL, Channel
from gateway.auth.sessions import CHOSEN_TEXT_SIZE, NEW_TEXT_SIZE, TEXT_SIZE, Visitor
from gateway.rpc.methods import identity
from gateway.web.pending_preferences import SAVE_TIMEOUT_SECONDS, add_pending
from gateway.web.state import get_state

log = logging.getLogger(__name__)

PARAMETER: Final = "text-size"
LARGE, USUAL = "large", "usual"
SIZES: Final = (LARGE, USUAL)


def requested_size(request: Request) -> str | None:
    requested = request.query_params.get(PARAMETER)
    return requested if requested in SIZES else None


def is_large(request: Request, channel: Channel, visitor: Visitor | None) -> bool:
    """Return whether this page needs the styles for larger text. At a kiosk it does not: its text is always large, and
    its pages fill the screen."""
    if channel is KIOSK_CHANNEL:
        return False
    # what is known of the visitor may be half a minute old
    if (
        chosen := requested_size(request)
        or _from_cookie(request, CHOSEN_TEXT_SIZE)
        or _from_cookie(request, NEW_TEXT_SIZE)
    ):
        return chosen == LARGE
    if visitor is not None and visitor.large_text is not None:
        return visitor.large_text
    return _from_cookie(request, TEXT_SIZE) == LARGE


async def save_text_size(request: Request, channel: Channel, visitor: Visitor) -> None:
    """Save the chosen text size for the account. The choice may be from this request, or from just before the sign-in.
    If the account has no choice yet, save an older one from the browser."""
    # a link on another site must not change somebody's choice
    is_own = request.headers.get("sec-fetch-site") not in ("cross-site", "same-site")
    requested = requested_size(request) if is_own else None
    chosen = requested or _from_cookie(request, CHOSEN_TEXT_SIZE)
    if chosen is None and visitor.large_text is None:
        chosen = _from_cookie(request, TEXT_SIZE)
    # a choice of this moment is always saved, as with languages (`language_preference`)
    is_known = requested is None and (chosen == LARGE) == visitor.large_text
    if chosen is None or is_known or not channel.is_own_device or visitor.actor.act is not None:
        return
    state = get_state(request)
    try:
        async with asyncio.timeout(SAVE_TIMEOUT_SECONDS):
            await state.rpc.by(visitor.actor).call(identity.choose_text_size, chosen == LARGE)
    except Exception as error:
        log.warning("the text size that somebody has chosen could not be saved: %s", type(error).__name__)
        add_pending(request, CHOSEN_TEXT_SIZE, chosen)
        return
    state.web_sessions.forget(visitor.secret)


def _from_cookie(request: Request, cookie: str) -> str | None:
    stored = get_state(request).cookies.read(request, cookie)
    return stored if stored in SIZES else None
