"""Reads the feedback of a month (ratings and messages), and saves how it was grouped by topic."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.domain.text_placeholders import UNREADABLE
from chassis.domain.working_days import start_of
from services.rating.messages.domain import WITHDRAWN
from services.rating.statistics.validation import before
from services.rating.texts import tables
from services.rating.topics.grouping import MESSAGES, RATINGS, Feedback, Group, Scope
from services.rating.transaction import Transaction

_MIDDLE: Final = 3
"""The highest score whose ratings are grouped. People who are satisfied do not say what should be better, even if they
use the same words."""

# anonymous ratings count as the department sees them: without a person, and in the month in which they were detached
_RATINGS = text(
    f"""
    SELECT number AS id, number, CAST(NULL AS integer) AS encounter, department, region, applicant AS person, reasons,
        encrypted_comment, rated_at AS at, item
    FROM ratings WHERE score <= {_MIDDLE} AND rated_at >= :since AND rated_at < :until
        AND (encrypted_comment IS NOT NULL OR reasons <> '{{}}')
    UNION ALL
    SELECT number || '-' || encounter, number, encounter, department, region, applicant, reasons,
        encrypted_comment, rated_at, item
    FROM encounter_ratings JOIN encounters USING (number)
    WHERE encounter = encounters.sequence AND score <= {_MIDDLE} AND rated_at >= :since AND rated_at < :until
        AND (encrypted_comment IS NOT NULL OR reasons <> '{{}}')
    UNION ALL
    SELECT id, NULL, NULL, department, region, NULL, reasons, encrypted_comment, NULL, item
    FROM anonymous_ratings WHERE score <= {_MIDDLE} AND month = :month AND is_detached
        AND (encrypted_comment IS NOT NULL OR reasons <> '{{}}')
    ORDER BY at DESC NULLS LAST, id
    """  # noqa: S608 - the names are our own
)
_MESSAGES = text(
    f"""
    SELECT id, matter, matter_entries.sequence, matters.department, region, asker AS person, encrypted_text, item
    FROM matters JOIN matter_entries ON matter = id AND matter_entries.sequence = 1
    WHERE kind = 'message' AND topic <> 'praise' AND outcome IS DISTINCT FROM '{WITHDRAWN}'
        AND matters.department IS NOT NULL AND created_at >= :since AND created_at < :until
    ORDER BY created_at DESC, id
    """  # noqa: S608 - the names are our own
)
_DONE = text("SELECT month, as_of FROM said_months WHERE month >= :since")
_SAVE_MONTH = text(
    "INSERT INTO said_months (month, as_of) VALUES (:month, :as_of)"
    " ON CONFLICT (month) DO UPDATE SET as_of = excluded.as_of"
)
_FORGET = text("DELETE FROM said_groups WHERE month = :month")
_ADD = text(
    """
    INSERT INTO said_groups
        (month, department, area, about, topic, people, is_listed, encrypted_sentences, said)
    VALUES (:month, :department, :area, :about, :topic, :people, :is_listed, :encrypted_sentences, :said)
    """
)
_GROUPS = text(
    """
    SELECT month, department, area, about, topic, people, encrypted_sentences, (
        SELECT people FROM said_groups AS former WHERE month = :month_before AND department = :department
            AND area = :area AND former.about = listed.about AND former.topic = listed.topic
    ) AS month_before, (
        SELECT people FROM said_groups AS former WHERE month = :year_before AND department = :department
            AND area = :area AND former.about = listed.about AND former.topic = listed.topic
    ) AS year_before
    FROM said_groups AS listed WHERE month = :month AND department = :department AND area = :area AND is_listed
    ORDER BY people DESC, about, topic LIMIT :limit
    """
)
_AS_OF = text("SELECT as_of FROM said_months WHERE month = :month")
_MEMBERS = text(
    """
    SELECT people, said[:first : :last] AS said FROM said_groups
    WHERE month = :month AND department = :department AND area = :area AND about = :about AND topic = :topic
    """
)


def list_feedback(tx: Transaction, month: date) -> list[Feedback]:
    """Return what people have said in a month, in ratings that are not good and in messages, the latest first.
    Each is for the department that has the work today, because only that one may read it."""
    period = {"month": month, "since": start_of(month), "until": start_of(before(month, -1))}
    found = []
    for row in tx.session.execute(_RATINGS, period):
        comment = tx.texts.read_comment(row)
        found.append(_to_feedback(tx, row, RATINGS, comment, row.reasons))
    for row in tx.session.execute(_MESSAGES, period):
        written = tx.texts.read(tables.ENTRIES, row, "text")
        found.append(_to_feedback(tx, row, MESSAGES, written))
    return found


def _to_feedback(
    tx: Transaction, row: Row[Any], about: str, written: str | None, reasons: Sequence[str] = ()
) -> Feedback:
    if written == UNREADABLE:
        # the words of the placeholder must not become a topic
        written = None
    department = tx.places.successors.current(row.department, row.region, row.item)
    return Feedback(row.id, about, department, row.region, row.person, tuple(reasons), written)


def list_months(session: Session, since: date) -> dict[date, date]:
    """Return on which day each month since this one was last grouped."""
    return {row.month: row.as_of for row in session.execute(_DONE, {"since": since})}


def save(tx: Transaction, month: date, as_of: date, groups: Iterable[Group]) -> None:
    """Save the groups of a month in place of the previous ones."""
    tx.session.execute(_SAVE_MONTH, {"month": month, "as_of": as_of})
    tx.session.execute(_FORGET, {"month": month})
    rows = [
        {"month": month, **group.scope._asdict(), "topic": group.topic, "people": group.people}
        | {"is_listed": group.is_listed, "sentences": list(group.sentences), "said": list(group.member_ids)}
        for group in groups
    ]
    if rows:
        tx.session.execute(_ADD, [tx.texts.encode(tables.GROUPS, row) for row in rows])


def get_day(session: Session, month: date) -> date | None:
    day: date | None = session.execute(_AS_OF, {"month": month}).scalar_one_or_none()
    return day


def list_groups(session: Session, month: date, department: str, area: str, limit: int) -> Sequence[Row[Any]]:
    """Return the largest groups of a month, each with its number of people a month and a year before, if it was large
    enough then."""
    months = {"month": month, "month_before": before(month, 1), "year_before": before(month, 12)}
    return session.execute(_GROUPS, months | {"department": department, "area": area, "limit": limit}).all()


def list_members(session: Session, month: date, scope: Scope, topic: str, after: int, limit: int) -> list[str] | None:
    """Return the ids of the ratings or messages of a group, without the first `after` of them. Return None if there is
    no such group."""
    values = scope._asdict() | {"month": month, "topic": topic, "first": after + 1, "last": after + limit}
    row = session.execute(_MEMBERS, values).one_or_none()
    return None if row is None else list(row.said)
