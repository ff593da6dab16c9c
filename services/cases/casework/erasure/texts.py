"""Finds and erases the typed texts of a case, each with its copies."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain.responses.erasures import ErasurePlace
from chassis.domain.text_placeholders import ERASED, UNREADABLE
from services.cases.casework.erasure import answer_copies, result_copies
from services.cases.casework.erasure.protection import load_protection
from services.cases.casework.erasure.text_copies import Copy, list_copies, list_objections
from services.cases.casework.result_entries import store as result_entries
from services.cases.core.second_officer import store as second_officer
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store as results
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class TextTarget:
    """All places of a case with the same text. A repeated request copies its text, and a result its answers."""

    copies: list[Copy]

    @property
    def key(self) -> str:
        return self.copies[0].key

    @property
    def texts(self) -> tuple[str, ...]:
        return self.copies[0].texts

    @property
    def place(self) -> ErasurePlace:
        """The place that the record names. If applicants could read the text anywhere, they learn of the erasure."""
        for copy in self.copies:
            if not copy.place["is_internal"]:
                return copy.place
        return self.copies[0].place

    def quotes(self, other: TextTarget) -> bool:
        return any(quoted in own for own in self.texts for quoted in other.texts if quoted != UNREADABLE)


def list_texts(tx: Transaction, case: Case) -> list[TextTarget]:
    by_text: dict[tuple[str, ...] | str, list[Copy]] = {}
    for copy in _list_all_copies(tx, case):
        # Nobody knows whether two unreadable texts are the same.
        group = copy.key if UNREADABLE in copy.texts else copy.texts
        by_text.setdefault(group, []).append(copy)
    return [TextTarget(copies) for copies in by_text.values()]


def _list_all_copies(tx: Transaction, case: Case) -> list[Copy]:
    """Return those that are not erased yet. The history's come first, so a text keeps its key when its case ends."""
    copies = list_copies(tx, case)
    copies += list_objections(tx, case)
    issued = results.list_of_case(tx.session, tx.ciphers.results, case.number)
    protection = load_protection(tx, case, issued)
    in_force: set[str] = set()
    for result, content in issued:
        if result.is_void:
            copies += result_copies.list_copies(tx, result, content, protection)
        elif result.decision == "approved":
            in_force |= result_copies.list_stated_texts(content)
    if case.status in states.ENDED:
        copies += answer_copies.list_answers(tx, case, protection, in_force)
        copies += answer_copies.list_people(tx, case, protection, in_force)
    return [copy for copy in copies if copy.texts != (ERASED,)]


def erase_text(tx: Transaction, case: Case, target: TextTarget) -> None:
    number = case.number
    for copy in target.copies:
        copy.erase()
    if case.status in states.ENDED:
        # what an officer had typed into the draft of the result would come back with a reopening
        result_entries.delete(tx.session, number)
    waiting = second_officer.load_waiting(tx, number)
    if waiting and waiting.note == ERASED:
        # If a colleague confirmed it now, the applicant would lose a permit without being given a reason.
        second_officer.end(tx.session, number, tx.actor.hand, tx.now)
