"""Reads a person's inbox, with cursor pagination."""

from __future__ import annotations

import base64
import json
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any
from uuid import UUID

from chassis.db.database import Session
from chassis.util.timestamps import time_view
from onehall.contracts import security
from onehall.contracts.errors import InvalidInput
from services.notify import store, template_versions
from services.notify.domain import PLACE_PREFIX
from services.notify.locales import LOCALES
from services.notify.rendering import CaseState, ItemNames, Text, Topic, render
from services.notify.template_versions import LocalizedText

_MAX_PAGE_SIZE = 100


@dataclass(frozen=True, slots=True)
class InboxPage:
    """One page of the inbox. `rows` are rows of `store.messages`, the newest first. `contents` has the text of each
    row, and `next` is the cursor of the next page."""

    rows: list[Any]
    contents: list[LocalizedText]
    next: str | None


def list_inbox(session: Session, recipient: str, cursor: str | None, limit: int) -> InboxPage:
    size = min(max(limit, 1), _MAX_PAGE_SIZE)
    rows = list(store.list_messages(session, recipient, decode_cursor(cursor), size + 1))
    is_last = len(rows) <= size
    shown = rows[:size]
    after = None if is_last else encode_cursor(rows[size - 1].at, rows[size - 1].id)
    # leave out a message whose event has no template yet, so that the rest of the inbox can be shown
    with_contents = [
        (row, contents)
        for row, contents in zip(shown, template_versions.find(session, shown), strict=True)
        if contents is not None
    ]
    return InboxPage([row for row, _ in with_contents], [contents for _, contents in with_contents], after)


HelpersOf = Callable[[Collection[str]], Mapping[str, Mapping[str, str]]]
"""Returns who has acted for the applicants of these cases (`Directory.helpers_of`)."""


def present_inbox(
    page: InboxPage, names_of: Callable[[str], ItemNames], base_url: str, helpers_of: HelpersOf = lambda _: {}
) -> dict[str, Any]:
    """Return a page of the inbox in the form of the API, with its texts in every language.

    `names_of` and `helpers_of` may call another service, so call this function outside a transaction.
    """
    helpers = find_helpers(page.rows, helpers_of)
    names = find_names(page.rows, names_of)
    return {
        "items": [
            present_message(row, contents, names, base_url, helpers)
            for row, contents in zip(page.rows, page.contents, strict=True)
        ],
        "next": page.next,
    }


def find_names(rows: Iterable[Any], names_of: Callable[[str], ItemNames]) -> dict[str, ItemNames]:
    """Return the names of the service items that these messages mention, by their codes."""
    items = {item for row in rows for item in (row.item, Topic(row.event, row.number, row.item).successor) if item}
    return {item: names_of(item) for item in items}


def find_helpers(rows: Iterable[Any], helpers_of: HelpersOf) -> Mapping[str, Mapping[str, str]]:
    """Return who has acted for the recipient, by the numbers of the cases. `helpers_of` is not called if no row has a
    helper."""
    numbers = {row.number for row in rows if row.is_helped}
    return helpers_of(numbers) if numbers else {}


def present_message(
    row: Any,
    contents: LocalizedText,
    names: Mapping[str, ItemNames],
    base_url: str,
    helpers: Mapping[str, Mapping[str, str]],
) -> dict[str, Any]:
    known = helpers.get(row.number, {}) if row.is_helped else {}
    texts = {locale: _text(row, locale, names, base_url, contents[locale], known) for locale in LOCALES}
    topic = Topic(row.event, row.number, row.item, on_behalf_of=row.on_behalf_of)
    return {
        "id": str(row.id),
        "at": time_view(row.at),
        "event": row.event,
        "number": topic.case_number,
        "page": topic.link(""),
        "item": None if (row.item or "").startswith(PLACE_PREFIX) else row.item,
        "subject": {locale: text.subject for locale, text in texts.items()},
        "body": {locale: text.body for locale, text in texts.items()},
        "read": row.read_at is not None,
        "notice": row.notice if row.change not in (None, *security.WITHOUT_CODE) else None,
    }


def _text(
    row: Any,
    locale: str,
    names: Mapping[str, ItemNames],
    base_url: str,
    contents: Mapping[str, str],
    helpers: Mapping[str, str],
) -> Text:
    if row.change is not None:
        return Text(**contents)
    # if the message asked for something by a certain day, it keeps that day
    case_state = CaseState("", answer_by=row.answer_by, helpers=helpers)
    topic = Topic(
        row.event,
        row.number,
        row.item,
        row.department,
        case_state,
        successor_names=names.get(row.number, {}),
        ticket=row.ticket,
        company_name=row.company_name,
        on_behalf_of=row.on_behalf_of,
        answer_by=row.answer_by,
    )
    return render(topic, locale, names.get(row.item, {}), base_url, contents)


def encode_cursor(at: datetime, row: str) -> str:
    """Return the cursor for the page that begins after a certain row. The row is given by its time and id."""
    return base64.urlsafe_b64encode(json.dumps([at.isoformat(), row]).encode()).decode()


def decode_cursor(cursor: str | None) -> tuple[datetime, str] | None:
    if cursor is None:
        return None
    try:
        at, message_id = json.loads(base64.urlsafe_b64decode(cursor))
        return _moment(at), str(UUID(message_id))
    # OverflowError: a date before the first possible one; RecursionError: too many nested brackets
    except ValueError, TypeError, AttributeError, OverflowError, RecursionError:
        raise InvalidInput([{"pointer": "/cursor", "rule": "cursor", "value": None}]) from None


def _moment(text: str) -> datetime:
    """Read a time from a cursor and convert it to UTC, because PostgreSQL does not accept every time zone that Python
    reads."""
    at = datetime.fromisoformat(text)
    if at.tzinfo is None:
        raise ValueError("the time needs a time zone")
    return at.astimezone(UTC)
