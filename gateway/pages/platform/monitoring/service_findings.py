"""Asks the services what the checks of their tables find. `onehall doctor` makes the same checks on the databases."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Final

from chassis.diagnostics.finding_records import from_record
from chassis.diagnostics.findings import Finding, State, without_repeats
from chassis.domain.responses.diagnostics import FindingList
from chassis.domain.responses.records import RecordRegister
from gateway import city
from gateway.rpc.calls import Calls, InternalError
from gateway.rpc.methods import cases, identity, notify, rating
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)


TIMEOUT_SECONDS: Final = 5.0


@dataclass(frozen=True, slots=True)
class ServiceFindings:
    """`logins_added_at` is for `status_checks.find`, and None if `identity` has not said which logins exist."""

    findings: list[Finding]
    logins_added_at: Mapping[str, datetime] | None


async def read(operator: Calls) -> ServiceFindings:
    """Make one RPC to each service, as an operator. A service that does not respond gives a finding, not an error.

    `cases` is asked last, because some of its checks need facts of the others. So this may take twice the timeout.
    """
    of_identity, of_notify, of_rating = await asyncio.gather(
        _ask(operator.call(identity.list_findings)),
        _ask(operator.call(notify.list_findings)),
        _ask(operator.call(rating.list_findings)),
    )
    posts = of_identity["posts"] if of_identity else None
    can_verify_online = of_identity["can_verify_online"] if of_identity else None
    has_places_file = of_rating["has_places_file"] if of_rating else None
    of_cases = await _ask(operator.call(cases.list_findings, posts, can_verify_online, has_places_file))
    found = [
        *_unpack("identity", of_identity),
        *_unpack("cases", of_cases),
        *_unpack("notify", of_notify),
        *_unpack("rating", of_rating),
    ]
    logins = None
    if of_identity and of_identity["logins_added_at"] is not None:
        logins = {name: datetime.fromisoformat(time) for name, time in of_identity["logins_added_at"].items()}
    return ServiceFindings(without_repeats(found), logins)


async def read_registers(operator: Calls) -> list[RecordRegister]:
    """Return no registers if `cases` does not respond. `read` has a finding for that."""
    if not city.current().has_records:
        return []
    return await _ask(operator.call(cases.list_record_registers)) or []


async def _ask[Response](call: Awaitable[Response]) -> Response | None:
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            return await call
    except TimeoutError, ServiceUnavailable:
        return None
    except InternalError as error:
        log.warning("a service could not list its findings: %s", error)
        return None


def _unpack(service: str, response: FindingList | None) -> list[Finding]:
    unseen = Finding(State.UNSEEN, "service-unseen", {"service": service}, next="onehall doctor")
    if response is None:
        return [unseen]
    return [from_record(record) for record in response["findings"]]
