"""The schemas of messages to departments."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Any, Literal

from pydantic import Field

from chassis.domain.responses import LanguageText
from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, CaseNumber, Code, Pictures, Text
from gateway.web.input_limits import MAX_MESSAGE

MessageKind = Literal["question", "help", "complaint", "report", "suggestion", "praise"]
MessageStatus = Literal["open", "merged", "answered", "closed"]
Publication = Literal["private", "wished", "published", "refused"]
MessageText = Annotated[Text, Field(max_length=MAX_MESSAGE)]
Name = Annotated[Text, Field(max_length=200)]


class Point(Body):
    """A position in degrees (WGS 84)."""

    latitude: float = Field(ge=-90, le=90)
    longitude: float = Field(ge=-180, le=180)


# the location that a message is about
class Place(Body):
    point: Point | None = None
    address: Name | None = None


class MessageWriting(Body):
    kind: MessageKind
    text: MessageText
    department: Code | None = Field(
        default=None, description="the department that should answer. Without it, the platform finds one by the text"
    )
    case: CaseNumber | None = Field(
        default=None, description="the number of one of your own cases. The department of this case answers"
    )
    place: Place | None = None
    pictures: Pictures = Field(default=[], description="ids from `POST /pictures`. Pictures are never published")
    public: bool = Field(
        default=False, description="whether others may read the message, after an officer has checked it"
    )


class MessageAction(Body):
    """An action on a message. The description of a member names the actions that use it."""

    action: Literal[
        "claim",
        "answer",
        "correct",
        "refer",
        "hand_on",
        "prolong",
        "merge",
        "ask",
        "close",
        "withdraw",
        "publish",
        "refuse_publication",
        "keep_private",
    ]
    note: MessageText | None = Field(
        default=None,
        description="the answer or the question; for `correct`, the whole new answer; the reason of `hand_on`,"
        " `prolong`, `refuse_publication`",
    )
    revision: int | None = Field(
        default=None,
        ge=0,
        description="the `sequence` of the last entry that you have read. If there is a newer text, nothing is done",
    )
    department: Code | None = Field(default=None, description="`hand_on`: the department that is competent")
    region: Code | None = Field(
        default=None,
        description="`hand_on`: a region of that department. Without it, the message stays in its region if possible",
    )
    township: Code | None = Field(
        default=None,
        description="`hand_on`: which township gets a township's message, if the department sits only in several"
        " others. The county's code lets all of them read it",
    )
    competent: Name | None = Field(default=None, description="`refer`: the name of the office that is competent")
    into: Code | None = Field(default=None, description="`merge`: the other open message, which gets the same answer")
    solved: bool | None = Field(default=None, description="`close`: whether the problem was solved")
    score: int | None = Field(default=None, ge=1, le=5, description="`close`: 1 (very dissatisfied) to 5")
    pictures: Pictures | None = Field(default=None, description="`ask`: ids from `POST /pictures`")
    checked: bool | None = Field(
        default=None,
        description="`publish`: the officer has checked everything in `identifying`. `correct`: they have checked that"
        " the new text of a published answer identifies nobody",
    )


class MessageEntry(LazyModel):
    sequence: int
    at: datetime
    action: str
    role: str
    department: str | None
    text: str | None
    pictures: list[str]
    typed_by: Literal["clerk"] | None = Field(
        default=None, description="whether a clerk at a counter has typed the text for its writer"
    )


class Identifying(LazyModel):
    looks_like: str
    words: str


class MessageOffice(LazyModel):
    region: str
    name: LanguageText | None


class ListedMessage(LazyModel):
    id: str
    kind: MessageKind
    status: MessageStatus
    department: str | None
    region: str
    case: str | None
    place: dict[str, Any] | None
    publication: Publication
    due_on: date | None
    due_state: str
    outcome: str | None
    score: int | None
    competent: str | None
    is_mine: bool = Field(description="whether the calling officer works on it")
    is_assigned: bool
    assigned_name: str | None = Field(default=None, description="the name of the colleague who works on it; in lists")
    created_at: datetime
    changed_at: datetime
    closed_at: datetime | None
    beginning: str | None = Field(default=None, description="the beginning of the text; in lists only")
    is_withheld: bool = Field(
        default=False, description="whether it objects to a record that this token may not read, so it has no texts"
    )


class Message(ListedMessage):
    actions: list[str] = Field(description="what the caller may do now")
    history: list[MessageEntry]
    closes_on: date | None = Field(
        description="the last day on which its author can reply to the answer. Then the message is closed"
    )
    merged_into: str | None = Field(default=None, description="the message that it was merged into; for staff only")
    merged: int | None = Field(default=None, description="how many other messages get the same answer; for staff only")
    offices: list[MessageOffice] | None = Field(
        default=None, description="other regions of the same department, for `hand_on`; for staff only"
    )
    identifying: list[Identifying] | None = Field(
        default=None,
        description="words in the text that may identify a person; staff check them before it is published",
    )


class MessageList(LazyModel):
    items: list[ListedMessage]
    next: str | None
    closed: dict[str, int] | None = Field(
        default=None, description="how many messages of the last year ended in which way; for staff"
    )
