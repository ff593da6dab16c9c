"""The columns that the tables of all kinds of agreements share."""

from __future__ import annotations

from datetime import UTC, datetime

from cli.common.tables import Column, Record, time_column


def _describe_state(agreement: Record) -> str:
    now = datetime.now(UTC)
    if agreement["ended_at"]:
        return "ended"
    if datetime.fromisoformat(agreement["ends_at"]) <= now:
        return "expired"
    if "starts_at" in agreement and datetime.fromisoformat(agreement["starts_at"]) > now:
        return "not begun"
    return "active"


STATE_COLUMNS = (Column("STATE", _describe_state), time_column("EXPIRES", "ends_at", is_optional=True))
