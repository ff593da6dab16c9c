"""Burst detection against ballot stuffing: unusually many ratings of a venue, which one bot may have sent. They count
only after an auditor has reviewed them.

A venue has no cases, so nobody knows who was there, and everybody who has the URL on its poster can rate it. A browser
gets a cookie with the form. So the rate limits count what visitors seldom do:

- `OF_DEVICE`: ratings from one browser. The residents of a home may share it, or one person may rate for all of them.
- `WITHOUT_COOKIE`: ratings from browsers that have not kept this cookie.
- `OF_IP_ADDRESS`: ratings from one IP address. A hall may have one IP address for all its visitors. So a queue of a
  hundred people who leave at the same time is no burst.

A rating within the limits counts like any other. One beyond them waits in its row in `waiting_ratings`, whose `burst`
has the name of the limit. Nothing else is known about who has sent it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.db.rate_limits import Rule
from chassis.util.timestamps import time_view
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from services.rating.domain import SCORES, is_name
from services.rating.encounters.domain import CHANGEABLE
from services.rating.pictures.store import take_back
from services.rating.texts import tables
from services.rating.transaction import Transaction

WITHOUT_COOKIE: Final = Rule("burst-without-cookie", 10, timedelta(hours=2))
OF_IP_ADDRESS: Final = Rule("burst-of-address", 100, timedelta(minutes=10))
OF_DEVICE: Final = Rule("burst-of-device", 3, timedelta(hours=8))
KINDS: Final = (WITHOUT_COOKIE.name, OF_IP_ADDRESS.name, OF_DEVICE.name)

WAITING, REFUSED = "waiting", "refused"
"""The states that the author sees for a rating that does not count yet, or never will."""

RETENTION: Final = timedelta(days=30)
"""How long ratings that an auditor has refused are kept. Until then their authors can see the refusal with their
codes."""
_MAX_LISTED: Final = 100

_HOLD = text("UPDATE waiting_ratings SET burst = :kind WHERE id = :id")
_STATE = text("SELECT burst FROM waiting_ratings WHERE code_hash = :code_hash")
_LIST = text(
    f"""
    SELECT place, burst AS kind, places.name, places.department, places.region, count(*) AS ratings,
        min(until) AS first, max(until) AS last,
        {", ".join(f"count(*) FILTER (WHERE score = {score}) AS score_{score}" for score in SCORES)}
    FROM waiting_ratings JOIN places ON places.id = place
    WHERE burst = ANY (:kinds) GROUP BY place, burst, places.id ORDER BY first, place, burst LIMIT :most
    """  # noqa: S608 - the numbers are our own
)
_COMMENTS = text(
    """
    SELECT place, burst, id, encrypted_comment FROM waiting_ratings
    WHERE place = ANY (:places) AND burst = ANY (:kinds) AND encrypted_comment IS NOT NULL
    """
)
_COUNT = text("SELECT count(DISTINCT (place, burst)) FROM waiting_ratings WHERE burst = ANY (:kinds)")
_LIST_CHECKS = text(
    """
    SELECT checked_at, kind, ratings, is_counted, places.name FROM burst_checks JOIN places ON places.id = place
    ORDER BY checked_at DESC, burst_checks.id DESC LIMIT 20
    """
)
_CHECK = text(
    """
    UPDATE waiting_ratings SET burst = :after WHERE id IN (
        SELECT id FROM waiting_ratings WHERE place = :place AND burst = :kind
        ORDER BY until, id LIMIT :ratings FOR UPDATE
    )
    """
)
_SAVE_CHECK = text(
    """
    INSERT INTO burst_checks (checked_at, auditor, place, kind, ratings, is_counted)
    VALUES (:now, :auditor, :place, :kind, :ratings, :is_counted)
    """
)
_FORGET = text("DELETE FROM waiting_ratings WHERE burst = :refused AND until <= :before RETURNING id")


def kind_in(signs: Iterable[str]) -> str | None:
    """Return the kind of burst to which a rating belongs, by the names of the rate limits that it has reached. Return
    None if it counts at once."""
    return next((sign for sign in signs if sign in KINDS), None)


def hold(session: Session, rating: str, kind: str) -> None:
    """Let a rating wait until an auditor has reviewed its burst."""
    session.execute(_HOLD, {"id": rating, "kind": kind})


def state_of(session: Session, code_hash: str) -> str | None:
    """Return `WAITING` or `REFUSED` for a rating of a burst, and None for one that counts."""
    burst = session.execute(_STATE, {"code_hash": code_hash}).scalar_one_or_none()
    return WAITING if burst in KINDS else burst


def list_bursts(tx: Transaction) -> dict[str, Any]:
    """List the bursts that wait for an auditor, the oldest first, and what was decided last."""
    found = tx.session.execute(_LIST, {"kinds": list(KINDS), "most": _MAX_LISTED}).all()
    comments = _load_comments(tx, [row.place for row in found])
    return {
        "items": [_view(row, comments[row.place, row.kind], tx.settings.figures_smallest_count) for row in found],
        "checked": [
            dict(row._mapping) | {"checked_at": time_view(row.checked_at)} for row in tx.session.execute(_LIST_CHECKS)
        ],
    }


def _load_comments(tx: Transaction, venues: list[str]) -> defaultdict[tuple[str, str], list[str | None]]:
    """Return the comments by venue and kind of burst, with None for unreadable ones. SQL cannot compare ciphertexts."""
    comments: defaultdict[tuple[str, str], list[str | None]] = defaultdict(list)
    if venues:
        for row in tx.session.execute(_COMMENTS, {"places": venues, "kinds": list(KINDS)}):
            comments[row.place, row.burst].append(
                tx.texts.read(tables.PENDING_RATINGS, row, "comment", if_unreadable=None)
            )
    return comments


def count_bursts(tx: Transaction) -> int:
    require_auditor(tx, "count_bursts")
    count: int = tx.session.execute(_COUNT, {"kinds": list(KINDS)}).scalar_one()
    return count


def check_burst(tx: Transaction, place: str, kind: str, ratings: int, is_counted: bool) -> None:
    """Save what an auditor has decided about a burst: whether its ratings count. They do so from the next night on.

    `place` (a released RPC parameter) is where the burst was found. `ratings` is how many the auditor has seen. Those
    that have arrived since wait for another review.
    """
    require_auditor(tx, "check_burst")
    if type(ratings) is not int or ratings < 1:
        raise InvalidInput([Fault(pointer="/ratings", rule="type", value="integer")])
    if type(is_counted) is not bool:
        raise InvalidInput([Fault(pointer="/is_counted", rule="type", value="boolean")])
    if not is_name(place) or kind not in KINDS:
        raise NotFound("burst")
    which = {"place": place, "kind": kind, "ratings": min(ratings, 2**31)}
    changed: Any = tx.session.execute(_CHECK, which | {"after": None if is_counted else REFUSED})
    if changed.rowcount == 0:
        raise NotFound("burst")
    noted = {"now": tx.now, "auditor": tx.actor.subject, "is_counted": is_counted, "ratings": changed.rowcount}
    tx.session.execute(_SAVE_CHECK, which | noted)


def forget_refused(tx: Transaction) -> None:
    """Delete ratings that an auditor has refused long ago, with their pictures."""
    before = tx.now - CHANGEABLE - RETENTION
    for rating in tx.session.execute(_FORGET, {"refused": REFUSED, "before": before}).scalars().all():
        take_back(tx.session, rating, ())


def _view(row: Row[Any], comments: Sequence[str | None], smallest: int) -> dict[str, Any]:
    """Return a burst as the auditor sees it. Its times are rounded to hours, and the scores and comments of a small
    burst are left out, because somebody may know who was there."""
    named = ("place", "kind", "name", "department", "region", "ratings")
    times = [_hour(at - CHANGEABLE) for at in (row.first, row.last)]
    is_shown = row.ratings >= smallest
    are_comments_shown = is_shown and None not in comments
    return {name: getattr(row, name) for name in named} | {
        "from": time_view(times[0]),
        "until": time_view(times[1] + timedelta(hours=1)),
        "scores": {str(score): getattr(row, f"score_{score}") for score in SCORES} if is_shown else None,
        "comments": len(comments) if are_comments_shown else None,
        "different_comments": len(set(comments)) if are_comments_shown else None,
    }


def _hour(at: datetime) -> datetime:
    return at.replace(minute=0, second=0, microsecond=0)


def require_auditor(tx: Transaction, action: str) -> None:
    if not tx.actor.has_role("auditor") or tx.actor.act is not None:
        raise NotPermitted(action)
