"""The page on which operators count dead letters, list them, and send them again.

Opening it reads no dead letter, because that takes them from their queue for a moment and counts as a delivery. The
buttons save a request for the relay, and the page reloads until the relay has carried it out.
"""

from __future__ import annotations

from collections.abc import Awaitable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from urllib.parse import urlencode

from starlette.responses import RedirectResponse, Response

from chassis.messaging.dead_letter_responses import QueueDeadLetters
from chassis.util import clock
from gateway.http.lazy_routes import Router
from gateway.pages.platform.access import get_statuses, require_operator
from gateway.pages.platform.monitoring.dead_letter_counts import (
    ALL_SUBSCRIPTIONS,
    DeadLetterCount,
    count_dead_letters,
    find_publisher,
)
from gateway.rpc.methods import cases, identity, rating
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, ServiceUnavailable

HERE = "/operator/platform/dead-letters"
router = Router(prefix=HERE)

_RELOAD_SECONDS = 2
_RELOAD_LIMIT = timedelta(minutes=10)
"""For how long after a request the page reloads. Reloading keeps the session open, so it must end."""

_COUNT_DELAY = timedelta(seconds=6)
"""The broker's numbers are some seconds old, so a count that soon after a change may not include it."""

_SERVICES: dict[str, type[cases | identity | rating]] = {"cases": cases, "identity": identity, "rating": rating}


@dataclass(frozen=True, slots=True)
class OpenedQueue:
    """The queue that the page shows in detail. `stored` is None if `publisher` has not responded. `warning` is the key
    of a text that says what has failed."""

    count: DeadLetterCount
    publisher: str
    stored: QueueDeadLetters | None
    warning: str | None

    @property
    def is_relay_working(self) -> bool:
        return self.count.counted_at is not None

    @property
    def is_count_outdated(self) -> bool:
        """Whether dead letters were sent again since the relay's count, or a newer listing contradicts it."""
        if self.stored is None or self.count.counted_at is None:
            return False
        changes = [redrive["finished_at"] for redrive in self.stored["redrives"] if redrive["done"]]
        listing = self.stored["listing"]
        if listing and listing["total"] != self.count.dead:
            changes.append(listing["listed_at"])
        return any(datetime.fromisoformat(at) + _COUNT_DELAY > self.count.counted_at for at in changes if at)

    @property
    def is_empty(self) -> bool:
        return self.count.dead == 0 and not self.is_count_outdated

    def needs_reload(self, now: datetime) -> bool:
        if self.stored is None:
            return False
        awaited = [redrive["requested_at"] for redrive in self.stored["redrives"] if redrive["finished_at"] is None]
        if listing_requested_at := self.stored["listing_requested_at"]:
            awaited.append(listing_requested_at)
        if self.count.counted_at and self.is_count_outdated:
            awaited.append(self.count.counted_at.isoformat())
        return any(now - datetime.fromisoformat(since) < _RELOAD_LIMIT for since in awaited)


@router.get("")
async def show_dead_letters(page: ThisPage, queue: str = "") -> Response:
    counts = count_dead_letters(await get_statuses(page))
    opened = await _open_queue(page, queue, counts) if queue else None
    others = [count for count in counts if count.queue != queue]
    now = clock.now()
    return page.render(
        "platform/dead_letters.html",
        headers={"Refresh": str(_RELOAD_SECONDS)} if opened and opened.needs_reload(now) else None,
        here=HERE,
        now=now,
        opened=opened,
        troubled=[count for count in others if count.dead != 0],
        empty=[count for count in others if count.dead == 0],
        all_subscriptions=ALL_SUBSCRIPTIONS,
    )


@router.post("/list")
async def request_listing(page: ThisPage) -> Response:
    queue = text_in(await page.form(), "queue")
    require_operator(page)
    service = _SERVICES[_require_publisher(queue)]
    return await _submit(queue, page.call(service.request_dead_letter_listing, queue))


@router.post("/redrive")
async def redrive(page: ThisPage) -> Response:
    posted = await page.form()
    require_operator(page)
    queue = text_in(posted, "queue")
    event = text_in(posted, "event") if "event" in posted else None
    service = _SERVICES[_require_publisher(queue)]
    return await _submit(queue, page.call(service.redrive_dead_letters, queue, event))


async def _submit(queue: str, request: Awaitable[None]) -> Response:
    url = f"{HERE}?{urlencode({'queue': queue})}"
    try:
        await request
    except ServiceUnavailable:
        return RedirectResponse(f"{url}&unconfirmed=1", 303)
    return RedirectResponse(url, 303)


async def _open_queue(page: Page, queue: str, counts: Sequence[DeadLetterCount]) -> OpenedQueue:
    publisher = _require_publisher(queue)
    count = next((count for count in counts if count.queue == queue), DeadLetterCount(queue))
    warning = "dead-letters.not-confirmed" if "unconfirmed" in page.request.query_params else None
    try:
        stored = await page.call(_SERVICES[publisher].get_dead_letters, queue)
    except ServiceUnavailable:
        return OpenedQueue(count, publisher, None, warning or "dead-letters.service-down")
    return OpenedQueue(count, publisher, stored, warning)


def _require_publisher(queue: str) -> str:
    publisher = find_publisher(queue)
    if publisher is None:
        raise NotFound("queue")
    return publisher
