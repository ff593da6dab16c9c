"""What corrections have done to the answers of a case. Lists of strings have the keys of questions and cells."""

from datetime import datetime
from typing import Annotated, Literal, NotRequired, TypedDict

from chassis.domain.responses.open_data import Answers


class AnswerChange(TypedDict):
    """One correction, with the whole form `before` and `after` it."""

    sequence: int | None
    """its entry in the history; null while a part of a joint case waited"""
    at: Annotated[str, datetime]
    event: str
    changed: list[str] | None
    """the changed fields and cells; null if that was not recorded"""
    unrequested: list[str] | None
    """those of them that staff had not named in their request"""
    before: Answers | None
    """the whole form; null if it was not recorded or its key is lost"""
    after: Answers | None
    for_whom_before: NotRequired[Answers]
    """the case's `for_whom`; only if the correction has changed it, and that was recorded"""
    for_whom_after: NotRequired[Answers]


class AnswerChangeList(TypedDict):
    """The response of `get_answer_changes`, the oldest first."""

    items: list[AnswerChange]


class AnswersSince(TypedDict):
    """Whether the answers are still those that a record or an opinion was about."""

    outcome: Literal["same", "changed", "unknown"]
    """`unknown`: a later correction was not recorded, so more may have changed"""
    changed: list[str]
    """the fields and cells that are known to have changed"""
