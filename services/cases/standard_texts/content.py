"""Parses and validates the fields of a standard text from a request. Every error names its field by a JSON pointer."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from contracts.errors import Fault, InvalidInput
from services.cases import validation
from services.cases.catalogue.model import LANGUAGES, Catalogue
from services.cases.standard_texts import domain

MAX_TITLE: Final = 100
TITLE, TEXT = "title", "text"
_LONGEST: Final = {TITLE: MAX_TITLE, TEXT: validation.MAX_NOTE}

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
    faults: list[Fault] = []
    item, used_for = fields.get("item") or None, fields.get("used_for") or None
    if item is not None and (item not in catalogue or department not in catalogue.get(item).departments):
        faults.append(validation.fault("/item", "knownItem", item))
    if used_for is not None and used_for not in domain.ACTIONS:
        faults.append(validation.fault("/used_for", "enum", list(domain.ACTIONS)))
    texts = _texts(fields.get("texts"), faults)
    if faults:
        raise InvalidInput(faults)
    return Content(texts, item, used_for)


def _texts(given: Any, faults: list[Fault]) -> Texts:
    """Return the title and the text in each language that has any. At least one language must have both."""
    if not isinstance(given, dict) or not all(isinstance(each, dict) for each in given.values()):
        faults.append(validation.fault("/texts", "type", "object"))
        return {}
    if not given.keys() <= set(LANGUAGES):
        faults.append(validation.fault("/texts", "enum", list(LANGUAGES)))
        return {}
    before = len(faults)
    texts = {}
    for language, said in given.items():
        parts = {part: _part(said.get(part), f"/texts/{language}/{part}", faults) for part in _LONGEST}
        if any(parts.values()):
            texts[language] = parts
    if len(faults) == before:
        missing = [(language, part) for language, parts in texts.items() for part in parts if not parts[part]]
        faults += [validation.fault(f"/texts/{language}/{part}", "required", True) for language, part in missing]
        if not texts:
            faults.append(validation.fault("/texts", "required", True))
    return texts


def _part(value: Any, pointer: str, faults: list[Fault]) -> str:
    try:
        said = validation.require_text(value, pointer, _LONGEST[pointer.rpartition("/")[2]]) or ""
    except InvalidInput as invalid:
        faults += invalid.faults
        return ""
    return said if pointer.endswith(TEXT) else " ".join(said.split())
