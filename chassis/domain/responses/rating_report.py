"""The ratings in the leaders' report, from the RPC `get_rating_report`.

They come from the public snapshot, so counts are rounded and rows do not add up exactly. Ratings that the snapshot has
without a department or a region are in a total, but in no row.
"""

from __future__ import annotations

from typing import NotRequired, TypedDict


class RatingFigures(TypedDict):
    """The fields are those of a row of `/figures`. None means too few to show, and must never be shown as zero."""

    rated: int | None
    bad: int | None
    good_rate: float | None
    """The share of ratings with a score of 3 to 5, from 0 to 1. Ratings count for whoever served."""
    response_rate: float | None
    """The ratings as a share of the encounters, without default ratings."""
    answered_rate: float | None
    """The share of bad ratings that were answered."""
    settled_rate: float | None
    """The share of bad ratings that were put right, without the unfounded ones. They count in the month of the rating,
    for whoever has to answer them, so the share of a recent month still rises."""
    bounds: dict[str, str]
    """The shares whose value is only a limit, each with `at_least` or `at_most`."""
    upper_bounds: dict[str, float]
    """The shares that are a range, each with its end. Their value is its beginning."""


class MonthRatings(TypedDict):
    """A department or region without published ratings has no entry."""

    month: str
    """Like `2026-11`."""
    total: RatingFigures
    departments: dict[str, RatingFigures]
    regions: dict[str, RatingFigures]
    """By short code: the districts of a city, each with its townships, or the townships of a district. The entry with
    the code of the city or district itself has only its own services."""


class BadPlaceRatings(TypedDict):
    """A department's clinics and care homes that have collected bad ratings by a past month. No other figure of the
    report has these ratings."""

    department: str
    bad: int
    """A lower bound, which follows from the number of places."""
    places: list[dict[str, str]]
    """Their names. The order says nothing about their ratings."""


class RatingReport(TypedDict):
    smallest_count: int
    """Smaller counts are hidden, and all others are rounded to a multiple of it."""
    current: MonthRatings
    previous: MonthRatings
    history: dict[str, RatingFigures]
    """The totals of the months of `CaseReport.history`, each as in its own report."""
    bad_places: NotRequired[list[BadPlaceRatings]]
    """Not public, so only a leader of the region gets it."""
