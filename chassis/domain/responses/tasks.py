"""Tasks: what an office waits for from an applicant."""

from __future__ import annotations

from datetime import date
from typing import Annotated, Final, NotRequired, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.items import NamedItem

CORRECT: Final = "correct"
"""An office has requested something that is missing or wrong, and the case waits for it."""
SUPPLY: Final = "supply"
"""The case was accepted provisionally, and a document has to follow."""
STEP: Final = "step"
"""The case waits in a step of the applicant, such as a payment."""
QUESTION: Final = "question"
"""Staff have asked a question. The case goes on meanwhile."""


class Task(TypedDict):
    """A task has no text and names nobody, so whoever may see the status of its case may see it."""

    kind: str
    """later releases may add kinds"""
    due_on: Annotated[str, date] | None
    """the last day, if the task has one"""


class MemberScope(TypedDict):
    """A membership of the caller, as `identity` has confirmed it. No `items` means all."""

    company: str
    items: list[str]


class Todo(NamedItem):
    """Something that waits for a person: a task, evidence, an offer, a result, a renewal or a draft."""

    kind: str
    on: str | None
    """The last day. For a result it is the day of issue."""
    named: str | None
    number: NotRequired[str | None]
    applicant: NotRequired[str]
    # a task
    missing: NotRequired[list[LanguageText]]
    step: NotRequired[LanguageText]
    is_visit: NotRequired[bool]
    # a result
    ways: NotRequired[list[str]]
    # a renewal
    certificate: NotRequired[str]
    name: NotRequired[LanguageText | None]
    renew_by: NotRequired[str | None]
    is_past_renew_by: NotRequired[bool]
    # a draft
    draft: NotRequired[str]
    channel: NotRequired[str]
    updated_at: NotRequired[str]
    filed_as: NotRequired[str | None]
    is_withdrawn: NotRequired[bool]


class CompanyTasks(TypedDict):
    """`waiting` has the to-dos of the most urgent cases, each with its `applicant`. `counts` maps companies to the
    number of all their cases that wait for the member."""

    waiting: list[Todo]
    counts: dict[str, int]
