"""Stores pending anonymous ratings while their authors can still change them. Each is one row, which names its
encounter, the time when the author was served.

In the night after that, `anonymization` removes the row. Only a mark is left, so that the encounter cannot be rated
again. The mark is an HMAC with a secret that is in no database, so only the services can tell to which encounter it
belongs.
"""

from __future__ import annotations

import hmac
import json
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from sqlalchemy import Row, text

from services.rating.encounters import anonymous_store
from services.rating.encounters.anonymous_store import AnonymousRating
from services.rating.encounters.coercion_flags import Pressure
from services.rating.texts import tables
from services.rating.transaction import Transaction


@dataclass(frozen=True, slots=True)
class PendingRating:
    """An anonymous rating that its author can still change.

    - `encounter`: the id that the rating would have if it was given under a name. A visit to a venue has none.
    - `account`: may change the rating until `until`. It is None if somebody has rated with the code of their case, and
      then nobody can change it.
    - `code_hash`: the hash of the code by which the author finds the department's answer.
    - `is_external`: another site has reported the case.
    """

    rating: AnonymousRating
    code_hash: str
    encounter: str | None
    account: str | None
    channel: str
    until: datetime
    pressure: tuple[Pressure, ...] = ()
    is_external: bool = False


_OWN: Final = ("code_hash", "encounter", "account", "channel", "until", "is_external")
_COLUMNS: Final = (*anonymous_store.COLUMNS, *_OWN, "pressure")
_LISTED: Final = ", ".join(_COLUMNS)
_ADD = text(f"INSERT INTO waiting_ratings ({_LISTED}) VALUES ({', '.join(f':{name}' for name in _COLUMNS)})")  # noqa: S608
_CHANGE = text(
    "UPDATE waiting_ratings SET score = :score, reasons = :reasons, about = :about,"
    " encrypted_comment = :encrypted_comment, pressure = :pressure WHERE id = :id"
)
_OF_CODE = text(f"SELECT {_LISTED} FROM waiting_ratings WHERE code_hash = :code_hash")  # noqa: S608
_OF_ACCOUNT = text(
    f"SELECT {_LISTED} FROM waiting_ratings"  # noqa: S608
    " WHERE encounter = :encounter AND account = :account AND until > :now FOR UPDATE"
)
_DUE = text(f"SELECT {_LISTED} FROM waiting_ratings WHERE until <= :now AND burst IS NULL")  # noqa: S608
_TAKE = text(
    "DELETE FROM waiting_ratings WHERE id = ANY (:ids) AND until <= :now AND burst IS NULL"  # noqa: S608
    f" RETURNING {_LISTED}"
)
_CHANGE_RATER = text("UPDATE waiting_ratings SET account = :account WHERE account = :former")
_ADVISORY_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended('rating ' || :encounter, 0))")
_RATED = text(
    """
    SELECT encounter, coalesce(account = :account AND until > :now, false) AS may_change
    FROM waiting_ratings WHERE encounter = ANY (:encounters)
    UNION ALL SELECT mark, false FROM rated_anonymously WHERE mark = ANY (:marks)
    """
)
_MARK = text("INSERT INTO rated_anonymously (mark) SELECT unnest(CAST(:marks AS text[])) ON CONFLICT DO NOTHING")


def add(tx: Transaction, pending: PendingRating) -> None:
    tx.session.execute(_ADD, tx.texts.encode(tables.PENDING_RATINGS, values_of(pending)))


def change(tx: Transaction, pending: PendingRating) -> None:
    tx.session.execute(_CHANGE, tx.texts.encode(tables.PENDING_RATINGS, values_of(pending)))


def find(tx: Transaction, code_hash: str) -> PendingRating | None:
    row = tx.session.execute(_OF_CODE, {"code_hash": code_hash}).one_or_none()
    return None if row is None else _read(tx, row)


def list_due(tx: Transaction) -> list[PendingRating]:
    """List the anonymous ratings that nobody can change any more. Those that wait for an auditor are left out
    (`burst_detection`)."""
    return [_read(tx, row) for row in tx.session.execute(_DUE, {"now": tx.now})]


def take(tx: Transaction, ids: Collection[str]) -> list[PendingRating]:
    """Remove anonymous ratings that nobody can change any more from this table, and return them."""
    return [_read(tx, row) for row in tx.session.execute(_TAKE, {"ids": list(ids), "now": tx.now})] if ids else []


def lock_of_rater(tx: Transaction, encounter: str, account: str) -> PendingRating | None:
    """Return the anonymous rating of a service encounter and lock it, if this account may still change it. Return None
    otherwise."""
    row = tx.session.execute(_OF_ACCOUNT, {"encounter": encounter, "account": account, "now": tx.now}).one_or_none()
    return None if row is None else _read(tx, row)


def is_rated(tx: Transaction, encounter: str) -> bool:
    """Return whether a service encounter was rated anonymously. Until the transaction ends, nobody else can rate it."""
    tx.session.execute(_ADVISORY_LOCK, {"encounter": encounter})
    return bool(list_rated(tx, [encounter], None))


def list_rated(tx: Transaction, encounters: Collection[str], account: str | None) -> dict[str, bool]:
    """Return which of these service encounters were rated anonymously. For each, the value says whether the account may
    still change the rating."""
    marks = {_mark(tx, encounter): encounter for encounter in encounters}
    values = {"encounters": list(encounters), "marks": list(marks), "account": account, "now": tx.now}
    return {marks.get(each, each): may_change for each, may_change in tx.session.execute(_RATED, values)}


def mark(tx: Transaction, encounters: Iterable[str]) -> None:
    """Save that these service encounters were rated anonymously, and nothing else about them. The marks are sorted, so
    that their order does not show when they were made."""
    tx.session.execute(_MARK, {"marks": sorted(_mark(tx, encounter) for encounter in encounters)})


def _read(tx: Transaction, row: Row[Any]) -> PendingRating:
    return pending_of(row, tx.texts.read(tables.PENDING_RATINGS, row, "comment"))


def pending_of(row: Row[Any], comment: str | None) -> PendingRating:
    pressure = tuple(Pressure(*each) for each in row.pressure)
    return PendingRating(
        anonymous_store.rating_of(row, comment), pressure=pressure, **{name: getattr(row, name) for name in _OWN}
    )


def values_of(pending: PendingRating) -> dict[str, Any]:
    """Return a pending rating as values for the row in which it is saved. `pending_of` turns such a row into an object
    again."""
    own = {name: getattr(pending, name) for name in _OWN}
    return anonymous_store.values_of(pending.rating) | own | {"pressure": json.dumps(pending.pressure)}


def _mark(tx: Transaction, encounter: str) -> str:
    secret = tx.settings.rpc_secret.get_secret_value()
    return hmac.digest(secret.encode(), f"rated anonymously: {encounter}".encode(), "sha256").hex()


def change_rater(tx: Transaction, former: str, account: str | None) -> None:
    """Let another account of the same person change their pending ratings, or none."""
    tx.session.execute(_CHANGE_RATER, {"former": former, "account": account})
