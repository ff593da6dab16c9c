"""The schemas of rectifications, which follow bad ratings."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Literal

from pydantic import Field

from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Code, Text
from gateway.web.input_limits import MAX_TEXT

RectificationFilter = Literal["all", "mine", "to-review"]


class RectificationAction(Body):
    action: Code = Field(examples=["verify", "answer", "settle", "appeal", "review", "satisfied", "dissatisfied"])
    note: Annotated[Text, Field(max_length=MAX_TEXT)] | None = Field(
        default=None, description="needed for every action except `confirm`, `verify`, `satisfied` and `dissatisfied`"
    )
    decision: Code | None = Field(
        default=None, description="with `review`: `uphold` or `refuse` an appeal, `return` or `close` a dispute"
    )
    revision: int | None = Field(
        default=None,
        ge=0,
        description="the `sequence` of the last entry that you have read. If there is a newer text, nothing is done",
    )


class RectificationEntry(LazyModel):
    sequence: int
    at: datetime | None = Field(description="null for actions of an anonymous author")
    action: str
    role: str
    department: str | None
    text: str | None
    pictures: list[str] = Field(description="ids; read the pictures at `/pictures/{rectification}/{id}`")


class Rectification(LazyModel):
    """A rectification: what a department does after a bad rating. The author of the rating gets fewer members than the
    department."""

    id: str
    status: str
    department: str | None
    item: str | None
    place: str | None = Field(default=None, description="the id of the place that was rated, such as a clinic")
    place_name: dict[str, str] | None = Field(default=None, description="the name of that place, by language")
    case: str | None = Field(description="the case number; null if the rating is anonymous")
    score: int
    due_on: date | None = Field(
        description="the last day for whoever has to act next; null if it would show when an anonymous rating was given"
    )
    outcome: str | None
    closed_at: datetime | None
    topic: str | None = Field(default=None, description="for staff: `rating`")
    region: str | None = None
    hall: str | None = None
    window: str | None = Field(default=None, description="the window or the person that the rating is about")
    month: str | None = None
    reasons: list[str] | None = None
    is_anonymous: bool | None = None
    is_mine: bool | None = None
    is_assigned: bool | None = None
    assigned_name: str | None = Field(default=None, description="the name of the colleague who works on it; in lists")
    due_state: str | None = None
    answer_by: date | None = Field(
        default=None,
        description="for a bad rating: the last day on which the department must answer. Only the author of the rating"
        " sees it",
    )
    created_at: datetime | None = None
    changed_at: datetime | None = None
    actions: list[str] | None = Field(default=None, description="what the caller may do now; not in lists")
    decisions: list[str] | None = Field(
        default=None, description="the decisions that the caller can make with `review`"
    )
    history: list[RectificationEntry] | None = None


class RectificationList(LazyModel):
    items: list[Rectification]
    next: str | None
