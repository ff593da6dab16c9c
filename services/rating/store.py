"""The table of ratings of closed cases. A case gets its row with the invitation to rate it or with its rating,
whichever comes first."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ARRAY,
    Boolean,
    Column,
    DateTime,
    Integer,
    LargeBinary,
    MetaData,
    Row,
    SmallInteger,
    Table,
    Text,
    bindparam,
    select,
    text,
)

from chassis.db.database import Session
from services.rating.domain import RatedCase
from services.rating.texts import tables
from services.rating.transaction import Transaction

metadata = MetaData()

ratings = Table(
    "ratings",
    metadata,
    Column("number", Text, primary_key=True),
    Column("item", Text, nullable=False),
    Column("department", Text, nullable=False),
    Column("region", Text, nullable=False),
    Column("kind", Text, nullable=False),
    Column("applicant", Text, nullable=False),
    Column("invited_at", DateTime(timezone=True)),
    Column("score", SmallInteger),
    Column("encrypted_comment", LargeBinary),
    Column("channel", Text),
    Column("rated_at", DateTime(timezone=True)),
    Column("sequence", Integer, nullable=False),
    Column("is_anonymous", Boolean, nullable=False),
    Column("about", Text, nullable=False),
    Column("served_by", Text),
    Column("hall", Text),
    Column("reasons", ARRAY(Text), nullable=False),
    Column("by_default_at", DateTime(timezone=True)),
    Column("responsible", Text),
    Column("township", Text),
)

_INVITE = text(
    """
    INSERT INTO ratings (number, item, department, region, kind, applicant, responsible, township, invited_at, sequence)
    VALUES (:number, :item, :department, :region, :kind, :applicant, nullif(:responsible, '-'), :township, :at, 1)
    ON CONFLICT (number) DO NOTHING
    RETURNING sequence
    """
)
# If two ratings come at the same time, the second one waits for the first and then finds its score.
_RATE = text(
    """
    INSERT INTO ratings (
        number, item, department, region, kind, applicant, township, score, encrypted_comment,
        channel, rated_at, sequence
    ) VALUES (
        :number, :item, :department, :region, :kind, :applicant, :township, :score, :encrypted_comment,
        :channel, :at, 1
    )
    ON CONFLICT (number) DO UPDATE SET
        township = excluded.township,
        score = excluded.score,
        encrypted_comment = excluded.encrypted_comment,
        channel = excluded.channel,
        rated_at = excluded.rated_at,
        sequence = ratings.sequence + 1
    WHERE ratings.score IS NULL AND NOT ratings.is_anonymous
    RETURNING sequence
    """
)
_REMIND = text(
    """
    UPDATE ratings SET sequence = sequence + 1 WHERE number = :number AND score IS NULL AND NOT is_anonymous
    RETURNING number, item, department, region, kind, applicant, coalesce(responsible, '-'), coalesce(township, '-'),
        sequence
    """
)
_IS_UNRATED = text("SELECT EXISTS (SELECT FROM ratings WHERE number = :number AND score IS NULL AND NOT is_anonymous)")
_LOAD = select(ratings).where(ratings.c.number == bindparam("case_number"), ratings.c.score.is_not(None))


def insert_invitation(session: Session, case: RatedCase, at: datetime) -> int | None:
    """Save that the applicant of a closed case is invited to rate it. Return the sequence for the event about this, or
    None if the case was rated already."""
    sequence: int | None = session.execute(_INVITE, asdict(case) | {"at": at}).scalar_one_or_none()
    return sequence


def is_unrated(session: Session, number: str) -> bool:
    """Return whether the applicant was invited to rate this case, and has not done so."""
    return bool(session.execute(_IS_UNRATED, {"number": number}).scalar_one())


def save_reminder(session: Session, number: str) -> tuple[RatedCase, int] | None:
    """Save that the applicant is reminded to rate a closed case. Return the case, and the sequence for the event about
    this. Return None if the case was rated already."""
    row = session.execute(_REMIND, {"number": number}).one_or_none()
    return None if row is None else (RatedCase(*row[:-1]), row.sequence)


def save_rating(
    tx: Transaction, case: RatedCase, *, score: int, comment: str | None, channel: str, at: datetime
) -> int | None:
    """Save the rating of a closed case. Return the sequence for the event about this, or None if the case has a rating
    already."""
    values = asdict(case) | {"score": score, "comment": comment, "channel": channel, "at": at}
    sequence: int | None = tx.session.execute(_RATE, tx.texts.encode(tables.CASE_RATINGS, values)).scalar_one_or_none()
    return sequence


def load_rating(session: Session, number: str) -> Row[Any] | None:
    return session.execute(_LOAD, {"case_number": number}).one_or_none()
