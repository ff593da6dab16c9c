"""Loads and saves second factors (2FA), and sign-ins that still need one."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any

from sqlalchemy import delete, exists, func, insert, or_, select, update
from sqlalchemy.dialects.postgresql import aggregate_order_by
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.authentication.auth_factors.domain import STEP_LIFETIME, Factors, PendingSignIn
from services.identity.authentication.auth_factors.tables import (
    ceremonies,
    code_factors,
    passkeys,
    pending_sign_ins,
    recovery_codes,
    totp_factors,
)
from services.identity.authentication.upstreams.tables import upstream_links, upstreams
from services.identity.core.store import IS_OPEN
from services.identity.core.tables import accounts

_PENDING = [pending_sign_ins.c[field.name] for field in fields(PendingSignIn)]


def get_factors(session: Session, subject: str) -> Factors:
    """Return the second factors of the account. All are read in one statement, because every sign-in needs them."""
    kind = code_factors.c.kind
    codes = select(func.array_agg(aggregate_order_by(kind, kind))).where(code_factors.c.subject == subject)
    unused = (recovery_codes.c.subject == subject, recovery_codes.c.used_at.is_(None))
    row = session.execute(
        select(
            select(func.count()).where(totp_factors.c.subject == subject).scalar_subquery(),
            select(func.count()).where(passkeys.c.subject == subject).scalar_subquery(),
            codes.scalar_subquery(),
            select(func.count()).where(*unused).scalar_subquery(),
        )
    ).one()
    return Factors(bool(row[0]), row[1], tuple(row[2] or ()), row[3])


def is_open_to_codes(session: Session, subject: str, dummy_hash: str) -> bool:
    """Return whether this is the open account of a citizen who has a password or an external login. `dummy_hash` is the
    password hash of accounts that have no password."""
    account = accounts.c
    can_sign_in = or_(account.password_hash != dummy_hash, exists().where(upstream_links.c.subject == account.subject))
    is_it = (account.subject == subject, func.cardinality(account.roles) == 0, *IS_OPEN, can_sign_in)
    return session.execute(select(account.subject).where(*is_it)).first() is not None


def count_dependent_on_upstream(session: Session, upstream: str, dummy_hash: str) -> int:
    """Return how many people can sign in with this upstream and in no other way. `dummy_hash` is the value that
    accounts without a password have as their password hash."""
    link, other = upstream_links.c, upstream_links.alias().c
    subject = accounts.c.subject
    has_passkey = exists().where(passkeys.c.subject == subject)
    has_another = exists().where(
        other.subject == subject, other.upstream != upstream, upstreams.c.name == other.upstream, upstreams.c.is_open
    )
    is_linked = exists().where(link.subject == subject, link.upstream == upstream)
    this = (accounts.c.password_hash == dummy_hash, is_linked, ~has_passkey, ~has_another)
    return int(session.execute(select(func.count()).select_from(accounts).where(*this)).scalar_one())


# Sign-ins that still need the second factor


def add_pending(session: Session, pending: PendingSignIn) -> None:
    session.execute(insert(pending_sign_ins).values(asdict(pending)))


def get_pending(session: Session, secret_hash: str, now: datetime, *, lock: bool = False) -> PendingSignIn | None:
    """Return the sign-in that still needs the second factor, or None if it does not exist or has expired. With `lock`,
    its row stays locked until the transaction ends, so that wrong answers are counted one after the other."""
    found = select(*_PENDING).where(pending_sign_ins.c.secret_hash == secret_hash)
    row = session.execute(found.with_for_update() if lock else found).first()
    if row is None:
        return None
    values = dict(row._mapping)
    values["amr"] = tuple(row.amr)
    pending = PendingSignIn(**values)
    return pending if pending.is_live(now) else None


def count_attempt(session: Session, secret_hash: str) -> None:
    pending = pending_sign_ins
    session.execute(update(pending).where(pending.c.secret_hash == secret_hash).values(attempts=pending.c.attempts + 1))


def save_progress(session: Session, pending: PendingSignIn) -> None:
    """Save a sign-in that goes on to its next step, for which no code was sent yet."""
    this = pending_sign_ins.c.secret_hash == pending.secret_hash
    session.execute(update(pending_sign_ins).where(this).values(asdict(pending) | {"code_challenge": None}))


def remove_pending(session: Session, secret_hash: str) -> None:
    session.execute(delete(pending_sign_ins).where(pending_sign_ins.c.secret_hash == secret_hash))


def lock_all_pending(session: Session, subject: str) -> None:
    pending = pending_sign_ins.c
    found = select(pending.secret_hash).where(pending.subject == subject).order_by(pending.secret_hash)
    session.execute(found.with_for_update())


def remove_all_pending(session: Session, subject: str) -> None:
    session.execute(delete(pending_sign_ins).where(pending_sign_ins.c.subject == subject))


def set_code_challenge(session: Session, secret_hash: str, challenge: str) -> None:
    pending = pending_sign_ins
    session.execute(update(pending).where(pending.c.secret_hash == secret_hash).values(code_challenge=challenge))


def get_code_challenge(session: Session, secret_hash: str) -> str | None:
    pending = pending_sign_ins.c
    return session.execute(select(pending.code_challenge).where(pending.secret_hash == secret_hash)).scalar()


# Authenticator apps


def get_totp(session: Session, subject: str, *, lock: bool = False) -> Any | None:
    found = select(totp_factors).where(totp_factors.c.subject == subject)
    return session.execute(found.with_for_update() if lock else found).first()


def save_totp(session: Session, subject: str, secret: bytes, step: int, now: datetime) -> None:
    """Save the secret of the account's authenticator app. It replaces that of an earlier app."""
    row = {"subject": subject, "secret": secret, "last_step": step, "added_at": now, "used_at": None}
    session.execute(upsert(totp_factors).values(row).on_conflict_do_update(index_elements=["subject"], set_=row))


def use_totp(session: Session, subject: str, step: int, now: datetime) -> None:
    row = totp_factors
    session.execute(update(row).where(row.c.subject == subject).values(last_step=step, used_at=now))


def remove_totp(session: Session, subject: str) -> bool:
    return bool(session.execute(delete(totp_factors).where(totp_factors.c.subject == subject)).rowcount)


# Codes by email or text message


def save_code_factor(session: Session, subject: str, kind: str, now: datetime) -> None:
    added = upsert(code_factors).values(subject=subject, kind=kind, added_at=now)
    session.execute(added.on_conflict_do_nothing())


def remove_code_factor(session: Session, subject: str, kind: str) -> bool:
    row = code_factors.c
    return bool(session.execute(delete(code_factors).where(row.subject == subject, row.kind == kind)).rowcount)


def list_code_factors(session: Session, subject: str) -> list[Any]:
    return list(session.execute(select(code_factors).where(code_factors.c.subject == subject)))


# Recovery codes


def replace_recovery_codes(session: Session, subject: str, hashes: Iterable[str]) -> None:
    session.execute(delete(recovery_codes).where(recovery_codes.c.subject == subject))
    rows = [{"subject": subject, "code_hash": each} for each in hashes]
    if rows:
        session.execute(insert(recovery_codes), rows)


def use_recovery_code(session: Session, subject: str, code_hash: str, now: datetime) -> bool:
    """Mark a recovery code as used. Return False if the account has no such unused code, also if another request has
    just used it."""
    row = recovery_codes.c
    this = (row.subject == subject, row.code_hash == code_hash, row.used_at.is_(None))
    return bool(session.execute(update(recovery_codes).where(*this).values(used_at=now)).rowcount)


# Passkeys


def add_passkey(session: Session, row: dict[str, Any]) -> bool:
    """Save a passkey. Return False if an account already has it."""
    added = upsert(passkeys).values(row).on_conflict_do_nothing()
    return session.execute(added.returning(passkeys.c.id)).first() is not None


def find_owner(session: Session, credential_id: str) -> str | None:
    """Return the account that has the passkey with this id."""
    return session.execute(select(passkeys.c.subject).where(passkeys.c.id == credential_id)).scalar_one_or_none()


def get_passkey(session: Session, credential_id: str) -> Any | None:
    """Return the passkey with this id. Its row stays locked until the transaction ends, because the counter of its uses
    must be compared and saved in one step."""
    return session.execute(select(passkeys).where(passkeys.c.id == credential_id).with_for_update()).first()


def list_passkeys(session: Session, subject: str) -> list[Any]:
    found = select(passkeys).where(passkeys.c.subject == subject).order_by(passkeys.c.added_at, passkeys.c.id)
    return list(session.execute(found))


def use_passkey(session: Session, credential_id: str, sign_count: int, *, is_backed_up: bool, now: datetime) -> None:
    this = update(passkeys).where(passkeys.c.id == credential_id)
    session.execute(this.values(sign_count=sign_count, is_backed_up=is_backed_up, used_at=now))


def remove_passkey(session: Session, subject: str, credential_id: str) -> bool:
    row = passkeys.c
    return bool(session.execute(delete(passkeys).where(row.subject == subject, row.id == credential_id)).rowcount)


def add_ceremony(session: Session, row: dict[str, Any]) -> None:
    session.execute(insert(ceremonies).values(row))


def take_ceremony(session: Session, secret_hash: str, purpose: str, now: datetime) -> Any | None:
    """Return the registration or sign-in with a passkey that the browser has begun, and delete it. So it works only
    once, even if the browser's response is rejected. Return None if it is unknown or has expired."""
    row = ceremonies.c
    taken = delete(ceremonies).where(row.secret_hash == secret_hash, row.purpose == purpose)
    found = session.execute(taken.returning(row.subject, row.challenge, row.expires_at)).first()
    return found if found is not None and now < found.expires_at else None


def remove_added(session: Session, subject: str, kind: str, at: datetime) -> None:
    """Remove the second factor of this kind if it was added at exactly the time `at`. A factor that replaced it later
    stays."""
    table = {"totp": totp_factors, "passkey": passkeys}.get(kind, code_factors)
    is_kind = (code_factors.c.kind == kind,) if table is code_factors else ()
    session.execute(delete(table).where(table.c.subject == subject, table.c.added_at == at, *is_kind))


def remove_second_factors(session: Session, subject: str) -> None:
    for table in (totp_factors, passkeys, code_factors, recovery_codes):
        session.execute(delete(table).where(table.c.subject == subject))


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(ceremonies).where(ceremonies.c.expires_at < now))
    session.execute(delete(pending_sign_ins).where(pending_sign_ins.c.begun_at < now - STEP_LIFETIME))
