"""The findings about what expires within 30 days or has just expired: clients, agreements and TLS certificates."""

from __future__ import annotations

from datetime import datetime, timedelta

from chassis.diagnostics.findings import Finding, State

SOON = timedelta(days=30)
RECENTLY = timedelta(days=7)
"""How long something is still listed after it has expired, because that may be the cause of a problem."""


def window(now: datetime) -> dict[str, datetime]:
    return {"since": now - RECENTLY, "until": now + SOON}


def describe(kind: str, name: str, ends_at: datetime, now: datetime, step: str | None) -> Finding:
    """Return a finding about something that expires soon, or has expired. `kind` is `client`, `agreement` or
    `certificate`."""
    if ends_at > now:
        values = {"name": name, "left": ends_at - now, "ends_at": ends_at}
        return Finding(State.NOTE, f"{kind}-ends", values, next=step)
    state = State.WRONG if kind == "certificate" else State.NOTE
    return Finding(state, f"{kind}-ended", {"name": name}, ends_at, step)


def none_soon(kinds: str) -> Finding:
    return Finding(State.WELL, f"{kinds}-last", {"days": SOON.days})
