"""The tables of encounters, the times when somebody was served, and of the ratings that people gave under their names.

Ratings of closed cases are rows of `ratings`. All others are rows of `encounter_ratings`.
"""

from __future__ import annotations

from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from onehall.contracts.authorization import Target, is_applicant
from onehall.contracts.encounters import CLOSING
from services.rating.encounters.domain import Encounter, rating_id
from services.rating.encounters.rating_content import RatingContent
from services.rating.texts import tables
from services.rating.transaction import Transaction

_MAX_DIGITS: Final = 10
"""The sequence of an entry in a case's history always has fewer digits than this."""

_COLUMNS: Final = (
    "number, sequence, event, item, department, region, kind, applicant, channel, hall, at, kept_at,"
    " responsible, township, is_external"
)
_VALUES: Final = (
    ":number, :sequence, :event, :item, :department, :region, :kind, :applicant, :channel, :hall, :at, :kept_at,"
    " nullif(:responsible, '-'), :township, :is_external"
)

# an event may lack the hall, so take it from the case that is shown; the township stays with the region, because the
# case may have been transferred since
_CLAIM = text(
    f"""
    INSERT INTO encounters ({_COLUMNS}, is_rated) VALUES ({_VALUES}, true)
    ON CONFLICT (number, sequence) DO UPDATE SET is_rated = true, hall = excluded.hall,
        responsible = excluded.responsible, township = coalesce(encounters.township, excluded.township)
    WHERE NOT encounters.is_rated
    RETURNING true
    """  # noqa: S608 - the names are our own
)
# a closing may be rated before its event arrives, because its rating needs no row in this table
_SAVE = Prepared(
    "keep_encounter",
    f"""
    INSERT INTO encounters ({_COLUMNS}, is_rated)
    VALUES (
        {_VALUES}, :event = '{CLOSING}'
        AND NOT EXISTS (SELECT FROM encounters WHERE number = :number AND event = '{CLOSING}')
        AND EXISTS (SELECT FROM ratings WHERE number = :number AND score IS NOT NULL)
    )
    ON CONFLICT (number, sequence) DO NOTHING
    """,  # noqa: S608 - the names are our own
)
_FORGET = text("DELETE FROM encounters WHERE number = :number AND sequence = :sequence AND NOT is_rated")
_SET_CONTENT: Final = (
    "score = :score, about = :about, served_by = :window, reasons = :reasons, encrypted_comment = :encrypted_comment"
)
_ADD = text(
    """
    INSERT INTO encounter_ratings
        (number, encounter, score, about, served_by, reasons, encrypted_comment, channel, rated_at, sequence)
    VALUES (:number, :encounter, :score, :about, :window, :reasons, :encrypted_comment, :channel, :at, 1)
    """
)
_CHANGE = text(
    f"""
    UPDATE encounter_ratings SET {_SET_CONTENT}, sequence = sequence + 1
    WHERE number = :number AND encounter = :encounter RETURNING sequence
    """  # noqa: S608 - the names are our own
)
_DETAILS = text(
    "UPDATE ratings SET about = :about, served_by = :window, reasons = :reasons, hall = :hall WHERE number = :number"
)
_CHANGE_CLOSING = text(
    f"UPDATE ratings SET {_SET_CONTENT}, sequence = sequence + 1 WHERE number = :number RETURNING sequence"  # noqa: S608
)
_SHOWN: Final = "score, encrypted_comment, reasons, about, served_by, channel, rated_at"
_LOCK = text(
    f"SELECT number, encounter, {_SHOWN} FROM encounter_ratings"  # noqa: S608
    " WHERE number = :number AND encounter = :encounter FOR UPDATE"
)
_LOCK_CLOSING = text(
    f"SELECT number, NULL AS encounter, {_SHOWN} FROM ratings"  # noqa: S608
    " WHERE number = :number AND score IS NOT NULL FOR UPDATE"
)
_LIST = text(
    f"""
    SELECT number, encounter, {_SHOWN} FROM encounter_ratings WHERE number = ANY (:numbers)
    UNION ALL SELECT number, NULL, {_SHOWN} FROM ratings WHERE number = ANY (:numbers) AND score IS NOT NULL
    ORDER BY number, encounter
    """  # noqa: S608 - the names are our own
)
_OWN = text(
    f"""
    SELECT number, encounter, {_SHOWN}, item, joint_item FROM encounter_ratings
    JOIN (SELECT number, sequence AS encounter, item, applicant FROM encounters) AS served USING (number, encounter)
    LEFT JOIN rated_parts USING (number) WHERE number = ANY (:numbers) AND applicant = :applicant
    UNION ALL SELECT number, NULL, {_SHOWN}, item, joint_item FROM ratings LEFT JOIN rated_parts USING (number)
    WHERE number = ANY (:numbers) AND applicant = :applicant AND score IS NOT NULL
    ORDER BY number, encounter
    """  # noqa: S608 - the names are our own
)
_RATED_CASE = text(
    """
    SELECT number, item, department, region, township, applicant FROM ratings
    WHERE number = :rating AND score IS NOT NULL
    UNION ALL
    SELECT number, item, department, region, township, applicant FROM encounters JOIN encounter_ratings USING (number)
    WHERE number = :number AND encounter = :encounter AND encounters.sequence = encounter
    """
)
_JOIN = (
    text("UPDATE ratings SET applicant = :applicant WHERE number = :number"),
    text("UPDATE encounters SET applicant = :applicant WHERE number = :number"),
    text("UPDATE matters SET asker = :applicant WHERE number = :number AND asker = :former"),
)
_RATED = text("SELECT sequence FROM encounters WHERE number = :number AND is_rated")
_IS_RATED = text(
    """
    SELECT EXISTS (SELECT FROM encounters WHERE number = :number AND sequence = :sequence AND is_rated)
        OR :is_closing AND EXISTS (SELECT FROM ratings WHERE number = :number AND score IS NOT NULL)
    """
)


@dataclass(frozen=True, slots=True)
class Rating:
    """A rating that somebody gave under their name. `said` is its content. `encounter` is the entry of the case that
    was rated, or None for the rating of the closed case."""

    number: str
    encounter: int | None
    said: RatingContent
    channel: str
    rated_at: datetime

    @property
    def id(self) -> str:
        return rating_id(self.number, self.encounter)


def save(session: Session, encounter: Encounter, now: datetime) -> None:
    """Save a service encounter that an event has reported. Do nothing if it is saved already."""
    _SAVE.execute_with_next(session, _values(encounter, now))


def forget(session: Session, number: str, sequence: int) -> None:
    """Forget a service encounter that has not taken place. If somebody has rated it, it stays, with its rating."""
    session.execute(_FORGET, {"number": number, "sequence": sequence})


def claim(session: Session, encounter: Encounter, now: datetime) -> bool:
    """Mark a service encounter as rated. Return False if it was rated before. If two people try at the same time, the
    second one waits for the first."""
    return session.execute(_CLAIM, _values(encounter, now)).scalar_one_or_none() is not None


def add_rating(tx: Transaction, encounter: Encounter, content: RatingContent, channel: str, at: datetime) -> None:
    own = {"number": encounter.case.number, "encounter": encounter.sequence, "channel": channel, "at": at}
    tx.session.execute(_ADD, tx.texts.encode(tables.ENCOUNTER_RATINGS, _content_values(content) | own))


def save_details(session: Session, encounter: Encounter, content: RatingContent) -> None:
    """Save the details of the rating of a closed case: everything except the score and the comment."""
    session.execute(_DETAILS, _content_values(content) | {"number": encounter.case.number, "hall": encounter.hall})


def lock_rating(tx: Transaction, encounter: Encounter) -> Rating | None:
    """Lock a rating that was given under a name, so that it can be changed, and return it."""
    number, sequence = encounter.case.number, None if encounter.is_closing else encounter.sequence
    row = tx.session.execute(
        _LOCK_CLOSING if encounter.is_closing else _LOCK, {"number": number, "encounter": sequence}
    ).one_or_none()
    return None if row is None else _rating(tx, row)


def change_rating(tx: Transaction, encounter: Encounter, content: RatingContent) -> int:
    """Save a changed rating. `lock_rating` must have locked it in this transaction. Return the sequence for the event
    about the change."""
    values = _content_values(content) | {"number": encounter.case.number, "encounter": encounter.sequence}
    statement = _CHANGE_CLOSING if encounter.is_closing else _CHANGE
    table = tables.CASE_RATINGS if encounter.is_closing else tables.ENCOUNTER_RATINGS
    sequence: int = tx.session.execute(statement, tx.texts.encode(table, values)).scalar_one()
    return sequence


def list_ratings(tx: Transaction, numbers: list[str]) -> list[Rating]:
    """List the ratings of these cases that were given under a name."""
    return [_rating(tx, row) for row in tx.session.execute(_LIST, {"numbers": numbers})]


def change_applicant(session: Session, number: str, previous: str, applicant: str) -> None:
    for statement in _JOIN:
        session.execute(statement, {"number": number, "former": previous, "applicant": applicant})


def list_own(tx: Transaction, numbers: list[str]) -> list[Rating]:
    """List the ratings that the applicant gave to these cases, as far as the actor's mandate covers them."""
    rows = tx.session.execute(_OWN, {"applicant": tx.actor.subject, "numbers": numbers})
    return [
        _rating(tx, row)
        for row in rows
        if is_applicant(tx.actor, Target(tx.actor.subject, row.item, joint_item=row.joint_item))
    ]


def get_rated_case(session: Session, rating: str) -> Row[Any] | None:
    """Return the case of a rating that was given under a name, with its `number`, `item`, `department`, `region`,
    `township` and `applicant`. Return None if there is no such rating."""
    number, _, encounter = rating.rpartition("-")
    sequence = int(encounter) if encounter.isdecimal() and len(encounter) < _MAX_DIGITS else None
    values = {"rating": rating, "number": number, "encounter": sequence}
    return session.execute(_RATED_CASE, values).one_or_none()


def is_rated(session: Session, encounter: Encounter) -> bool:
    """Return whether a service encounter was rated under a name."""
    values = {"number": encounter.case.number, "sequence": encounter.sequence, "is_closing": encounter.is_closing}
    return bool(session.execute(_IS_RATED, values).scalar_one())


def list_rated(session: Session, number: str) -> set[int]:
    """Return which service encounters of a case were rated under a name, by their sequences in its history."""
    return set(session.execute(_RATED, {"number": number}).scalars())


def _rating(tx: Transaction, row: Row[Any]) -> Rating:
    content = RatingContent(row.score, tx.texts.read_comment(row), tuple(row.reasons), row.about, row.served_by)
    return Rating(row.number, row.encounter, content, row.channel, row.rated_at)


def _content_values(content: RatingContent) -> dict[str, Any]:
    return asdict(content) | {"reasons": list(content.reasons)}


def _values(encounter: Encounter, now: datetime) -> dict[str, Any]:
    own = {name: getattr(encounter, name) for name in ("sequence", "event", "channel", "hall", "at", "region")}
    return asdict(encounter.case) | own | {"kept_at": now, "is_external": encounter.is_external}
