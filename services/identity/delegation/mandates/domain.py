"""The rules for permissions to act for another person (mandates): for what they can be given, and how long they last.
This module needs no clock and no database."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta, timezone
from typing import Final

from chassis.domain.responses.guardianships import Proof
from chassis.domain.working_days import birthday
from onehall.contracts import typed
from onehall.contracts.actors import MANDATE, Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, SignInTooOld
from onehall.contracts.filters import is_part

TOKEN_TYPE: Final = "urn:onehall:params:oauth:token-type:mandate"  # noqa: S105 (the name of a kind)

AUTHORISATION: Final = "authorisation"
GUARDIANSHIP: Final = "guardianship"

LIVE: Final = "live"
WAITING: Final = "waiting"
ENDED: Final = "ended"

MAX_LIFETIME: Final = timedelta(days=366)
"""How long a permission to act for another person can last at most. The guardianship of an adult lasts no longer
either, and must then be confirmed again."""

OFFER_LIFETIME: Final = timedelta(days=14)
"""How long a person can accept the permission to act for somebody, after it was offered."""

MAJORITY: Final = 18
"""The age in years at which a child becomes an adult by law (Civil Code of the People's Republic of China, article
17)."""

MAX_OPEN: Final = 20
MAX_PER_DAY: Final = 10
"""How many permissions to act one person can have given at the same time (`MAX_OPEN`), and how many they can give in a
day. Without these limits, somebody could offer permissions only to find out who has an account."""

MAX_NAME_LENGTH: Final = 300

_LOCAL: Final = timezone(timedelta(hours=8), "Asia/Shanghai")
_NUMBER_DIGITS: Final = 18


@dataclass(frozen=True, slots=True)
class Mandate:
    """A permission to act for another person: `agent` may act for `principal`, for one service item or one case. A
    guardian may act in everything.

    `agent` is None if the principal named a person who has no account. `client` is the client with which the permission
    was given, or None if it was not recorded.

    Nothing is in force without `accepted_at`. The agent accepts an authorisation. A guardianship is accepted when it is
    recorded, or else by a second clerk (`countersigned_by`).
    """

    id: str
    kind: str
    principal: str
    agent: str | None
    named: str | None
    item: str | None
    number: str | None
    created_at: datetime
    ends_at: datetime
    accepted_at: datetime | None = None
    ended_at: datetime | None = None
    ended_by: str | None = None
    confirmed_by: str | None = None
    client: str | None = None
    proof: Proof | None = None
    countersigned_by: str | None = None
    rests_since: datetime | None = None
    """When a guardianship that was in force began to wait for a second clerk."""

    @property
    def details(self) -> dict[str, str] | None:
        """What the permission is limited to, in the form in which tokens contain it (authorization details, RFC 9396).
        It is None for a guardian, who may act in everything."""
        limits = {"item": self.item, "case": self.number}
        given = {name: value for name, value in limits.items() if value is not None}
        return {"type": MANDATE} | given if given else None

    def is_offered(self, now: datetime) -> bool:
        is_open = self.kind == AUTHORISATION and self.accepted_at is None and self.ended_at is None
        return is_open and now < min(self.ends_at, self.created_at + OFFER_LIFETIME)

    def is_live(self, now: datetime) -> bool:
        return self.accepted_at is not None and self.ended_at is None and now < self.ends_at

    def is_waiting(self, now: datetime) -> bool:
        """Return whether this is a guardianship that needs a second clerk."""
        return self.kind == GUARDIANSHIP and self.accepted_at is None and self.ended_at is None and now < self.ends_at

    def status(self, now: datetime) -> str:
        if self.is_live(now):
            return LIVE
        if self.is_waiting(now):
            return WAITING
        if self.is_offered(now):
            return "offered"
        return ENDED


def require_own(actor: Actor) -> str:
    """Return the account whose permissions to act the caller may read and change. Raise `NotPermitted` for machine
    clients and for people who act for somebody else, and `SignInTooOld` after a silent sign-in."""
    if not actor.subject or actor.subject == actor.client or actor.act is not None:
        raise NotPermitted("mandates")
    if actor.is_silent:
        raise SignInTooOld
    return actor.subject


def require_known_client(actor: Actor) -> str:
    """Return the caller's account, as `require_own` does. Also raise `NotPermitted` if the call comes from a client
    that has registered itself. Otherwise whoever runs it could let themselves act for its users."""
    if actor.is_of_stranger:
        raise NotPermitted("mandates")
    return require_own(actor)


def require_scope(item: object, number: object) -> tuple[str | None, str | None]:
    """Return the service item or the case number for which a permission to act is given. The other one is None. Raise
    `InvalidInput` unless exactly one of them is given."""
    if (item is None) == (number is None):
        raise InvalidInput([Fault(pointer="/item", rule="itemOrNumber", value=None)])
    if isinstance(item, str) and is_part(item):
        return item, None
    its_number = typed.case_number(number) if isinstance(number, str) else ""
    if its_number.isascii() and its_number.isdigit() and len(its_number) == _NUMBER_DIGITS:
        return None, its_number
    raise InvalidInput([Fault(pointer="/number" if item is None else "/item", rule="format", value=None)])


def end_of(until: object, now: datetime) -> datetime:
    """Return the moment at which the day `until` (such as 2026-11-24) ends, in the time zone of the region. Raise
    `InvalidInput` for a day in the past, or one that is too late."""
    day = typed.day(str(until))
    if day is None:
        raise InvalidInput([Fault(pointer="/until", rule="format", value="date")])
    last = date.fromisoformat(day)
    today = local_day(now)
    if last < today:
        raise InvalidInput([Fault(pointer="/until", rule="formatMinimum", value=today.isoformat())])
    if last > today + MAX_LIFETIME:
        raise InvalidInput([Fault(pointer="/until", rule="formatMaximum", value=(today + MAX_LIFETIME).isoformat())])
    return _begin(last + timedelta(days=1))


def majority(born: date) -> datetime:
    """Return the moment at which a person becomes an adult: the beginning of their 18th birthday."""
    return _begin(birthday(born, MAJORITY))


def is_adult(born: date, now: datetime) -> bool:
    # a typed day may be so late that its 18th birthday would overflow
    return born < local_day(now) and majority(born) <= now


def local_day(now: datetime) -> date:
    return now.astimezone(_LOCAL).date()


def _begin(day: date) -> datetime:
    return datetime.combine(day, time(), _LOCAL)
