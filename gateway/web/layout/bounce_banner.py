"""The banner that notifies people once in each session that their emails bounce. The session already has this
information, so no page makes an RPC for it."""

from __future__ import annotations

import hashlib

from starlette.requests import Request
from starlette.responses import Response

from gateway.auth.channels import Channel
from gateway.auth.sessions import BOUNCE_NOTICE_SHOWN, Cookies, Visitor


def mail_to_check(cookies: Cookies, request: Request, channel: Channel, visitor: Visitor | None) -> str | None:
    """Return the visitor's email address, masked, if messages to it bounce and they have not been notified in this
    session. Otherwise return `None`. At a kiosk or a counter it is always `None`, since somebody else might read it."""
    if visitor is None or visitor.unreachable is None or not channel.is_own_device:
        return None
    return None if cookies.read(request, BOUNCE_NOTICE_SHOWN) == _session(visitor) else visitor.unreachable


def mark_notice_shown(cookies: Cookies, response: Response, visitor: Visitor) -> None:
    cookies.set(response, BOUNCE_NOTICE_SHOWN, _session(visitor))


def _session(visitor: Visitor) -> str:
    """Return a hash of the session. The cookie that says that the person was notified contains it, because this cookie
    outlives the session."""
    return hashlib.sha256(visitor.secret.encode()).hexdigest()[:16]
