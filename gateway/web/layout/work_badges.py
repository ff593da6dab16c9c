"""The counts in the staff's sidebar. The worklist gets them with its own RPCs. The browser caches them in a cookie for
the other pages, so these make no RPC, and all gateways show the same."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

MAX_AGE_SECONDS: Final = 300
"""After this time, the sidebar shows no counts rather than old ones."""
_PATHS: Final = ("/work", "/work/messages", "/work/rectifications")
_COOKIE: Final = re.compile(r"(.+)" + r"-([0-9]{1,3})" * len(_PATHS))
_MAX_IN_COOKIE: Final = 999
_ACCOUNT_PREFIX_LENGTH: Final = 12


def from_worklist(counts: Mapping[str, int], proposals: int = 0) -> dict[str, int]:
    """Return the counts by the path of their link. Colleagues' cases count only if their `proposals` wait for the
    reader."""
    own = min(counts.get("mine", 0) + counts.get("unassigned", 0) + proposals, _MAX_IN_COOKIE)
    return dict(zip(_PATHS, (own, counts.get("message", 0), counts.get("rectification", 0)), strict=True))


def from_cookie(cookie: str | None, account: str) -> dict[str, int]:
    found = _COOKIE.fullmatch(cookie or "")
    if found is None or found[1] != account[:_ACCOUNT_PREFIX_LENGTH]:
        return {}
    return dict(zip(_PATHS, map(int, found.groups()[1:]), strict=True))


def to_cookie(counts: Mapping[str, int], account: str) -> str:
    return "-".join((account[:_ACCOUNT_PREFIX_LENGTH], *(str(counts[path]) for path in _PATHS)))
