"""Gives the Platform page and the pages that it leads to the shared polls, if their visitor is an operator."""

from __future__ import annotations

from chassis.diagnostics.process_status import ProcessStatus
from gateway.pages.platform.monitoring.snapshot import Snapshot
from gateway.web.page import Page
from onehall.contracts.errors import NotPermitted


def require_operator(page: Page) -> None:
    """The statuses of the processes pass through no service, so for them the gateway checks the role."""
    if not page.signed_in.actor.is_operator:
        raise NotPermitted("operator")


async def get_snapshot(page: Page) -> Snapshot:
    require_operator(page)
    return await page.state.poller.get(page.signed_in.actor)


async def get_statuses(page: Page) -> list[ProcessStatus]:
    require_operator(page)
    return await page.state.poller.get_statuses()
