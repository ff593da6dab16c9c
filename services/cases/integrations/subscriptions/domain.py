"""The rules of subscriptions: who may receive which events, and what a request may contain.

This module uses no clock and no database.

An agreement is checked when a subscription is made and when the agreement ends, not for each event, because the broker
routes by key only. A partner gets no ratings: nobody rates freely if their bank can read the rating.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Final

from onehall.contracts import topology
from onehall.contracts.actors import Actor
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.filters import ANY, TYPES, EventFilter
from services.cases.integrations.subscriptions.filters import Offer, field_error, require_filter
from services.cases.rules.workflow.roles import is_api_client
from services.cases.rules.workflow.states import OFFICER

AMQP: Final = "amqp"
WEBHOOK: Final = "webhook"

NOW: Final = "now"
BEGINNING: Final = "beginning"

STARTING: Final = "starting"
ACTIVE: Final = "active"
ENDED: Final = "ended"

BY_OWNER: Final = "owner"
BY_AGREEMENT: Final = "agreement"
BY_OPERATOR: Final = "operator"

MAX_SUBSCRIPTIONS: Final = 100
"""The limit for active subscriptions of one owner."""

MAX_NEW_SUBSCRIPTIONS: Final = 200
"""The rate limit for new subscriptions of one owner in 24 hours.

Each new subscription may be sent the whole history, so ending and creating subscriptions again needs a limit too.
"""

MAX_CHANGED_PATTERNS: Final = 50
"""The number of a queue's patterns that one change of its filter may add and remove.

While the relay does this, the events of all subscribers wait.
"""

MAX_WAITING: Final = 100_000
"""The largest number of waiting events with which a range of the history is replayed to a subscription.

If more events wait, probably nobody reads them, and the broker would have to keep everything.
"""

REPLAY_PAUSE: Final = timedelta(minutes=1)
"""The pause between two replays to one subscription.

The relay counts waiting events every few seconds, so the number is up to date after this pause.
"""

RETENTION: Final = timedelta(days=90)
"""How long a subscription is kept after its queue was removed, so that people can see why it ended."""

MAX_REFERENCE: Final = 200

_CASE_TYPES: Final = tuple(each for each in TYPES if each.startswith("case."))

# names and owners are parts of queue names, and a token allows `dept.<owner>.*`, so they must not contain a dot
_NAME = re.compile("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?")
_OWNER = re.compile("[a-z0-9]([a-z0-9-]{0,62}[a-z0-9])?")
# RFC 3339, section 5.6
_TIME = re.compile(r"\d{4}-\d\d-\d\d[Tt ]\d\d:\d\d:\d\d(\.\d{1,9})?([Zz]|[+-]\d\d:\d\d)", re.ASCII)


@dataclass(frozen=True, slots=True)
class Owner:
    """The owner of a subscription: a department or an organisation. Only a department has its own events."""

    name: str
    is_department: bool


@dataclass(frozen=True, slots=True)
class Request:
    """A checked request for a subscription. `start` is `now`, `beginning` or a time in UTC (RFC 3339)."""

    owner: Owner
    name: str
    filter: EventFilter
    delivery: str
    url: str | None
    start: str
    created_by: str


def patterns_of(event_filter: EventFilter, agreement: str | None, owner: str) -> tuple[str, ...]:
    """Return the binding patterns of a subscription's queue. With an agreement, they match only the events of other
    departments that it allows. Events of the owner's own department, such as requests for its evidence, are limited
    only by the filter."""
    if agreement is None:
        return event_filter.patterns
    is_with_own = event_filter.departments == (ANY,) or owner in event_filter.departments
    own = replace(event_filter, departments=(owner,)).patterns if is_with_own else ()
    return tuple(dict.fromkeys((*event_filter.patterns_by_agreement, *own)))


def without_ratings(patterns: Iterable[str], partner: str) -> tuple[str, ...]:
    """Return a partner's patterns without the events about ratings.

    A pattern at the broker cannot exclude anything, so `*` is replaced by all other types. This is not needed for keys
    with the partner's own name, because events about ratings do not have them.
    """
    narrowed: list[str] = []
    for pattern in patterns:
        first, second, department, rest = pattern.split(".", 3)
        event_type = f"{first}.{second}"
        types = _CASE_TYPES if event_type == f"case.{ANY}" and department != partner else (event_type,)
        narrowed += [f"{each}.{department}.{rest}" for each in types if not tells_opinion(each)]
    return tuple(dict.fromkeys(narrowed))


@dataclass(frozen=True, slots=True)
class Subscription:
    """A subscription to events of cases.

    `dead` is the number of dead letters that the relay last counted, and `dead_since` is the time when it first found
    any.
    """

    id: str
    owner: str
    name: str
    filter: EventFilter
    delivery: str
    start: str
    agreement: str | None
    created_at: datetime
    ends_at: datetime | None
    ended_at: datetime | None
    end_reason: str | None
    dead: int
    dead_since: datetime | None

    @property
    def queue(self) -> topology.Queue:
        return topology.subscription_queue(self.owner, self.name, patterns_of(self.filter, self.agreement, self.owner))

    def with_filter(self, event_filter: EventFilter, agreement: Agreement | None) -> Subscription:
        """Return the subscription with another filter. Raise `InvalidInput` if too many bindings of its queue would
        change."""
        under = (agreement.id, agreement.ends_at) if agreement else (None, None)
        changed = replace(self, filter=event_filter, agreement=under[0], ends_at=under[1])
        if len({*self.queue.patterns} ^ {*changed.queue.patterns}) > MAX_CHANGED_PATTERNS:
            raise InvalidInput([field_error("/filter", "maxChanged", MAX_CHANGED_PATTERNS)])
        return changed

    def is_as_requested(self, request: Request) -> bool:
        """Return whether this subscription is active and has exactly what the request asks for."""
        requested = (request.filter, request.delivery, request.start)
        return self.ended_at is None and (self.filter, self.delivery, self.start) == requested


@dataclass(frozen=True, slots=True)
class Agreement:
    """The events that `grantee` may receive in addition to its own, and the end of this permission.

    `reference` is the reference on the signed document.
    """

    id: str
    grantee: str
    reference: str
    filter: EventFilter
    ends_at: datetime
    ended_at: datetime | None


class ReferenceTaken(Exception):
    """The grantee has an agreement with this reference already. The arguments are the grantee and the reference."""


def owner_of(actor: Actor, offers: Iterable[Offer]) -> Owner:
    """Return the owner for whom the actor subscribes.

    API clients subscribe for their department or organisation, officers for their department. Officers at a region's
    hall may not subscribe, because a subscription has the cases of all regions.
    """
    names = (name for offer in offers for name in offer.departments)
    owner = _owner_of_client(actor) if is_api_client(actor) else _owner_of_officer(actor)
    # an organisation with a department's name would get the department's queues
    if owner is None or not is_owner(owner.name) or (not owner.is_department and owner.name in names):
        raise NotPermitted("subscribe")
    return owner


def _owner_of_client(actor: Actor) -> Owner | None:
    if not actor.has_scope("events") or bool(actor.department) == bool(actor.organisation):
        return None
    return Owner(actor.department or actor.organisation or "", is_department=bool(actor.department))


def _owner_of_officer(actor: Actor) -> Owner | None:
    may = actor.has_role(OFFICER) and (actor.has_scope("events") or actor.has_scope("cases"))
    return Owner(actor.department, is_department=True) if may and actor.department and not actor.region else None


def is_owner(name: str) -> bool:
    return _OWNER.fullmatch(name) is not None


def is_name(name: str) -> bool:
    return _NAME.fullmatch(name) is not None


def require_name(name: str) -> str:
    if not is_name(name):
        raise InvalidInput([field_error("/name", "subscriptionName", None)])
    return name


def require_delivery(delivery: str, url: str | None) -> None:
    if delivery not in (AMQP, WEBHOOK):
        raise InvalidInput([field_error("/delivery", "oneOf", [AMQP, WEBHOOK])])
    if delivery == WEBHOOK and url is None:
        raise InvalidInput([field_error("/url", "required", True)])
    if delivery == AMQP and url is not None:
        raise InvalidInput([field_error("/url", "webhookOnly", None)])


def require_time(text: str, pointer: str, now: datetime) -> datetime:
    """Return a past time in UTC from RFC 3339 text."""
    try:
        time = datetime.fromisoformat(text.upper()).astimezone(UTC) if _TIME.fullmatch(text) else None
    except ValueError, OverflowError:
        time = None
    if time is None:
        raise InvalidInput([field_error(pointer, "time", None)])
    if time > now:
        raise InvalidInput([field_error(pointer, "past", None)])
    return time


def require_start(start: str, now: datetime) -> str:
    return start if start in (NOW, BEGINNING) else require_time(start, "/start", now).isoformat()


def parse_start(start: str, created_at: datetime) -> datetime | None:
    if start == BEGINNING:
        return None
    return created_at if start == NOW else datetime.fromisoformat(start)


def require_range(start: str, end: str | None, now: datetime) -> tuple[datetime | None, datetime | None]:
    """Return the first and the last time of the requested range.

    None stands for the beginning of the history, or for the present.
    """
    first = None if start == BEGINNING else require_time(start, "/from", now)
    last = None if end is None else require_time(end, "/until", now)
    if first is not None and last is not None and last <= first:
        raise InvalidInput([field_error("/until", "afterFrom", None)])
    return first, last


def require_agreement(
    grantee: str,
    reference: str,
    parts: Mapping[str, Sequence[str]],
    offers: Collection[Offer],
    ends_at: datetime,
    now: datetime,
) -> EventFilter:
    """Check an agreement and return its filter."""
    if not is_owner(grantee):
        raise InvalidInput([field_error("/grantee", "owner", grantee)])
    if not 0 < len(reference) <= MAX_REFERENCE:
        raise InvalidInput([field_error("/reference", "maxLength", MAX_REFERENCE)])
    require_future(ends_at, now)
    return require_filter(parts, offers)


def require_future(ends_at: datetime, now: datetime) -> None:
    if ends_at <= now:
        raise InvalidInput([field_error("/until", "future", ends_at.isoformat())])


def beyond_own(event_filter: EventFilter, owner: Owner) -> EventFilter | None:
    """Return the part of the filter that needs an agreement.

    Return None if the owner may receive everything without one.
    """
    if not owner.is_department or event_filter.departments == (ANY,):
        return event_filter
    others = tuple(department for department in event_filter.departments if department != owner.name)
    return replace(event_filter, departments=others) if others else None


def is_of_own_filings(event_filter: EventFilter, owner: Owner) -> bool:
    """Return whether a partner wants only events of cases that it has filed. The routing keys of these events have the
    partner's name in place of a department. `owner_of` refuses an organisation with the name of a department."""
    return not owner.is_department and event_filter.departments == (owner.name,)


def covering(agreements: Iterable[Agreement], event_filter: EventFilter, now: datetime) -> Agreement | None:
    """Return the valid agreement that allows all of `event_filter` and ends last, or None."""
    allowing = [
        agreement
        for agreement in agreements
        if agreement.ended_at is None and now < agreement.ends_at and agreement.filter.covers(event_filter)
    ]
    return max(allowing, key=lambda agreement: agreement.ends_at, default=None)
