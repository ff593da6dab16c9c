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
from chassis.domain.responses.venues import (
    KINDS,
    MAX_IMPORTED,
    MAX_LISTED,
    MAX_NAME,
    ImportedPlaces,
    NewPlace,
    OwnPlace,
    PlaceName,
)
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

LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
MAX_CODE: Final = 64

_IS_OWN: Final = (
    f"{in_department(item='NULL')} AND {in_township('NULL')}"
    " AND coalesce(hall, '') <> ALL (CAST(:neighbours_halls AS text[]))"
)
_COLUMNS: Final = "id, department, region, hall, name, place_kind, is_published"
_ADD = text(
    "INSERT INTO places (id, department, region, hall, name, place_kind)"
    " VALUES (:id, :department, :region, :hall, CAST(:name AS jsonb), :kind)"
)
_GET = text(f"SELECT {_COLUMNS} FROM places WHERE id = :id AND removed_at IS NULL")  # noqa: S608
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
_LOCK_IMPORT = text("SELECT pg_advisory_xact_lock(hashtextextended('import of places ' || :department, 0))")
_NAMED = text(
    "SELECT name ->> 'zh-Hans', region FROM places"  # noqa: S608
    f" WHERE {_IS_OWN} AND removed_at IS NULL AND name ->> 'zh-Hans' = ANY (:names)"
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


def add_place(
    tx: Transaction, name: Mapping[str, Any], region: object, hall: object, kind: str | None = None
) -> dict[str, Any]:
    _require_officer(tx, "add_place")
    venue = _require_new(tx, name, region, hall, kind)
    _add(tx, [venue])
    return _view(venue)


def import_places(tx: Transaction, rows: list[NewPlace]) -> ImportedPlaces:
    """Add all of these venues, or none if a row is wrong. A name that its region has already is not added again, so an
    import can be repeated."""
    own = _require_officer(tx, "import_places")
    if len(rows) > MAX_IMPORTED:
        raise InvalidInput([Fault(pointer="/rows", rule="maxItems", value=MAX_IMPORTED)])
    given: list[Venue] = []
    faults: list[Fault] = []
    for index, row in enumerate(rows):
        try:
            given.append(_require_new(tx, row["name"], row["region"], None, row["kind"]))
        except InvalidInput as error:
            fault = error.faults[0]
            faults.append(Fault(pointer=f"/rows/{index}{fault['pointer']}", rule=fault["rule"], value=fault["value"]))
    if faults:
        raise InvalidInput(faults)
    tx.session.execute(_LOCK_IMPORT, {"department": tx.actor.department})
    names = [venue.name["zh-Hans"] for venue in given]
    taken = {tuple(row) for row in tx.session.execute(_NAMED, own | {"names": names})}
    new, known = [], []
    for index, venue in enumerate(given):
        key = (venue.name["zh-Hans"], venue.region)
        if key in taken:
            known.append(index)
        else:
            taken.add(key)
            new.append(venue)
    _add(tx, new)
    return ImportedPlaces(added=len(new), known=known)


def change_place(tx: Transaction, place: str, kind: str | None, is_published: bool) -> None:
    """Set a venue's kind, and whether the public sees its ratings. Only a venue with a kind can be published."""
    values = _require_officer(tx, "change_place") | {"id": str(place), "kind": _require_kind(kind)}
    if is_published and kind is None:
        raise InvalidInput([Fault(pointer="/kind", rule="required", value=None)])
    values["is_published"] = is_published is True
    if not domain.is_name(place) or tx.session.execute(_CHANGE, values).one_or_none() is None:
        raise NotFound("place", str(place)[:MAX_CODE])


def publish_places(tx: Transaction, changes: dict[str, bool]) -> None:
    """Switch the publication of each of these venues on or off. Nothing changes unless all are the officer's, and have
    a kind."""
    values = _require_officer(tx, "publish_places")
    if len(changes) > MAX_LISTED:
        raise InvalidInput([Fault(pointer="/changes", rule="maxItems", value=MAX_LISTED)])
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


def _require_new(tx: Transaction, name: Mapping[str, Any], region: object, hall: object, kind: str | None) -> Venue:
    names = {language: _require_text(name.get(language), f"/name/{language}", MAX_NAME) for language in LANGUAGES}
    where = _require_text(region, "/region", MAX_CODE)
    department = str(tx.actor.department)
    if not is_competent(tx.actor, department, where, township=find_township(where, None)):
        raise InvalidInput([Fault(pointer="/region", rule="ownRegion", value=None)])
    in_hall = _require_text(hall, "/hall", MAX_CODE) if hall else None
    venue = Venue(readable_codes.new(), department, where, in_hall, names, _require_kind(kind))
    if is_of_other_township(tx.actor, tx.places.township_of(venue.hall)):
        raise InvalidInput([Fault(pointer="/hall", rule="ownRegion", value=None)])
    return venue


def _add(tx: Transaction, venues: Sequence[Venue]) -> None:
    if venues:
        tx.session.execute(_ADD, [_view(venue) | {"name": json.dumps(venue.name)} for venue in venues])


def remove_place(tx: Transaction, place: str) -> None:
    """Remove a venue from the list, so that nobody can rate it any more. Its ratings are kept."""
    values = _require_officer(tx, "remove_place") | {"id": str(place), "now": tx.now}
    if not domain.is_name(place) or tx.session.execute(_REMOVE, values).one_or_none() is None:
        raise NotFound("place", str(place)[:MAX_CODE])


def list_places(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    size, after = require_limit(limit), decode(cursor, domain.is_name) or ""
    return page(list_own(tx, size + 1, after), size, key=lambda place: place.id, view=_view)


def list_own(tx: Transaction, limit: int, after: str = "") -> list[Venue]:
    values = _require_officer(tx, "list_places") | {"after": after, "limit": limit}
    return [_venue(row) for row in tx.session.execute(_PAGE, values)]


def get_own_place(tx: Transaction, place: str) -> OwnPlace:
    """Return a venue to the officers who may change it."""
    values = _require_officer(tx, "get_own_place") | {"id": place}
    row = tx.session.execute(_GET_OWN, values).one_or_none() if domain.is_name(place) else None
    if row is None:
        raise NotFound("place", str(place)[:MAX_CODE])
    return OwnPlace(id=row.id, name=row.name, region=row.region, kind=row.place_kind, is_published=row.is_published)


def get_place_name(tx: Transaction, place: str) -> PlaceName:
    """Return a venue's name to everybody. A removed venue has one too, because its rectifications go on."""
    names = anonymous_store.list_venue_names(tx.session, [place]) if domain.is_name(place) else {}
    if not names:
        raise NotFound("place", str(place)[:MAX_CODE])
    return PlaceName(id=place, name=names[place])


def get_place(tx: Transaction, place: str) -> dict[str, Any]:
    """Return a venue where people are served without a case, with the reasons that they can tick. Everybody may read
    it."""
    return _view(_require_venue(tx, place)) | {"reasons": reasons_view(VISIT)}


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
    return Venue(row.id, row.department, row.region, row.hall, row.name, row.place_kind, row.is_published)


def _view(venue: Venue) -> dict[str, Any]:
    return {field: getattr(venue, field) for field in Venue.__slots__}
