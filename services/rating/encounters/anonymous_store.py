"""Saves anonymous ratings in the form in which departments read them.

In this form, nothing connects a rating to a person or to the time when they were served. A row has neither a case
number nor a time. Its id is new and random, and many rows are written together in random order (`anonymization`).
"""

from __future__ import annotations

import hashlib
import secrets
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from datetime import date
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.observability import tracing
from chassis.util import readable_codes, request_context
from services.rating.encounters.rating_content import RatingContent
from services.rating.rating_record import Opinion
from services.rating.texts import tables
from services.rating.transaction import Transaction
from services.rating.venue_labels import LABEL_COLUMNS, label_venue


@dataclass(frozen=True, slots=True)
class AnonymousRating:
    """An anonymous rating as the department sees it. `said` is its content, and `place` its venue.

    The item and the hall are given only if enough people were served there to hide who has rated. A rating of a venue
    has no item.
    """

    id: str
    said: RatingContent
    department: str
    region: str
    month: date
    item: str | None = None
    hall: str | None = None
    place: str | None = None


COLUMNS: Final = (
    "id",
    "score",
    "encrypted_comment",
    "reasons",
    "about",
    "department",
    "region",
    "month",
    "item",
    "hall",
    "place",
)
_LISTED: Final = ", ".join(COLUMNS)
_ADD = text(
    f"""
    INSERT INTO anonymous_ratings ({_LISTED}, code_hash, is_detached, is_for_batch)
    VALUES (
        {", ".join(f":{name}" for name in COLUMNS)}, :code_hash, true,
        EXISTS (SELECT FROM places WHERE id = :place AND place_kind IS NOT NULL)
    )
    """  # noqa: S608 - the names are our own
)
_OF_CODE = text(f"SELECT {_LISTED} FROM anonymous_ratings WHERE code_hash = :code_hash")  # noqa: S608
_VENUE_NAMES = text(f"SELECT id, {LABEL_COLUMNS} FROM places WHERE id = ANY (CAST(:places AS text[]))")  # noqa: S608


def new_id() -> str:
    """Return a new random id for a rating. So the order of the ids does not show in which order people have rated."""
    return secrets.token_hex(16)


@contextmanager
def with_new_request_ids() -> Iterator[None]:
    """Give events and log entries that are written inside this `with` block new request ids.

    The ids of the present request must not be used, because the gateway's log has them next to the number of the case.
    No process records spans for these events.
    """
    correlation = request_context.correlation_id.set(secrets.token_hex(16))
    try:
        with tracing.unrecorded_span(None):
            yield
    finally:
        request_context.correlation_id.reset(correlation)


def add(tx: Transaction, rating: AnonymousRating, code_hash: str) -> None:
    """Save an anonymous rating. Its author later finds the department's answer with a code, of which only the hash is
    saved. The comment is encrypted anew, because its former ciphertext was stored beside the case."""
    tx.session.execute(_ADD, tx.texts.encode(tables.ANONYMOUS_RATINGS, values_of(rating)) | {"code_hash": code_hash})


def find(tx: Transaction, code_hash: str) -> AnonymousRating | None:
    row = tx.session.execute(_OF_CODE, {"code_hash": code_hash}).one_or_none()
    return None if row is None else read_rating(tx, row)


def list_venue_names(tx: Transaction, venues: Collection[str]) -> dict[str, dict[str, str]]:
    """Return the names of venues in each language, by their ids."""
    return {row.id: label_venue(tx.places, row) for row in tx.session.execute(_VENUE_NAMES, {"places": list(venues)})}


def opinion_of(rating: AnonymousRating, channel: str) -> Opinion:
    return Opinion(
        id=rating.id,
        score=rating.said.score,
        department=rating.department,
        region=rating.region,
        month=rating.month,
        channel=channel,
        is_anonymous=True,
        item=rating.item,
        hall=rating.hall,
        reasons=rating.said.reasons,
        comment=rating.said.comment,
        about=rating.said.about,
        place=rating.place,
    )


def hash_of(code: str) -> str:
    return hashlib.sha256(readable_codes.read(code).encode()).hexdigest()


def values_of(rating: AnonymousRating) -> dict[str, Any]:
    """Return a rating as values for the columns `COLUMNS` of a table."""
    content = asdict(rating.said) | {"reasons": list(rating.said.reasons)}
    return {name: getattr(rating, name) for name in AnonymousRating.__slots__ if name != "said"} | content


def read_rating(tx: Transaction, row: Row[Any]) -> AnonymousRating:
    return rating_of(row, tx.texts.read(tables.ANONYMOUS_RATINGS, row, "comment"))


def rating_of(row: Row[Any], comment: str | None) -> AnonymousRating:
    """Return the rating that is saved in a row with the columns `COLUMNS`."""
    content = RatingContent(row.score, comment, tuple(row.reasons), row.about)
    return AnonymousRating(row.id, content, row.department, row.region, row.month, row.item, row.hall, row.place)
