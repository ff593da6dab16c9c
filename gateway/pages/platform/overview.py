"""The Platform page, which is the operators' home, and the server-sent events that keep it current."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import suppress
from datetime import datetime
from functools import partial
from typing import Final

from markupsafe import Markup
from starlette.responses import RedirectResponse, Response

from chassis.diagnostics import next_steps
from chassis.diagnostics.findings import format_duration
from chassis.util import clock
from chassis.util.poll_intervals import scaled
from gateway.auth.long_requests import watch_access
from gateway.http.lazy_routes import Router
from gateway.pages.auth.oauth_endpoints import external_url
from gateway.pages.platform.access import get_snapshot, require_operator
from gateway.pages.platform.monitoring.snapshot import Snapshot
from gateway.pages.platform.problems import list_problems
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases, identity
from gateway.web.layout.navigation import PLATFORM
from gateway.web.live_updates.streams import CHECK_SECONDS, MEDIA_TYPE, SESSION_ENDED, EventStream
from gateway.web.page import MandateChanged, Page, PollingPage, ThisPage, get_polling_page
from gateway.web.templates import TEMPLATES
from onehall.contracts.errors import ServiceError

router = Router(prefix=PLATFORM)

IDENTITY_DOWN: Final = b"event: identity\ndata: down\n\n"
"""The last event of a stream whose access token has expired while `identity` could not renew it."""


@router.get("")
async def show_platform(page: ThisPage) -> Response:
    if page.visitor is None:
        # the sign-in would fail as well, but with the citizens' error page, which names no cause
        await page.rpc.call(identity.answer_protocol, "jwks", "GET", external_url(page.request), {}, "")
    snapshot = await get_snapshot(page)
    html = Markup(_render(page, snapshot))  # noqa: S704 - the template has escaped it
    return page.render("platform/overview.html", snapshot=html, doctor=next_steps.pasteable("onehall doctor"))


@router.post("/seals/retry")
async def retry_refused_seals(page: ThisPage) -> Response:
    await page.form()
    require_operator(page)
    await page.call(cases.retry_refused_seals)
    return RedirectResponse(PLATFORM, 303)


@router.get("/news")
async def stream_snapshots(page: PollingPage) -> Response:
    if page.visitor is None:
        return Response(SESSION_ENDED, media_type=MEDIA_TYPE)
    require_operator(page)
    return EventStream(_snapshot_events(page))


async def _snapshot_events(page: Page) -> AsyncIterator[bytes]:
    # a task of its own, because each check waits for its timeout while `identity` is down
    session = asyncio.create_task(_watch_session(page))
    try:
        while not session.done():
            html = _render(page, await get_snapshot(page))
            if session.done():
                break
            yield f"data: {json.dumps(html, ensure_ascii=False)}\n\n".encode()
            await page.state.poller.wait_until_due()
        yield session.result()
    finally:
        session.cancel()


async def _watch_session(page: Page) -> bytes:
    """Return the stream's last event when the visitor may no longer get any. While `identity` is down, the operator
    needs the page most, so the stream lasts as long as the last access token."""
    visitor = page.signed_in
    changed = asyncio.Event()
    with watch_access(page.state.tokens.access_changes, changed.set):
        while visitor.token_expires_at is None or clock.now() < visitor.token_expires_at:
            with suppress(TimeoutError):
                await asyncio.wait_for(changed.wait(), scaled(CHECK_SECONDS))
            has_changed = changed.is_set()
            changed.clear()
            try:
                current = (await get_polling_page(page.request)).visitor
            except MandateChanged:
                current = None
            except ServiceError, InternalError:
                if has_changed:
                    break
                continue
            if current is None or not current.actor.is_operator:
                return SESSION_ENDED
            visitor = current
    return IDENTITY_DOWN


def _render(page: Page, snapshot: Snapshot) -> str:
    """Render the part of the page that changes. It is the same for all operators, so the template gets no visitor."""
    translate, zone = page.translate, page.state.zone
    if translate.language not in snapshot.html:
        template = TEMPLATES[translate.language].get_template("platform/snapshot.html")
        snapshot.html[translate.language] = template.render(
            snapshot=snapshot,
            problems=list_problems(snapshot, translate),
            zone=zone,
            duration=partial(format_duration, language=translate.language),
            time=partial(_format_time, page, snapshot.at),
        )
    return snapshot.html[translate.language]


def _format_time(page: Page, now: datetime, at: datetime) -> str:
    zone = page.state.zone
    if at.astimezone(zone).date() != now.astimezone(zone).date():
        return page.translate.moment(at.isoformat(), zone)
    return f"{at.astimezone(zone):%H:%M:%S}"
