"""An in-memory cache of the upstreams and their login buttons, so that a sign-in without an upstream costs no extra
query."""

from __future__ import annotations

import time
from datetime import timedelta
from typing import Any

from chassis.db.database import Session
from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.domain import WECHAT

CACHE_TTL_SECONDS = 25.0
"""For how many seconds the upstreams are cached. A timer of the service reads them more often. If the timer is late, a
sign-in reads them."""

_cache: tuple[float, list[dict[str, Any]]] | None = None


def update_cache(found: list[dict[str, Any]]) -> None:
    """Cache the upstreams (`store.LABELS`). A timer of the service reads them in the same statement as other data, so
    they need none of their own."""
    global _cache
    _cache = time.monotonic(), found


def read(session: Session) -> list[dict[str, Any]]:
    """Read the upstreams from the database, and cache them."""
    found = store.list_labels(session)
    update_cache(found)
    return found


def _list(session: Session) -> list[dict[str, Any]]:
    is_fresh = _cache is not None and time.monotonic() - _cache[0] < CACHE_TTL_SECONDS
    return _cache[1] if _cache is not None and is_fresh else read(session)


def any_exist(session: Session) -> bool:
    """Return whether there is any upstream, open or closed."""
    return bool(_list(session))


def offered(
    session: Session, *, needs_fresh: bool, max_age: timedelta | None = None, allows_silent: bool = True
) -> dict[str, Any]:
    """Return the open upstreams for the sign-in page, as `upstreams`. The result is empty if there are none.

    `needs_fresh` says that the person must prove who they are now, even if they are signed in at the upstream.
    Otherwise `max_age` is how old that sign-in may be. Each of them rules out WeChat, whose sign-in is silent.
    """
    shown = []
    for upstream in _list(session):
        if not upstream["is_open"]:
            continue
        button = {"name": upstream["name"], "label": upstream["label"]}
        if upstream["kind"] != WECHAT:
            shown.append(button)
        elif allows_silent and not needs_fresh and max_age is None:
            shown.insert(0, button | {"only_in_wechat": True})
    if not shown:
        return {}
    if needs_fresh or max_age is None:
        return {"upstreams": shown, "needs_fresh": needs_fresh}
    return {"upstreams": shown, "needs_fresh": False, "max_age": int(max_age.total_seconds())}
