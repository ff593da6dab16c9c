"""The unread badge: counts the threads of the inbox with messages that the visitor has not read yet. The navigation of
every page shows this number.

A page may make only two RPCs. So only pages that need fewer request the number, and the browser caches it in a cookie
for all others.

The cookie also lists the cases whose pages were opened, and the next count or the inbox marks their news as read. A
closed case's page has no RPC to spare for that, and the page after a filing often opens before `notify` has the message
about it. The page of a case without news does not call `notify` either (`may_have_news`).
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Mapping
from typing import Final

from starlette.requests import Request
from starlette.responses import Response

from chassis.util import clock
from gateway.auth.sessions import UNREAD, Cookies, Visitor
from gateway.rpc.methods import notify
from gateway.web.state import get_state
from onehall.contracts.errors import ServiceError

TIMEOUT_SECONDS: Final = 2.0
"""How many seconds a page waits at most for the number of unread threads. After that, it opens without a new number."""

FRESH_SECONDS: Final = 30
"""For how many seconds pages use the number that the browser remembers. Only the inbox always asks for a new one."""

_ACCOUNT_PREFIX_LENGTH: Final = 12
"""How many characters of the account's id are in the cookie with the number. By them, a page notices that the number
belongs to somebody else, and does not show it."""
_LIKE_OURS: Final = re.compile(r"[0-9]{1,11}")
_SEEN_CASE: Final = re.compile(r":([0-9A-Za-z]{1,40}):([0-9]{1,10}\.[0-9]{6})")
_MAX_SEEN_CASES: Final = 20

SeenCases = Mapping[str, float]
"""The Unix time at which the visitor has opened the page of a case, by its number."""


async def count(cookies: Cookies, request: Request, visitor: Visitor) -> int | None:
    """Ask `notify` how many threads have unread messages. Return None if the browser still has a recent number, or if
    `notify` does not respond: the page is then shown without a new one."""
    _, counted_at = _remembered(cookies, request, visitor)
    if 0 <= clock.timestamp() - counted_at < FRESH_SECONDS:
        return None
    return await recount(cookies, request, visitor, {})


async def recount(cookies: Cookies, request: Request, visitor: Visitor, seen: SeenCases) -> int | None:
    """Mark the news of the `seen` cases and of those in the cookie as read, and count the rest."""
    seen = {**read_seen_cases(cookies, request, visitor), **seen}
    rpc = get_state(request).rpc.by(visitor.actor)
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            if seen:
                return await rpc.call(notify.mark_cases_read, dict(seen))
            return await rpc.call(notify.get_unread)
    except ServiceError, TimeoutError:
        return None


def may_have_news(cookies: Cookies, request: Request, visitor: Visitor, number: str, changed_at: float) -> bool:
    """Return False if a count since the case's last change has found nothing unread, or has marked this case."""
    unread, counted_at = _remembered(cookies, request, visitor)
    if counted_at <= changed_at:
        return True
    return unread > 0 and number not in read_seen_cases(cookies, request, visitor)


def known(cookies: Cookies, request: Request, visitor: Visitor | None, counted: int | None) -> int:
    """Return the number of unread threads for the navigation. It is the one that this page has `counted`, or else the
    one that the browser remembers."""
    if visitor is None:
        return 0
    if counted is not None:
        return counted
    return _remembered(cookies, request, visitor)[0]


def _remembered(cookies: Cookies, request: Request, visitor: Visitor) -> tuple[int, int]:
    """Return the number of unread threads that the browser remembers, and when `notify` was asked for it, in seconds
    since 1970. Both are 0 if the browser has none."""
    account, *numbers = (cookies.read(request, UNREAD) or "").partition(":")[0].rsplit("-", 2)
    is_own = account == visitor.account[:_ACCOUNT_PREFIX_LENGTH]
    if not is_own or len(numbers) != 2 or not all(_LIKE_OURS.fullmatch(number) for number in numbers):
        return 0, 0
    return int(numbers[0]), int(numbers[1])


def read_seen_cases(cookies: Cookies, request: Request, visitor: Visitor) -> SeenCases:
    value = cookies.read(request, UNREAD) or ""
    if not value.startswith(f"{visitor.account[:_ACCOUNT_PREFIX_LENGTH]}-"):
        return {}
    return {number: float(at) for number, at in _SEEN_CASE.findall(value)[-_MAX_SEEN_CASES:]}


def remember(
    cookies: Cookies,
    request: Request,
    response: Response,
    visitor: Visitor | None,
    counted: int | None,
    seen: SeenCases,
    has_seen_news: bool,
) -> None:
    if visitor is None or (counted is None and not seen):
        return
    counted_at = int(clock.timestamp())
    if counted is None:
        # Nothing was marked yet, so the earlier cases stay in the list. News that was seen expires the old number.
        counted, counted_at = _remembered(cookies, request, visitor)
        if has_seen_news:
            counted_at = 0
        seen = {**read_seen_cases(cookies, request, visitor), **seen}
    value = f"{visitor.account[:_ACCOUNT_PREFIX_LENGTH]}-{counted}-{counted_at}"
    for number, at in seen.items():
        value += f":{number}:{at:.6f}"
    cookies.set(response, UNREAD, value)
