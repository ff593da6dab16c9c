"""The inbox: messages grouped into one thread for each case or other subject, with the newest message first."""

from __future__ import annotations

import asyncio
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.account.push_notifications import are_offered
from gateway.rpc.methods import cases, notify, rating
from gateway.web.layout import unread_badge
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import ServiceError

router = Router(prefix="/inbox")

PAGE_SIZE: Final = 20
ANSWERS: Final = ("message.answered", "message.corrected")
INVITATIONS: Final = ("rating.invited", "rating.reminded")


@router.get("")
async def show_inbox(page: ThisPage, cursor: Annotated[str | None, Query(max_length=200)] = None) -> Response:
    """Show a page of the inbox. The messages on it then count as read."""
    seen = unread_badge.read_seen_cases(page.cookies, page.request, page.signed_in)
    inbox = await page.call(notify.open_inbox, PAGE_SIZE, cursor, dict(seen))
    page.unread = inbox["unread"]
    answers, named = await asyncio.gather(_answers(page, inbox["items"]), _named(page, inbox["items"]))
    principals = {mandate["account"]: mandate["name"] for mandate in page.signed_in.mandates}
    threads = [thread | {"principal": principals.get(thread.get("on_behalf_of"))} for thread in inbox["items"]]
    inbox = inbox | {"items": [_with_headline(thread) for thread in threads]}
    offers_notices = are_offered(page)
    return page.render("account/inbox.html", inbox=inbox, answers=answers, named=named, offers_notices=offers_notices)


@router.post("/read")
async def mark_all_read(page: ThisPage) -> Response:
    """Mark all messages as read, also those on other pages of the inbox."""
    await page.call(notify.mark_all_read)
    return RedirectResponse(f"{page.channel.base}/inbox", 303)


def _with_headline(thread: dict[str, Any]) -> dict[str, Any]:
    """Add the message that stands for the thread. An invitation to rate follows every decision, and would hide it."""
    messages = thread["messages"]
    headline = next((each for each in messages if each["event"] not in INVITATIONS), messages[0])
    return thread | {"headline": headline, "invites_rating": messages[0]["event"] in INVITATIONS}


async def _named(page: Page, threads: list[dict[str, Any]]) -> dict[str, str]:
    """Return the name of the person whom each case in these threads is about, by case number. `cases` is asked, because
    `notify` stores no names."""
    numbers = [each["number"] for each in threads if each["number"]]
    try:
        return dict(await page.call(cases.get_named, numbers)) if numbers else {}
    except ServiceError:
        return {}


async def _answers(page: Page, threads: list[dict[str, Any]]) -> dict[str, str]:
    """Return the texts of departments' answers to messages, by the ids of the inbox messages that announce them. Emails
    and text messages never contain these answers."""
    answered = {
        each["message"]: next((message["id"] for message in each["messages"] if message["event"] in ANSWERS), None)
        for each in threads
        if each["message"]
    }
    if not any(answered.values()):
        return {}
    try:
        found = await page.call_as_oneself(
            rating.list_answers, [name for name, inbox_id in answered.items() if inbox_id]
        )
    except ServiceError:
        # the page still has the link to the message
        return {}
    return {inbox_id: found[name]["text"] for name, inbox_id in answered.items() if inbox_id and name in found}
