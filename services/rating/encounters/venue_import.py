"""Adds venues without entering one twice. The officer is asked about each that resembles an existing entry."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.responses.venues import (
    ANOTHER_PLACE,
    MAX_IMPORTED,
    ImportedPlaces,
    NewPlace,
    PlaceAddress,
    ProposedPlace,
    SimilarPlaces,
)
from onehall.contracts.errors import Fault, InvalidInput
from services.rating.encounters import venues
from services.rating.encounters.venue_matching import KnownVenues
from services.rating.encounters.venues import Venue
from services.rating.transaction import Transaction

_LOCK: Final = text("SELECT pg_advisory_xact_lock(hashtextextended('import of places ' || :department, 0))")
_MERGED: Final = text("SELECT * FROM places WHERE merged_into = ANY (:ids) ORDER BY id")
_COMPLETE: Final = text(
    "UPDATE places SET township_name = coalesce(nullif(township_name, ''), :township_name),"
    " address = coalesce(nullif(address, ''), :address) WHERE id = :id"
)


def propose_place(
    tx: Transaction, name: Mapping[str, Any], region: object, hall: object, kind: str | None, where: PlaceAddress
) -> ProposedPlace:
    """Add a venue, unless others resemble it. The officer can then confirm it with `add_place`."""
    venues.require_officer(tx, "add_place")
    venue = venues.require_new(tx, name, region, hall, kind, where)
    known = lock_known_venues(tx)
    require_distinct(known, venue)
    if similar := known.list_similar(venue):
        return ProposedPlace(id=None, similar=[venues.own_view(tx, other) for other in similar])
    venues.add(tx, [venue])
    return ProposedPlace(id=venue.id, similar=[])


def require_distinct(known: KnownVenues, venue: Venue) -> None:
    same = known.find_same(venue)
    if same is not None and same.id != venue.id:
        raise InvalidInput([Fault(pointer="/address", rule="samePlace", value=None)])


def import_places(tx: Transaction, rows: list[NewPlace]) -> ImportedPlaces:
    """Add all of these venues, or none if a row is wrong or a question is open. A venue that exists is not added again,
    so an import can be repeated."""
    venues.require_officer(tx, "import_places")
    given = _require_rows(tx, rows)
    known, added = lock_known_venues(tx), KnownVenues(())
    new: list[Venue] = []
    completed: list[Venue] = []
    imported = ImportedPlaces(added=0, known=[], similar=[])
    is_answered = True
    for index, venue in enumerate(given):
        if known.find_same(venue) or added.find_same(venue):
            imported["known"].append(index)
            continue
        similar, answer = known.list_similar(venue), rows[index].get("same_as")
        if similar:
            places = [venues.own_view(tx, other) for other in similar]
            imported["similar"].append(SimilarPlaces(index=index, places=places))
        if not similar or answer == ANOTHER_PLACE:
            added.add(venue)
            new.append(venue)
        elif answer and answer in {other.id for other in similar}:
            imported["known"].append(index)
            completed.append(replace(venue, id=answer))
        else:
            is_answered = False
    if not is_answered:
        return imported
    venues.add(tx, new)
    _complete_addresses(tx, completed)
    return ImportedPlaces(added=len(new), known=imported["known"], similar=[])


def lock_known_venues(tx: Transaction) -> KnownVenues:
    """Return the officer's venues, also as their merged entries spelled them. Colleagues wait until the commit."""
    tx.session.execute(_LOCK, {"department": tx.actor.department})
    own = venues.list_own(tx)
    known = KnownVenues(own)
    for row in tx.session.execute(_MERGED, {"ids": [venue.id for venue in own]}):
        known.add(replace(venues.read_row(row), id=row.merged_into))
    return known


def _require_rows(tx: Transaction, rows: list[NewPlace]) -> list[Venue]:
    if len(rows) > MAX_IMPORTED:
        raise InvalidInput([Fault(pointer="/rows", rule="maxItems", value=MAX_IMPORTED)])
    given: list[Venue] = []
    faults: list[Fault] = []
    for index, row in enumerate(rows):
        try:
            given.append(venues.require_new(tx, row["name"], row["region"], None, row["kind"], row))
        except InvalidInput as error:
            fault = error.faults[0]
            faults.append(Fault(pointer=f"/rows/{index}{fault['pointer']}", rule=fault["rule"], value=fault["value"]))
    if faults:
        raise InvalidInput(faults)
    return given


def _complete_addresses(tx: Transaction, completed: list[Venue]) -> None:
    for_rows = [{"id": venue.id, "township_name": venue.township_name, "address": venue.address} for venue in completed]
    if for_rows:
        tx.session.execute(_COMPLETE, for_rows)
