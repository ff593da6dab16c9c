"""Reads the feedback of a month (ratings and messages), and saves how it was grouped by topic."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.domain.working_days import start_of
from onehall.contracts.successors import NO_SUCCESSORS, Successors
from services.rating.messages.domain import WITHDRAWN
from services.rating.statistics.validation import before
from services.rating.topics.grouping import MESSAGES, RATINGS, Feedback, Group, Scope

_MIDDLE: Final = 3
"""The highest score whose ratings are grouped. People who are satisfied do not say what should be better, even if they
use the same words."""

# anonymous ratings count as the department sees them: without a person, and in the month in which they were detached
_FEEDBACK = text(
    f"""
    SELECT number AS id, '{RATINGS}' AS about, department, region, applicant AS person, reasons, comment AS text,
        rated_at AS at, item
    FROM ratings WHERE score <= {_MIDDLE} AND rated_at >= :since AND rated_at < :until
        AND (comment IS NOT NULL OR reasons <> '{{}}')
    UNION ALL
    SELECT number || '-' || encounter, '{RATINGS}', department, region, applicant, reasons, comment, rated_at, item
    FROM encounter_ratings JOIN encounters USING (number)
    WHERE encounter = encounters.sequence AND score <= {_MIDDLE} AND rated_at >= :since AND rated_at < :until
        AND (comment IS NOT NULL OR reasons <> '{{}}')
    UNION ALL
    SELECT id, '{RATINGS}', department, region, NULL, reasons, comment, NULL, item
    FROM anonymous_ratings WHERE score <= {_MIDDLE} AND month = :month AND is_detached
        AND (comment IS NOT NULL OR reasons <> '{{}}')
    UNION ALL
    SELECT id, '{MESSAGES}', matters.department, region, asker, '{{}}', text, created_at, item
    FROM matters JOIN matter_entries ON matter = id AND matter_entries.sequence = 1
    WHERE kind = 'message' AND topic <> 'praise' AND outcome IS DISTINCT FROM '{WITHDRAWN}'
        AND matters.department IS NOT NULL AND created_at >= :since AND created_at < :until
    ORDER BY at DESC NULLS LAST, id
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
    INSERT INTO said_groups (month, department, area, about, topic, people, is_listed, sentences, said)
    VALUES (:month, :department, :area, :about, :topic, :people, :is_listed, :sentences, :said)
    """
)
_GROUPS = text(
    """
    SELECT about, topic, people, sentences, (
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


def list_feedback(session: Session, month: date, successors: Successors = NO_SUCCESSORS) -> list[Feedback]:
    """Return what people have said in a month, in ratings that are not good and in messages, the latest first.
    Each is for the department that has the work today, because only that one may read it."""
    period = {"month": month, "since": start_of(month), "until": start_of(before(month, -1))}
    found = []
    for row in session.execute(_FEEDBACK, period):
        department = successors.current(row.department, row.region, row.item)
        found.append(Feedback(row.id, row.about, department, row.region, row.person, tuple(row.reasons), row.text))
    return found


def list_months(session: Session, since: date) -> dict[date, date]:
    """Return on which day each month since this one was last grouped."""
    return {row.month: row.as_of for row in session.execute(_DONE, {"since": since})}


def save(session: Session, month: date, as_of: date, groups: Iterable[Group]) -> None:
    """Save the groups of a month in place of the previous ones."""
    session.execute(_SAVE_MONTH, {"month": month, "as_of": as_of})
    session.execute(_FORGET, {"month": month})
    rows = [
        {"month": month, **group.scope._asdict(), "topic": group.topic, "people": group.people}
        | {"is_listed": group.is_listed, "sentences": list(group.sentences), "said": list(group.member_ids)}
        for group in groups
    ]
    if rows:
        session.execute(_ADD, rows)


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
