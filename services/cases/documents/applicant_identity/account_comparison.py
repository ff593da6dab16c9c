"""Compares a form with what the applicant's account has confirmed. An answer that neither differs nor matches was not
compared.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name
from onehall.contracts import typed
from onehall.contracts.identity_documents import birth_date, recognized
from services.cases.catalogue.applicant_facts import BIRTH_DATE, ID_NUMBER, MAIL, MARK, NAME, OF_COMPANY, PHONE

IsSame = Callable[[str, Mapping[str, Any]], bool | None]
"""A function that says whether an answer equals what the account has confirmed, or None if the account has no such
fact."""


def find_differing(form: Mapping[str, Any], answers: Mapping[str, Any], account: Mapping[str, Any]) -> list[str]:
    """Return the fields whose answers differ, in the order of the form. `form` is the JSON Schema of the form.

    `account` is the response of `identity.get_known_facts`. Fields that the person has left empty do not count.
    """
    comparable = list_comparable(form, answers)
    return [field for field, fact, answer in comparable if _COMPARED[fact](answer, account) is False]


def find_matches(form: Mapping[str, Any], answers: Mapping[str, Any], account: Mapping[str, Any]) -> list[list[str]]:
    """Return the fact and the answer of each field that equals what the account has confirmed."""
    if not account.get("verification"):
        # a clerk has copied name and number from a written authority, so equal answers prove nothing
        account = {**account, "is_name_confirmed": False, "documents": []}
    comparable = list_comparable(form, answers)
    return [[fact, answer] for _, fact, answer in comparable if _COMPARED[fact](answer, account)]


def list_comparable(form: Mapping[str, Any], answers: Mapping[str, Any]) -> Iterator[tuple[str, str, str]]:
    """Yield the name, the fact and the answer of each answered field that an account may know."""
    for name, field in form.get("properties", {}).items():
        answer = answers.get(name)
        if field.get(MARK) in _COMPARED and isinstance(answer, str) and answer:
            yield name, field[MARK], answer


def _is_name(answer: str, account: Mapping[str, Any]) -> bool | None:
    return is_same_name(answer, account["name"]) if account.get("is_name_confirmed") else None


def _is_document(answer: str, account: Mapping[str, Any]) -> bool | None:
    numbers = {number for _, number in account.get("documents", ())}
    found = recognized(answer)
    return (found[1] if found else answer) in numbers if numbers else None


def _is_birth_date(answer: str, account: Mapping[str, Any]) -> bool | None:
    days = {day.isoformat() for kind, number in account.get("documents", ()) if (day := birth_date(kind, number))}
    return answer in days if days else None


def _is_phone(answer: str, account: Mapping[str, Any]) -> bool | None:
    phone = typed.phone(answer)
    # the account knows no landline, so nobody can tell whether it is the person's
    return phone == account["phone"] if phone and account.get("phone") else None


def _is_mail(answer: str, account: Mapping[str, Any]) -> bool | None:
    return answer.casefold() == account["email"].casefold() if account.get("email") else None


def _is_of_company(key: str, answer: str, account: Mapping[str, Any]) -> bool | None:
    known = (account.get("company") or {}).get(key)
    return is_same_name(answer, known) if known else None


_COMPARED: Final[Mapping[str, IsSame]] = {
    **{fact: partial(_is_of_company, key) for fact, key in OF_COMPANY.items()},
    NAME: _is_name,
    ID_NUMBER: _is_document,
    BIRTH_DATE: _is_birth_date,
    PHONE: _is_phone,
    MAIL: _is_mail,
}
