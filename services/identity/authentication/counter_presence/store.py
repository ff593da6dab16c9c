"""Loads and saves proofs that a citizen stands at the counter. Callers pass the secret of a proof as its hash."""

from __future__ import annotations

from dataclasses import asdict, fields
from datetime import datetime

from sqlalchemy import delete, exists, insert, or_, select

from chassis.db.database import Session
from services.identity.authentication.counter_presence.domain import AUTHORITY, CODE, ID_NUMBER, Presence, Visit
from services.identity.authentication.counter_presence.tables import presences, visits

_ROW = [presences.c[field.name] for field in fields(Presence)]


def add(session: Session, presence: Presence) -> None:
    session.execute(insert(presences).values(asdict(presence)))


def take(session: Session, secret_hash: str, clerk: str, now: datetime) -> Presence | None:
    """Return a clerk's proof that a citizen stands at the counter, and delete it. So it works only once, even if it is
    used twice at the same time."""
    is_it = (presences.c.secret_hash == secret_hash, presences.c.clerk == clerk, presences.c.expires_at > now)
    row = session.execute(delete(presences).where(*is_it).returning(*_ROW)).first()
    return Presence(**row._mapping) if row else None


def remove_code_proofs(session: Session, clerk: str, subject: str) -> None:
    proof = presences.c
    session.execute(delete(presences).where(proof.clerk == clerk, proof.subject == subject, proof.way == CODE))


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(presences).where(presences.c.expires_at < now))


def is_served(session: Session, clerk: str, subject: str, now: datetime) -> bool:
    """Return whether this clerk serves this person now: the clerk has proved that the person stands at the counter, and
    the visit has not ended. Somebody who has only sent a written authority or a guardian is not there."""
    proof, visit = presences.c, visits.c
    proved = exists().where(
        proof.clerk == clerk, proof.subject == subject, proof.expires_at > now, proof.way != AUTHORITY
    )
    visits_now = exists().where(
        visit.clerk == clerk,
        visit.subject == subject,
        visit.ends_at > now,
        ~visit.checks.contains([AUTHORITY]),
        visit.guardianship.is_(None),
    )
    return bool(session.execute(select(or_(proved, visits_now))).scalar_one())


def has_given_code(session: Session, clerk: str, subject: str, now: datetime) -> bool:
    """Return whether the person at this clerk's counter has read out a code from the account's phone."""
    proof = presences.c
    visit = visits.c
    proved = exists().where(proof.clerk == clerk, proof.subject == subject, proof.expires_at > now, proof.way == CODE)
    visits_now = exists().where(
        visit.clerk == clerk, visit.subject == subject, visit.ends_at > now, visit.checks.contains([CODE])
    )
    return bool(session.execute(select(or_(proved, visits_now))).scalar_one())


def has_shown_card(session: Session, clerk: str, subject: str, now: datetime) -> bool:
    """Return whether this clerk has just read this person's own card, and has not used the proof yet."""
    proof = presences.c
    proved = exists().where(
        proof.clerk == clerk, proof.subject == subject, proof.expires_at > now, proof.way == ID_NUMBER
    )
    return bool(session.execute(select(proved)).scalar_one())


def find_visitor(session: Session, secret_hash: str, clerk: str, now: datetime) -> str | None:
    """Return the person who stands at this clerk's counter in an open visit. Return None if the visit has ended, or if
    it is that of a company or of somebody who is not there."""
    visit = find_visit(session, secret_hash, clerk, now)
    return visit.subject if visit and visit.is_in_person else None


def find_visit(session: Session, secret_hash: str, clerk: str, now: datetime) -> Visit | None:
    is_it = (visits.c.secret_hash == secret_hash, visits.c.clerk == clerk, visits.c.ends_at > now)
    row = session.execute(select(*(visits.c[field.name] for field in fields(Visit))).where(*is_it)).first()
    return Visit(**row._mapping) if row else None


def is_visit_live(session: Session, secret_hash: str, now: datetime) -> bool:
    row = visits.c
    return (
        session.execute(select(row.subject).where(row.secret_hash == secret_hash, row.ends_at > now)).first()
        is not None
    )
