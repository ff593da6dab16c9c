"""The schemas of ratings and their statistics."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from pydantic import Field

from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Comment


class RatingGiving(Body):
    score: int = Field(ge=1, le=5)
    comment: Comment | None = None


class Rating(LazyModel):
    number: str
    score: int
    comment: str | None
    at: datetime


class FollowedRating(Rating):
    rectification: str | None = Field(default=None, description="the id of the rectification that follows a bad rating")
    pictures: list[str] = Field(default=[], description="ids; read the pictures at `/pictures/{number}/{id}`")


class RatingFigures(LazyModel):
    """Statistics of ratings. A count is null if it is below `smallest_count`, and otherwise rounded to a multiple of
    it. A share is between 0 and 1, and null if it would be based on no ratings, or on too few."""

    rated: int | None
    scores: dict[str, int | None]
    bad: int | None = Field(description="ratings with `dissatisfied` or `very dissatisfied`")
    by_default: int | None = Field(
        default=None,
        description="closed cases without a rating, which their region counts as fairly satisfied. They are not in"
        " `rated`",
    )
    good_rate: float | None = Field(description="share of the ratings that are not bad")
    response_rate: float | None = Field(
        description="the share of services with a rating, among those that could be rated"
    )
    answered_rate: float | None = Field(description="the share of bad ratings that the department has answered")
    settled_rate: float | None = Field(
        description="the share of bad ratings after which the problem was solved, not counting unfounded ratings"
    )
    in_time_rate: float | None = Field(description="the share of solved problems that were solved in time")
    satisfied_rate: float | None = Field(
        description="the share of people who were satisfied afterwards, among those who answered when they were asked"
        " again"
    )
    bounds: dict[str, str] = Field(
        description="share -> `at_least` or `at_most`, if only a limit of its value can be shown"
    )
    upper_bounds: dict[str, float] = Field(
        description="share -> the end of its range, if it is published as a range. `bounds` then has `at_least`"
    )


class PlaceFigures(RatingFigures):
    """The statistics of one month, department, region, item, hall, window or channel. Lists of them begin with the best
    one."""

    month: str | None = None
    department: str | None = None
    region: str | None = None
    district: str | None = None
    item: str | None = None
    hall: str | None = None
    window: str | None = None
    channel: str | None = None
    rank: int | None = Field(default=None, description="the rank by the lower bound of the good rate's Wilson interval")


class KnownPlaces(LazyModel):
    """The departments, regions and months that have statistics."""

    departments: list[str]
    regions: list[str]
    months: list[str]


class PublicFigures(LazyModel):
    since: str = Field(alias="from")
    until: str
    smallest_count: int
    total: RatingFigures
    months: list[PlaceFigures]
    departments: list[PlaceFigures]
    regions: list[PlaceFigures] = Field(description="each region with only its own services")
    districts: list[PlaceFigures] = Field(
        default=[], description="each district with its townships, or the townships if `region` is a district"
    )
    items: list[PlaceFigures]
    halls: list[PlaceFigures]
    windows: list[PlaceFigures]
    channels: list[PlaceFigures]
    known: KnownPlaces


class RatingStatistics(LazyModel):
    items: list[dict[str, Any]]
    next: str | None
    figures: PublicFigures | None = None
