"""The fields with which pages ask "for whom?", and how they map to the member `for_whom` of a request.

Pages add them to a form at run time, so drafts save and merge them like any other answer. Their names have a capital
letter, which the questions of an item cannot have.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from onehall.contracts.doubts import Doubt, numbers

CHOICE: Final = "forWhom"
NAME: Final = "concernedName"
ID_NUMBER: Final = "concernedNumber"
ACCOUNT: Final = "payeeAccount"
HOLDER: Final = "payeeHolder"
BANK: Final = "payeeBank"

ACCOUNT_REQUEST: Final = "收款账户"
"""The text with which staff request the account. It is the same in every language, so that a repetition matches."""
PERSON_REQUEST: Final = "办理对象"
REQUEST_NAMES: Final = {
    ACCOUNT_REQUEST: {"zh-Hans": ACCOUNT_REQUEST, "zh-Hant": "收款帳戶", "en": "Account for the payment"},
    PERSON_REQUEST: {"zh-Hans": PERSON_REQUEST, "zh-Hant": "辦理對象", "en": "Who the application is for"},
}

SELF: Final = "self"
ITEM_RELATIONS: Final = (SELF, "child", "newborn", "adult", "employee", "deceased")
"""The values of an item's key `relations`. A newborn is a child without an ID number."""


@dataclass(frozen=True, slots=True)
class Choice:
    relation: str
    is_beside_form: bool = False
    """Whether the person has fields of their own. Otherwise the form's usual questions are about them."""


CHOICES: Final = {
    SELF: Choice(SELF),
    "child": Choice("child"),
    "adult": Choice("adult"),
    "employee": Choice("employee"),
    "dead-holder": Choice("deceased"),
    "newborn": Choice("child", is_beside_form=True),
    "named-child": Choice("child", is_beside_form=True),
    "named-adult": Choice("adult", is_beside_form=True),
    "named-employee": Choice("employee", is_beside_form=True),
    "deceased": Choice("deceased", is_beside_form=True),
}
BESIDE_FORM: Final = tuple(code for code, choice in CHOICES.items() if choice.is_beside_form)
OTHERS_IN_FORM: Final = tuple(code for code in CHOICES if code not in (SELF, *BESIDE_FORM))

_TEXT: Final = {"type": "string", "minLength": 1, "maxLength": 100}
SCHEMAS: Final[Mapping[str, dict[str, Any]]] = {
    NAME: _TEXT,
    ID_NUMBER: {"type": "string", "format": "identity-document", "maxLength": 18},
    ACCOUNT: {"type": "string", "pattern": "^[0-9]{10,25}$", "maxLength": 25, "x-identifies": True},
    HOLDER: _TEXT,
    BANK: _TEXT,
}
FIELDS: Final = (CHOICE, *SCHEMAS)

PARTS: Final = {
    "person": {"name": NAME, "id_number": ID_NUMBER},
    "account": {"number": ACCOUNT, "holder": HOLDER, "bank": BANK},
}
"""The objects in `for_whom`, each with the fields of its members."""

FIELDS_BY_POINTER: Final = {"/for_whom/relation": CHOICE} | {
    f"/for_whom/{part}/{member}": field for part, members in PARTS.items() for member, field in members.items()
}


def find_request_name(requested: Mapping[str, Any]) -> dict[str, str] | None:
    """Return the name in each language if staff have requested the account or the person."""
    if requested.keys() - {"text"}:
        return None
    return REQUEST_NAMES.get(requested.get("text", ""))


def to_request(answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return the member `for_whom` for a page's answers, unchecked."""
    request: dict[str, Any] = {}
    if choice := CHOICES.get(answers.get(CHOICE, "")):
        request["relation"] = choice.relation
        if choice.is_beside_form:
            request["person"] = _read_part("person", answers)
    if account := _read_part("account", answers):
        request["account"] = account
    return request


def _read_part(part: str, answers: Mapping[str, Any]) -> dict[str, Any]:
    return {member: answers[field] for member, field in PARTS[part].items() if field in answers}


def to_answers(stored: Mapping[str, Any], offered: list[str]) -> dict[str, str]:
    """Reverse `to_request`. Of two choices with the same meaning, an `offered` one is taken."""
    answers = {PARTS[part][member]: value for part in PARTS for member, value in stored.get(part, {}).items()}
    if "relation" in stored:
        wanted = Choice(stored["relation"], "person" in stored)
        answers[CHOICE] = next(code for code in (*offered, *reversed(CHOICES)) if CHOICES[code] == wanted)
    return answers


def without_fields(answers: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in answers.items() if name not in FIELDS}


def list_account_doubts(item: Mapping[str, Any], answers: Mapping[str, Any], number: str) -> list[Doubt]:
    """Check the account's number as if the item's form had asked for it."""
    properties = {**item["form"]["properties"], ACCOUNT: SCHEMAS[ACCOUNT]}
    return [doubt for doubt in numbers.find(properties, {**answers, ACCOUNT: number}) if doubt.field == ACCOUNT]
