"""The unread badge: counts the threads of the inbox with messages that the visitor has not read yet. The navigation of
every page shows this number.

A page may make only two RPCs. So only pages that need fewer request the number, and the browser caches it in a cookie
for all others.
"""

from __future__ import annotations

import asyncio
import re
from typing import TYPE_CHECKING, Final

from starlette.responses import Response

from chassis.util import clock
from gateway.auth.channels import APP_CHANNEL, WEB_CHANNEL
from gateway.auth.sessions import UNREAD
from gateway.rpc_methods import notify
from onehall.contracts.errors import ServiceError

if TYPE_CHECKING:
    from gateway.web.page import Page

TIMEOUT_SECONDS: Final = 2.0
"""How many seconds a page waits at most for the number of unread threads. After that, it opens without a new number."""

FRESH_SECONDS: Final = 30
"""For how many seconds pages use the number that the browser remembers. Only the inbox always asks for a new one."""

_ACCOUNT_PREFIX_LENGTH: Final = 12
"""How many characters of the account's id are in the cookie with the number. By them, a page notices that the number
belongs to somebody else, and does not show it."""
_LIKE_OURS: Final = re.compile(r"[0-9]{1,11}")


async def count(page: Page) -> None:
    """Ask `notify` how many threads have unread messages, unless the browser still has a recent number. If `notify`
    does not respond, the page is shown without a new one."""
    if page.visitor is None or page.channel not in (WEB_CHANNEL, APP_CHANNEL):
        return
    if 0 <= clock.timestamp() - _remembered(page)[1] < FRESH_SECONDS:
        return
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            page.unread = await page.call_as_oneself(notify.get_unread)
    except (ServiceError, TimeoutError):
        return


def known(page: Page) -> int:
    """Return the number of unread threads for the navigation. It is the one that this page has asked for, or else the
    one that the browser remembers."""
    if page.visitor is None:
        return 0
    if page.unread is not None:
        return page.unread
    return _remembered(page)[0]


def _remembered(page: Page) -> tuple[int, int]:
    """Return the number of unread threads that the browser remembers, and when `notify` was asked for it, in seconds
    since 1970. Both are 0 if the browser has none."""
    account, *numbers = (page.cookies.read(page.request, UNREAD) or "").rsplit("-", 2)
    is_own = page.visitor is not None and account == page.visitor.account[:_ACCOUNT_PREFIX_LENGTH]
    if not is_own or len(numbers) != 2 or not all(_LIKE_OURS.fullmatch(number) for number in numbers):
        return 0, 0
    return int(numbers[0]), int(numbers[1])


def remember(page: Page, response: Response) -> None:
    if page.visitor is not None and page.unread is not None:
        page.cookies.set(
            response, UNREAD, f"{page.visitor.account[:_ACCOUNT_PREFIX_LENGTH]}-{page.unread}-{int(clock.timestamp())}"
        )
