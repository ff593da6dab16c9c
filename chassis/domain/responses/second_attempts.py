"""A second attempt: an application that begins from a case that has ended without an approval."""

from typing import TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.documents import AttachmentView, StoredAttachment
from chassis.domain.responses.notices import RequestedThing


class Ending(TypedDict):
    outcome: str
    at: str
    reason: str | None
    """of the decision, or else the note of a request that got no answer"""
    requested: list[RequestedThing]
    """what that request named"""


class BegunFrom(TypedDict):
    number: str
    may_open: bool
    ending: Ending | None
    """null if the reader may not open the case, or if it was reopened since"""


class ReusableDocument(TypedDict):
    code: str
    name: LanguageText
    files: list[AttachmentView]


class SecondAttemptStart(TypedDict):
    item_name: LanguageText
    ending: Ending | None
    documents: list[ReusableDocument]
    is_preselected: bool
    had_bank_account: bool
    """A bank account is never copied, so the applicant may have to enter it again."""
    has_draft: bool
    filed_as: str | None


class SecondAttemptDraft(TypedDict):
    draft: str
    filed_as: str | None
    files: dict[str, StoredAttachment]
    """what the gateway has to copy, by the idempotency key of each upload"""
