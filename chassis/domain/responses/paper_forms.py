"""The blanks of a department and the questions that editors make of them. A `file` is the SHA-256 of a blank."""

from typing import Any, Final, Literal, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.item_editing import Problem

MAX_SERVICES: Final = 50
"""How many services one review covers, so that its check ends within the gateway's timeout."""

FormState = Literal["unread", "unreadable", "draft", "submitted", "published"]
FormAction = Literal["save", "undo", "discard", "submit", "take-back", "approve", "return", "unpublish"]
"""`take-back` ends a review, as for an item's draft. `unpublish` makes the form an upload again."""


class FormService(TypedDict):
    item: str
    name: LanguageText
    region: str
    document: str
    has_blank: bool
    """Whether the file is its blank today. If not, the blank was replaced or removed after publication."""
    is_published: bool
    """Whether questions of this file were published for it."""
    is_lapsed: bool
    """Whether a later change of the service has made the form an upload again."""
    has_other_form: bool
    """Whether it asks those of an earlier blank, which publication replaces."""


class CheckedService(FormService):
    is_included: bool
    """Whether the review covers it. Before the review: whether it can be submitted."""
    has_other_version: bool
    """Whether it asks other questions of this file than those that were published last."""
    refusal: LanguageText | None
    """Why it cannot take the form."""


class FormSummary(TypedDict):
    file: str
    file_name: str
    name: LanguageText
    """The name of the document."""
    state: FormState
    unreadable: str
    """The reason, if that is the state."""
    revision: int


class PaperFormRow(FormSummary):
    services: list[FormService]
    """The first few, beginning with the item that was searched for, and those that have the blank."""
    service_count: int
    published_count: int
    is_replaced: bool
    """Whether a service still asks these questions, but has another blank or none."""
    questions: int
    doubts: int
    filed: int


class PaperFormList(TypedDict):
    items: list[PaperFormRow]
    counts: dict[FormState, int]
    page: int
    pages: int


class PaperFormView(FormSummary):
    proposal: dict[str, Any] | None
    """The `Proposal` of the draft, or else the published one."""
    published: dict[str, Any] | None
    """The `Proposal` that the draft would replace."""
    is_signed_on_paper: bool
    """Whether the editor demands it, or somebody else signs."""
    services: list[CheckedService]
    problems: list[Problem]
    """The keys of a question's problem begin with `asks`, the code of its part, and its own."""
    actions: list[FormAction]
    reason: str
    """Why a reviewer has returned it."""
    next_file: str
    """The next file that the reader can check or review, if any. Saving does not look for it."""


class PaperFormSample(TypedDict):
    """A form by itself in a made-up service, whose description has sample answers in `example`."""

    description: dict[str, Any]
    document: str
    layout: dict[str, Any]
