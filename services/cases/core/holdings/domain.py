"""Whom a form names, and what became of their cases. This module uses no database."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Final

from chassis.domain.name_comparison import name_key
from onehall.contracts import id_numbers, identity_documents
from onehall.contracts.invoice_codes import find_columns, list_invoice_questions
from services.cases.core.for_whom.domain import ConcernedPerson

_FIRST_GENERATION: Final = re.compile("[0-9]{15}")
_ANY_NUMBER: Final = re.compile("(?=.*[1-9])[A-Z0-9]{6,30}")


@dataclass(frozen=True, slots=True)
class Holder:
    """Whose cases are looked for. A case is found by any one of these."""

    id_numbers: tuple[str, ...] = ()
    credit_codes: tuple[str, ...] = ()
    accounts: tuple[str, ...] = ()
    names_others: bool = False
    """A payment is claimed for somebody else, whom an earlier case may name only on an uploaded blank."""
    hides_person: bool = False
    """Such a person's number is missing here, because only an uploaded blank has it."""
    paid_for: tuple[ConcernedPerson, ...] = ()
    """Those for whom a payment is said to be. Their names count where one of two cases has no number."""
    concerned_numbers: tuple[str, ...] = ()
    """The numbers of those among them who are not the applicant. They are also looked for in the rows of tables."""
    approved_for: tuple[ConcernedPerson, ...] = ()
    """Those for whom the case was approved before it was reopened."""
    row_numbers: tuple[str, ...] = ()
    """The ID numbers in the tables of a claim for a payment, such as a list of employees."""
    bank_account: str | None = None
    """Where the money is to go. It finds only `Holdings.other_grants`, because a family may share an account."""


@dataclass(frozen=True, slots=True)
class Holding:
    """One case of a holder."""

    number: str
    item: str
    item_version: int
    applicant: str
    """The account that has the case and its result. It need not be the holder's."""
    is_open: bool
    granted_at: datetime | None
    """The last approval, also if the case was reopened or its result revoked since."""
    was_refused: bool
    """It was refused, reopened or revoked, or given up after a request for a correction."""
    was_revoked: bool
    """The office has taken its result away, not at the holder's request."""
    offer_list: str | None
    """The id of the list whose row it has used."""
    is_by_id_number: bool
    """Its form has one of the holder's ID numbers, or it is for a person with one."""
    found_by: frozenset[str] = frozenset()
    """The accounts, codes and hashes that it shares with the holder. Cases about different people differ in these."""
    is_by_name: bool = False
    """It is for a person of the same name. With neither, only the account or the company is the same."""
    is_by_concerned: bool = False
    """The ID number is that of somebody else whom the payment is for, such as the deceased."""
    is_indirect: bool = False
    """The person is only in a row of a form, or only in an earlier approval of one of the two cases."""
    shared_rows: frozenset[str] = frozenset()
    """Those of the holder's `row_numbers` that it lists or names, too."""
    is_by_bank_account: bool = False

    @property
    def was_granted(self) -> bool:
        return self.granted_at is not None


@dataclass(frozen=True, slots=True)
class Holdings:
    """A holder's cases that are open, or were granted or refused, the newest first."""

    cases: tuple[Holding, ...]
    is_complete: bool
    """False while older cases are being indexed, or if only an upload has a number. More may exist then."""
    is_truncated: bool = False
    """Older cases are left out. Every revocation is here, and so are the newest grants, however old they are."""
    other_grants: tuple[Holding, ...] = ()
    """Recent grants that are no ground for a warning: those of other services, and those into the same bank account."""

    def without_indirect(self) -> Holdings:
        return replace(self, cases=tuple(case for case in self.cases if not case.is_indirect))

    @property
    def grants(self) -> list[Holding]:
        return [case for case in self.cases if case.was_granted]

    @property
    def refusals(self) -> list[Holding]:
        return [case for case in self.cases if case.was_refused]

    @property
    def revocations(self) -> list[Holding]:
        return [case for case in self.cases if case.was_revoked]

    @property
    def open_cases(self) -> list[Holding]:
        return [case for case in self.cases if case.is_open]


def normalize_number(answer: object) -> str | None:
    """Return one spelling for each identity document. Imported cases have numbers that no form would accept."""
    if not isinstance(answer, str):
        return None
    if document := identity_documents.recognized(answer):
        return document[1]
    number = id_numbers.as_typed(answer)
    if _FIRST_GENERATION.fullmatch(number):
        # GB 11643-1989 had no century and no check character
        return id_numbers.with_check_digit(f"{number[:6]}19{number[6:]}")
    return number if _ANY_NUMBER.fullmatch(number) else None


def list_numbers(questions: Iterable[str], answers: Mapping[str, Any]) -> list[str]:
    numbers = (normalize_number(answers.get(name)) for name in questions)
    return list(dict.fromkeys(filter(None, numbers)))


def list_id_numbers(people: Iterable[ConcernedPerson]) -> list[str]:
    return list(filter(None, (normalize_number(person.id_number) for person in people)))


def list_row_numbers(item: Mapping[str, Any], answers: Mapping[str, Any]) -> list[str]:
    """Return the ID numbers in all tables. Plain texts are tried too, because a column for them often is one.

    An invoice's cells are left out: its code has the eight digits of a Taiwan resident's permit.
    """
    numbers = []
    for name, answer in answers.items():
        if not isinstance(answer, list):
            continue
        of_invoice = list_invoice_questions(find_columns(item, name))
        for row in answer:
            if isinstance(row, dict):
                numbers += _list_documents(cell for column, cell in row.items() if column not in of_invoice)
    return numbers


def _list_documents(cells: Iterable[object]) -> list[str]:
    documents = [identity_documents.recognized(cell) for cell in cells if isinstance(cell, str)]
    return [number for _, number in filter(None, documents)]


def make_mentioned_text(number: str) -> str:
    """A table may list a whole household, so its numbers match only a person whom another case lists, too, or says it
    is for."""
    return f"holder\0mentioned\0{number}"


def make_previous_text(text: str) -> str:
    """This stands for a text that the case had at an approval, and no longer has. It matches no licence."""
    return f"previous\0{text}"


def make_person_text(number: str) -> str:
    return f"holder\0person\0{number}"


def make_name_text(name: str, *, has_number: bool) -> str:
    return f"holder\0{'name' if has_number else 'name-only'}\0{name_key(name)}"


def list_namesake_texts(person: ConcernedPerson) -> list[str]:
    """Return the texts by which a name finds cases. Two people with different numbers are never the same."""
    kinds = (False,) if normalize_number(person.id_number) else (False, True)
    return [make_name_text(person.name, has_number=has_number) for has_number in kinds]


def make_member_text(number: str) -> str:
    """The applicant's number in a company's form is hashed apart, because it counts only if it `names_employee`."""
    return f"holder\0member\0{number}"


def make_unread_text(item: str) -> str:
    """This stands for any number that only an uploaded blank of this item has."""
    return f"holder\0unread\0{item}"


def make_bank_account_text(number: str) -> str:
    digits = re.sub(r"[\W_]", "", number)
    return f"holder\0bank-account\0{digits}"


def make_company_text(credit_code: str) -> str:
    return f"holder\0company\0{credit_code}"
