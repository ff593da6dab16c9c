"""The dated documents that a case gets before its decision (Administrative Licensing Law, articles 32 and 42)."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from chassis.domain.responses.records import SealedFile, SealState
from chassis.domain.responses.remedy import Remedy

NoticeKind = Literal["acceptance", "provisional-acceptance", "non-acceptance", "correction", "extension"]


class NoticeSummary(TypedDict):
    sequence: int
    """of its entry in the history"""
    kind: NoticeKind
    issued_on: str
    withdrawn_on: str | None
    """the day on which a case that was not accepted was reopened"""
    seal: SealState


class RequestedThing(TypedDict):
    name: dict[str, str]
    """of the document or the question; empty for anything else"""
    text: str | None
    """what staff have typed"""


class NoticeExtension(TypedDict):
    days: int
    """working days"""
    rule: dict[str, str]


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
    extension: NotRequired[NoticeExtension]
    """A stored notice of an extension without it has given the ten days of article 42."""
    code: NotRequired[str]
    """for `/verify`. Only a notice that was to be sealed has it, and `region`"""
    region: NotRequired[str]


class Notice(NoticeSummary, NoticeContent):
    case: str
    sealed: SealedFile | None


class NoticeToSeal(TypedDict):
    notice: Notice
    authority: str
    official_code: str | None
    seal: str | None
    """the name of the authority's seal at the seal service"""


class VerifiedNotice(NoticeSummary):
    """What anybody with the code of a notice may know."""

    number: str
    item_name: dict[str, str]
    department: str
    issuer: dict[str, str]
    applicant: str | None
    """masked"""
    sha256: str | None
    """of the sealed file"""


def format_notice_number(notice: Notice) -> str:
    # the letter keeps it apart from the numbers of results
    return f"{notice['case']}-N{notice['sequence']}"
