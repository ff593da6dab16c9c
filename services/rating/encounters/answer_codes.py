"""The codes of ratings that people gave under their name without signing in.

The author may have no account that they can open, and clerks and agents hold the receipt's progress code, too. So each
such rating gets a code of its own, which opens it and the department's answer. Only its hash is saved.
"""

from __future__ import annotations

from sqlalchemy import text

from chassis.util import readable_codes
from services.rating.encounters import store
from services.rating.encounters.anonymous_store import hash_of
from services.rating.encounters.domain import Encounter
from services.rating.encounters.store import Rating
from services.rating.transaction import Transaction

_ADD = text("INSERT INTO answer_codes (code_hash, number, encounter) VALUES (:code_hash, :number, :encounter)")
_FIND = text("SELECT number, encounter FROM answer_codes WHERE code_hash = :code_hash")


def issue(tx: Transaction, encounter: Encounter) -> str:
    code = readable_codes.new()
    sequence = None if encounter.is_closing else encounter.sequence
    tx.session.execute(_ADD, {"code_hash": hash_of(code), "number": encounter.case.number, "encounter": sequence})
    return code


def find_rating(tx: Transaction, code_hash: str) -> Rating | None:
    row = tx.session.execute(_FIND, {"code_hash": code_hash}).first()
    if row is None:
        return None
    return next((rating for rating in store.list_ratings(tx, [row.number]) if rating.encounter == row.encounter), None)
