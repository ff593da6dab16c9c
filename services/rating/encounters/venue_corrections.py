"""Corrects a venue's name and address, and merges two entries of one venue.

A merged entry stays in the table, so its poster and its batches stay too. Its ratings that are in no batch yet go to
the other entry. For months that this one has closed already, their `batch_month` puts them into its next batch.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.responses.venues import PlaceAddress
from onehall.contracts.errors import Fault, InvalidInput
from services.rating.encounters import venues
from services.rating.encounters.venue_import import lock_known_venues, require_distinct
from services.rating.statistics.venue_batches import lock_batches
from services.rating.transaction import Transaction

_CORRECT: Final = text(
    "UPDATE places SET name = CAST(:name AS jsonb), township_name = :township_name, address = :address WHERE id = :id"
)
_MOVE_UNBATCHED: Final = text(
    """
    UPDATE anonymous_ratings SET place = :kept, batch_month = greatest(
        coalesce(batch_month, month),
        (SELECT CAST(max(last_month) + interval '1 month' AS date) FROM place_batches WHERE venue = :kept)
    )
    WHERE place = :merged AND coalesce(batch_month, month) > (
        SELECT coalesce(max(last_month), '-infinity') FROM place_batches WHERE venue = :merged
    )
    """
)
_MOVE_WAITING: Final = text("UPDATE waiting_ratings SET place = :kept WHERE place = :merged")
_MERGE: Final = text(
    "UPDATE places SET merged_into = :kept, removed_at = :now WHERE id = :merged OR merged_into = :merged"
)
_COMPLETE: Final = text(
    "UPDATE places SET place_kind = :kind, is_published = :is_published, township_name = :township_name,"
    " address = :address WHERE id = :kept"
)


def correct_place(tx: Transaction, place: str, name: Mapping[str, Any], where: PlaceAddress) -> None:
    """Change a venue's name and address. Its poster's URL and its ratings stay."""
    venues.require_officer(tx, "correct_place")
    known = lock_known_venues(tx)
    venue = replace(venues.require_own(tx, place), name=venues.require_names(name))
    venue = venues.with_address(venue, where)
    require_distinct(known, venue)
    values = {"id": venue.id, "township_name": venue.township_name, "address": venue.address}
    tx.session.execute(_CORRECT, values | {"name": json.dumps(venue.name)})


def merge_places(tx: Transaction, place: str, into: str) -> None:
    """Make `place` a part of the venue `into`. That one keeps its name, and is public if either entry was."""
    venues.require_officer(tx, "merge_places")
    lock_batches(tx)
    merged, kept = venues.require_own(tx, place), venues.require_own(tx, into)
    if merged.id == kept.id:
        raise InvalidInput([Fault(pointer="/into", rule="samePlace", value=None)])
    both = {"merged": merged.id, "kept": kept.id, "now": tx.now}
    for statement in (_MOVE_WAITING, _MOVE_UNBATCHED, _MERGE):
        tx.session.execute(statement, both)
    completed = {
        "kind": kept.kind or merged.kind,
        "is_published": kept.is_published or merged.is_published,
        "township_name": kept.township_name or merged.township_name,
        "address": kept.address or merged.address,
    }
    tx.session.execute(_COMPLETE, both | completed)
