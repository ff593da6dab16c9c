"""The only way to read a typed text: a statement selects `TextColumn.select()`, and `read` returns the text.

A text is encrypted in `case_texts`, and its own column has `MARKER`, unless the text is empty. An entry of the history
can have several texts (`entries.py`).
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from dataclasses import dataclass
from typing import Final, TypedDict

from chassis.crypto.encryption import DataCipher
from chassis.domain.text_placeholders import ERASED, UNREADABLE

MARKER: Final = "[encrypted]"


class Encrypted(TypedDict):
    """A row of `case_texts` as JSON. `content` is hexadecimal, or None if it was erased."""

    key: str
    content: str | None


type Stored = Encrypted | str
"""A string is the column's own value: the text is empty, or its row of `case_texts` is missing."""


@dataclass(frozen=True, slots=True)
class TextColumn:
    """A column with typed text, in a table that has an `id` and a case's `number`."""

    kind: str
    table: str
    column: str

    def key_of(self, row_id: object) -> str:
        return f"{self.kind} {row_id}"

    def select(self, alias: str | None = None) -> str:
        """Return the SQL expression for a `Stored` text. It is null if the column is."""
        row = alias or self.table
        plain = f"{row}.{self.column}"
        encrypted = select_encrypted(f"'{self.kind} ' || {row}.id")
        return f"coalesce(CASE WHEN {plain} = '{MARKER}' THEN {encrypted} END, to_jsonb({plain}))"


NOTE: Final = TextColumn("note", "case_notes", "text")
QUESTION: Final = TextColumn("question", "opinions", "question")
ANSWER: Final = TextColumn("answer", "opinions", "answer")
REQUEST: Final = TextColumn("request", "second_officer_requests", "note")
COLUMNS: Final = (NOTE, QUESTION, ANSWER, REQUEST)


def select_encrypted(key: str) -> str:
    return (
        "(SELECT jsonb_build_object('key', key, 'content', encode(content, 'hex'))"
        f" FROM case_texts WHERE case_texts.key = {key})"
    )


def read(cipher: DataCipher, stored: Stored) -> str:
    """Return the text, or a placeholder. This never raises, because a lost text must not stop its case."""
    if isinstance(stored, str):
        return UNREADABLE if stored else ""
    if stored["content"] is None:
        return ERASED
    plain = cipher.decrypt_or_none(bytes.fromhex(stored["content"]), stored["key"].encode())
    return UNREADABLE if plain is None else plain.decode()
