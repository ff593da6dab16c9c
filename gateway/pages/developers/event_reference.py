"""The events' reference: each type that can be subscribed to, from the AsyncAPI document, with our words for it."""

from __future__ import annotations

import json
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.developers.markup import highlight, mark_code
from gateway.web.event_words import list_event_groups, list_outside_wildcard
from gateway.web.page import ThisPage
from onehall.contracts import asyncapi
from onehall.contracts.release import VERSION

router = Router()

ENVELOPE = ("id", "type", "subject", "sequence", "time", "channel", "actor", "hall", "program")
SHARED_DATA = ("number", "item", "department", "region", "kind", "applicant")
"""The members that the page explains once, and not for each type."""


@dataclass(frozen=True, slots=True)
class DataField:
    name: str
    type: str
    is_required: bool


@dataclass(frozen=True, slots=True)
class Message:
    """`fields` are those of `data` that not every event has, and `example` is JSON."""

    fields: tuple[DataField, ...]
    example: str


@router.get("/developers/events")
async def show_event_reference(page: ThisPage) -> Response:
    return page.render(
        "developers/events.html",
        groups=list_event_groups(page.translate),
        outside_wildcard=list_outside_wildcard(page.translate),
        messages=_read_messages(page.state.settings.base_url),
        members=(*ENVELOPE, *(f"data.{name}" for name in SHARED_DATA)),
        highlight=highlight,
        mark_code=mark_code,
    )


@lru_cache(maxsize=1)
def _read_messages(base_url: str) -> dict[str, Message]:
    document = asyncapi.document(VERSION, base_url)
    components = document["components"]
    return {
        name: _read_message(components["messages"][name], components["schemas"])
        for name in document["channels"]["subscription"]["messages"]
    }


def _read_message(message: dict[str, Any], schemas: dict[str, Any]) -> Message:
    data = schemas[message["title"]]["properties"]["data"]
    fields = tuple(
        DataField(name, schema["type"], name in data["required"])
        for name, schema in data["properties"].items()
        if name not in SHARED_DATA
    )
    return Message(fields, json.dumps(message["examples"][0]["payload"], indent=2, ensure_ascii=False))
