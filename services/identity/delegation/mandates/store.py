"""Loads and saves permissions to act for another person (mandates)."""

from __future__ import annotations

import uuid
from collections.abc import Collection, Mapping
from dataclasses import asdict, dataclass, fields
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, Select, Text, any_, cast, func, insert, select, text, tuple_, update

from chassis.db.database import Session
from chassis.domain.responses.guardianships import Proof
from services.identity.core import tables as identity_tables
from services.identity.core.accounts.roles import CLERK
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.store import IS_OPEN
from services.identity.delegation.mandates.domain import AUTHORISATION, GUARDIANSHIP, OFFER_LIFETIME, Mandate
from services.identity.delegation.mandates.tables import mandates

_ROW = [mandates.c[field.name] for field in fields(Mandate)]
_MAX_PRINCIPALS = 30
"""How many people an access token names at most. It has to fit into an HTTP header."""
_REPLACE_INDEXES = text(
    """
    UPDATE mandates SET named_index = changed.new
    FROM unnest(CAST(:old AS bytea[]), CAST(:new AS bytea[])) AS changed (old, new) WHERE named_index = changed.old
    """
)


@dataclass(frozen=True, slots=True)
class NamedMandate:
    """A permission to act for another person, with the names of both people."""

    mandate: Mandate
    principal: str
    agent: str | None


@dataclass(frozen=True, slots=True)
class Waiting:
    """A guardianship that waits for a second clerk, with the names of the two people and of the first clerk."""

    mandate: Mandate
    ward: str
    guardian: str
    recorder: str


def add(session: Session, mandate: Mandate) -> None:
    session.execute(insert(mandates).values(asdict(mandate)))


def load(session: Session, mandate_id: object, *, lock: bool = False) -> Mandate | None:
    """Return the permission to act with this id, or None. If the text is not an id, the result is None, too."""
    try:
        known = str(uuid.UUID(str(mandate_id)))
    except ValueError:
        return None
    found = select(*_ROW).where(mandates.c.id == known)
    row = session.execute(found.with_for_update() if lock else found).first()
    return Mandate(**row._mapping) if row else None


def load_guardianship(session: Session, mandate_id: object, now: datetime) -> Mandate | None:
    """Return the guardianship with this id, if it is in force."""
    mandate = load(session, mandate_id)
    return mandate if mandate and mandate.kind == GUARDIANSHIP and mandate.is_live(now) else None


def list_guardianships(session: Session, subject: str, now: datetime) -> list[NamedMandate]:
    """Return the live and the waiting guardianships in which this person is the guardian or the ward."""
    return list_of(session, subject, _is_open_guardianship(now))


def list_waiting(
    session: Session, clerk: str, now: datetime, before: tuple[datetime, str] | None, limit: int
) -> list[Waiting]:
    """Return the guardianships that wait for a second clerk, the newest first, except the clerk's own."""
    row = mandates.c
    found = _select_waiting(clerk, now).order_by(row.created_at.desc(), row.id.desc()).limit(limit)
    if before is not None:
        found = found.where(tuple_(row.created_at, row.id) < before)
    return [_read_waiting(waiting) for waiting in session.execute(found)]


def load_waiting(session: Session, clerk: str, now: datetime, mandate_id: str) -> Waiting | None:
    row = session.execute(_select_waiting(clerk, now).where(mandates.c.id == mandate_id)).first()
    return _read_waiting(row) if row else None


def _select_waiting(clerk: str, now: datetime) -> Select[Any]:
    row = mandates.c
    ward, guardian, recorder = (identity_tables.accounts.alias(name) for name in ("ward", "guardian", "recorder"))
    return (
        select(*_ROW, ward.c.name, guardian.c.name, func.coalesce(recorder.c.name, ""))
        .join_from(mandates, ward, ward.c.subject == row.principal)
        .join(guardian, guardian.c.subject == row.agent)
        .outerjoin(recorder, recorder.c.subject == row.confirmed_by)
        .where(_is_open_guardianship(now), row.accepted_at.is_(None), row.principal != clerk, row.agent != clerk)
    )


def _read_waiting(row: Any) -> Waiting:
    *columns, ward, guardian, recorder = row
    return Waiting(Mandate(*columns), ward, guardian, recorder)


def list_of(session: Session, subject: str, *conditions: ColumnElement[bool]) -> list[NamedMandate]:
    """Return the permissions to act that this person has given or received, or that were offered to a number of
    theirs, the newest first."""
    principal, agent = (identity_tables.accounts.alias(name) for name in ("principal", "agent"))
    joined = mandates.join(principal, principal.c.subject == mandates.c.principal).outerjoin(
        agent, agent.c.subject == mandates.c.agent
    )
    is_mine = (mandates.c.principal == subject) | (mandates.c.agent == subject) | _is_named(subject)
    found = select(*_ROW, principal.c.name.label("principal_name"), agent.c.name.label("agent_name"))
    found = found.select_from(joined).where(is_mine, *conditions).order_by(mandates.c.created_at.desc(), mandates.c.id)
    return [_named(row) for row in session.execute(found)]


def _is_named(subject: str) -> ColumnElement[bool]:
    row = identifiers.c
    own = select(row.blind_index).where(row.subject == subject, row.confirmed_at.is_not(None))
    return (mandates.c.named_index == any_(func.array(own.scalar_subquery()))) & (mandates.c.principal != subject)


def save_named_index(session: Session, mandate_id: str, index: bytes) -> None:
    session.execute(update(mandates).where(mandates.c.id == mandate_id).values(named_index=index))


def claim(session: Session, mandate_id: str, subject: str) -> bool:
    """Make this person the agent of an offer that waits for a number of theirs. Return whether it does."""
    waiting = update(mandates).where(mandates.c.id == mandate_id, _is_named(subject))
    return session.execute(waiting.values(agent=subject, named_index=None).returning(mandates.c.id)).first() is not None


def replace_indexes(session: Session, indexes: Mapping[bytes, bytes]) -> None:
    """Let waiting offers follow a key rotation. `indexes` maps the old blind indexes to the new ones."""
    if indexes:
        session.execute(_REPLACE_INDEXES, {"old": list(indexes), "new": list(indexes.values())})


def forget_named(session: Session, now: datetime) -> None:
    """Delete the blind indexes of expired offers, whose holders may never have had an account."""
    expired = (mandates.c.named_index.is_not(None), mandates.c.created_at <= now - OFFER_LIFETIME)
    session.execute(update(mandates).where(*expired).values(named_index=None))


def was_declined(session: Session, principal: str, agent: str) -> bool:
    row = mandates.c
    declined = (row.principal == principal, row.agent == agent, row.accepted_at.is_(None), row.ended_by == "agent")
    return session.execute(select(row.id).where(*declined).limit(1)).first() is not None


def list_clerks(session: Session) -> dict[str, str | None]:
    """Return the hall of each clerk who can sign in."""
    account = identity_tables.accounts.c
    found = select(account.subject, account.hall).where(account.roles.contains([CLERK]), *IS_OPEN)
    return {row.subject: row.hall for row in session.execute(found)}


def _named(row: Any) -> NamedMandate:
    values = dict(row._mapping)
    principal, agent = values.pop("principal_name"), values.pop("agent_name")
    return NamedMandate(Mandate(**values), principal, agent)


def count_since(session: Session, principal: str, since: datetime) -> int:
    mine = (mandates.c.principal == principal, mandates.c.created_at > since)
    return int(session.execute(select(func.count()).where(*mine)).scalar_one())


def count_open(session: Session, principal: str, now: datetime) -> int:
    mine = (mandates.c.principal == principal, mandates.c.ended_at.is_(None), mandates.c.ends_at > now)
    return int(session.execute(select(func.count()).where(*mine)).scalar_one())


def has_guardian(session: Session, subject: str, now: datetime) -> bool:
    return bool(list_guardians(session, subject, now))


def list_guardians(session: Session, ward: str, now: datetime) -> list[str]:
    """They are sorted, so that callers lock their accounts in the same order."""
    found = select(mandates.c.agent).where(mandates.c.principal == ward, _is_live_guardianship(now))
    return sorted(set(session.execute(found).scalars()))


def _is_live_guardianship(now: datetime) -> ColumnElement[bool]:
    return _is_open_guardianship(now) & mandates.c.accepted_at.is_not(None)


def _is_open_guardianship(now: datetime) -> ColumnElement[bool]:
    row = mandates.c
    return (row.kind == GUARDIANSHIP) & row.ended_at.is_(None) & (row.ends_at > now)


def select_principals(agent: str, now: datetime) -> Select[Any]:
    """Select the people in whose cases this person has an interest: wards first, then by the newest permission. A
    guardian has one while waiting for the second clerk, too."""
    row = mandates.c
    is_agreed = row.accepted_at.is_not(None) | (row.kind == GUARDIANSHIP)
    live = (row.agent == agent, is_agreed, row.ended_at.is_(None), row.ends_at > now)
    found = select(row.principal).where(*live).group_by(row.principal).limit(_MAX_PRINCIPALS)
    is_ward, newest = func.bool_or(row.kind == GUARDIANSHIP), func.max(row.created_at)
    return found.order_by(is_ward.desc(), newest.desc(), row.principal)


def lock_account(session: Session, subject: str) -> None:
    """Lock the account until the transaction ends, so that its permissions to act are counted correctly even if two are
    given at the same time."""
    account = identity_tables.accounts.c
    session.execute(select(account.subject).where(account.subject == subject).with_for_update())


def accept(session: Session, mandate_id: str, now: datetime) -> None:
    session.execute(update(mandates).where(mandates.c.id == mandate_id).values(accepted_at=now))


def countersign(session: Session, mandate_id: str, clerk: str, proof: Proof) -> None:
    signed = update(mandates).values(countersigned_by=clerk, proof=proof, rests_since=None)
    session.execute(signed.where(mandates.c.id == mandate_id))


def resume(session: Session, mandate: Mandate, ends_at: datetime) -> None:
    """Put a resting guardianship back in force, as it was recorded."""
    resumed = update(mandates).values(accepted_at=mandate.created_at, ends_at=ends_at, rests_since=None)
    session.execute(resumed.where(mandates.c.id == mandate.id))


def end(session: Session, mandate_id: str, by: str, now: datetime) -> None:
    session.execute(update(mandates).where(mandates.c.id == mandate_id).values(ended_at=now, ended_by=by))


def end_given(session: Session, principal: str, ids: Collection[str], now: datetime) -> None:
    """End those of these permissions to act that this person has given. Guardianships stay."""
    given = (mandates.c.principal == principal, mandates.c.kind == AUTHORISATION, cast(mandates.c.id, Text).in_(ids))
    session.execute(
        update(mandates).where(*given, mandates.c.ended_at.is_(None)).values(ended_at=now, ended_by="principal")
    )


def end_given_since(session: Session, principal: str, since: datetime, by: str, now: datetime) -> None:
    """End the permissions to act that this person has given after the time `since`, also those that were not accepted.
    Guardianships stay, because they are confirmed by a clerk and nobody can give one in a browser."""
    given = (mandates.c.principal == principal, mandates.c.kind == AUTHORISATION, mandates.c.created_at > since)
    session.execute(update(mandates).where(*given, mandates.c.ended_at.is_(None)).values(ended_at=now, ended_by=by))


def move(session: Session, source: str, account: str) -> None:
    """Move the permissions to act that the account `source` has given and received to another account of the same
    person. Those between these two accounts are not moved."""
    row = mandates.c
    for own, other in ((row.principal, row.agent), (row.agent, row.principal)):
        theirs = (own == source, other.is_distinct_from(account))
        session.execute(update(mandates).where(*theirs).values({own: account}))
    # otherwise the first clerk could be the second one, too
    session.execute(update(mandates).where(row.confirmed_by == source).values(confirmed_by=account))
