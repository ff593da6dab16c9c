"""Finds the questions about whoever signs a blank. The blank's own word links them: 摊主签字 signs for 摊主姓名."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from chassis.domain.paper_forms.layout import Signature
from chassis.domain.paper_forms.proposal import ProposedQuestion
from gateway.pages.item_editor.conditions import choices_of, kind_of
from gateway.pages.item_editor.fields import chinese
from gateway.pages.online_forms.proposals.known_facts import LOOKALIKE, OF_COMPANY, OF_PERSON, SELF, find_fact
from gateway.pages.online_forms.proposals.signatures import list_roles
from gateway.pages.online_forms.proposals.words import strip_notes

Marks = dict[str, str | None]
"""The new `known` of questions, by their codes. None removes it."""


@dataclass(frozen=True, slots=True)
class SignerFacts:
    role: str
    facts: Mapping[str, str]
    """What each question about this person asks for, by its code."""
    questions: Sequence[ProposedQuestion]
    """All that the form asks."""

    @property
    def own_questions(self) -> list[ProposedQuestion]:
        return [question for question in self.questions if question.code in self.facts]

    def list_known(self) -> list[str]:
        return [own.code for own in self.own_questions if own.source.get("known") == self.facts[own.code]]

    def propose(self, signatures: Sequence[Signature]) -> Marks:
        """Return the marks that follow if this person is the applicant. What an editor has chosen stays."""
        if _has_representative(signatures) or not self._is_subject_of_form():
            return {}
        # the mark of a lookalike was set only to satisfy the catalogue
        free = [own.code for own in self.own_questions if "known" not in own.source or _is_lookalike(own)]
        if not any(self.facts[code] == "name" for code in free):
            return {}
        return self.mark([*free, *self.list_known()])

    def mark(self, chosen: Collection[str]) -> Marks:
        """Return the marks by which these of the person's questions are known, and the others are not."""
        marks: Marks = dict.fromkeys(self.list_known())
        personal_parts = set()
        for own in self.own_questions:
            if own.code in chosen:
                marks[own.code] = self.facts[own.code]
                personal_parts.add(own.part)
        for question in self.questions:
            known = marks.get(question.code, question.source.get("known"))
            if question.part in personal_parts and not known and _is_lookalike(question):
                marks[question.code] = "somebody-else"
        return marks

    def _is_subject_of_form(self) -> bool:
        """All known names of a form get one answer, so a guardian's would become the child's."""
        others = (question for question in self.questions if question.code not in self.facts)
        if any(question.source.get("known") in ("name", "id-number") for question in others):
            return False
        # a form begins with whom it is about
        first = next(asked for asked in self.questions if asked.code in self.facts or _names_somebody(asked))
        return first.code in self.facts


def _has_representative(signatures: Sequence[Signature]) -> bool:
    """On a company's form, a known name is that of the member who files, whoever signs."""
    return any(
        find_fact(role, OF_COMPANY) == "representative" for place in signatures for role in list_roles(place.label)
    )


def _names_somebody(question: ProposedQuestion) -> bool:
    title = _get_title(question)
    return title.endswith("姓名") or SELF.fullmatch(title.removesuffix("名称")) is not None


def find_signer_facts(label: str, questions: Sequence[ProposedQuestion]) -> SignerFacts | None:
    """Return None unless the form asks for the name of a person whom the signature's label names."""
    for role in list_roles(label):
        # the applicant's own questions are known whoever signs
        if not SELF.fullmatch(role) and (facts := _find_facts(role, questions)):
            return SignerFacts(role, facts, questions)
    return None


def _find_facts(role: str, questions: Sequence[ProposedQuestion]) -> dict[str, str]:
    codes: dict[str, str] = {}
    bare = None
    for question in questions:
        found = re.fullmatch(f"{re.escape(role)}(?:[(（][^()（）]*[)）])?[：的]?(.*)", _get_title(question))
        if found is None:
            continue
        if (fact := find_fact(found[1], OF_PERSON)) and _can_hold(question, fact):
            codes.setdefault(fact, question.code)
        elif strip_notes(found[0]) == role and _can_hold(question, "name"):
            bare = bare or question.code
    # the role alone may ask for a company's name
    if bare and codes.keys() & {"id-number", "sex", "birth-date"}:
        codes.setdefault("name", bare)
    if "name" not in codes:
        return {}
    return {code: fact for fact, code in codes.items()}


def _can_hold(question: ProposedQuestion, fact: str) -> bool:
    kind = kind_of(question.source)
    if fact == "birth-date":
        return kind == "date"
    if choices := choices_of(question.source):
        return fact == "sex" and list(map(chinese, choices.values())) == ["男", "女"]
    return kind not in ("rows", "yes-no")


def _is_lookalike(question: ProposedQuestion) -> bool:
    return "rows" not in question.source and LOOKALIKE.search(_get_title(question)) is not None


def _get_title(question: ProposedQuestion) -> str:
    return chinese(question.source.get("title"))
