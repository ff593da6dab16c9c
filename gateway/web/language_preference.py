"""Saves the language preference that a person chooses on a page. Messages about their account and their cases use this
language.

It is saved when it is chosen, so other pages need no RPC for it. A choice from before the sign-in is valid for ten
minutes, and so is one that could not be saved at once.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from typing import Any

from fastapi import Request

from gateway.auth.channels import Channel
from gateway.auth.sessions import CHOSEN, Visitor
from gateway.i18n import is_language
from gateway.rpc.client import Rpc
from gateway.rpc.methods import identity, notify
from gateway.web.pending_preferences import SAVE_TIMEOUT_SECONDS, add_pending
from gateway.web.state import get_state
from onehall.contracts.actors import Actor

log = logging.getLogger(__name__)


async def save_chosen_language(request: Request, channel: Channel, visitor: Visitor) -> None:
    requested = _from_query(request)
    chosen = requested or _from_cookie(request, channel)
    # a choice of this moment is always saved. What this process has cached of the account may be half a minute old, and
    # another process may have saved a choice since then
    is_known = requested is None and chosen == visitor.locale and visitor.has_chosen_language
    if chosen is None or is_known or visitor.actor.act is not None:
        return
    state = get_state(request)
    # `identity` comes last: while it has another language, the next page saves the choice again
    if await save_language(state.rpc, visitor.actor, chosen, notify.choose_language, identity.choose_language):
        state.web_sessions.forget(visitor.secret)
    else:
        add_pending(request, CHOSEN, chosen)


async def save_language(rpc: Rpc, actor: Actor, locale: str, *saving: Callable[[Any, str], None]) -> bool:
    """Save the language that the visitor has chosen, with the method `choose_language` of each service. Return whether
    the services have saved it. If not, the page is still in this language."""
    try:
        async with asyncio.timeout(SAVE_TIMEOUT_SECONDS):
            for choose_language in saving:
                await rpc.by(actor).call(choose_language, locale)
    except Exception as error:
        log.warning("the language that somebody has chosen could not be saved: %s", type(error).__name__)
        return False
    return True


def _from_query(request: Request) -> str | None:
    requested = request.query_params.get("lang")
    # a link on another site must not change somebody's language
    is_own = request.headers.get("sec-fetch-site") not in ("cross-site", "same-site")
    return requested if is_language(requested) and is_own else None


def _from_cookie(request: Request, channel: Channel) -> str | None:
    if not channel.is_own_device:
        # the cookie of a kiosk may be from the person before
        return None
    stored = get_state(request).cookies.read(request, CHOSEN)
    return stored if is_language(stored) else None
