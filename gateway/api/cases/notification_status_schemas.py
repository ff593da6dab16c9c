"""The schemas of sent messages."""

from __future__ import annotations

from datetime import datetime
from uuid import UUID

from pydantic import Field

from gateway.api.lazy_model import LazyModel


class SentMessage(LazyModel):
    id: UUID
    at: datetime = Field(description="when the message was written")
    event: str = Field(description="the event that the message is about")
    event_id: UUID = Field(description="the same for all messages about one event")
    channel: str = Field(description="`inbox`, `mail`, `sms`, `push`, `wechat` or `letter`")
    status: str = Field(
        description="`waiting` for its next try, `sent`, `delivered` if the provider reports that, or `failed` for good"
    )
    reason: str | None = Field(
        description=(
            "why the last attempt failed: `no-address`, `refused`, `deferred` (the server asks to wait), `interrupted`,"
            " `expired`, `undelivered` or `fault`, with the server's code if there is one: `refused 550`. `quiet` and"
            " `digest`: it waits because the recipient has chosen so. `night`: it waits for the morning. `printing`"
            " and `printed`: a letter that has to be printed or posted. `undelivered moved`, `unknown`, `address`,"
            " `refused` or `unclaimed`: a letter came back"
        )
    )
    text_version: int | None = Field(
        default=None, description="the version of the message's text, if operators have changed it"
    )
    attempts: int
    sent_at: datetime | None = Field(description="when the channel accepted it")
    next_try: datetime | None


class SentMessages(LazyModel):
    items: list[SentMessage]
