"""Adds a region to the actor (the caller of an RPC), for services whose work belongs to a region."""

from __future__ import annotations

import logging
from dataclasses import replace
from functools import cache
from typing import Final

from chassis.domain.places import Places
from onehall.contracts.actors import ARCHIVE_SCOPE, WORK_SCOPE, Actor

log = logging.getLogger(__name__)
_COMPETENT: Final = ("officer", "supervisor")


def with_region(actor: Actor, places: Places) -> Actor:
    """Return an actor who works at a hall with the region of this hall."""
    region = places.region_of(actor.hall)
    # at a hall without an entry a clerk can still take in applications, but an officer is competent for no region
    roles = actor.roles if region else tuple(role for role in actor.roles if role not in _COMPETENT)
    if roles != actor.roles:
        _warn_unknown_hall(actor.hall)
    township = places.township_of(actor.hall)
    return replace(actor, region=region, township=township, roles=roles, scopes=_scopes_at(actor, region))


def _scopes_at(actor: Actor, region: str | None) -> tuple[str, ...]:
    """Return the actor's scopes. An API client of an unknown hall may neither see nor change cases, because it would be
    competent everywhere without a region."""
    if region is not None or actor.subject != actor.client:
        return actor.scopes
    _warn_unknown_hall(actor.hall)
    return tuple(scope for scope in actor.scopes if scope not in ("cases", WORK_SCOPE, ARCHIVE_SCOPE))


@cache
def _warn_unknown_hall(hall: str | None) -> None:
    log.warning(
        "an officer or a program works at the hall %s, which is not in the directory, so it cannot decide cases",
        hall,
    )
