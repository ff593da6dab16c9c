"""Protects older readers of items: replicas of the previous release, and the systems of departments and partners."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from typing import Any, Final

from chassis.db import feature_gates
from chassis.db.database import Session
from services.cases.catalogue import store
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.result_fields import granted_in
from services.cases.catalogue.validation.error_messages import item_error

Description = Mapping[str, Any]

_RELEASE: Final = "0.5"
"""The release that has brought the keys below."""
_FIELD_KEYS: Final = frozenset({"items", "x-kind", "x-list", "x-until", "x-required", "x-show-within"})
_LIST_KEYS: Final = {
    "documents": frozenset({"for_each", "only_within"}),
    "parts": frozenset({"documents"}),
    "steps": frozenset({"form", "files", "min_days", "another_officer"}),
}


def upgrade_errors(session: Session, descriptions: Iterable[Description]) -> list[ItemError]:
    """Return an error for each item that has to wait for `onehall upgrade finish`. Replicas of the previous release
    load whatever is published, without validating it."""
    errors = [
        item_error(each["code"], path, "upgrade-unfinished")
        for each in descriptions
        if (path := next(_paths_of_new_features(each), None))
    ]
    return errors if errors and not feature_gates.is_finished(session, _RELEASE) else []


def require_upgraded(session: Session, descriptions: Iterable[Description]) -> None:
    if errors := upgrade_errors(session, descriptions):
        raise BrokenCatalogue(errors)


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


def _paths_of_new_features(description: Description) -> Iterator[str]:
    for path, fields in (("form", _fields_of(description)), ("result.granted", granted_in(description))):
        for name, field in fields.items():
            if not _FIELD_KEYS.isdisjoint(field) or field.get("format") == "bank-card":
                yield f"$.{path}.properties.{name}"
    for name, keys in _LIST_KEYS.items():
        for index, entry in enumerate(description.get(name, ())):
            if not keys.isdisjoint(entry):
                yield f"$.{name}[{index}]"
