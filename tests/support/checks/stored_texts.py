"""Reads all free text of a platform, whether it is plain or encrypted."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from sqlalchemy import text

from chassis.crypto.key_ids import read_keys
from chassis.db.database import Database, Session
from services.cases.core import encryption as cases_encryption
from services.cases.core.texts import entries, loader
from services.rating import encryption as rating_encryption
from services.rating.texts import tables
from services.rating.texts.codec import TextCodec


@contextmanager
def open_session(environment: Mapping[str, str], service: str) -> Iterator[Session]:
    database = Database(environment[f"ONEHALL_{service.upper()}_DATABASE_URL"], pool_size=1)
    try:
        with database.transaction() as session:
            yield session
    finally:
        database.dispose()


def load_all_texts(environment: Mapping[str, str]) -> dict[str, object]:
    return dict(_read_cases(environment)) | dict(_read_rating(environment))


def _read_cases(environment: Mapping[str, str]) -> Iterator[tuple[str, object]]:
    cipher = cases_encryption.ciphers_of(*read_keys(environment, "cases")).texts
    with open_session(environment, "cases") as session:
        for row in session.execute(text(f"SELECT *, {entries.select()} AS texts FROM case_history")):
            yield entries.key_of(row.number, row.sequence), entries.restore(cipher, row.note, row.details, row.texts)
        for column in loader.COLUMNS:
            for row_id, stored in session.execute(text(f"SELECT id, {column.select()} FROM {column.table}")):
                if stored is not None:
                    yield column.key_of(row_id), loader.read(cipher, stored)


def _read_rating(environment: Mapping[str, str]) -> Iterator[tuple[str, object]]:
    codec = TextCodec(rating_encryption.ciphers_of(*read_keys(environment, "rating")).texts)
    with open_session(environment, "rating") as session:
        for table in tables.ALL:
            for row in session.execute(text(f"SELECT * FROM {table.name}")):
                for column in table.columns:
                    if (value := codec.read(table, row, column)) is not None:
                        yield f"{table.name}.{column} {table.get_key(row)}", value


def count_plain_texts(session: Session) -> int:
    """Count the rows of `cases` with a typed text that is not encrypted."""
    rows = ["case_history WHERE has_plain_text(note, details)"]
    rows += [f"{column.table} WHERE {column.column} NOT IN ('', '{loader.MARKER}')" for column in loader.COLUMNS]
    return sum(session.execute(text(f"SELECT count(*) FROM {each}")).scalar_one() for each in rows)
