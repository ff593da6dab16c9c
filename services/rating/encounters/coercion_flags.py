"""Flags ratings that may have been given under pressure, so that an auditor reviews them. The ratings themselves do not
change."""

from __future__ import annotations

import hashlib
import hmac
from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass
from datetime import date, timedelta
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db import rate_limits
from chassis.db.database import Session
from chassis.db.rate_limits import Bucket, Rule
from chassis.util import request_context
from services.rating.encounters import burst_detection
from services.rating.encounters.anonymous_store import new_id
from services.rating.rating_record import Opinion
from services.rating.transaction import Transaction

RAISED, CLERKS_BROWSER = "raised", "clerks-browser"

OF_WINDOW: Final = Rule("burst-of-window", 10, timedelta(minutes=3))
"""The rate limit for ratings of one window in a short time. A window cannot serve more people. So if there are more
ratings, people who were not served have probably given some of them."""

OF_BROWSER: Final = Rule("burst-of-browser", 5, timedelta(minutes=30))


@dataclass(frozen=True, slots=True)
class Origin:
    """The device from which a rating was sent. `browser` is a random name from its cookie, or None for a device that
    many people share. `is_new` says that the browser has sent no cookie, although it gets one with the form. `form` is
    the random id of a venue's form (`repeated_forms`)."""

    browser: str | None = None
    is_clerks: bool = False
    is_new: bool = False
    form: str | None = None


class Pressure(NamedTuple):
    """A sign that a rating may have been given under pressure. If the sign is that its score was raised, `score_before`
    is the earlier score."""

    kind: str
    score_before: int | None = None


@dataclass(frozen=True, slots=True)
class Mark:
    """A rating that may have been given under pressure, as the auditor sees it.

    For an anonymous rating, `day` is the first day of the month, and there is no case. `place` is the venue.
    """

    id: str
    kind: str
    day: date
    department: str
    region: str
    item: str | None
    hall: str | None
    place: str | None
    number: str | None
    encounter: int | None
    score_before: int | None
    score: int


_COLUMNS: Final = tuple(Mark.__slots__)
_ADD = text(f"INSERT INTO rating_marks ({', '.join(_COLUMNS)}) VALUES ({', '.join(f':{name}' for name in _COLUMNS)})")  # noqa: S608
_PAGE = text(
    f"""
    SELECT {", ".join(_COLUMNS)} FROM rating_marks WHERE (day, id) < (:day, :after)
    ORDER BY day DESC, id DESC LIMIT :limit
    """  # noqa: S608 - the names are our own
)


def find_pressure(tx: Transaction, opinion: Opinion, origin: Origin) -> list[Pressure]:
    """Return the signs of pressure in a new rating: a clerk's browser has sent it, or one window or browser has sent
    many."""
    found = [Pressure(CLERKS_BROWSER)] if origin.is_clerks else []
    return found + [Pressure(rule.name) for rule in rate_limits.take(tx.session, _buckets(tx, opinion, origin), tx.now)]


def find_raised(score: int, score_before: int) -> list[Pressure]:
    """Return a sign of pressure if somebody has changed a rating to a higher score, because they may have been asked to
    do so."""
    return [Pressure(RAISED, score_before)] if score > score_before else []


def mark(tx: Transaction, opinion: Opinion, found: Iterable[Pressure]) -> None:
    """Save that a rating may have been given under pressure, so that the auditor sees it. There is one entry for each
    sign in `found`."""
    for each in found:
        shown = Mark(
            id=new_id(),
            kind=each.kind,
            day=opinion.month if opinion.is_anonymous else tx.today,
            department=opinion.rated.department or opinion.department,
            region=opinion.rated.region,
            item=opinion.item,
            hall=opinion.hall,
            place=opinion.place,
            number=opinion.number,
            encounter=opinion.encounter,
            score_before=each.score_before,
            score=opinion.score,
        )
        tx.session.execute(_ADD, asdict(shown))


def list_marks(session: Session, after: tuple[date, str], limit: int) -> list[Mark]:
    return [Mark(*row) for row in session.execute(_PAGE, {"day": after[0], "after": after[1], "limit": limit})]


def _buckets(tx: Transaction, opinion: Opinion, origin: Origin) -> Iterator[Bucket]:
    if opinion.window or opinion.place:
        where = (opinion.department, opinion.hall, opinion.place, opinion.window)
        yield Bucket(OF_WINDOW, _hash(repr(where)))
    if origin.browser:
        yield Bucket(OF_BROWSER, _hash(origin.browser))
    if opinion.place and origin.browser:
        yield Bucket(burst_detection.OF_DEVICE, _hash(f"{opinion.place} {origin.browser}"))
    if opinion.place and origin.is_new:
        yield Bucket(burst_detection.WITHOUT_COOKIE, _hash(opinion.place))
    if opinion.place and (ip := request_context.client_ip.get()):
        # with a secret, because all IP addresses could be tried to find the one behind a plain hash
        secret = tx.settings.rpc_secret.get_secret_value()
        from_there = f"{opinion.place} {rate_limits.client_network(ip)}"
        yield Bucket(burst_detection.OF_IP_ADDRESS, hmac.digest(secret.encode(), from_there.encode(), "sha256").hex())


def _hash(who: str) -> str:
    return hashlib.sha256(who.encode("utf-8", "surrogatepass")).hexdigest()
