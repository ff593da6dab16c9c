"""The tables of subscriptions and agreements."""

from __future__ import annotations

from dataclasses import fields
from datetime import datetime
from typing import Any

from sqlalchemy import (
    ARRAY,
    BigInteger,
    Column,
    DateTime,
    Integer,
    MetaData,
    Row,
    Select,
    Table,
    Text,
    Update,
    Uuid,
    case,
    func,
    insert,
    select,
    text,
    update,
)
from sqlalchemy.dialects.postgresql import JSONB, distinct_on
from sqlalchemy.dialects.postgresql import insert as insert_unless

from chassis.db.database import Session
from onehall.contracts import topology
from onehall.contracts.filters import EventFilter
from services.cases.integrations.subscriptions.domain import (
    BY_AGREEMENT,
    BY_OWNER,
    Agreement,
    Request,
    Subscription,
    patterns_of,
    without_ratings,
)
from services.cases.integrations.subscriptions.filters import filter_from_dict, filter_to_dict

# delete the oldest first, so that their owner always finds the newest subscription of a name; those with a webhook stay
# until the webhook is deleted
_DELETE_REMOVED = text(
    "DELETE FROM subscriptions WHERE id IN ("
    "SELECT id FROM subscriptions WHERE removed_at < :before"
    " AND NOT EXISTS (SELECT FROM webhooks WHERE subscription = subscriptions.id) ORDER BY removed_at LIMIT 1000)"
)

_COUNT_MADE = text(
    "SELECT (SELECT count(*) FROM subscriptions WHERE owner = :owner AND created_at > :since)"
    " + (SELECT count(*) FROM former_filters WHERE starts_with(queue, :queues) AND changed_at > :since)"
)
_SAVE_PREVIOUS_FILTER = text(
    "INSERT INTO former_filters (queue, patterns, agreement)"
    " SELECT :queue, patterns, agreement FROM subscriptions WHERE id = :id AND patterns <> CAST(:patterns AS text[])"
)
# a previous filter (`filter_history`) is needed until the relay has handled everything from before the change, because
# a lost queue is filled again from the history; the filters of a removed queue have `until` 0
_DELETE_PREVIOUS_FILTERS = text(
    "DELETE FROM former_filters WHERE changed_at < :before AND (until = 0 OR EXISTS (SELECT FROM queue_positions"
    " WHERE queue_positions.queue = former_filters.queue AND until <= handled AND except_last = 0))"
)

metadata = MetaData()

subscriptions = Table(
    "subscriptions",
    metadata,
    Column("id", Uuid(as_uuid=False), primary_key=True, server_default=func.gen_random_uuid()),
    Column("owner", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("filter", JSONB, nullable=False),
    Column("patterns", ARRAY(Text), nullable=False),
    Column("delivery", Text, nullable=False),
    Column("start", Text, nullable=False),
    Column("agreement", Uuid(as_uuid=False)),
    Column("created_at", DateTime(timezone=True), nullable=False),
    Column("created_by", Text, nullable=False),
    Column("ends_at", DateTime(timezone=True)),
    Column("ended_at", DateTime(timezone=True)),
    Column("end_reason", Text),
    Column("removed_at", DateTime(timezone=True)),
    Column("dead", BigInteger, nullable=False, server_default=text("0")),
    Column("dead_since", DateTime(timezone=True)),
    Column("filter_changed_at", DateTime(timezone=True)),
    Column("readers", Integer),
)

agreements = Table(
    "agreements",
    metadata,
    Column("id", Uuid(as_uuid=False), primary_key=True, server_default=func.gen_random_uuid()),
    Column("grantee", Text, nullable=False),
    Column("reference", Text, nullable=False),
    Column("filter", JSONB, nullable=False),
    Column("ends_at", DateTime(timezone=True), nullable=False),
    Column("made_at", DateTime(timezone=True), nullable=False),
    Column("ended_at", DateTime(timezone=True)),
)

_SUBSCRIPTION = tuple(subscriptions.c[field.name] for field in fields(Subscription))
_AGREEMENT = tuple(agreements.c[field.name] for field in fields(Agreement))

_IS_PARTNER = text("SELECT EXISTS (SELECT FROM filing_agreements WHERE partner = :owner)")
_LOCK_OWNER = text("SELECT pg_advisory_xact_lock(hashtext('subscriptions'), hashtext(:owner))")


def lock_owner(session: Session, owner: str) -> None:
    """Lock the owner's subscriptions until the transaction ends.

    Otherwise two requests at the same time could get the same name, or exceed the limit.
    """
    session.execute(_LOCK_OWNER, {"owner": owner})


def is_partner(session: Session, owner: str) -> bool:
    """Return whether the owner files cases for people, or has done so under an agreement that has ended."""
    return bool(session.execute(_IS_PARTNER, {"owner": owner}).scalar_one())


def list_of_partners(session: Session) -> list[tuple[Subscription, list[str]]]:
    """List the partners' active subscriptions that have an agreement about events, each with its saved patterns."""
    statement = select(*_SUBSCRIPTION, subscriptions.c.patterns).where(
        subscriptions.c.ended_at.is_(None),
        subscriptions.c.agreement.is_not(None),
        text("owner IN (SELECT partner FROM filing_agreements)"),
    )
    rows = session.execute(statement.order_by(subscriptions.c.owner, subscriptions.c.id))
    return [(_from_row(Subscription, row), row.patterns) for row in rows]


def _bound_patterns(session: Session, owner: str, event_filter: EventFilter, agreement: str | None) -> list[str]:
    """Return the patterns by which the relay binds a queue, and selects the events of its replays."""
    patterns = patterns_of(event_filter, agreement, owner)
    return list(without_ratings(patterns, owner) if agreement and is_partner(session, owner) else patterns)


def add(session: Session, request: Request, agreement: Agreement | None) -> Subscription:
    statement = insert(subscriptions).values(
        owner=request.owner.name,
        name=request.name,
        filter=filter_to_dict(request.filter),
        patterns=_bound_patterns(session, request.owner.name, request.filter, agreement.id if agreement else None),
        delivery=request.delivery,
        start=request.start,
        agreement=agreement and agreement.id,
        ends_at=agreement and agreement.ends_at,
        # the time of the transaction, so that it equals the time in the row of the subscription's replay
        created_at=func.now(),
        created_by=request.created_by,
    )
    return _from_row(Subscription, session.execute(statement.returning(*_SUBSCRIPTION)).one())


def count_active(session: Session, owner: str) -> int:
    """Count the active subscriptions of the owner."""
    of_owner = select(func.count()).where(subscriptions.c.owner == owner, subscriptions.c.ended_at.is_(None))
    return int(session.execute(of_owner).scalar_one())


def count_made(session: Session, owner: str, since: datetime) -> int:
    """Count how often the owner has created a subscription or changed a filter after the time `since`. Ended
    subscriptions count, too."""
    values = {"owner": owner, "since": since, "queues": topology.subscription_queue(owner, "").name}
    return int(session.execute(_COUNT_MADE, values).scalar_one())


def save_previous_filter(session: Session, subscription: Subscription) -> bool:
    """Save the previous filter of a changed subscription for the events that were committed until now.

    Return False if the new filter selects the same events.
    """
    patterns = _bound_patterns(session, subscription.owner, subscription.filter, subscription.agreement)
    values = {"id": subscription.id, "queue": subscription.queue.name, "patterns": patterns}
    return session.execute(_SAVE_PREVIOUS_FILTER, values).rowcount == 1


def change(session: Session, subscription: Subscription) -> None:
    """Save the filter and the agreement of a subscription."""
    statement = update(subscriptions).where(subscriptions.c.id == subscription.id)
    patterns = _bound_patterns(session, subscription.owner, subscription.filter, subscription.agreement)
    is_changed = subscriptions.c.patterns != patterns
    session.execute(
        statement.values(
            filter=filter_to_dict(subscription.filter),
            patterns=patterns,
            filter_changed_at=case((is_changed, func.now()), else_=subscriptions.c.filter_changed_at),
            agreement=subscription.agreement,
            ends_at=subscription.ends_at,
        )
    )


def load_keeping_name(session: Session, owner: str, name: str) -> Subscription | None:
    """Return the subscription that uses this name: it is active, or its queue is not removed yet."""
    statement = select(*_SUBSCRIPTION).where(
        subscriptions.c.owner == owner, subscriptions.c.name == name, subscriptions.c.removed_at.is_(None)
    )
    row = session.execute(statement).one_or_none()
    return None if row is None else _from_row(Subscription, row)


def load(session: Session, owner: str, name: str) -> Subscription | None:
    """Return the subscription that the owner sees under this name."""
    of_name = _visible(subscriptions.c.owner == owner, subscriptions.c.name == name)
    row = session.execute(of_name).one_or_none()
    return None if row is None else _from_row(Subscription, row)


def list_of(session: Session, owner: str, after: str, limit: int) -> list[Subscription]:
    """List the owner's subscriptions by name. `after` is the last name on the previous page."""
    of_owner = _visible(subscriptions.c.owner == owner, subscriptions.c.name > after).limit(limit)
    return [_from_row(Subscription, row) for row in session.execute(of_owner)]


def list_all(session: Session) -> list[Subscription]:
    return [_from_row(Subscription, row) for row in session.execute(_visible())]


def _visible(*conditions: Any) -> Select[Any]:
    """Return the SELECT for the subscriptions that are shown.

    Those that their owner has ended are hidden; others are shown until the name is used again.
    """
    by_name = (subscriptions.c.owner, subscriptions.c.name)
    newest = select(*_SUBSCRIPTION).ext(distinct_on(*by_name)).where(*conditions)
    # of two with the same time, the later one is the one that was not removed, whose null sorts first
    by_age = (subscriptions.c.created_at.desc(), subscriptions.c.removed_at.desc())
    latest = newest.order_by(*by_name, *by_age, subscriptions.c.id).subquery()
    return select(latest).where(latest.c.end_reason.is_distinct_from(BY_OWNER)).order_by(latest.c.owner, latest.c.name)


def lock_if_active(session: Session, subscription: Subscription) -> bool:
    """Return whether the subscription is active, and keep it active until the end of the transaction.

    So the relay cannot remove the queue before it sees what this transaction requests.
    """
    row = select(subscriptions.c.ended_at).where(subscriptions.c.id == subscription.id).with_for_update(read=True)
    return session.execute(row).scalar_one() is None


def end(session: Session, subscription: Subscription, reason: str) -> None:
    """End a subscription. If it has ended before, the time of its end does not change."""
    ended_at = func.coalesce(subscriptions.c.ended_at, func.now())
    statement = update(subscriptions).where(subscriptions.c.id == subscription.id)
    session.execute(statement.values(ended_at=ended_at, end_reason=reason))


def delete_removed(session: Session, before: datetime) -> int:
    """Delete subscriptions whose queue was removed before this time, at most 1,000. Return their number."""
    return session.execute(_DELETE_REMOVED, {"before": before}).rowcount


def delete_previous_filters(session: Session, before: datetime) -> None:
    """Delete previous filters that nobody needs any more, if they were replaced before this time."""
    session.execute(_DELETE_PREVIOUS_FILTERS, {"before": before})


def end_due(session: Session) -> int:
    """End subscriptions whose agreement has expired. Return their number."""
    return _end_where(session, subscriptions.c.ends_at <= func.now())


def end_under(session: Session, agreement: str) -> int:
    """End the subscriptions under one agreement. Return their number."""
    return _end_where(session, subscriptions.c.agreement == agreement)


def _end_where(session: Session, condition: Any) -> int:
    active = _update_active(condition).values(ended_at=func.now(), end_reason=BY_AGREEMENT)
    return session.execute(active).rowcount


def _update_active(condition: Any) -> Update:
    """Return the UPDATE for active subscriptions that meet this condition.

    It locks them in the order of their ids, because the relay locks several in this order, too.
    """
    active = select(subscriptions.c.id).where(subscriptions.c.ended_at.is_(None), condition)
    locked = active.order_by(subscriptions.c.id).with_for_update(key_share=True)
    return update(subscriptions).where(subscriptions.c.id.in_(locked))


def add_agreement(
    session: Session, grantee: str, reference: str, agreed_filter: EventFilter, ends_at: datetime
) -> Agreement | None:
    """Add an agreement. Return None if the grantee already has one with this reference."""
    values = {"grantee": grantee, "reference": reference, "filter": filter_to_dict(agreed_filter), "ends_at": ends_at}
    statement = insert_unless(agreements).values(values | {"made_at": func.now()}).on_conflict_do_nothing()
    row = session.execute(statement.returning(*_AGREEMENT)).one_or_none()
    return None if row is None else _from_row(Agreement, row)


def agreements_of(session: Session, grantee: str) -> list[Agreement]:
    """Return the grantee's agreements and lock them, so that none ends while a subscription is created under it."""
    statement = select(*_AGREEMENT).where(agreements.c.grantee == grantee).with_for_update(read=True)
    return [_from_row(Agreement, row) for row in session.execute(statement)]


def list_valid_agreements(session: Session, grantee: str, now: datetime) -> list[Agreement]:
    statement = select(*_AGREEMENT).where(
        agreements.c.grantee == grantee, agreements.c.ended_at.is_(None), agreements.c.ends_at > now
    )
    rows = session.execute(statement.order_by(agreements.c.reference, agreements.c.id))
    return [_from_row(Agreement, row) for row in rows]


def list_agreements(session: Session) -> list[Agreement]:
    statement = select(*_AGREEMENT).order_by(agreements.c.grantee, agreements.c.reference)
    return [_from_row(Agreement, row) for row in session.execute(statement)]


def extend_agreement(session: Session, grantee: str, reference: str, ends_at: datetime) -> Agreement | None:
    """Extend the agreement and its active subscriptions. Return None if there is no active agreement."""
    statement = _active_agreement(grantee, reference).values(ends_at=ends_at).returning(*_AGREEMENT)
    row = session.execute(statement).one_or_none()
    if row is None:
        return None
    agreement = _from_row(Agreement, row)
    session.execute(_update_active(subscriptions.c.agreement == agreement.id).values(ends_at=ends_at))
    return agreement


def end_agreement(session: Session, grantee: str, reference: str) -> str | None:
    """End the agreement and return its id, or None if there is no active agreement."""
    statement = _active_agreement(grantee, reference).values(ended_at=func.now()).returning(agreements.c.id)
    agreement: str | None = session.execute(statement).scalar_one_or_none()
    return agreement


def _active_agreement(grantee: str, reference: str) -> Update:
    return update(agreements).where(
        agreements.c.grantee == grantee, agreements.c.reference == reference, agreements.c.ended_at.is_(None)
    )


def _from_row[T: (Subscription, Agreement)](kind: type[T], row: Row[*tuple[Any, ...]]) -> T:
    values = {field.name: row._mapping[field.name] for field in fields(kind)}
    values["filter"] = filter_from_dict(values["filter"])
    return kind(**values)
