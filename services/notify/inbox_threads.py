"""Reads the inbox as threads, with cursor pagination: related messages are one thread, with the newest one in front.

Messages about one case, or about one message to a department, have the same number and are one thread. So are all
messages about the security of the account. Any other message is a thread by itself.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from itertools import groupby
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from onehall.contracts.events import WorkShared
from services.notify import template_versions
from services.notify.kinds.table import ON_CASE_PAGE
from services.notify.locales import LOCALES
from services.notify.queries import HelpersOf, decode_cursor, encode_cursor, find_helpers, find_names, present_message
from services.notify.rendering import ItemNames, Topic, name_of, what_happened
from services.notify.template_versions import LocalizedText

MAX_PAGE_SIZE: Final = 50
MAX_OLDER: Final = 20
"""How many older messages of a thread are shown behind the newest one at most."""

_SAME_CASE: Final = f"{{a}}.number = {{b}}.number AND '{WorkShared.type}' NOT IN ({{a}}.event, {{b}}.event)"
"""The SQL condition that two messages are about the same case. Messages that several cases were assigned to an officer
are left out, because their `number` is not that of a case, but a count."""

_SAME_THREAD: Final = f"""(
    {{a}}.id = {{b}}.id OR ({_SAME_CASE}) OR ({{a}}.change IS NOT NULL AND {{b}}.change IS NOT NULL)
)"""

_THREAD: Final = f"""
    CASE
        WHEN change IS NOT NULL THEN 'account'
        WHEN number IS NULL OR event = '{WorkShared.type}' THEN CAST(id AS text) ELSE number
    END
    """
"""The SQL expression for the thread of a message. All messages of a thread have the same value."""

# `fronts` reads the newest rows first, and asks an index for each whether it is the newest of its thread. All parts see
# the same messages: one that arrives at this moment is neither shown nor marked as read
_OPEN = text(
    f"""
    WITH fronts AS (
        SELECT * FROM messages AS front
        WHERE recipient = :recipient
          AND (CAST(:id AS uuid) IS NULL OR (at, id) < (CAST(:at AS timestamptz), CAST(:id AS uuid)))
          AND NOT EXISTS (
              SELECT FROM messages AS later WHERE later.recipient = :recipient
                AND {_SAME_CASE.format(a="later", b="front")} AND (later.at, later.id) > (front.at, front.id)
          )
          AND NOT (front.change IS NOT NULL AND EXISTS (
              SELECT FROM messages AS later WHERE later.recipient = :recipient AND later.number IS NULL
                AND later.change IS NOT NULL AND (later.at, later.id) > (front.at, front.id)
          ))
        ORDER BY at DESC, id DESC LIMIT :size + 1
    ), seen AS (
        UPDATE messages AS each SET read_at = now()
        FROM (SELECT * FROM fronts ORDER BY at DESC, id DESC LIMIT :size) AS front
        WHERE each.recipient = :recipient AND each.read_at IS NULL AND {_SAME_THREAD.format(a="each", b="front")}
        RETURNING each.id
    ), unseen AS (
        SELECT count(DISTINCT {_THREAD}) AS unread FROM messages
        WHERE recipient = :recipient AND read_at IS NULL AND id NOT IN (SELECT id FROM seen)
    )
    SELECT CAST(front.id AS text) AS front, told.*, CAST(told.id AS text) AS name, unseen.unread,
        (SELECT name FROM company_names WHERE company = told.on_behalf_of) AS company_name
    FROM unseen CROSS JOIN fronts AS front CROSS JOIN LATERAL (
        SELECT * FROM messages AS each
        WHERE each.recipient = :recipient AND (each.at, each.id) <= (front.at, front.id)
          AND {_SAME_THREAD.format(a="each", b="front")}
        ORDER BY each.at DESC, each.id DESC LIMIT :older + 1
    ) AS told
    ORDER BY front.at DESC, front.id DESC, told.at DESC, told.id DESC
    """  # noqa: S608
)
_COUNT = Prepared(
    "unread",
    f"SELECT count(DISTINCT {_THREAD}) FROM messages WHERE recipient = :recipient AND read_at IS NULL",  # noqa: S608
)

_READ_CASES = text(
    "UPDATE messages SET read_at = now()"
    " FROM unnest(CAST(:numbers AS text[]), CAST(:times AS float8[])) AS seen (number, at)"
    " WHERE recipient = :recipient AND messages.number = seen.number AND read_at IS NULL"
    " AND messages.at <= to_timestamp(seen.at) AND event = ANY (:events)",
)
_READ_ALL = text("UPDATE messages SET read_at = now() WHERE recipient = :recipient AND read_at IS NULL")


@dataclass(frozen=True, slots=True)
class ThreadPage:
    """One page of the inbox. `threads` has the rows of each thread with their texts, the newest first, and `next` is
    the cursor of the next page. `unread` is how many threads on other pages have messages that were not read yet."""

    threads: list[list[tuple[Any, LocalizedText]]]
    next: str | None
    unread: int


def open_inbox(
    session: Session, recipient: str, cursor: str | None, limit: int, seen: dict[str, float] | None = None
) -> ThreadPage:
    """Return a page of the inbox, and mark the messages of its threads as read. The page still shows which ones were
    new."""
    if seen:
        mark_cases_read(session, recipient, seen)
    size = min(max(limit, 1), MAX_PAGE_SIZE)
    at, last = decode_cursor(cursor) or (None, None)
    values = {"recipient": recipient, "at": at, "id": last, "size": size, "older": MAX_OLDER}
    rows = session.execute(_OPEN, values).all()
    # leave out a message whose event has no template yet, so that the rest of the inbox can be shown
    with_contents = [
        (row, contents)
        for row, contents in zip(rows, template_versions.find(session, rows), strict=True)
        if contents is not None
    ]
    threads = [list(of_thread) for _, of_thread in groupby(with_contents, key=lambda each: each[0].front)]
    shown = threads[:size]
    after = encode_cursor(shown[-1][0][0].at, shown[-1][0][0].name) if len(threads) > size else None
    return ThreadPage(shown, after, rows[0].unread if rows else 0)


def mark_all_read(session: Session, recipient: str) -> None:
    session.execute(_READ_ALL, {"recipient": recipient})


def mark_cases_read(session: Session, recipient: str, seen: dict[str, float]) -> None:
    """Mark what the page of each case showed at its Unix time. Replies to a rating have pages of their own."""
    values = {"recipient": recipient, "numbers": list(seen), "times": list(seen.values())}
    session.execute(_READ_CASES, {**values, "events": ON_CASE_PAGE})


def count_unread(session: Session, recipient: str) -> int:
    """Return how many threads in a person's inbox have messages that were not read yet."""
    return int(_COUNT.execute(session, {"recipient": recipient}).scalar_one())


def present_threads(
    page: ThreadPage, names_of: Callable[[str], ItemNames], base_url: str, helpers_of: HelpersOf = lambda _: {}
) -> dict[str, Any]:
    """Return a page of the inbox in the form of the API, with its texts in every language. `names_of` and `helpers_of`
    may call another service, so call this outside a transaction."""
    helpers = find_helpers((row for thread in page.threads for row, _ in thread), helpers_of)
    names = find_names((row for thread in page.threads for row, _ in thread), names_of)
    items_shown = [_present(thread, names, base_url, helpers) for thread in page.threads]
    return {"items": items_shown, "next": page.next, "unread": page.unread}


def _present(
    thread: list[tuple[Any, LocalizedText]],
    names: Mapping[str, ItemNames],
    base_url: str,
    helpers: Mapping[str, Mapping[str, str]],
) -> dict[str, Any]:
    """Return one thread in the form of the API. In it, `name` is the name of the service item, or None, and the `title`
    of a message says what has happened, without this name. If the thread is about a person's message to a department,
    `message` is the id of that message. `on_behalf_of` is the account whose matter it is, if not the reader's."""
    front = thread[0][0]
    called = names.get(front.item, {})
    topic = Topic(front.event, front.number, front.item)
    messages = [present_message(row, contents, names, base_url, helpers) for row, contents in thread]
    for message, (row, _) in zip(messages, thread, strict=True):
        about = Topic(row.event, row.number, row.item)
        message["title"] = {
            locale: what_happened(message["subject"][locale], name_of(about, locale, called), row.number)
            for locale in LOCALES
        }
    return {
        "name": {locale: name_of(topic, locale, called) for locale in LOCALES} if front.item else None,
        "number": topic.case_number,
        "message": topic.message_id,
        "on_behalf_of": front.on_behalf_of or None,
        "is_new": any(not message["read"] for message in messages),
        "messages": messages,
    }
