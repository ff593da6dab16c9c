"""The table of pictures. Their bytes are in the gateway's file store.

A picture belongs to the text that it came with. The column `matter` has the id of the message or of the rectification,
or the id of the rating (`Opinion.id`) if no rectification follows it. These three kinds of ids cannot be mistaken for
each other.

A row never has the sender. Once the picture is used, the row has no time either, because an anonymous rating may have
it.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session

UNUSED_FOR: Final = timedelta(days=1)
"""How long an uploaded picture may wait until a rating or message uses it. After that it is removed."""
_BATCH_SIZE: Final = 100

_ADD = text("INSERT INTO pictures (id, begun_at) VALUES (:id, :now)")
_COMPLETE = text(
    """
    UPDATE pictures SET part = :part, length = :length, sha256 = :sha256
    WHERE id = :id AND part IS NULL AND NOT is_unwanted RETURNING id
    """
)
_OF_OPINION: Final = (
    "matter IN (SELECT CAST(:opinion AS text) UNION ALL SELECT id FROM rectifications WHERE opinion = :opinion)"
)
_USE = text(
    f"""
    UPDATE pictures SET matter = :matter, entry = :entry, place = chosen.place, begun_at = NULL
    FROM unnest(CAST(:ids AS uuid[])) WITH ORDINALITY AS chosen (id, place)
    WHERE pictures.id = chosen.id AND part IS NOT NULL AND NOT is_unwanted AND (matter IS NULL OR {_OF_OPINION})
    RETURNING pictures.id
    """  # noqa: S608 - the names are our own
)
_PASS_ON = text(
    """
    UPDATE pictures SET matter = passed.after
    FROM unnest(CAST(:before AS text[]), CAST(:after AS text[])) AS passed (before, after)
    WHERE matter = passed.before
    """
)
_TAKE_BACK = text(
    f"UPDATE pictures SET is_unwanted = true WHERE {_OF_OPINION} AND NOT id = ANY (CAST(:kept AS uuid[]))"  # noqa: S608
)
_LIST = text(
    """
    SELECT matter, entry, CAST(id AS text) AS id FROM pictures
    WHERE matter = ANY (:matters) AND NOT is_unwanted ORDER BY matter, entry, place, id
    """
)
_LIST_OF_OPINIONS = text(
    """
    SELECT opinion, CAST(pictures.id AS text) AS id FROM pictures JOIN (
        SELECT id, opinion FROM rectifications WHERE opinion = ANY (:opinions)
        UNION ALL SELECT each, each FROM unnest(CAST(:opinions AS text[])) AS each
    ) AS kept (matter, opinion) USING (matter)
    WHERE NOT is_unwanted ORDER BY opinion, entry, place, pictures.id
    """
)
_GET = text(
    f"""
    SELECT CAST(id AS text) AS id, part, length, sha256 FROM pictures
    WHERE id = :id AND {_OF_OPINION} AND NOT is_unwanted
    """  # noqa: S608 - the names are our own
)
# marks the pictures, so that nobody can use one while its bytes are being removed
_TAKE_UNUSED = text(
    """
    UPDATE pictures SET is_unwanted = true WHERE id IN (
        SELECT id FROM pictures WHERE is_unwanted OR begun_at < :unused_since LIMIT :most FOR UPDATE SKIP LOCKED
    )
    RETURNING CAST(id AS text)
    """
)
_FORGET = text("DELETE FROM pictures WHERE id = ANY (CAST(:ids AS uuid[])) AND is_unwanted")


def add(session: Session, picture: str, now: datetime) -> None:
    session.execute(_ADD, {"id": picture, "now": now})


def complete(session: Session, picture: str, received: dict[str, Any]) -> bool:
    """Save where an uploaded picture is stored. Return False if no upload with this id was begun."""
    return session.execute(_COMPLETE, {"id": picture} | received).one_or_none() is not None


def use(session: Session, owner_id: str, entry: int, pictures: Sequence[str], opinion: str | None = None) -> int:
    """Add pictures to an entry of a message or rectification, or to a rating. Return how many could be added.

    Pictures that belong to the rating `opinion` already may be moved from there. Those that belong to anything else may
    not.
    """
    values = {"matter": owner_id, "entry": entry, "ids": list(pictures), "opinion": opinion}
    return len(session.execute(_USE, values).all())


def pass_on(session: Session, opinions: Mapping[str, str]) -> None:
    """Move pictures from ratings to the ratings that replace them. `opinions` has the old ids with the new ones."""
    if opinions:
        session.execute(_PASS_ON, {"before": list(opinions), "after": list(opinions.values())})


def take_back(session: Session, opinion: str, kept: Collection[str]) -> None:
    """Delete all pictures of a rating except those in `kept`."""
    session.execute(_TAKE_BACK, {"opinion": opinion, "kept": list(kept)})


def list_pictures(session: Session, ticket_ids: Collection[str]) -> dict[tuple[str, int], list[str]]:
    """Return the pictures of citizens' messages or of rectifications after bad ratings. They are returned by the id of
    the message or rectification, and the sequence of the entry to which they belong."""
    found: dict[tuple[str, int], list[str]] = {}
    for row in session.execute(_LIST, {"matters": list(ticket_ids)}):
        found.setdefault((row.matter, row.entry), []).append(row.id)
    return found


def list_of_opinions(session: Session, opinions: Collection[str]) -> dict[str, list[str]]:
    """Return the pictures of these ratings, by the rating. This includes pictures that belong to a rectification now.
    Ratings without pictures are left out."""
    found: dict[str, list[str]] = {}
    for row in session.execute(_LIST_OF_OPINIONS, {"opinions": list(opinions)}) if opinions else ():
        found.setdefault(row.opinion, []).append(row.id)
    return found


def get(session: Session, owner_id: str, picture: str) -> Any:
    """Return the row of a picture, or None. `owner_id` is the id of what the picture belongs to. For a picture of a
    rectification, the id of the rating also works."""
    return session.execute(_GET, {"opinion": owner_id, "id": picture}).one_or_none()


def take_unused(session: Session, now: datetime) -> list[str]:
    """Return the ids of pictures whose bytes have to be removed. The same ids are returned again until `forget` is
    called for them."""
    values = {"unused_since": now - UNUSED_FOR, "most": _BATCH_SIZE}
    return list(session.execute(_TAKE_UNUSED, values).scalars())


def forget(session: Session, pictures: Collection[str]) -> None:
    session.execute(_FORGET, {"ids": list(pictures)})
