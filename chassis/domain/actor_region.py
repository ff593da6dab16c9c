"""Adds a region to the actor (the caller of an RPC), for services whose work belongs to a region."""

from __future__ import annotations

import logging
from dataclasses import replace
from functools import cache
from typing import Any, Final

from chassis.domain.place_settings import PlaceSettings
from chassis.domain.places import InvalidPlacesFile, read
from chassis.runtime.service import ANONYMOUS, ActorProvider
from contracts.actors import WORK_SCOPE, Actor

log = logging.getLogger(__name__)
_COMPETENT: Final = ("officer", "supervisor")


class RegionalActorProvider(ActorProvider):
    """Gives a method the person who makes the call, with the region of the hall where they work. The caller names the
    hall, and the tenant's file of places gives its region."""

    def get_dependency(self, worker_ctx: Any) -> Actor:
        actor = super().get_dependency(worker_ctx)
        if actor.hall is None:
            return actor
        settings: PlaceSettings = worker_ctx.config["settings"]
        if settings.places_file is None and settings.is_production:
            _warn_shipped_places(worker_ctx.service_name)
        try:
            places = read(settings.places_file)
        except InvalidPlacesFile:
            # an exception here would end the process, and without a region the rights of hall staff cannot be decided
            log.exception("the file of places cannot be read; calls of staff at halls are handled as anonymous calls")
            return ANONYMOUS
        region = places.region_of(actor.hall)
        # at a hall without an entry a clerk can still take in applications, but an officer is competent for no region
        roles = actor.roles if region else tuple(role for role in actor.roles if role not in _COMPETENT)
        if roles != actor.roles:
            _warn_unknown_hall(actor.hall)
        return replace(actor, region=region, roles=roles, scopes=_scopes_at(actor, region))


def _scopes_at(actor: Actor, region: str | None) -> tuple[str, ...]:
    """Return the actor's scopes. An API client of an unknown hall may neither see nor change cases, because it would be
    competent everywhere without a region."""
    if region is not None or actor.subject != actor.client:
        return actor.scopes
    _warn_unknown_hall(actor.hall)
    return tuple(scope for scope in actor.scopes if scope not in ("cases", WORK_SCOPE))


@cache
def _warn_unknown_hall(hall: str | None) -> None:
    log.warning(
        "an officer or a program works at the hall %s, which is not in the file of places, so it cannot decide cases",
        hall,
    )


@cache
def _warn_shipped_places(service: str) -> None:
    log.warning("ONEHALL_PLACES_FILE is not set for %s, so it uses the halls and offices of the demo", service)
