"""The delivery status of the notifications about a case: through which channels they were sent, and whether they have
arrived."""

from __future__ import annotations

from itertools import groupby
from typing import Any

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases, notify
from gateway.web.page import ThisPage

router = Router(prefix="/cases")


@router.get("/{number:code}/messages")
async def show_messages(page: ThisPage, number: str) -> Response:
    # services do not call each other, so the gateway gives `notify` the case as this visitor may see it
    case = await page.call(cases.get_case, number)
    sent = (await page.call(notify.list_deliveries, case["number"], case))["items"]
    is_mine = page.actor.act is None and case["applicant"] == page.actor.subject
    return page.render("cases/delivery_status.html", case=case, notifications=by_event(sent), is_mine=is_mine)


def by_event(sent: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Group the sent messages by the event that they are about, with the newest event first. Each group has all
    channels through which people were notified about the event."""
    latest = {each["event_id"]: each["at"] for each in reversed(sent)}
    ordered = sorted(sent, key=lambda each: (latest[each["event_id"]], each["event_id"]), reverse=True)
    return [
        {"event": deliveries[0]["event"], "ways": sorted(deliveries, key=lambda delivery: str(delivery["channel"]))}
        for deliveries in (list(group) for _, group in groupby(ordered, key=lambda each: each["event_id"]))
    ]
