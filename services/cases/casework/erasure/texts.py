"""Finds and erases the typed texts of a case, each with its copies."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain.responses.erasures import ErasurePlace
from chassis.domain.text_placeholders import ERASED, UNREADABLE
from services.cases.casework.erasure.text_copies import Copy, list_copies
from services.cases.core.second_officer import store as second_officer
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class TextTarget:
    """All rows of a case with the same text, the oldest first. A repeated or confirmed request copies its text."""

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
    for copy in list_copies(tx, case):
        # Nobody knows whether two unreadable texts are the same.
        group = copy.key if UNREADABLE in copy.texts else copy.texts
        by_text.setdefault(group, []).append(copy)
    return [TextTarget(copies) for copies in by_text.values()]


def erase_text(tx: Transaction, number: str, target: TextTarget) -> None:
    for copy in target.copies:
        copy.erase()
    waiting = second_officer.load_waiting(tx, number)
    if waiting and waiting.note == ERASED:
        # If a colleague confirmed it now, the applicant would lose a permit without being given a reason.
        second_officer.end(tx.session, number, tx.actor.hand, tx.now)
