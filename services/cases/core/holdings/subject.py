"""Whom an application is about, and where its money goes. People also apply for a parent, or for each child.

Every reader asks this module. It combines what the applicant has said with what the form shows, and without a stored
choice it has only the form. Nothing here proves who somebody is.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.actors import is_company
from onehall.contracts.questions import Document
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.for_whom import store
from services.cases.core.for_whom.domain import BankAccount, ConcernedPerson, ForWhom, Relation
from services.cases.core.holdings import questions
from services.cases.core.transaction import Transaction


@dataclass(frozen=True, slots=True)
class Subject:
    item: ServiceItem
    answers: Mapping[str, Any]
    for_whom: ForWhom = field(default_factory=ForWhom)
    differs_from_account: bool = False
    """A comparison has shown that the form's applicant is not the person of the account."""

    @classmethod
    def of_case(
        cls, item: ServiceItem, answers: Mapping[str, Any], differing: Collection[str], for_whom: ForWhom
    ) -> Subject:
        """`differing` are the answers that differed from the account."""
        marks = {item.form.questions[name].schema.get(facts.MARK) for name in differing if name in item.form.questions}
        has_number = any(name in answers for name in questions.list_own_questions(item))
        return cls(item, answers, for_whom, facts.ID_NUMBER in marks or (facts.NAME in marks and not has_number))

    @property
    def relation(self) -> Relation | None:
        return self.for_whom.relation

    @property
    def concerned(self) -> ConcernedPerson | None:
        """The person who is named beside the form."""
        return self.for_whom.officers_person or self.for_whom.person

    @property
    def person(self) -> ConcernedPerson | None:
        """The newest statement by officer or applicant wins, then the item's `named_by`, then the form's applicant."""
        if self.concerned:
            return self.concerned
        applicant = self.form_applicant
        if applicant and self.has_other_in_form:
            return applicant
        named = self.answers.get(self.item.named_by or "")
        if not isinstance(named, str) or (applicant and named == applicant.name):
            return applicant
        return ConcernedPerson(named)

    @property
    def form_applicant(self) -> ConcernedPerson | None:
        name = self._find_answer(facts.NAME)
        if name is None:
            return None
        return ConcernedPerson(name, self._find_answer(facts.ID_NUMBER))

    def find_name(self, applicant: str, company: str | None) -> str | None:
        """Return the name for titles. A company's own case has its name, because the member who filed may have left."""
        person = self.person
        if is_company(applicant) and not self.is_for_other and person == self.form_applicant:
            # the company's copy comes by an event, which may still be on its way
            company = company or self._find_answer(facts.COMPANY_NAME)
            if company:
                return company
        return person.name if person else None

    @property
    def account(self) -> BankAccount | None:
        """Of several unmarked accounts in a form, such as an old and a new one, nobody has said which is paid."""
        numbers = self._read(questions.list_account_questions(self.item)) - {""}
        if marked := self._find_answer(facts.BANK_ACCOUNT):
            numbers = {marked}
        if len(numbers) != 1:
            return self.for_whom.account
        return BankAccount(numbers.pop(), bank=self._find_answer(facts.BANK))

    def with_approved(self, person: ConcernedPerson | None) -> Subject:
        """Return the subject after an approval whose result names this person."""
        if person == self.for_whom.person:
            person = None
        return replace(self, for_whom=replace(self.for_whom, officers_person=person))

    @property
    def has_other_in_form(self) -> bool:
        return self.for_whom.has_other_in_form

    @property
    def is_for_other(self) -> bool:
        """The applicant or an officer has said so."""
        return self.has_other_in_form or self.concerned is not None

    @property
    def is_somebody_else(self) -> bool:
        """The form's applicant is not the person of the account. Saying "for myself" does not change that."""
        return self.differs_from_account or self.has_other_in_form

    def list_named(self, applicant: str) -> list[ConcernedPerson]:
        """Return everybody for whom it may be. An officer's correction hides nobody from a check."""
        people = self.list_others()
        # neither an offer nor an API client is asked for whom
        is_own = self.relation in (Relation.SELF, None) and not is_company(applicant)
        # without a number, all namesakes who apply for themselves would match each other
        if is_own and self.form_applicant and self.form_applicant.id_number:
            people.append(self.form_applicant)
        return people

    def list_others(self) -> list[ConcernedPerson]:
        """Return those of `list_named` who are not the applicant."""
        people = [self.for_whom.person, self.for_whom.officers_person]
        if self.has_other_in_form:
            people.append(self.form_applicant)
        return list(filter(None, people))

    def shares(self, document: Document, other: Subject) -> bool:
        """Return whether this application's file of a document is also about the subject of the `other`."""
        if document.holder == "agent":
            return True
        if not self._has_same_applicant(other):
            return False
        if document.is_own_id:
            return True
        if _differ(self._credit_codes, other._credit_codes):
            return False
        if document.holder == "applicant":
            return True
        if not _is_same_person(self.concerned, other.concerned):
            return False
        # the file may be about anybody whom its form names, and two children have the same mother
        return self._other_numbers <= other._other_numbers and all(
            any(is_same_name(name, theirs) for theirs in other._other_names) for name in self._other_names
        )

    def _has_same_applicant(self, other: Subject) -> bool:
        if (self.has_other_in_form or other.has_other_in_form) and self.is_somebody_else != other.is_somebody_else:
            return False
        own = facts.of_answers(facts.CASE, self.item.description["form"], self.answers)
        theirs = facts.of_answers(facts.CASE, other.item.description["form"], other.answers)
        if own.facts.keys() & theirs.facts.keys() & {facts.ID_NUMBER, facts.NAME}:
            return facts.is_about(own, [theirs])
        return not (self.is_somebody_else or other.is_somebody_else)

    @property
    def _credit_codes(self) -> set[str]:
        return self._read(questions.list_company_questions(self.item))

    @property
    def _other_numbers(self) -> set[str]:
        return self._read(questions.list_other_questions(self.item))

    @property
    def _other_names(self) -> set[str]:
        return self._read(
            [
                name
                for name, question in self.item.form.questions.items()
                if question.schema.get(facts.MARK) == facts.SOMEBODY_ELSE and question.kind == "text"
            ]
        )

    def _find_answer(self, fact: str) -> str | None:
        return facts.find_answer(self.item.description.get("form", {}), self.answers, fact)

    def _read(self, names: Collection[str]) -> set[str]:
        return {str(self.answers[name]) for name in names if name in self.answers}


def _differ(first: set[str], second: set[str]) -> bool:
    return bool(first - second and second - first)


def _is_same_person(first: ConcernedPerson | None, second: ConcernedPerson | None) -> bool:
    if first is None or second is None:
        return first is second
    if first.id_number and second.id_number:
        return first.id_number == second.id_number
    return is_same_name(first.name, second.name)


def find_subject(tx: Transaction, found: cases.FiledCase) -> Subject:
    case = found.case
    for_whom = store.decrypt(tx.ciphers.for_whom, case.number, found.for_whom)
    return Subject.of_case(tx.item(case.item, case.item_version), found.form, found.differing, for_whom)


def load_subject(tx: Transaction, number: str) -> Subject:
    found = cases.load_filed_case(tx, number)
    assert found is not None  # noqa: S101 - the caller has checked the access to it
    return find_subject(tx, found)
