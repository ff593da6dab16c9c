"""The dated documents that a case gets before its decision (Administrative Licensing Law, article 32)."""

from __future__ import annotations

from typing import Literal, TypedDict

from chassis.domain.remedies import Remedy

NoticeKind = Literal["acceptance", "provisional-acceptance", "non-acceptance", "correction"]


class NoticeSummary(TypedDict):
    sequence: int
    """of its entry in the history"""
    kind: NoticeKind
    issued_on: str
    withdrawn_on: str | None
    """the day on which a case that was not accepted was reopened"""


class RequestedThing(TypedDict):
    name: dict[str, str]
    """of the document or the question; empty for anything else"""
    text: str | None
    """what staff have typed"""


class NoticeContent(TypedDict):
    """What a notice states. It is saved when the notice is issued. Only an erasure changes it."""

    department: str
    issuer: dict[str, str]
    phone: str | None
    item_name: dict[str, str]
    applicant: str | None
    named: str | None
    """whom the case is about"""
    submitted_on: str
    deemed_on: str | None
    due_on: str | None
    statutory_due_on: str | None
    awaited: dict[str, str]
    """the name of the applicant's step for which the clock has stopped, if any"""
    missing: list[RequestedThing]
    answer_by: str | None
    note: str | None
    remedy: Remedy | None


class Notice(NoticeSummary, NoticeContent):
    case: str
