"""Moves what people have typed about cases into `case_texts`, and leaves markers in its place."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from functools import partial
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from cli.upgrade.encrypting_conversion import EncryptingConversion, ReadBackFailed, Rows, Scan
from services.cases.core.encryption import ciphers_of
from services.cases.core.texts import entries, loader, note_index, store
from services.cases.core.texts.loader import MARKER, TextColumn

_MASK_ENTRIES: Final = text(f"""
    UPDATE case_history SET note = mask_text(note), details = mask_details(details)
    WHERE (number, sequence) IN (SELECT * FROM unnest(CAST(:numbers AS text[]), CAST(:sequences AS integer[])))
    RETURNING number, sequence, note, details, {entries.select()} AS texts
""")


class EncryptTexts(EncryptingConversion):
    name = "encrypt-texts"
    service = "cases"
    plain_tables = ("case_history", "case_notes", "opinions", "second_officer_requests")

    def list_scans(self) -> list[Scan]:
        # each condition is that of a partial index
        is_plain = "has_plain_text(note, details)"
        scans = [Scan("case_history", ["number", "sequence"], "note, details", is_plain, self._convert_entries)]
        for column in loader.COLUMNS:
            is_plain = f"{column.column} NOT IN ('', '{MARKER}')"
            convert = partial(self._convert_column, column)
            scans.append(Scan(column.table, ["id"], f"number, {column.column} AS content", is_plain, convert))
        return scans

    def _convert_entries(self, session: Session, rows: Rows) -> None:
        cipher = ciphers_of(self.key).texts
        store.save(session, cipher, store.collect_entry_texts([row._asdict() for row in rows]))
        plain = {}
        for row in rows:
            plain[row.number, row.sequence] = entries.Content(row.note, row.details)
        numbers, sequences = zip(*plain, strict=True)
        for saved in session.execute(_MASK_ENTRIES, {"numbers": list(numbers), "sequences": list(sequences)}):
            if entries.restore(cipher, saved.note, saved.details, saved.texts) != plain[saved.number, saved.sequence]:
                raise ReadBackFailed(entries.key_of(saved.number, saved.sequence))

    def _convert_column(self, column: TextColumn, session: Session, rows: Rows) -> None:
        ciphers = ciphers_of(self.key)
        plain = {row.id: store.Plain(column.key_of(row.id), row.number, row.content) for row in rows}
        store.save(session, ciphers.texts, list(plain.values()))
        mask = f"UPDATE {column.table} SET {column.column} = :marker WHERE id IN :ids RETURNING id, {column.select()}"
        for row_id, stored in session.execute(text(mask), {"marker": MARKER, "ids": tuple(plain)}):
            if loader.read(ciphers.texts, stored) != plain[row_id].content:
                raise ReadBackFailed(plain[row_id].key)
        if column is loader.NOTE:
            # the index has the note's words in plain text
            note_index.rebuild(session, ciphers, list(plain))
