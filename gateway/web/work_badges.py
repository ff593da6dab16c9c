"""The counts in the staff's sidebar. The worklist gets them with its own RPCs. The browser caches them in a cookie for
the other pages, so these make no RPC, and all gateways show the same."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Final

from starlette.responses import Response

from gateway.auth.sessions import WORK_COUNTS

if TYPE_CHECKING:
    from gateway.web.page import Page

MAX_AGE_SECONDS: Final = 300
"""After this time, the sidebar shows no counts rather than old ones."""
_PATHS: Final = ("/work", "/work/messages", "/work/rectifications")
_COOKIE: Final = re.compile(r"(.+)" + r"-([0-9]{1,3})" * len(_PATHS))
_ACCOUNT_PREFIX_LENGTH: Final = 12


def from_worklist(counts: Mapping[str, int]) -> dict[str, int]:
    """Return the counts by the path of their link. Colleagues' cases are not counted."""
    own = counts.get("mine", 0) + counts.get("unassigned", 0)
    return dict(zip(_PATHS, (own, counts.get("message", 0), counts.get("rectification", 0)), strict=True))


def known(page: Page) -> dict[str, int]:
    if page.work_counts:
        return page.work_counts
    found = _COOKIE.fullmatch(page.cookies.read(page.request, WORK_COUNTS) or "")
    if found is None or found[1] != _account(page):
        return {}
    return dict(zip(_PATHS, map(int, found.groups()[1:]), strict=True))


def remember(page: Page, response: Response) -> None:
    if page.work_counts:
        value = "-".join((_account(page), *(str(page.work_counts[path]) for path in _PATHS)))
        page.cookies.set(response, WORK_COUNTS, value, MAX_AGE_SECONDS)


def _account(page: Page) -> str:
    return page.visitor.account[:_ACCOUNT_PREFIX_LENGTH] if page.visitor else ""
