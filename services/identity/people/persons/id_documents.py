"""Validates the number and the name that somebody has entered from a person's identity document."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput
from services.identity.core.identifiers.domain import require_document
from services.identity.core.text_validation import is_name

MAX_NAME = 100


@dataclass(frozen=True, slots=True)
class Card:
    """The identity document, as (kind, number), and the name on it."""

    document: tuple[str, str]
    name: str


def name_errors(name: str, pointer: str = "/name") -> list[Fault]:
    """Return what is wrong with the name of a person."""
    if not name:
        return [Fault(pointer=pointer, rule="required", value=None)]
    if len(name) > MAX_NAME:
        return [Fault(pointer=pointer, rule="maxLength", value=MAX_NAME)]
    return [] if is_name(name) else [Fault(pointer=pointer, rule="characters", value="text")]


def read_card(id_number: object, raw_name: object, pointer: str = "") -> Card:
    """Return a card from what was typed or sent. Raise `InvalidInput` with everything that is wrong with it. `pointer`
    is the JSON pointer of the object that contains `id_number` and `name`."""
    name = typed.text(raw_name) if isinstance(raw_name, str) else ""
    errors = name_errors(name, f"{pointer}/name")
    try:
        document = require_document(id_number, f"{pointer}/id_number")
    except InvalidInput as invalid:
        raise InvalidInput([*invalid.faults, *errors]) from invalid
    if errors:
        raise InvalidInput(errors)
    return Card(document, name)
