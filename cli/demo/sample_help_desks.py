"""A help desk for each of the demo's departments, whose visitors have rated it for a year.

A month's share of good ratings is published only from five bad ones on, and that many rated cases would take minutes
to invent. These ratings need no case, and are written with one statement. So they have no rectifications.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.messaging.event_history import after
from onehall.contracts.actors import Actor
from services.rating.encounters import venues
from services.rating.statistics import counters
from services.rating.transaction import Transaction
from services.rating.venue_labels import LANGUAGES

_REGION: Final = "511602"


class _Desk(NamedTuple):
    """`good` and `bad` are the ratings of each month, the last whole month first."""

    department: str
    names: tuple[str, str, str]
    good: tuple[int, ...]
    bad: tuple[int, ...]


_DESKS: Final = (
    _Desk(
        "civil-affairs",
        ("民政咨询台", "民政諮詢台", "Civil affairs help desk"),
        good=(84, 88, 71, 80, 76, 69, 72, 61, 58, 55, 38, 49, 46),
        bad=(4, 5, 6, 5, 6, 9, 6, 5, 9, 8, 6, 10, 9),
    ),
    _Desk(
        "medical-insurance",
        ("医保咨询台", "醫保諮詢台", "Medical insurance help desk"),
        good=(62, 57, 44, 52, 47, 49, 41, 38, 40, 33, 21, 30, 27),
        bad=(1, 0, 1, 1, 0, 2, 1, 1, 0, 2, 0, 1, 2),
    ),
    _Desk(
        "market-regulation",
        ("企业开办咨询台", "企業開辦諮詢台", "Business help desk"),
        good=(35, 31, 24, 29, 27, 22, 25, 21, 19, 20, 9, 16, 14),
        bad=(0, 1, 0, 0, 1, 0, 0, 1, 1, 0, 0, 1, 0),
    ),
)
_RATE = text(
    """
    INSERT INTO anonymous_ratings
        (id, code_hash, score, about, reasons, department, region, place, month, is_detached, is_for_batch)
    SELECT md5(CAST(gen_random_uuid() AS text)), md5(CAST(gen_random_uuid() AS text)), score, 'service', '{}',
        :department, :region, :place, month, true, false
    FROM unnest(:months ::date[], :scores ::integer[], :counts ::integer[]) AS given (month, score, count),
        generate_series(1, count)
    """
)
_EXISTS = text("SELECT EXISTS (SELECT FROM places WHERE name ->> 'en' = :name)")


class _Ratings(NamedTuple):
    month: date
    score: int
    number: int


def add(tx: Transaction, officers: Mapping[str, Actor], last_month: date) -> None:
    """Add the desks, unless an earlier run has. `officers` are by their departments."""
    if tx.session.execute(_EXISTS, {"name": _DESKS[0].names[-1]}).scalar_one():
        return
    changes: list[counters.Change] = []
    for desk in _DESKS:
        ratings = list(_list_ratings(desk, last_month))
        _save(replace(tx, actor=officers[desk.department]), desk, ratings)
        for month, score, number in ratings:
            dimensions = counters.Dimensions(month, desk.department, _REGION, channel="web")
            changes.append((dimensions, counters.SCORES[score - 1], number))
    counters.count(tx.session, changes)


def _list_ratings(desk: _Desk, last_month: date) -> Iterator[_Ratings]:
    for ago, (good, bad) in enumerate(zip(desk.good, desk.bad, strict=True)):
        month = after(last_month, -ago)
        yield _Ratings(month, 5, good - good // 3)
        yield _Ratings(month, 4, good // 3)
        yield _Ratings(month, 2, bad)


def _save(tx: Transaction, desk: _Desk, ratings: list[_Ratings]) -> None:
    names = dict(zip(LANGUAGES, desk.names, strict=True))
    venue = str(venues.add_place(tx, names, _REGION, None)["id"])
    months, scores, counts = map(list, zip(*ratings, strict=True))
    where = {"department": desk.department, "region": _REGION, "place": venue}
    tx.session.execute(_RATE, {**where, "months": months, "scores": scores, "counts": counts})
