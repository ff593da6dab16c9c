"""The schemas of the inbox, and of how a person wants to be notified."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from chassis.domain.responses import LanguageText
from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Code, Language


class QuietHours(Body):
    begins: Code = Field(alias="from", description="time of day, `22:00`")
    until: Code = Field(description="time of day, `07:00`; it may be after midnight")


class Preferences(Body):
    """How a person wants to be notified. Members that a request leaves out do not change. `locale` and `channels` are
    required."""

    locale: Language
    channels: list[Literal["inbox", "mail"]] = Field(
        max_length=2,
        description="the channels that are switched on at all. A topic uses only those of its channels that are also in"
        " this list",
    )
    topics: dict[Code, Annotated[list[Code], Field(max_length=10)]] = Field(
        default_factory=dict,
        max_length=10,
        description=(
            "the channels of each topic: `action` (what the person must do), `progress`, `drafts`, `rating`, `work` "
            "(for staff). A topic without channels is off. `action` is always in the inbox, and cannot be off"
        ),
    )
    time_zone: Code = Field(
        default_factory=str, description="the time zone of quiet hours and digests, such as `Asia/Shanghai`"
    )
    quiet_hours: QuietHours | None = Field(
        default=None,
        description="hours in which you only get messages that ask you to do something; null for none. They do not"
        " affect the inbox",
    )
    digest: Literal["day", "week"] | None = Field(
        default=None,
        description=(
            "one email each morning, or each Monday, with all messages that do not ask you to do anything. Null: a"
            " separate email at once for each message"
        ),
    )
    offered: list[Code] = Field(
        default_factory=list,
        max_length=10,
        description="the channels that can be chosen for topics here; ignored in requests",
    )
    without_address: list[Code] = Field(
        default_factory=list,
        max_length=10,
        description=(
            "`mail` if the person has no email address, and `sms` if they have no phone number. `topics` then shows the"
            " channel that is used instead; ignored in requests"
        ),
    )
    needs_postal_address: bool = Field(
        default=False,
        description="the person has chosen `letter`, but their account has no postal address; ignored in requests",
    )


class InboxEntry(LazyModel):
    id: UUID
    at: datetime
    event: str
    number: str | None
    page: str | None = Field(default=None, description="the path of the page that the message is about")
    item: str | None
    subject: LanguageText
    body: LanguageText
    read: bool
    notice: str | None = Field(
        default=None, description="the id of the notice about a change that the account's owner can refuse on the web"
    )


class Inbox(LazyModel):
    items: list[InboxEntry]
    next: str | None
