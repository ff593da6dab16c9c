"""Tasks: what an office waits for from an applicant."""

from __future__ import annotations

from datetime import date
from typing import Annotated, Any, Final, TypedDict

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


class CompanyTasks(TypedDict):
    """`waiting` has the to-dos of the most urgent cases, each with its `applicant`. `counts` maps companies to the
    number of all their cases that wait for the member."""

    waiting: list[dict[str, Any]]
    counts: dict[str, int]
