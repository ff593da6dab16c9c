"""The schemas of encounters and their ratings."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Code, Comment, Pictures, Text
from gateway.web.input_limits import MAX_WINDOW


class ChangedRating(Body):
    score: int = Field(
        ge=1, le=5, description="5 very satisfied, 4 satisfied, 3 fairly satisfied, 2 dissatisfied, 1 very dissatisfied"
    )
    comment: Comment | None = None
    reasons: list[Code] = Field(
        default=[], max_length=20, description="codes from `reasons` of the encounter, which lists them for each score"
    )
    about: Literal["service", "window", "hall", "platform"] = Field(
        default="service", description="what the rating is about; `service` if you leave it out"
    )
    window: Annotated[Text, Field(max_length=MAX_WINDOW)] | None = Field(
        default=None, description="the window, or the person at it, if the rating is about them"
    )
    pictures: Pictures | None = Field(
        default=None, description="ids from `POST /pictures`. If you leave this out of a change, the pictures stay"
    )


class EncounterRatingGiving(ChangedRating):
    is_anonymous: bool = Field(
        default=False, description="if true, the department only sees the item, the hall and the month"
    )


class EncounterRating(LazyModel):
    """The rating of an encounter.

    `number`, `encounter` and `at` say which encounter it belongs to, and when it was given. An anonymous rating does
    not have them. It has `month`, and `code`, with which its author can read the department's answer.
    """

    is_anonymous: bool
    score: int
    about: str
    window: str | None
    reasons: list[str]
    comment: str | None
    number: str | None = None
    encounter: int | None = None
    at: datetime | None = None
    department: str | None = None
    item: str | None = None
    hall: str | None = None
    # the venue
    place: str | None = None
    month: str | None = None
    code: str | None = None
    id: str | None = None
    pictures: list[str] = Field(default=[], description="ids; read the pictures at `/pictures/{id of the rating}/{id}`")
    rectification: str | None = Field(default=None, description="the id of the rectification that follows a bad rating")
    answer_by: date | None = Field(
        default=None,
        description="for a bad rating: the last day on which the department must answer. Only the author of the rating"
        " sees it",
    )


class ClosingRating(EncounterRating):
    """The rating of the closing of a case. Unlike other ratings, it has `number` and `at` even if it is anonymous."""

    number: str
    at: datetime


class Encounter(LazyModel):
    sequence: int
    event: str
    at: datetime
    channel: str
    hall: str | None
    reasons: dict[str, list[str]] = Field(description="score -> the reasons that can be given with it")
    is_rated: bool = Field(description="whether it was rated. Staff never see an anonymous rating here")
    may_change: bool
    rating: EncounterRating | None


class EncounterList(LazyModel):
    items: list[Encounter]
    next: str | None
