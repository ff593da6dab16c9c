"""The search index of internal notes. `case_notes.words` has keyed hashes of a note's words (a blind index).
`hashed_with` is the id of their key.

The cost: a database dump shows which notes share a word, and how frequent each word is. An officer who also has a dump
can test a guessed word by writing it into a note. Numbers of seven or more digits are never indexed, so that a search
of notes finds nobody by a phone or ID number.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any, Final, TypedDict

from sqlalchemy import Row, text

from chassis.db.database import Database, Session
from chassis.domain.text_placeholders import ERASED, UNREADABLE
from services.cases.core.encryption import Ciphers
from services.cases.core.texts import loader
from services.cases.core.texts.tokenizer import tokenize

_BATCH_SIZE: Final = 200

_LOCK_UNINDEXED: Final = text("SELECT id FROM case_notes WHERE words IS NULL LIMIT :most FOR UPDATE SKIP LOCKED")
# all notes are listed, because a search for the next outdated one could exceed the statement timeout
_NEXT: Final = text("SELECT id FROM case_notes WHERE id > :after ORDER BY id LIMIT :most")
_LOCK_OUTDATED: Final = text(
    "SELECT id FROM case_notes WHERE id = ANY (:ids) AND hashed_with <> :current ORDER BY id FOR UPDATE"
)
# apart from the lock, so that it sees the text that the lock's previous holder has left
_LOAD: Final = text(f"SELECT id, {loader.NOTE.select()} AS stored FROM case_notes WHERE id = ANY (:ids)")
_SAVE: Final = text("""
    UPDATE case_notes SET words = new.words, hashed_with = new.hashed_with
    FROM jsonb_to_recordset(CAST(:rows AS jsonb)) AS new (id bigint, words text[], hashed_with text)
    WHERE case_notes.id = new.id
""")


class Indexed(TypedDict):
    words: list[str]
    hashed_with: str


def index_text(ciphers: Ciphers, note: str) -> Indexed:
    words = tokenize(note)
    # sorted, because the order of overlapping pairs of characters would help to guess the sentence
    return Indexed(words=sorted(map(ciphers.words.hash, words)), hashed_with=ciphers.words.id)


def has_words(alias: str) -> str:
    """Return the SQL condition for a note with all words of `bind_words`, hashed with either key."""
    spellings = [f"{alias}.words @> CAST(:{name} AS text[])" for name in ("hashes", "other_hashes")]
    return f"({' OR '.join(spellings)})"


def bind_words(ciphers: Ciphers, words: Sequence[str]) -> dict[str, list[str]]:
    by_word = [ciphers.words.hashes(word) for word in words]
    return {
        "hashes": [hashes[0] for hashes in by_word],
        "other_hashes": [hashes[-1] for hashes in by_word],
    }


def index_notes(session: Session, ciphers: Ciphers, limit: int) -> int:
    """Make notes searchable that were saved without their words, and return how many."""
    return rebuild(session, ciphers, session.execute(_LOCK_UNINDEXED, {"most": limit}).scalars().all())


def rehash(database: Database, ciphers: Ciphers) -> int:
    """Replace the hashes of other keys than the current one, and return for how many notes."""
    count = after = 0
    while True:
        with database.transaction() as session:
            ids = session.execute(_NEXT, {"after": after, "most": _BATCH_SIZE}).scalars().all()
            if not ids:
                return count
            outdated = session.execute(_LOCK_OUTDATED, {"ids": ids, "current": ciphers.words.id}).scalars().all()
            count += rebuild(session, ciphers, outdated)
        after = ids[-1]


def rebuild(session: Session, ciphers: Ciphers, ids: Sequence[int]) -> int:
    """Index these notes, which the caller has locked. Return how many can be found now."""
    if not ids:
        return 0
    indexed = {note.id: _index_stored(ciphers, note) for note in session.execute(_LOAD, {"ids": ids})}
    session.execute(_SAVE, {"rows": json.dumps([{"id": note_id, **row} for note_id, row in indexed.items()])})
    return sum(1 for row in indexed.values() if row["words"])


def _index_stored(ciphers: Ciphers, note: Row[Any]) -> Indexed:
    content = loader.read(ciphers.texts, note.stored)
    if content in (ERASED, UNREADABLE):
        # no key has this id, so the next `rehash` tries again, in case a lost key is found
        return Indexed(words=[], hashed_with="")
    return index_text(ciphers, content)
