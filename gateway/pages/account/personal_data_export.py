"""Personal data export: gathers all data that the platform has about a person from every service, for a file that they
can download."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from typing import Any, Final

from gateway.pages.account.file_links import Part
from gateway.rpc.calls import Calls
from gateway.rpc.methods import cases, identity, notify, rating

PAGE_SIZE: Final = 100
MAX_PAGES: Final = 20
"""How many pages of each list the file contains at most, so that the memory of a browser and of the gateway can hold
the file."""


async def gather(calls: Calls) -> dict[str, Any]:
    """Return all data that the platform has about the person. If one service fails, raise its error: half a file would
    look like a whole one.

    `cases`, `messages`, `certificates`, `evidence` and `written_messages` each have `next`: the cursor with which the
    API returns the rest, or null if there is no more. `messages` are those of the inbox, and `written_messages` those
    to departments. `proofs` has `next`, too, and is null for somebody who may not read records.

    `external_cases` are those that other sites have reported. Each page of a list of cases takes two RPCs. That makes
    189 RPCs for the largest file, and 17 for nearly everybody.
    """
    # this RPC comes first: it checks whether the caller may have the data, and adds an entry to the access log
    known: dict[str, Any] = await calls.call(identity.get_personal_data)
    parts: dict[str, Awaitable[Any]] = {
        "cases": _pages(lambda cursor: _cases(calls, cursor)),
        "external_cases": _pages(lambda cursor: _external_cases(calls, cursor)),
        "waiting_parts": calls.call(cases.list_own_waiting),
        "written_messages": _pages(lambda cursor: calls.call(rating.list_written, cursor, PAGE_SIZE)),
        "declined_offers": calls.call(cases.list_declined_offers),
        "tickets": calls.call(cases.get_own_tickets),
        "drafts": calls.call(cases.list_own_drafts),
        "messages": _pages(lambda cursor: calls.call(notify.list_inbox, cursor, PAGE_SIZE)),
        "preferences": calls.call(notify.get_preferences),
        "certificates": _pages(lambda cursor: calls.call(cases.list_certificates, cursor, PAGE_SIZE)),
        "evidence": _pages(lambda cursor: calls.call(cases.list_own_evidence, cursor, PAGE_SIZE, True)),
        "objections": calls.call(cases.list_own_objections),
        "proofs": _pages(lambda cursor: calls.call(cases.list_own_proofs, cursor)),
        "reminders": calls.call(cases.get_own_reminders),
        "offers": calls.call(cases.get_own_offers),
    }
    return known | dict(zip(parts, await asyncio.gather(*parts.values()), strict=True))


async def load_part(calls: Calls, part: Part, cursor: str | None) -> dict[str, Any] | None:
    """Return one page of a part that has files, or None for the proofs of somebody who may not read records."""
    found: dict[str, Any] | None
    match part:
        case "cases":
            found = await _cases(calls, cursor)
        case "external_cases":
            found = await _external_cases(calls, cursor)
        case "drafts":
            found = {"items": await calls.call(cases.list_own_drafts), "next": None}
        case "proofs":
            found = await calls.call(cases.list_own_proofs, cursor)
        case "written_messages":
            found = await calls.call(rating.list_written, cursor, PAGE_SIZE)
    return found


async def _cases(calls: Calls, cursor: str | None) -> dict[str, Any]:
    return await _add_ratings(calls, await calls.call(cases.list_own_cases, cursor, PAGE_SIZE))


async def _external_cases(calls: Calls, cursor: str | None) -> dict[str, Any]:
    return await _add_ratings(calls, await calls.call(cases.list_own_external_cases, cursor, PAGE_SIZE))


async def _add_ratings(calls: Calls, found: dict[str, Any]) -> dict[str, Any]:
    """Return a page of the person's cases in which each case has its rating."""
    numbers = [case["number"] for case in found["items"]]
    ratings = await calls.call(rating.list_own_ratings, numbers) if numbers else {}
    return found | {"items": [case | {"rating": ratings.get(case["number"])} for case in found["items"]]}


async def _pages(load: Callable[[str | None], Awaitable[Mapping[str, Any] | None]]) -> dict[str, Any] | None:
    items: list[Any] = []
    cursor: str | None = None
    for _ in range(MAX_PAGES):
        found = await load(cursor)
        if found is None:
            return None
        items += found["items"]
        cursor = found["next"]
        if cursor is None:
            break
    return {"items": items, "next": cursor}
