"""Stores the city's own shared lists. They are loaded with the catalogue, and reach the gateway with the city."""

from __future__ import annotations

import json
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.builtin_option_lists import SHIPPED
from onehall.contracts.city import ListEntry
from services.cases.catalogue import store

MAX_BYTES: Final = 5_000_000
"""Of all lists together, because they travel in one message."""

_ALL = text("SELECT code, entries FROM shared_lists")
_SAVE = text(
    "INSERT INTO shared_lists VALUES (:code, CAST(:entries AS jsonb))"
    " ON CONFLICT (code) DO UPDATE SET entries = excluded.entries"
)


class ListsTooLarge(ValueError):
    pass


class ListChange(NamedTuple):
    added: list[str]
    closed: list[str]
    is_saved: bool


def load(session: Session) -> dict[str, list[ListEntry]]:
    return {row.code: row.entries for row in session.execute(_ALL)}


def replace(session: Session, code: str, entries: list[ListEntry], *, is_dry: bool) -> ListChange:
    """Make a list offer these entries. Its others are closed, not deleted: drafts and corrections have them."""
    store.lock(session)
    lists = load(session)
    before = lists.get(code) or (SHIPPED[code]() if code in SHIPPED else [])
    old, new = ({e["name"]["zh-Hans"] for e in some if not e.get("closed")} for some in (before, entries))
    closed: list[ListEntry] = [{**each, "closed": True} for each in before if each["name"]["zh-Hans"] not in new]
    lists[code] = [*entries, *closed]
    if len(json.dumps(lists, ensure_ascii=False).encode()) > MAX_BYTES:
        raise ListsTooLarge
    if is_saved := lists[code] != before and not is_dry:
        session.execute(_SAVE, {"code": code, "entries": json.dumps(lists[code])})
        store.increment_revision(session)
    return ListChange(sorted(new - old), sorted(old - new), is_saved)
