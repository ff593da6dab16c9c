"""Loads and saves registrations of people who have not finished them yet."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import delete, insert, select, update

from chassis.db.database import Session
from services.identity.people.persons.tables import registrations

_ROW = registrations.c


@dataclass(frozen=True, slots=True)
class Registration:
    """A registration that a person has begun but not finished. `challenges` has the ids of the codes that were sent, by
    kind of address (`email`, `phone`). `proved` are the kinds for which the person has entered the right code."""

    secret_hash: str
    addresses: bytes
    locale: str
    challenges: dict[str, str]
    proved: tuple[str, ...]
    expires_at: datetime


def add(session: Session, registration: Registration) -> None:
    session.execute(insert(registrations).values(asdict(registration)))


def lock(session: Session, secret_hash: str, now: datetime) -> Registration | None:
    is_it = (_ROW.secret_hash == secret_hash, _ROW.expires_at > now)
    row = session.execute(select(registrations).where(*is_it).with_for_update()).first()
    return Registration(**row._mapping) if row else None


def save(session: Session, registration: Registration) -> None:
    values = {"challenges": registration.challenges, "proved": registration.proved}
    session.execute(update(registrations).where(_ROW.secret_hash == registration.secret_hash).values(values))


def take(session: Session, secret_hash: str) -> bool:
    """Delete a registration because it is finished. Return False if another request has finished it before."""
    taken = delete(registrations).where(_ROW.secret_hash == secret_hash).returning(_ROW.secret_hash)
    return session.execute(taken).first() is not None


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(registrations).where(_ROW.expires_at <= now))
