"""Venues where people are served without a case: a clinic, a care home, an information desk. Tables and RPC methods
call them places.

Officers of a department manage the venues in their region, and print a poster for each. People who scan the poster rate
their visit of that day.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.department_filter import department_values, in_department
from chassis.domain.region_filter import township_or_area
from chassis.domain.responses.venues import KINDS, MAX_ADDRESS, MAX_CHANGED, MAX_NAME, OwnPlace, PlaceAddress, PlaceName
from chassis.formats.spreadsheets.cells import is_placeholder
from chassis.util import readable_codes
from chassis.util.pagination import decode, page, require_limit
from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.regions import is_competent, is_of_other_township
from services.rating import domain
from services.rating.encounters import anonymous_store, repeated_forms
from services.rating.encounters.anonymous_commands import save
from services.rating.encounters.coercion_flags import Origin
from services.rating.encounters.rating_content import require_content
from services.rating.encounters.score_reasons import VISIT
from services.rating.encounters.views import reasons_view
from services.rating.pictures.commands import require_pictures
from services.rating.township_filter import in_township
from services.rating.townships import find_township
from services.rating.transaction import Transaction
from services.rating.venue_labels import LANGUAGES, describe_location

MAX_CODE: Final = 64

_IS_OWN: Final = (
    f"{in_department(item='NULL')} AND {in_township('NULL')}"
    " AND coalesce(hall, '') <> ALL (CAST(:neighbours_halls AS text[]))"
)
_COLUMNS: Final = "id, department, region, hall, name, place_kind, is_published, township_name, address"
_ADD = text(
    "INSERT INTO places (id, department, region, hall, name, place_kind, township_name, address)"
    " VALUES (:id, :department, :region, :hall, CAST(:name AS jsonb), :kind, :township_name, :address)"
)
# the poster of a merged entry leads to the entry that has taken it in
_GET = text(
    f"SELECT {_COLUMNS} FROM places"  # noqa: S608
    " WHERE id = (SELECT coalesce(merged_into, id) FROM places WHERE id = :id) AND removed_at IS NULL"
)
_GET_OWN = text(f"SELECT {_COLUMNS} FROM places WHERE id = :id AND {_IS_OWN} AND removed_at IS NULL")  # noqa: S608
_PUBLISH = text(
    "UPDATE places SET is_published = (id = ANY (:published))"  # noqa: S608
    f" WHERE id = ANY (:ids) AND {_IS_OWN} AND removed_at IS NULL AND place_kind IS NOT NULL RETURNING id"
)
_REMOVE = text(
    "UPDATE places SET removed_at = :now"  # noqa: S608
    f" WHERE id = :id AND {_IS_OWN} AND removed_at IS NULL RETURNING id"
)
_CHANGE = text(
    "UPDATE places SET place_kind = :kind, is_published = :is_published"  # noqa: S608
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
    kind: str | None = None
    is_published: bool = False
    township_name: str = ""
    address: str = ""


def add_place(
    tx: Transaction,
    name: Mapping[str, Any],
    region: object,
    hall: object,
    kind: str | None = None,
    where: PlaceAddress | None = None,
) -> dict[str, Any]:
    """Add a venue that the officer knows to be new. `venue_import` first looks for similar ones."""
    require_officer(tx, "add_place")
    venue = require_new(tx, name, region, hall, kind, where or {})
    add(tx, [venue])
    return _view(venue)


def change_place(tx: Transaction, place: str, kind: str | None, is_published: bool) -> None:
    """Set a venue's kind, and whether the public sees its ratings. Only a venue with a kind can be published."""
    values = require_officer(tx, "change_place") | {"id": str(place), "kind": _require_kind(kind)}
    if is_published and kind is None:
        raise InvalidInput([Fault(pointer="/kind", rule="required", value=None)])
    values["is_published"] = is_published is True
    if not domain.is_name(place) or tx.session.execute(_CHANGE, values).one_or_none() is None:
        raise NotFound("place", str(place)[:MAX_CODE])


def publish_places(tx: Transaction, changes: dict[str, bool]) -> None:
    """Switch the publication of each of these venues on or off. Nothing changes unless all are the officer's, and have
    a kind."""
    values = require_officer(tx, "publish_places")
    if len(changes) > MAX_CHANGED:
        raise InvalidInput([Fault(pointer="/changes", rule="maxItems", value=MAX_CHANGED)])
    values["ids"] = [place for place in changes if domain.is_name(place)]
    values["published"] = [place for place in values["ids"] if changes[place] is True]
    changed = set(tx.session.execute(_PUBLISH, values).scalars())
    for place in changes:
        if place not in changed:
            raise NotFound("place", place[:MAX_CODE])


def _require_kind(kind: str | None) -> str | None:
    if kind is not None and kind not in KINDS:
        raise InvalidInput([Fault(pointer="/kind", rule="enum", value=list(KINDS))])
    return kind


def require_names(name: Mapping[str, Any]) -> dict[str, str]:
    names = {language: _require_text(name.get(language), f"/name/{language}", MAX_NAME) for language in LANGUAGES}
    if is_placeholder(names["zh-Hans"]):
        raise InvalidInput([Fault(pointer="/name/zh-Hans", rule="required", value=None)])
    return names


def with_address(venue: Venue, where: PlaceAddress) -> Venue:
    township_name = _read_optional(where.get("township_name"), "/township_name", MAX_NAME)
    address = _read_optional(where.get("address"), "/address", MAX_ADDRESS)
    return replace(venue, township_name=township_name, address=address)


def _read_optional(given: str | None, pointer: str, max_length: int) -> str:
    if given is None or not typed.text(given):
        return ""
    written = _require_text(given, pointer, max_length)
    return "" if is_placeholder(written) else written


def require_new(
    tx: Transaction, name: Mapping[str, Any], region: object, hall: object, kind: str | None, address: PlaceAddress
) -> Venue:
    names = require_names(name)
    where = _require_text(region, "/region", MAX_CODE)
    department = str(tx.actor.department)
    if not is_competent(tx.actor, department, where, township=find_township(where, None)):
        raise InvalidInput([Fault(pointer="/region", rule="ownRegion", value=None)])
    in_hall = _require_text(hall, "/hall", MAX_CODE) if hall else None
    venue = Venue(readable_codes.new(), department, where, in_hall, names, _require_kind(kind))
    if is_of_other_township(tx.actor, tx.places.township_of(venue.hall)):
        raise InvalidInput([Fault(pointer="/hall", rule="ownRegion", value=None)])
    return with_address(venue, address)


def add(tx: Transaction, venues: Sequence[Venue]) -> None:
    if venues:
        tx.session.execute(_ADD, [_view(venue) | {"name": json.dumps(venue.name)} for venue in venues])


def remove_place(tx: Transaction, place: str) -> None:
    """Remove a venue from the list, so that nobody can rate it any more. Its ratings are kept."""
    values = require_officer(tx, "remove_place") | {"id": str(place), "now": tx.now}
    if not domain.is_name(place) or tx.session.execute(_REMOVE, values).one_or_none() is None:
        raise NotFound("place", str(place)[:MAX_CODE])


def list_places(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    size, after = require_limit(limit), decode(cursor, domain.is_name) or ""
    return page(
        list_own(tx, size + 1, after), size, key=lambda place: place.id, view=lambda place: dict(own_view(tx, place))
    )


def list_all_places(tx: Transaction) -> list[OwnPlace]:
    """List all of the officer's venues, for pages that sort them by the names in their reader's language."""
    return [own_view(tx, venue) for venue in list_own(tx)]


def list_own(tx: Transaction, limit: int | None = None, after: str = "") -> list[Venue]:
    values = require_officer(tx, "list_places") | {"after": after, "limit": limit}
    return [read_row(row) for row in tx.session.execute(_PAGE, values)]


def get_own_place(tx: Transaction, place: str) -> OwnPlace:
    """Return a venue to the officers who may change it."""
    return own_view(tx, require_own(tx, place))


def require_own(tx: Transaction, place: str) -> Venue:
    values = require_officer(tx, "get_own_place") | {"id": place}
    row = tx.session.execute(_GET_OWN, values).one_or_none() if domain.is_name(place) else None
    if row is None:
        raise NotFound("place", str(place)[:MAX_CODE])
    return read_row(row)


def own_view(tx: Transaction, venue: Venue) -> OwnPlace:
    return OwnPlace(
        id=venue.id,
        name=dict(venue.name),
        region=venue.region,
        township_name=venue.township_name,
        address=venue.address,
        location=describe_location(tx.places, venue),
        kind=venue.kind,
        is_published=venue.is_published,
    )


def get_place_name(tx: Transaction, place: str) -> PlaceName:
    """Return a venue's name to everybody. A removed venue has one too, because its rectifications go on."""
    names = anonymous_store.list_venue_names(tx, [place]) if domain.is_name(place) else {}
    if not names:
        raise NotFound("place", str(place)[:MAX_CODE])
    return PlaceName(id=place, name=names[place])


def get_place(tx: Transaction, place: str) -> dict[str, Any]:
    """Return a venue where people are served without a case, with the reasons that they can tick. Everybody may read
    it."""
    venue = _require_venue(tx, place)
    return _view(venue) | {"location": describe_location(tx.places, venue), "reasons": reasons_view(VISIT)}


def rate_visit(tx: Transaction, place: str, given: Mapping[str, Any], origin: Origin) -> dict[str, Any]:
    """Save the rating of today's visit to a venue. It is always anonymous, because visitors are not signed in."""
    visited = _require_venue(tx, place)
    if not origin.browser:
        raise InvalidInput([Fault(pointer="/browser", rule="required", value=None)])
    content = require_content(given, VISIT, is_anonymous=True)
    pictures = require_pictures(given.get("pictures"))
    code = repeated_forms.make_code(tx, visited.id, origin.form, content)
    if first := repeated_forms.find_first(tx, visited.id, code):
        return first
    rating = anonymous_store.AnonymousRating(
        id=anonymous_store.new_id(),
        said=content,
        department=visited.department,
        region=visited.region,
        month=tx.today.replace(day=1),
        hall=visited.hall,
        place=visited.id,
    )
    return save(tx, rating, code, origin, pictures)


def _require_venue(tx: Transaction, venue_id: object) -> Venue:
    row = tx.session.execute(_GET, {"id": venue_id}).one_or_none() if domain.is_name(venue_id) else None
    if row is None:
        raise NotFound("place", str(venue_id)[:MAX_CODE])
    venue = read_row(row)
    return replace(venue, department=tx.places.successors.current(venue.department, venue.region))


def require_officer(tx: Transaction, action: str) -> dict[str, Any]:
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


def read_row(row: Row[Any]) -> Venue:
    return Venue(
        row.id,
        row.department,
        row.region,
        row.hall,
        row.name,
        row.place_kind,
        row.is_published,
        row.township_name,
        row.address,
    )


def _view(venue: Venue) -> dict[str, Any]:
    return {field: getattr(venue, field) for field in Venue.__slots__}
