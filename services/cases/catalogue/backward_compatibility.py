"""Warns of changes to items that may break the systems of departments and partners."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from chassis.db.database import Session
from services.cases.catalogue import store
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.validation.error_messages import item_error

Description = Mapping[str, Any]


def array_warnings(session: Session, descriptions: Iterable[Description], now: datetime) -> list[ItemError]:
    """Return a warning for each question that becomes an array in an item which another system uses. A client that
    has only ever seen single values may fail on it."""
    arrays = {each["code"]: names for each in descriptions if (names := _arrays_of(each))}
    clients = store.list_clients(session, arrays, now) if arrays else {}
    if not clients:
        return []
    versions = [(code, version) for code, version in store.list_published(session) if code in clients]
    before = {each["code"]: _arrays_of(each) for each in store.load_versions(session, versions)}
    return [
        item_error(code, f"$.form.properties.{name}", "new-array", clients=", ".join(clients[code]))
        for code in before
        for name in sorted(arrays[code] - before[code])
    ]


def _fields_of(description: Description) -> Mapping[str, Any]:
    fields: Mapping[str, Any] = description.get("form", {}).get("properties", {})
    return fields


def _arrays_of(description: Description) -> set[str]:
    return {name for name, field in _fields_of(description).items() if field["type"] == "array"}
