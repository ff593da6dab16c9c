"""Finds and erases the typed texts of a case, each with its copies."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.domain.responses.erasures import ErasurePlace
from chassis.domain.text_placeholders import ERASED, UNREADABLE
from chassis.util.timestamps import time_view
from onehall.contracts.encounters import tells_opinion
from services.cases.core import store as cases
from services.cases.core.second_officer import store as second_officer
from services.cases.core.texts import entries, erasure, loader
from services.cases.core.transaction import Transaction
from services.cases.documents.notices import store as notices


class _Source(NamedTuple):
    column: loader.TextColumn
    time_column: str


_INTERNAL: Final = {
    "note": _Source(loader.NOTE, "at"),
    "opinion-request": _Source(loader.QUESTION, "asked_at"),
    "opinion": _Source(loader.ANSWER, "ended_at"),
    "confirmation-request": _Source(loader.REQUEST, "asked_at"),
}
_LIST_INTERNAL: Final = text(
    " UNION ALL ".join(
        f"SELECT '{kind}' AS kind, CAST(id AS text) AS id, {time_column} AS at, {column.select()} AS stored"
        f" FROM {column.table} WHERE number = :number AND {column.column} <> ''"
        for kind, (column, time_column) in _INTERNAL.items()
    )
    + " ORDER BY at, kind, id"
)


@dataclass(frozen=True, slots=True)
class Copy:
    """A row with typed text. An entry of the history can have several texts, which are erased together."""

    row_id: str
    at: datetime
    place: ErasurePlace
    texts: tuple[str, ...]

    @property
    def key(self) -> str:
        return f"{self.place['kind']}.{self.row_id}"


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
        return min(self.copies, key=lambda copy: copy.place["is_internal"]).place

    def quotes(self, other: TextTarget) -> bool:
        return any(quoted in own for own in self.texts for quoted in other.texts if quoted != UNREADABLE)


def list_texts(tx: Transaction, number: str) -> list[TextTarget]:
    by_text: dict[tuple[str, ...] | str, list[Copy]] = {}
    for copy in sorted([*_list_internal(tx, number), *_list_entries(tx, number)], key=lambda copy: copy.at):
        # Nobody knows whether two unreadable texts are the same.
        group = copy.key if UNREADABLE in copy.texts else copy.texts
        by_text.setdefault(group, []).append(copy)
    return [TextTarget(copies) for copies in by_text.values()]


def _list_entries(tx: Transaction, number: str) -> Iterator[Copy]:
    for entry in cases.load_history(tx, number):
        texts = tuple(typed for typed in entries.list_texts(entry.note, entry.details).values() if typed != ERASED)
        if texts and not tells_opinion(entry.event):
            at = time_view(entry.at)
            place = ErasurePlace(kind="entry", at=at, is_internal=False, sequence=entry.sequence, event=entry.event)
            yield Copy(str(entry.sequence), entry.at, place, texts)


def _list_internal(tx: Transaction, number: str) -> Iterator[Copy]:
    for row in tx.session.execute(_LIST_INTERNAL, {"number": number}):
        typed = loader.read(tx.ciphers.texts, row.stored)
        if typed != ERASED:
            yield Copy(row.id, row.at, ErasurePlace(kind=row.kind, at=time_view(row.at), is_internal=True), (typed,))


def erase_text(tx: Transaction, number: str, target: TextTarget) -> None:
    for copy in target.copies:
        if "sequence" in copy.place:
            erasure.erase_entry(tx.session, number, copy.place["sequence"])
            notices.erase_texts(tx.session, tx.ciphers.notices, number, copy.place["sequence"])
        else:
            erasure.erase_column(tx.session, number, _INTERNAL[copy.place["kind"]].column, copy.row_id)
    waiting = second_officer.load_waiting(tx, number)
    if waiting and waiting.note == ERASED:
        # If a colleague confirmed it now, the applicant would lose a permit without being given a reason.
        second_officer.end(tx.session, number, tx.actor.hand, tx.now)
