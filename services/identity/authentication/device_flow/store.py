"""Loads and saves device authorizations (RFC 8628): devices, such as kiosks, that wait until a person confirms a
sign-in there. Callers pass all codes as hashes."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, fields
from datetime import datetime

from sqlalchemy import case, delete, func, select, true, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.authentication.device_flow import tables
from services.identity.authentication.device_flow.domain import (
    ATTEMPTS_WINDOW,
    EXPIRED_RETENTION,
    Decision,
    DeviceAuthorization,
)

_ROW = [tables.device_authorizations.c[field.name] for field in fields(DeviceAuthorization)]
_TABLE = tables.device_authorizations
_ATTEMPTS = tables.user_code_tries


def add(session: Session, device: DeviceAuthorization) -> bool:
    """Save a device that waits for a sign-in. Return False if another device already shows the same code."""
    added = upsert(_TABLE).values(asdict(device)).on_conflict_do_nothing(index_elements=["user_code_hash"])
    return session.execute(added.returning(_TABLE.c.device_code_hash)).first() is not None


def count_waiting(session: Session, client_id: str, now: datetime) -> int:
    is_used = _TABLE.c.decision.is_not_distinct_from(Decision.USED)
    waiting = (_TABLE.c.client_id == client_id, _TABLE.c.expires_at > now, ~is_used)
    return int(session.execute(select(func.count()).select_from(_TABLE).where(*waiting)).scalar_one())


def take_approved(session: Session, device_code_hash: str, client_id: str, now: datetime) -> DeviceAuthorization | None:
    """Return the device if a person has confirmed the sign-in there, and save that this was used. If the device polls
    twice at the same time, only one request gets the sign-in."""
    is_it = (_TABLE.c.device_code_hash == device_code_hash, _TABLE.c.client_id == client_id)
    is_approved = (_TABLE.c.decision == Decision.APPROVED, _TABLE.c.expires_at > now)
    used = update(_TABLE).where(*is_it, *is_approved).values(decision=Decision.USED)
    row = session.execute(used.returning(*_ROW)).first()
    return DeviceAuthorization(**row._mapping) if row else None


def lock(session: Session, device_code_hash: str, client_id: str) -> DeviceAuthorization | None:
    is_it = (_TABLE.c.device_code_hash == device_code_hash, _TABLE.c.client_id == client_id)
    row = session.execute(select(*_ROW).where(*is_it).with_for_update()).first()
    return DeviceAuthorization(**row._mapping) if row else None


def record_poll(session: Session, device_code_hash: str, interval_seconds: int, now: datetime) -> None:
    polled = {"polled_at": now, "interval_seconds": interval_seconds}
    session.execute(update(_TABLE).where(_TABLE.c.device_code_hash == device_code_hash).values(polled))


def find_undecided(session: Session, user_code_hash: str, now: datetime) -> DeviceAuthorization | None:
    """Return the device that shows this code, if nobody has confirmed or refused the sign-in there yet. Its row stays
    locked until the transaction ends, because a person can decide only once."""
    is_it = (_TABLE.c.user_code_hash == user_code_hash, _TABLE.c.decision.is_(None), _TABLE.c.expires_at > now)
    row = session.execute(select(*_ROW).where(*is_it).with_for_update()).first()
    return DeviceAuthorization(**row._mapping) if row else None


def find_decided(session: Session, user_code_hash: str, subject: str, now: datetime) -> DeviceAuthorization | None:
    """Return the device that shows this code, if this person has already confirmed or refused the sign-in there."""
    is_it = (_TABLE.c.user_code_hash == user_code_hash, _TABLE.c.subject == subject, _TABLE.c.expires_at > now)
    row = session.execute(select(*_ROW).where(*is_it)).first()
    return DeviceAuthorization(**row._mapping) if row else None


def decide(session: Session, device: DeviceAuthorization) -> None:
    """Save whether the sign-in at the device was confirmed or refused, and by whom. The device must come from
    `find_undecided`, which has locked its row."""
    decided = {name: getattr(device, name) for name in ("decision", "subject", "signed_in_at", "amr")}
    session.execute(update(_TABLE).where(_TABLE.c.device_code_hash == device.device_code_hash).values(decided))


def count_wrong(session: Session, subject: str, now: datetime) -> int:
    """Count a wrong code from this account, and return how many there were within `ATTEMPTS_WINDOW`. The row stays
    locked until the transaction ends, so that guesses are counted one after the other."""
    is_over = now - ATTEMPTS_WINDOW >= _ATTEMPTS.c.began_at
    again = {
        "began_at": case((is_over, now), else_=_ATTEMPTS.c.began_at),
        "wrong": case((is_over, 1), else_=_ATTEMPTS.c.wrong + 1),
    }
    row = {"subject": subject, "began_at": now, "wrong": 1}
    counted = upsert(_ATTEMPTS).values(row).on_conflict_do_update(index_elements=["subject"], set_=again)
    return int(session.execute(counted.returning(_ATTEMPTS.c.wrong)).scalar_one())


def refund_wrong(session: Session, subject: str) -> None:
    """Count one wrong code less for this account. `count_wrong` was called before the code was checked, and the code
    was right."""
    session.execute(update(_ATTEMPTS).where(_ATTEMPTS.c.subject == subject).values(wrong=_ATTEMPTS.c.wrong - 1))


def get_wrong(session: Session, subject: str, now: datetime) -> int:
    in_window = (_ATTEMPTS.c.subject == subject, _ATTEMPTS.c.began_at > now - ATTEMPTS_WINDOW)
    return int(session.execute(select(_ATTEMPTS.c.wrong).where(*in_window)).scalar() or 0)


def remove_approved(session: Session, subject: str, client_id: str | None = None) -> None:
    """Delete the person's confirmed sign-ins that no device has used yet, for one client or for all."""
    of_client = true() if client_id is None else _TABLE.c.client_id == client_id
    session.execute(delete(_TABLE).where(_TABLE.c.subject == subject, of_client))


def remove_approved_of_all(session: Session, subjects: Collection[str]) -> None:
    session.execute(delete(_TABLE).where(_TABLE.c.subject.in_(subjects)))


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(_TABLE).where(_TABLE.c.expires_at < now - EXPIRED_RETENTION))
    session.execute(delete(_ATTEMPTS).where(_ATTEMPTS.c.began_at < now - ATTEMPTS_WINDOW))
