"""Finds the name of the official or officer who works on a case through the API, so that colleagues see it in the
case's history."""

from __future__ import annotations

from contextlib import suppress
from typing import Annotated, Any, Final

from fastapi import Depends, Request

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.official_schemas import Official
from gateway.auth.tokens import InsufficientScope
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases, identity
from gateway.web.state import get_state
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.errors import ServiceError

NAME_TTL_SECONDS: Final = 12 * 3_600
"""After this time an officer's name is sent to `cases` again, because people change their names."""


def is_for_official(actor: Actor, official: Official | None) -> bool:
    """Return whether a department's own system makes the request, which acts in the names of its officials. Raise
    `InsufficientScope` if anybody else names an `official`."""
    if official is not None and not actor.is_case_system:
        raise InsufficientScope(WORK_SCOPE)
    return actor.is_case_system


def dump_official(official: Official | None) -> dict[str, Any] | None:
    return None if official is None else official.model_dump()


async def get_colleague(request: Request, services: Services, actor: CasesActor) -> Actor:
    """Return the actor. If it is an officer, first send their name to `cases`. `cases` usually learns the name from our
    pages, but an officer who works with another client never opens them."""
    if actor.has_role("officer") and not actor.is_for_another:
        reported = get_state(request).reported_names
        # colleagues then read only the role, which is no reason to refuse the act
        with suppress(ServiceError, InternalError):
            await reported.get(actor.subject, lambda: _report_name(services.by(actor)))
    return actor


async def _report_name(rpc: Any) -> None:
    known = await rpc.call(identity.get_known_facts)
    if known:
        await rpc.call(cases.save_own_name, known["name"])


Colleague = Annotated[Actor, Depends(get_colleague)]
"""The actor of an act on a case, whose name the colleagues may read."""
