"""Staff sync and deprovisioning: asks upstreams who still works at their offices. Whoever has left loses their roles
and sessions here.

An error, or an empty list, changes nothing. If many people would lose their roles at once, an operator has to confirm
it with `onehall upstream staff NAME --apply`.
"""

from __future__ import annotations

import asyncio
import logging
from dataclasses import replace

import httpx2

from chassis.observability import dependency_health
from services.identity.authentication.upstreams.base import NotSignedIn, UpstreamError
from services.identity.authentication.upstreams.http_client import open_client
from services.identity.core import metrics
from services.identity.notices import staff_sync_plan
from services.identity.notices.staff_refresh_token_check import Calls
from services.identity.people.staff.role_mapping_store import Office

log = logging.getLogger(__name__)

READ, HELD_BACK, FAILED = "read", "held-back", "failed"
_OUTCOMES = (READ, HELD_BACK, FAILED, *(error_class.word for error_class in UpstreamError.__subclasses__()))


async def sync_offices(calls: Calls, due: list[Office]) -> None:
    """Ask these offices who works there, and change their roles here accordingly."""
    async with open_client() as http:
        for office in due:
            for outcome in _OUTCOMES:
                # Prometheus does not see the first error if its counter begins with it
                metrics.office_reads.labels(office.upstream, outcome)
            try:
                outcome = await _sync_office(calls, office, http)
            except Exception:
                # the other offices are synced anyway, and this one again in a few minutes
                log.exception("nobody knows who has left %s", office.upstream)
                outcome = FAILED
            metrics.office_reads.labels(office.upstream, outcome).inc()


async def _sync_office(calls: Calls, office: Office, http: httpx2.AsyncClient) -> str:
    name, part = office.upstream, dependency_health.office(office.upstream)
    try:
        upstream = await asyncio.to_thread(staff_sync_plan.open_upstream, calls(), name, http)
        found = await staff_sync_plan.find(calls, name, upstream, office.rules, renews=True)
    except NotSignedIn as error:
        return _fail(name, error)
    losing = found.needs_operator
    # a pause is never held back
    failed = await asyncio.to_thread(
        staff_sync_plan.apply, calls, name, replace(found, changes=[]) if losing else found
    )
    if losing:
        log.error("%s people would lose their roles from %s, so no role was changed", losing, name)
        dependency_health.mark_down(part, f"{HELD_BACK} {losing}")
        return HELD_BACK
    if outage := found.checked.outage:
        return _fail(name, outage)
    if errors := found.checked.errors:
        log.warning("%s has not said whether %s people still work there", name, len(errors))
    if failed:
        dependency_health.mark_down(part, f"{FAILED} {failed}")
        return FAILED
    dependency_health.mark_up(part)
    return READ


def _fail(name: str, error: NotSignedIn) -> str:
    log.warning("nobody knows who has left %s: %s (%s)", name, error.word, error.reason)
    dependency_health.mark_down(dependency_health.office(name), f"{error.word} {error.reason}")
    return error.word
