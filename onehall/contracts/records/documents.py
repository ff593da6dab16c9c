"""The documents that a library gives by their holder's number, and the validator of a list of them.

No error repeats a value, so errors may be logged.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any, Final

from onehall.contracts.identity_documents import ID_NUMBER
from onehall.contracts.records.protocol import Holder, InvalidResponse, ValueReader, is_same_number
from onehall.contracts.records.record_type import Field

PATH: Final = "/v1/evidence"
SCOPE: Final = "evidence"
MAX_DOCUMENTS: Final = 20
MAX_FURTHER: Final = 10
MAX_LABEL: Final = 40
MAX_BYTES: Final = 65_536
MAX_LIST_BYTES: Final = 262_144

NUMBER: Final = "certificate_number"
HOLDER_NAME: Final = "holder_name"
GENERAL_FIELDS: Final = (
    Field(NUMBER, {}, required=True),
    Field(HOLDER_NAME, {}, required=True),
    Field("issued_by", {}, required=True),
    Field("valid_from", {}, format="date"),
)
OWN_FIELDS: Final = {
    "household-register": ("household_number", "head_name", "address"),
    "resident-identity-card": ("full_name", "authority"),
    "company-licence": ("company_name", "address", "representative"),
}
"""The types that have these fields in place of the general ones."""
_VALID_UNTIL: Final = Field("valid_until", {}, format="date")
_HOLDER_NUMBER: Final = Field("holder_number", {})
_TEXT: Final = Field("", {}, required=True)


@dataclass(frozen=True, slots=True)
class Fact:
    """Something that the paper shows and that an officer needs. `examples` are invented."""

    name: str
    title: Mapping[str, str]
    examples: Sequence[str]


@dataclass(frozen=True, slots=True)
class ListedDocument:
    """`further` has the labels and values of what the library states beyond the fields of the type."""

    fields: dict[str, str] = field(repr=False)
    further: list[tuple[str, str]] = field(repr=False)
    valid_until: date | None


@dataclass(frozen=True, slots=True)
class DocumentList:
    """`others` and `incomplete` have a sentence for each entry that was dropped: it is another holder's, or it lacks
    a fact."""

    documents: list[ListedDocument]
    others: list[str]
    incomplete: list[str]


class TooManyDocuments(InvalidResponse):
    """A list is never truncated, because the missing entry may be the right one."""


@cache
def shipped_facts() -> Mapping[str, tuple[Fact, ...]]:
    """Return the facts by document type. The first one tells a holder's documents apart."""
    described = json.loads(Path(__file__).with_name("document_facts.json").read_bytes())
    return {code: tuple(Fact(name, **fact) for name, fact in facts.items()) for code, facts in described.items()}


def list_facts(document_type: str) -> tuple[Fact, ...]:
    return shipped_facts().get(document_type, ())


def list_fields(document_type: str) -> list[Field]:
    """Facts are optional here, because a document without them is valid. It only spares no upload."""
    return [*(Field(fact.name, {}) for fact in list_facts(document_type)), *GENERAL_FIELDS]


def list_missing_facts(document_type: str, fields: Mapping[str, Any]) -> list[str]:
    return [fact.name for fact in list_facts(document_type) if not fields.get(fact.name)]


def read_list(document_type: str, holder_number: str, entries: object) -> DocumentList:
    """Raise `InvalidResponse` with all errors. Members that the type does not have are ignored."""
    if not isinstance(entries, list):
        raise InvalidResponse("documents: send an array, even for one document")
    if len(entries) > MAX_DOCUMENTS:
        raise TooManyDocuments(f"documents: send needs-citizen if there are more than {MAX_DOCUMENTS}")
    reader = ValueReader()
    found = DocumentList([], [], [])
    for index, entry in enumerate(entries):
        path = f"documents[{index}]"
        number = entry.get("holder_number") if isinstance(entry, dict) else None
        if not isinstance(number, str) or not number.strip():
            reader.errors.append(f"{path}.holder_number: send the holder's number as your register has it")
            continue
        if not is_holder(holder_number, number):
            found.others.append(f"{path}.holder_number: it differs from the request")
            continue
        document = _read_entry(reader, path, document_type, entry)
        if missing := list_missing_facts(document_type, document.fields):
            found.incomplete.append(f"{path}.fields: the officer needs {', '.join(missing)}")
        else:
            found.documents.append(document)
    if reader.errors:
        raise InvalidResponse(*reader.errors)
    return found


def is_holder(asked: str, number: str) -> bool:
    if number.strip().upper() == asked.upper():
        return True
    return asked[:17].isdecimal() and is_same_number(Holder(ID_NUMBER, asked, ""), number)


def read_last_day(reader: ValueReader, path: str, value: object) -> date | None:
    last_day = reader.read_value(path, _VALID_UNTIL, value)
    if last_day is None:
        return None
    return date.fromisoformat(last_day)


def names_other_holder(reader: ValueReader, asked: str, payload: Mapping[str, Any]) -> bool:
    """Return whether a response with a single document has a `holder_number` that differs from the request."""
    number = reader.read_value("holder_number", _HOLDER_NUMBER, payload.get("holder_number"))
    return bool(asked) and number is not None and not is_holder(asked, number)


def _read_entry(reader: ValueReader, path: str, document_type: str, entry: Mapping[str, Any]) -> ListedDocument:
    described = list_fields(document_type)
    values = reader.read_values(f"{path}.fields", described, entry.get("fields"))
    fields = {known.name: value for known, value in zip(described, values, strict=True) if value is not None}
    last_day = read_last_day(reader, f"{path}.valid_until", entry.get("valid_until"))
    further = _read_further(reader, f"{path}.further", entry.get("further"))
    return ListedDocument(fields, further, last_day)


def _read_further(reader: ValueReader, path: str, entries: object) -> list[tuple[str, str]]:
    if entries is None:
        return []
    if not isinstance(entries, list) or len(entries) > MAX_FURTHER or not all(isinstance(e, dict) for e in entries):
        reader.errors.append(f"{path}: send an array of at most {MAX_FURTHER} objects with label and value")
        return []
    further = []
    for index, entry in enumerate(entries):
        label = reader.read_value(f"{path}[{index}].label", _TEXT, entry.get("label"))
        value = reader.read_value(f"{path}[{index}].value", _TEXT, entry.get("value"))
        if label and len(label) > MAX_LABEL:
            reader.errors.append(f"{path}[{index}].label: send at most {MAX_LABEL} characters")
        elif label and value:
            further.append((label, value))
    return further
