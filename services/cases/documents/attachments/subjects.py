"""Whom an application is about. People also apply for a parent, for each of their children, or for two companies."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.questions import Document
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.holdings import questions
from services.cases.core.transaction import Transaction


@dataclass(frozen=True, slots=True)
class Subject:
    item: ServiceItem
    answers: Mapping[str, Any]
    is_somebody_else: bool
    """The form's applicant is known not to be the person of the account."""

    @classmethod
    def of_case(cls, item: ServiceItem, answers: Mapping[str, Any], differing: Collection[str]) -> Subject:
        """`differing` are the answers that differed from the account."""
        marks = {item.form.questions[name].schema.get(facts.MARK) for name in differing if name in item.form.questions}
        has_number = any(name in answers for name in questions.list_own_questions(item))
        return cls(item, answers, facts.ID_NUMBER in marks or (facts.NAME in marks and not has_number))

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
        # the file may be about anybody whom its form names, and two children have the same mother
        return self._other_numbers <= other._other_numbers and all(
            any(is_same_name(name, theirs) for theirs in other._other_names) for name in self._other_names
        )

    def _has_same_applicant(self, other: Subject) -> bool:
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

    def _read(self, names: Collection[str]) -> set[str]:
        return {str(self.answers[name]) for name in names if name in self.answers}


def _differ(first: set[str], second: set[str]) -> bool:
    return bool(first - second and second - first)


def load_subject(tx: Transaction, number: str) -> Subject:
    found = cases.load_to_show(tx.session, number)
    assert found is not None  # noqa: S101 - the caller has checked the access to it
    return Subject.of_case(tx.item(found.case.item, found.case.item_version), found.form, found.differing)
