"""Answers the questions for sex and age from a person's ID number."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from chassis.domain.working_days import age_on
from onehall.contracts import id_numbers, identity_documents
from services.cases.catalogue.applicant_facts import ID_NUMBER, MARK, SEX, Known

_LABELS: Final = {"male": "男", "female": "女"}


def derive_answer(field: Mapping[str, Any], known: Known, today: date | None) -> str | int | None:
    """Return None if the number does not tell, as with a passport."""
    document = identity_documents.recognized(str(known.facts.get(ID_NUMBER, "")))
    if document is None:
        return None
    kind, number = document
    if field[MARK] == SEX:
        return _spell_sex(field, id_numbers.sex(number)) if kind == identity_documents.ID_NUMBER else None
    born = identity_documents.birth_date(kind, number)
    # the code of a choice such as "60 to 69" is no age
    if born is None or today is None or "enum" in field:
        return None
    age = age_on(today, born)
    return str(age) if field["type"] == "string" else age


def _spell_sex(field: Mapping[str, Any], sex: str) -> str:
    for code, label in field.get("x-labels", {}).items():
        if label["zh-Hans"].removesuffix("性") == _LABELS[sex]:
            return str(code)
    return _LABELS[sex]
