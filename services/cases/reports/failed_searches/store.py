"""The table of failed searches. A search is saved with its day, and after it is masked at night, only with its month
and its `Stage`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from enum import Enum
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.messaging.event_history import after
from services.cases.reports.failed_searches.buffer import Search

MIN_COUNT: Final = 5
"""What was searched less often in a month is deleted when the month is over."""
MIN_COUNT_SHOWN: Final = 10
MAX_SHOWN: Final = 20
_RETENTION_MONTHS: Final = 14
BATCH_SIZE: Final = 5_000


class Stage(Enum):
    """How far the masked searches of a month are. The column `since` stores the value as its day of the month."""

    GROUPED = 1
    UNGROUPED = 2
    """They wait for the end of their month."""

    def encode(self, month: date) -> date:
        return month.replace(day=self.value)


_ADD: Final = text(
    """
    INSERT INTO searches_in_vain (is_masked, since, department, words, count)
    SELECT :is_masked, :since, * FROM unnest(:departments ::text[], :words ::text[], :counts ::bigint[])
    ON CONFLICT (is_masked, since, department, words)
        DO UPDATE SET count = searches_in_vain.count + excluded.count
    """
)
_READ = text("SELECT DISTINCT words FROM searches_in_vain WHERE NOT is_masked AND since < :today LIMIT :most")
_TAKE = text(
    """
    DELETE FROM searches_in_vain WHERE NOT is_masked AND since < :today AND words = ANY(:words)
    RETURNING since, department, words, count
    """
)
_READ_UNGROUPED = text(
    """
    SELECT since, words, sum(count) AS count FROM searches_in_vain
    WHERE is_masked AND since < :month AND extract(day FROM since) = :stage GROUP BY since, words
    """
)
_TAKE_UNGROUPED = text(
    "DELETE FROM searches_in_vain WHERE is_masked AND since = :since RETURNING department, words, count"
)
_DELETE_RARE = text(
    """
    DELETE FROM searches_in_vain
    WHERE is_masked AND since < :month AND (since < :oldest OR (since, words) IN (
        SELECT since, words FROM searches_in_vain WHERE is_masked AND since < :month
        GROUP BY since, words HAVING sum(count) < :least
    ))
    """
)
_LIST = text(
    """
    SELECT words,
        sum(count) FILTER (WHERE since >= :month) AS count,
        -- what was rare then is deleted, so nobody knows whether it was searched at all
        sum(count) FILTER (WHERE since = :month_before) AS month_before,
        sum(count) FILTER (WHERE since = :year_before) AS year_before
    FROM searches_in_vain
    WHERE is_masked AND since IN (:month, :ungrouped, :month_before, :year_before)
        AND (CAST(:departments AS text[]) IS NULL OR department = ANY(:departments))
    GROUP BY words HAVING sum(count) FILTER (WHERE since >= :month) >= :least
    ORDER BY count DESC, words LIMIT :most
    """
)


def add(session: Session, day: date, searches: Mapping[Search, int]) -> None:
    _add(session, day, searches, is_masked=False)


def add_masked(session: Session, month: date, stage: Stage, searches: Mapping[Search, int]) -> None:
    _add(session, stage.encode(month), searches, is_masked=True)


def _add(session: Session, since: date, searches: Mapping[Search, int], *, is_masked: bool) -> None:
    # always in the same order, so that two replicas cannot deadlock
    rows = sorted(searches.items())
    values = {
        "departments": [department for (department, _), _ in rows],
        "words": [words for (_, words), _ in rows],
        "counts": [count for _, count in rows],
    }
    session.execute(_ADD, {"since": since, "is_masked": is_masked} | values)


def read_unmasked(session: Session, today: date) -> list[str]:
    """Return some of the searches before today that are not masked yet."""
    return list(session.execute(_READ, {"today": today, "most": BATCH_SIZE}).scalars())


def take_unmasked(session: Session, today: date, words: list[str]) -> list[Any]:
    """Delete these searches, and return them."""
    return list(session.execute(_TAKE, {"today": today, "words": words}))


def read_ungrouped(session: Session, today: date) -> dict[date, dict[str, int]]:
    """Return how often what was searched, for each month that is over and not grouped yet."""
    months: dict[date, dict[str, int]] = {}
    values = {"month": today.replace(day=1), "stage": Stage.UNGROUPED.value}
    for since, words, count in session.execute(_READ_UNGROUPED, values):
        months.setdefault(since.replace(day=1), {})[words] = int(count)
    return months


def take_ungrouped(session: Session, month: date) -> list[Any]:
    """Delete the searches of a month that are not grouped yet, and return them."""
    return list(session.execute(_TAKE_UNGROUPED, {"since": Stage.UNGROUPED.encode(month)}))


def delete_rare(session: Session, today: date) -> None:
    """Delete the rare searches of past months, and all searches that are too old for comparisons."""
    month = today.replace(day=1)
    session.execute(_DELETE_RARE, {"month": month, "oldest": after(month, -_RETENTION_MONTHS), "least": MIN_COUNT})


def list_most_frequent(session: Session, month: date, departments: list[str] | None) -> list[Any]:
    values = {
        "month": Stage.GROUPED.encode(month),
        "ungrouped": Stage.UNGROUPED.encode(month),
        "month_before": Stage.GROUPED.encode(after(month, -1)),
        "year_before": Stage.GROUPED.encode(after(month, -12)),
    }
    return list(
        session.execute(_LIST, values | {"departments": departments, "least": MIN_COUNT_SHOWN, "most": MAX_SHOWN})
    )
