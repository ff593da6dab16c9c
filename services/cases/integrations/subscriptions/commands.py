"""The use cases of subscriptions for their owners, and of agreements for operators. Each function does its work in one
transaction."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any

from chassis.db.database import Session
from chassis.messaging import queue_repair_requests, replays
from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    AgreementNeeded,
    DeadLettersInHand,
    InvalidInput,
    NotFound,
    ReplayTooSoon,
    ReplayUnderWay,
    SubscriptionEnded,
    SubscriptionNameTaken,
    TooManyNewSubscriptions,
    TooManySubscriptions,
    TooManyWaiting,
)
from onehall.contracts.filters import MOST_PATTERNS, EventFilter
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.transaction import Transaction
from services.cases.integrations.subscriptions import domain, queries, queue_state, store, webhooks
from services.cases.integrations.subscriptions.domain import Agreement, Owner, Request, Subscription
from services.cases.integrations.subscriptions.filters import PartnerOffer, changed, field_error, require_filter
from services.cases.integrations.subscriptions.views import agreement_view, dead_letter_request_view, replay_view
from services.cases.integrations.subscriptions.webhooks import NewWebhook


def prepare(
    catalogue: Catalogue,
    actor: Actor,
    name: str,
    parts: Mapping[str, Sequence[str]],
    delivery: str,
    url: str | None,
    start: str,
    now: datetime,
) -> Request:
    """Check everything in a request for a subscription that can be checked without a transaction."""
    owner = domain.owner_of(actor, catalogue.all())
    domain.require_delivery(delivery, url)
    return Request(
        owner=owner,
        name=domain.require_name(name),
        filter=_require_filter(parts, catalogue, owner),
        delivery=delivery,
        url=url,
        start=domain.require_start(start, now),
        created_by=actor.subject,
    )


def create_subscription(
    session: Session, request: Request, webhook: NewWebhook | None, now: datetime
) -> dict[str, Any]:
    """Create a subscription, or return the existing one if it is exactly as requested.

    A webhook's secret is returned only once, when it is created.
    """
    store.lock_owner(session, request.owner.name)
    subscription = store.load_keeping_name(session, request.owner.name, request.name)
    if subscription is None:
        subscription = _add(session, request, now)
        if webhook is not None:
            webhooks.add(session, subscription.id, webhook.url, webhook.encrypted)
            return queries.views(session, [subscription])[0] | {"secret": webhook.secret}
    elif not subscription.is_as_requested(request) or _url(session, subscription) != request.url:
        raise SubscriptionNameTaken(request.name)
    return queries.views(session, [subscription])[0]


def _url(session: Session, subscription: Subscription) -> str | None:
    endpoint = webhooks.load_endpoints(session, [subscription.id]).get(subscription.id)
    return endpoint.url if endpoint else None


def _add(session: Session, request: Request, now: datetime) -> Subscription:
    if store.count_active(session, request.owner.name) >= domain.MAX_SUBSCRIPTIONS:
        raise TooManySubscriptions(domain.MAX_SUBSCRIPTIONS)
    _enforce_creation_limit(session, request.owner, now)
    subscription = store.add(session, request, _require_agreement(session, request.owner, request.filter, now))
    _enforce_pattern_limit(session, subscription)
    replays.go_live(session, subscription.queue, _first_position(session, request.start), "new subscription")
    return subscription


def _enforce_creation_limit(session: Session, owner: Owner, now: datetime) -> None:
    if store.count_made(session, owner.name, now - timedelta(days=1)) >= domain.MAX_NEW_SUBSCRIPTIONS:
        raise TooManyNewSubscriptions(domain.MAX_NEW_SUBSCRIPTIONS)


def _enforce_pattern_limit(session: Session, subscription: Subscription) -> None:
    """Check the size of a partner's filter, in which `*` counts as all types but those about ratings."""
    if subscription.agreement is None or not store.is_partner(session, subscription.owner):
        return
    if len(domain.without_ratings(subscription.queue.patterns, subscription.owner)) > MOST_PATTERNS:
        raise InvalidInput([field_error("/filter/types", "partnerTypes", MOST_PATTERNS)])


def _require_filter(parts: Mapping[str, Sequence[str]], catalogue: Catalogue, owner: Owner) -> EventFilter:
    offers = catalogue.all()
    if owner.is_department:
        return require_filter(parts, offers, owner.name)
    return require_filter(parts, [PartnerOffer.of(offer, owner.name) for offer in offers])


def _require_agreement(session: Session, owner: Owner, event_filter: EventFilter, now: datetime) -> Agreement | None:
    """Return the agreement that the filter needs, or None if it needs none."""
    foreign = None if domain.is_of_own_filings(event_filter, owner) else domain.beyond_own(event_filter, owner)
    if foreign is None:
        return None
    agreement = domain.covering(store.agreements_of(session, owner.name), foreign, now)
    if agreement is None:
        raise AgreementNeeded(list(foreign.departments))
    return agreement


def _first_position(session: Session, start: str) -> int:
    if start == domain.NOW:
        return replays.last_position(session)
    return _position_before(session, None if start == domain.BEGINNING else datetime.fromisoformat(start))


def _position_before(session: Session, time: datetime | None) -> int:
    """Return the last position in the history before this time. If `time` is None, return 0, the beginning of the
    history."""
    return 0 if time is None else replays.position_before(session, time)


def change_subscription(tx: Transaction, name: str, changes: Mapping[str, Any]) -> dict[str, Any]:
    """Change the filter of a subscription, or the URL of its webhook. What `changes` does not name stays.

    The new filter applies to all events that are committed later. The agreements are checked again even if the filter
    stays, so that a subscription can switch to a new agreement.
    """
    owner = domain.owner_of(tx.actor, tx.catalogue.all())
    store.lock_owner(tx.session, owner.name)
    subscription = queries.require_visible(tx, name)
    if subscription.ended_at is not None:
        raise SubscriptionEnded(name)
    if "url" in changes:
        domain.require_delivery(subscription.delivery, changes["url"])
    event_filter = subscription.filter
    if "filter" in changes:
        # a filter that stays may match nothing any more, because its items have moved to another department
        event_filter = _require_filter(changed(subscription.filter, changes["filter"]), tx.catalogue, owner)
    is_changed = event_filter != subscription.filter
    subscription = subscription.with_filter(event_filter, _require_agreement(tx.session, owner, event_filter, tx.now))
    if is_changed:
        _enforce_creation_limit(tx.session, owner, tx.now)
        _enforce_pattern_limit(tx.session, subscription)
    # check this after the agreements, because ending an agreement locks it before its subscriptions
    if not store.lock_if_active(tx.session, subscription):
        raise SubscriptionEnded(name)
    if store.save_previous_filter(tx.session, subscription):
        replays.wake(tx.session)
    store.change(tx.session, subscription)
    if url := changes.get("url"):
        webhooks.change_url(tx.session, subscription.id, url)
    return queries.views(tx.session, [subscription])[0]


def end_subscription(tx: Transaction, name: str) -> None:
    """End a subscription for its owner. The owner no longer sees it, and the relay removes its queue."""
    store.end(tx.session, queries.require_visible(tx, name), domain.BY_OWNER)
    replays.wake(tx.session)


def replay_subscription(tx: Transaction, name: str, start: str, end: str | None) -> dict[str, Any]:
    """Replay a range of the history to the subscription, in addition to new events."""
    first, last = domain.require_range(start, end, tx.now)
    store.lock_owner(tx.session, domain.owner_of(tx.actor, tx.catalogue.all()).name)
    subscription = queries.require_visible(tx, name)
    if not store.lock_if_active(tx.session, subscription):
        raise SubscriptionEnded(name)
    _require_may_replay(tx.session, subscription, tx.now)
    after = _position_before(tx.session, first)
    until = replays.last_position(tx.session) if last is None else _position_before(tx.session, last)
    replay = replays.repeat(tx.session, subscription.queue, after, max(after, until), "asked for")
    return replay_view(queue_state.load_replay(tx.session, replay), replays.last_position(tx.session))


def resend_event(tx: Transaction, name: str, position: int) -> None:
    """Replay the one event at this position of the history. The relay sends it only if it passes the filter."""
    store.lock_owner(tx.session, domain.owner_of(tx.actor, tx.catalogue.all()).name)
    subscription = queries.require_visible(tx, name)
    if not store.lock_if_active(tx.session, subscription):
        raise SubscriptionEnded(name)
    if not 0 < position <= replays.last_position(tx.session):
        raise NotFound("event", str(position))
    _require_may_replay(tx.session, subscription, tx.now)
    replays.repeat(tx.session, subscription.queue, position - 1, position, "asked for")


def _require_may_replay(session: Session, subscription: Subscription, now: datetime) -> None:
    """Check that a range of the history may be replayed to the subscription, and raise an error if not.

    A requested range can be as long as the whole history, and sending it is much work. So each subscription gets only
    one range at a time, with a pause between them, and none if nobody reads its events.
    """
    queue = subscription.queue.name
    if any(replay.is_repeat for replay in queue_state.open_replays(session, [queue])):
        raise ReplayUnderWay(subscription.name)
    last = queue_state.load_last_repeat(session, queue)
    if last is not None and last > now - domain.REPLAY_PAUSE:
        # `last` is by the database's clock, which may be a little ahead
        left = min(last + domain.REPLAY_PAUSE - now, domain.REPLAY_PAUSE)
        raise ReplayTooSoon(math.ceil(left.total_seconds()))
    waiting = queue_state.count_waiting(session, [queue]).get(queue, 0)
    if waiting + webhooks.count_unsent(session, subscription.id, domain.MAX_WAITING + 1) > domain.MAX_WAITING:
        raise TooManyWaiting(domain.MAX_WAITING)


def settle_dead_letters(tx: Transaction, name: str, action: str, events: Sequence[str] | None) -> dict[str, Any]:
    """Ask the relay to requeue dead letters (`retry`) or to delete them (`drop`).

    `events` has their ids; None means all. There is one request at a time, because each reads all dead letters.
    """
    store.lock_owner(tx.session, domain.owner_of(tx.actor, tx.catalogue.all()).name)
    subscription = queries.require_visible(tx, name)
    if not store.lock_if_active(tx.session, subscription):
        raise SubscriptionEnded(name)
    if queue_state.has_open_dead_letter_request(tx.session, subscription.queue.name):
        raise DeadLettersInHand(name)
    request = queue_repair_requests.settle(tx.session, subscription.queue, action, events)
    return dead_letter_request_view(queries.require_dead_letter_request(tx.session, subscription, request))


def add_own_subscription(session: Session, department: str, name: str, created_by: str, now: datetime) -> None:
    """Subscribe a department to all its own events from now on, if the name is free. The demo uses this."""
    own = EventFilter(departments=(department,))
    owner = Owner(department, is_department=True)
    request = Request(owner, name, own, domain.AMQP, url=None, start=domain.NOW, created_by=created_by)
    with suppress(SubscriptionNameTaken):
        create_subscription(session, request, None, now)


def end_expired_subscriptions(session: Session) -> int:
    """End subscriptions whose agreement has expired. Return their number."""
    ended = store.end_due(session)
    if ended:
        replays.wake(session)
    return ended


def withhold_ratings(session: Session) -> None:
    """Take events about ratings out of partners' subscriptions that were made before their owner became a partner, or
    that have them for another reason. This also adds the types of events that their patterns lack."""
    for listed, patterns in store.list_of_partners(session):
        if tuple(patterns) == domain.without_ratings(listed.queue.patterns, listed.owner):
            continue
        store.lock_owner(session, listed.owner)
        # its owner may have changed it in the meantime
        current = store.load_keeping_name(session, listed.owner, listed.name)
        if (
            current is not None
            and store.lock_if_active(session, current)
            and store.save_previous_filter(session, current)
        ):
            store.change(session, current)
            replays.wake(session)


def prune_subscriptions(session: Session, now: datetime) -> int:
    """Delete old filters, and some subscriptions whose queue was removed long ago.

    Return the number of deleted subscriptions.
    """
    store.delete_previous_filters(session, now - timedelta(days=1))
    return store.delete_removed(session, now - domain.RETENTION)


def end_subscription_of(session: Session, owner: str, name: str) -> None:
    """End a subscription for an operator. Its owner can still see that it has ended."""
    subscription = store.load(session, owner, name)
    if subscription is None or subscription.ended_at is not None:
        raise NotFound("subscription", f"{owner}/{name}")
    store.end(session, subscription, domain.BY_OPERATOR)
    replays.wake(session)


def add_agreement(
    session: Session,
    catalogue: Catalogue,
    grantee: str,
    reference: str,
    parts: Mapping[str, Sequence[str]],
    ends_at: datetime,
    now: datetime,
) -> dict[str, Any]:
    """Let `grantee`, a department or an organisation, receive events that match the filter, until `ends_at`."""
    agreed_filter = domain.require_agreement(grantee, reference, parts, catalogue.all(), ends_at, now)
    agreement = store.add_agreement(session, grantee, reference, agreed_filter, ends_at)
    if agreement is None:
        raise domain.ReferenceTaken(grantee, reference)
    return agreement_view(agreement)


def extend_agreement(
    session: Session, grantee: str, reference: str, ends_at: datetime, now: datetime
) -> dict[str, Any]:
    """Set a new end for the agreement and its active subscriptions. Subscriptions that have ended stay ended."""
    domain.require_future(ends_at, now)
    agreement = store.extend_agreement(session, grantee, reference, ends_at)
    if agreement is None:
        raise NotFound("agreement", f"{grantee}/{reference}")
    return agreement_view(agreement)


def end_agreement(session: Session, grantee: str, reference: str) -> int:
    """End the agreement and all its subscriptions now. Return the number of subscriptions."""
    agreement = store.end_agreement(session, grantee, reference)
    if agreement is None:
        raise NotFound("agreement", f"{grantee}/{reference}")
    ended = store.end_under(session, agreement)
    replays.wake(session)
    return ended
