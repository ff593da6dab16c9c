"""The applicant's answer to "for whom?". Anybody can type a person, so it only restricts, and never proves anything."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import Literal

from onehall.contracts.identity_verification import Route


class Relation(StrEnum):
    SELF = "self"
    """The applicant, who may be a company, or the principal of a mandate or guardianship."""
    CHILD = "child"
    """A child or a ward."""
    ADULT = "adult"
    DECEASED = "deceased"
    EMPLOYEE = "employee"


@dataclass(frozen=True, slots=True)
class ConcernedPerson:
    """Somebody whom a case is about, but who is not its addressee, such as a dead relative or a newborn."""

    name: str
    id_number: str | None = None


@dataclass(frozen=True, slots=True)
class BankAccount:
    number: str
    holder: str | None = None
    bank: str | None = None


@dataclass(frozen=True, slots=True)
class ForWhom:
    relation: Relation | None = None
    """None if nobody was asked."""
    person: ConcernedPerson | None = None
    """None if the form's own questions name the person."""
    account: BankAccount | None = None
    """Where a service without a bank question is to pay."""
    officers_person: ConcernedPerson | None = None
    """Whom the last approval names, unless that is `person`. The applicant's answer stays as it was."""
    account_author: Route | Literal["unknown"] | None = None
    """Who has entered the account, here or in the form. None if it is whoever has filed."""

    @property
    def has_other_in_form(self) -> bool:
        """The applicant has said that the form's usual questions are about somebody else."""
        return self.relation not in (None, Relation.SELF) and self.person is None
