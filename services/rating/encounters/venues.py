"""Venues where people are served without a case: a clinic, a care home, an information desk. Tables and RPC methods
call them places.

Officers of a department manage the venues in their region, and print a poster for each. People who scan the poster rate
their visit of that day.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db import cooldown_keys
from chassis.domain.department_filter import department_values, in_department
from chassis.domain.region_filter import township_or_area
from chassis.util import readable_codes
from chassis.util.pagination import decode, page, require_limit
from onehall.contracts import typed
from onehall.contracts.errors import CaseAlreadyRated, Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.regions import is_competent, is_of_other_township
from services.rating import domain
from services.rating.encounters import anonymous_store
from services.rating.encounters.anonymous_commands import save
from services.rating.encounters.coercion_flags import Origin
from services.rating.encounters.rating_content import require_content
from services.rating.encounters.score_reasons import VISIT
from services.rating.encounters.views import reasons_view
from services.rating.pictures.commands import require_pictures
from services.rating.township_filter import in_township
from services.rating.townships import find_township
from services.rating.transaction import Transaction

LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
MAX_NAME: Final = 100
MAX_CODE: Final = 64

_DAY: Final = timedelta(days=1)
_IS_OWN: Final = (
    f"{in_department(item='NULL')} AND {in_township('NULL')}"
    " AND coalesce(hall, '') <> ALL (CAST(:neighbours_halls AS text[]))"
)
_COLUMNS: Final = "id, department, region, hall, name"
_ADD = text(
    "INSERT INTO places (id, department, region, hall, name)"
    " VALUES (:id, :department, :region, :hall, CAST(:name AS jsonb))"
)
_GET = text(f"SELECT {_COLUMNS} FROM places WHERE id = :id AND removed_at IS NULL")  # noqa: S608
_REMOVE = text(
    "UPDATE places SET removed_at = :now"  # noqa: S608
    f" WHERE id = :id AND {_IS_OWN} AND removed_at IS NULL RETURNING id"
)
_PAGE = text(
    f"""
    SELECT {_COLUMNS} FROM places
    WHERE {_IS_OWN} AND id > :after AND removed_at IS NULL ORDER BY id LIMIT :limit
    """  # noqa: S608 - the names are our own
)


@dataclass(frozen=True, slots=True)
class Venue:
    id: str
    department: str
    region: str
    hall: str | None
    name: Mapping[str, str]


def add_place(tx: Transaction, name: Mapping[str, Any], region: object, hall: object) -> dict[str, Any]:
    _require_officer(tx, "add_place")
    names = {language: _require_text(name.get(language), f"/name/{language}", MAX_NAME) for language in LANGUAGES}
    where = _require_text(region, "/region", MAX_CODE)
    department = str(tx.actor.department)
    if not is_competent(tx.actor, department, where, township=find_township(where, None)):
        raise InvalidInput([Fault(pointer="/region", rule="ownRegion", value=None)])
    venue = Venue(
        readable_codes.new(), department, where, _require_text(hall, "/hall", MAX_CODE) if hall else None, names
    )
    if is_of_other_township(tx.actor, tx.places.township_of(venue.hall)):
        raise InvalidInput([Fault(pointer="/hall", rule="ownRegion", value=None)])
    values = {field: getattr(venue, field) for field in Venue.__slots__}
    tx.session.execute(_ADD, values | {"name": json.dumps(names)})
    return _view(venue)


def remove_place(tx: Transaction, place: str) -> None:
    """Remove a venue from the list, so that nobody can rate it any more. Its ratings are kept."""
    values = _require_officer(tx, "remove_place") | {"id": str(place), "now": tx.now}
    if not domain.is_name(place) or tx.session.execute(_REMOVE, values).one_or_none() is None:
        raise NotFound("place", str(place)[:MAX_CODE])


def list_places(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    size, after = require_limit(limit), decode(cursor, domain.is_name) or ""
    values = _require_officer(tx, "list_places") | {"after": after, "limit": size + 1}
    venues = [_venue(row) for row in tx.session.execute(_PAGE, values)]
    return page(venues, size, key=lambda place: place.id, view=_view)


def get_place(tx: Transaction, place: str) -> dict[str, Any]:
    """Return a venue where people are served without a case, with the reasons that they can tick. Everybody may read
    it."""
    return _view(_require_venue(tx, place)) | {"reasons": reasons_view(VISIT)}


def rate_visit(tx: Transaction, place: str, given: Mapping[str, Any], origin: Origin) -> dict[str, Any]:
    """Save the rating of today's visit to a venue, once for each browser. It is always anonymous, because visitors are
    not signed in."""
    visited = _require_venue(tx, place)
    if not origin.browser:
        raise InvalidInput([Fault(pointer="/browser", rule="required", value=None)])
    content = require_content(given, VISIT, is_anonymous=True)
    pictures = require_pictures(given.get("pictures"))
    key = cooldown_keys.key_of("visit", visited.id, origin.browser, tx.today.isoformat())
    if not cooldown_keys.claim(tx.session, [key], _DAY, tx.now):
        raise CaseAlreadyRated(visited.id)
    rating = anonymous_store.AnonymousRating(
        id=anonymous_store.new_id(),
        said=content,
        department=visited.department,
        region=visited.region,
        month=tx.today.replace(day=1),
        hall=visited.hall,
        place=visited.id,
    )
    return save(tx, rating, origin, pictures)


def _require_venue(tx: Transaction, venue_id: object) -> Venue:
    row = tx.session.execute(_GET, {"id": venue_id}).one_or_none() if domain.is_name(venue_id) else None
    if row is None:
        raise NotFound("place", str(venue_id)[:MAX_CODE])
    venue = _venue(row)
    return replace(venue, department=tx.places.successors.current(venue.department, venue.region))


def _require_officer(tx: Transaction, action: str) -> dict[str, Any]:
    """Return the department and the area whose venues the officer may manage. Raise `NotPermitted` for everybody but
    officers."""
    actor = tx.actor
    if actor.department is None or actor.act is not None or not actor.has_role("officer"):
        raise NotPermitted(action)
    # pages offer only counties as regions, so it is mostly the hall that says to which township a venue belongs
    halls = [hall.code for hall in tx.places.halls.values() if is_of_other_township(actor, hall.township)]
    return {**department_values(actor), "area": township_or_area(actor), "neighbours_halls": halls}


def _require_text(given: object, pointer: str, max_length: int) -> str:
    written = typed.text(given) if isinstance(given, str) and len(given) <= max_length else ""
    if not written or any(letter == "\0" or "\ud800" <= letter <= "\udfff" for letter in written):
        raise InvalidInput([Fault(pointer=pointer, rule="required" if not given else "maxLength", value=max_length)])
    return written


def _venue(row: Row[Any]) -> Venue:
    return Venue(row.id, row.department, row.region, row.hall, row.name)


def _view(venue: Venue) -> dict[str, Any]:
    return {field: getattr(venue, field) for field in Venue.__slots__}
