"""Actions that a clerk takes in their own name during a visit, and not in the name of the citizen."""

from __future__ import annotations

from typing import Any

from chassis.domain.responses.cases import CaseView
from gateway.auth.channels import HALL_CHANNEL
from gateway.auth.sessions import CLERK, Visitor
from gateway.rpc.methods import cases
from gateway.web.page import Page, SignInNeeded
from gateway.web.redirects import page_of


async def clerk_of(page: Page) -> Visitor:
    """Return the clerk who serves the citizen in this visit. Raise `SignInNeeded` if the clerk's session has ended, or
    if another clerk has signed in."""
    sessions = page.state.web_sessions
    secret = page.cookies.read(page.request, CLERK)
    clerk = await sessions.visitor(secret, HALL_CHANNEL.client) if secret else None
    if clerk is None or clerk.actor.subject != page.signed_in.actor.act:
        raise SignInNeeded(page_of(page.request))
    return clerk


async def act(page: Page, clerk: Visitor, number: str, action: str, **details: Any) -> CaseView:
    """Take an action in the clerk's own name, and return the case."""
    return await page.rpc.by(clerk.actor).call(cases.act_on_case, number, action, None, None, details)
