"""Puts the placeholder into a copy of a form's answers, of a result's fields, or of a person."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.text_placeholders import ERASED
from services.cases.casework.erasure.protection import Value
from services.cases.core.for_whom.domain import ConcernedPerson


def erase_value(answers: Mapping[str, Any], value: Value) -> dict[str, Any]:
    """A cell is erased in every row that has its text, because a correction may have moved the rows."""
    erased = dict(answers)
    answer = answers.get(value.name)
    if value.column is None and answer == value.text:
        erased[value.name] = ERASED
    elif value.column and isinstance(answer, list):
        erased[value.name] = [erase_value(row, Value(value.column, value.text)) for row in answer]
    return erased


def erase_equal(values: Mapping[str, Any], text: str) -> dict[str, Any]:
    return {name: ERASED if value == text else value for name, value in values.items()}


def erase_in_person(person: ConcernedPerson | None, text: str) -> ConcernedPerson | None:
    if person is None:
        return None
    return ConcernedPerson(**erase_equal({"name": person.name, "id_number": person.id_number}, text))


def list_person_texts(person: ConcernedPerson | None) -> dict[str, str]:
    if person is None:
        return {}
    if person.id_number is None:
        return {"name": person.name}
    return {"name": person.name, "id_number": person.id_number}
