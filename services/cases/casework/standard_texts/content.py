"""Parses and validates the fields of a standard text from a request. Every error names its field by a JSON pointer."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from onehall.contracts.errors import Fault, InvalidInput
from services.cases.casework.standard_texts import domain
from services.cases.catalogue.in_memory import LANGUAGES, Catalogue
from services.cases.rules import validation

MAX_TITLE: Final = 100
TITLE, TEXT = "title", "text"
_MAX_LENGTHS: Final = {TITLE: MAX_TITLE, TEXT: validation.MAX_NOTE}

Texts = Mapping[str, Mapping[str, str]]
"""Maps each language to `title` and `text`."""


@dataclass(frozen=True, slots=True)
class Content:
    """The content of a standard text.

    `item` is None if the text fits all service items. `used_for` is None if it fits everything that officers write.
    """

    texts: Texts
    item: str | None
    used_for: str | None


def read(fields: Mapping[str, Any], catalogue: Catalogue, department: str) -> Content:
    """Return the fields of a standard text from a request, cleaned. Raise `InvalidInput`, which names every error."""
    errors: list[Fault] = []
    item, used_for = fields.get("item") or None, fields.get("used_for") or None
    if item is not None and (item not in catalogue or department not in catalogue.get(item).departments):
        errors.append(validation.field_error("/item", "knownItem", item))
    if used_for is not None and used_for not in domain.ACTIONS:
        errors.append(validation.field_error("/used_for", "enum", list(domain.ACTIONS)))
    texts = _texts(fields.get("texts"), errors)
    if errors:
        raise InvalidInput(errors)
    return Content(texts, item, used_for)


def _texts(given: Any, errors: list[Fault]) -> Texts:
    """Return the title and the text in each language that has any. At least one language must have both."""
    if not isinstance(given, dict) or not all(isinstance(each, dict) for each in given.values()):
        errors.append(validation.field_error("/texts", "type", "object"))
        return {}
    if not given.keys() <= set(LANGUAGES):
        errors.append(validation.field_error("/texts", "enum", list(LANGUAGES)))
        return {}
    before = len(errors)
    texts = {}
    for language, given_parts in given.items():
        parts = {part: _part(given_parts.get(part), f"/texts/{language}/{part}", errors) for part in _MAX_LENGTHS}
        if any(parts.values()):
            texts[language] = parts
    if len(errors) == before:
        missing = [(language, part) for language, parts in texts.items() for part in parts if not parts[part]]
        errors += [validation.field_error(f"/texts/{language}/{part}", "required", True) for language, part in missing]
        if not texts:
            errors.append(validation.field_error("/texts", "required", True))
    return texts


def _part(value: Any, pointer: str, errors: list[Fault]) -> str:
    try:
        cleaned = validation.require_text(value, pointer, _MAX_LENGTHS[pointer.rpartition("/")[2]]) or ""
    except InvalidInput as invalid:
        errors += invalid.faults
        return ""
    return cleaned if pointer.endswith(TEXT) else " ".join(cleaned.split())
