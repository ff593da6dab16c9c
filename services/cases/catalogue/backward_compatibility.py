"""Protects older readers of items: replicas of the previous release, and the systems of departments and partners."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from chassis.db import feature_gates
from chassis.db.database import Session
from onehall.contracts.questions import Document
from services.cases.catalogue import store
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.item_questions import walk_questions
from services.cases.catalogue.validation.error_messages import item_error

Description = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class NewKeys:
    """The keys of a description that a release has brought."""

    of_item: tuple[str, ...] = ()
    """A key at the top, or `part.key` for one in a mapping or in the entries of a list, such as `steps.files`."""
    of_question: tuple[str, ...] = ()
    """Keywords of any question: in the form, its rows, the record of a step, or what is granted."""
    formats: tuple[str, ...] = ()
    kinds: tuple[str, ...] = ()
    facts: tuple[str, ...] = ()
    """Values of `x-known`."""
    lists: tuple[str, ...] = ()
    """Values of `x-list`."""
    type_prefixes: tuple[str, ...] = ()
    """What the codes of new shipped document types begin with."""
    effects: tuple[str, ...] = ()


NEW_KEYS: Final[dict[str, NewKeys]] = {
    "1.0.0": NewKeys(
        of_item=(
            "result.once_per",
            "result.benefit",
            "documents.record",
            "documents.part_of",
            "documents.is_split",
            "documents.is_representative_id",
        ),
        of_question=("x-replaced-by",),
        type_prefixes=("cn-record-", *(code for code, known in shipped_types().items() if known.is_new)),
    )
}
"""The keys that the previous release cannot handle, by the release that has brought them."""


def upgrade_errors(session: Session, descriptions: Iterable[Description]) -> list[ItemError]:
    """Return an error for each item that has to wait for `onehall upgrade finish`. Replicas of the previous release
    load whatever is published, without validating it."""
    waiting = [keys for release, keys in NEW_KEYS.items() if not feature_gates.is_finished(session, release)]
    errors = []
    for description in descriptions:
        paths = (path for keys in waiting for path in _find_keys(description, keys))
        if path := next(paths, None):
            errors.append(item_error(description["code"], path, "upgrade-unfinished"))
    return errors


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


def _find_keys(description: Description, keys: NewKeys) -> Iterator[str]:
    """Yield the JSONPath of each use of these keys."""
    for key in keys.of_item:
        yield from _find_key(description, key.split("."), "$")
    result = description.get("result", {})
    if {result.get("effect"), *result.get("situation_effects", {}).values()}.intersection(keys.effects):
        yield "$.result.effect"
    for index, document in enumerate(description.get("documents", ())):
        if any(
            code.startswith(keys.type_prefixes) and code in shipped_types() for code in Document.of(document).proofs
        ):
            yield f"$.documents[{index}].proofs"
    for path, question, _ in walk_questions(description):
        yield from (f"{path}.{keyword}" for keyword in keys.of_question if keyword in question.schema)
        if question.schema.get("x-known") in keys.facts:
            yield f"{path}.x-known"
        if question.schema.get("x-list") in keys.lists:
            yield f"{path}.x-list"
        if question.schema.get("format") in keys.formats or question.kind in keys.kinds:
            yield path


def _find_key(part: object, names: list[str], path: str) -> Iterator[str]:
    if not names:
        yield path
    elif isinstance(part, list):
        for index, entry in enumerate(part):
            yield from _find_key(entry, names, f"{path}[{index}]")
    elif isinstance(part, Mapping) and names[0] in part:
        yield from _find_key(part[names[0]], names[1:], f"{path}.{names[0]}")
