"""Loads and saves one-time codes (OTP)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import case, delete, func, insert, or_, select, update
from sqlalchemy.sql.elements import ColumnElement

from chassis.db.database import Session
from services.identity.authentication.otp.domain import (
    ANNOUNCEMENTS,
    DAY,
    MAX_A_DAY_TO_ADDRESS,
    MAX_ATTEMPTS,
    RESEND_AFTER,
)
from services.identity.authentication.otp.tables import one_time_codes as codes

_LOCK_CLASS = 7_251_003
"""The first of the two numbers that name an advisory lock in PostgreSQL. It is the same for all locks on one-time
codes."""

_WIPED = {"address": None, "code": None, "code_hash": None, "asked_from": None}


def lock(session: Session, names: Iterable[str]) -> None:
    """Lock these addresses or accounts until the transaction ends, so that their one-time codes are issued one after
    the other. Otherwise two codes that are issued at the same time could both count as the last one that is allowed
    today."""
    # always lock in the same order, to avoid deadlocks
    for name in sorted(names):
        session.execute(select(func.pg_advisory_xact_lock(_LOCK_CLASS, func.hashtext(name))))


def count_today(session: Session, hashes: Sequence[str], subject: str | None, purpose: str, now: datetime) -> Any:
    """Return how many one-time codes were sent to this address and to this account in the last 24 hours, the time of
    the oldest, and that of the newest unused one for this purpose."""
    is_address = codes.c.address_hash.in_(hashes)
    is_account = codes.c.subject == subject if subject is not None else codes.c.subject.is_(None) & is_address
    found = select(
        func.count().filter(is_address).label("to_address"),
        func.count().filter(is_account).label("to_account"),
        func.max(codes.c.issued_at).filter(is_address, *_is_unused_for(purpose)).label("last_at"),
        func.min(codes.c.issued_at).label("oldest_at"),
    ).where(or_(is_address, is_account), codes.c.issued_at > now - DAY)
    return session.execute(found).one()


def _is_unused_for(purpose: str) -> tuple[ColumnElement[bool], ...]:
    # a used claim counts as well, because a stranger would otherwise learn that the address has an account now
    return (codes.c.purpose == purpose, codes.c.used_at.is_(None) | codes.c.is_claim)


def may_be_sent(session: Session, subject: str, kind: str, purpose: str, max_per_day: int, now: datetime) -> bool:
    """Return whether the limits allow another one-time code to this account now, in a message of this `kind`.
    `max_per_day` is how many codes it can get in a day for this purpose."""
    for_it = func.count().filter(codes.c.purpose == purpose)
    newest = func.max(codes.c.issued_at).filter(codes.c.kind == kind, *_is_unused_for(purpose))
    sent = select(func.count(), for_it, newest)
    of_today = (codes.c.subject == subject, codes.c.issued_at > now - DAY)
    count, of_purpose, last_at = session.execute(sent.where(*of_today)).one()
    is_too_soon = last_at is not None and now < last_at + RESEND_AFTER
    return of_purpose < max_per_day and count < MAX_A_DAY_TO_ADDRESS and not is_too_soon


def add(session: Session, row: dict[str, Any]) -> None:
    session.execute(insert(codes).values(attempts=0, **row))


def list_series(session: Session, challenge: str) -> list[Any]:
    """Return this one-time code, and the others that the same browser has asked for, for the same person and purpose.

    Each row has the code's id (`challenge`), and `asked_from`, the rate limit key of the caller's IP address. That is
    None if one of the platform's own processes asked.
    """
    series = select(codes.c.series).where(codes.c.challenge == challenge).scalar_subquery()
    found = select(codes.c.challenge, codes.c.asked_from).where(
        or_(codes.c.challenge == challenge, codes.c.series == series)
    )
    return list(session.execute(found))


def find_live(session: Session, series: str, now: datetime) -> str | None:
    """Return the id of the newest one-time code of a series that can still be entered, or None. Codes that nobody gets
    are found, too, so that the caller does not learn whether there is such a person."""
    newest = select(codes.c.challenge).where(codes.c.series == series, *_live(now))
    return session.execute(newest.order_by(codes.c.issued_at.desc(), codes.c.challenge).limit(1)).scalar()


def attempt(
    session: Session, challenges: Sequence[str], purpose: str, hashes: Sequence[str], now: datetime
) -> Any | None:
    """Count a guess at all these one-time codes, and mark the one as used for which it is right. This is one statement,
    so guesses at the same time are counted one after the other.

    Return the row if the guess was right, otherwise None. The row still contains the address, which the caller must
    remove.
    """
    # always lock the rows in the same order, so that two guesses at the same time cannot deadlock
    guessable = select(codes.c.challenge).where(codes.c.challenge.in_(challenges), codes.c.purpose == purpose)
    locked = guessable.where(*_live(now)).order_by(codes.c.challenge).with_for_update().cte("locked")
    guessed = (
        update(codes)
        .where(codes.c.challenge == locked.c.challenge)
        .values(
            attempts=codes.c.attempts + 1,
            used_at=case((codes.c.code_hash.in_(hashes), now)),
        )
        .returning(codes.c.challenge, codes.c.subject, codes.c.kind, codes.c.address, codes.c.used_at)
    )
    return next((row for row in session.execute(guessed) if row.used_at is not None), None)


def _live(now: datetime) -> tuple[ColumnElement[bool], ...]:
    return (codes.c.used_at.is_(None), codes.c.attempts < MAX_ATTEMPTS, codes.c.expires_at > now)


def end(session: Session, challenges: Sequence[str], now: datetime) -> None:
    """End these one-time codes, because one of them was used. Remove the addresses and digits from their rows. The rows
    themselves stay, because the codes of a day are counted."""
    used_at = func.coalesce(codes.c.used_at, now)
    session.execute(update(codes).where(codes.c.challenge.in_(challenges)).values(used_at=used_at, **_WIPED))


def list_unsent(session: Session, challenges: Sequence[str], now: datetime) -> list[Any]:
    """Return the one-time codes with these ids, but only those that still work and were not sent yet."""
    found = select(codes).where(
        codes.c.challenge.in_(challenges),
        codes.c.code.is_not(None),
        *_live(now),
    )
    return list(session.execute(found))


def list_announced(session: Session, challenges: Sequence[str], now: datetime) -> list[Any]:
    """Return the messages with these ids that announce something and have no code. Those that were already sent are
    left out."""
    waits = (codes.c.purpose.in_(ANNOUNCEMENTS), codes.c.address.is_not(None), codes.c.expires_at > now)
    return list(session.execute(select(codes).where(codes.c.challenge.in_(challenges), *waits)))


def count_before(session: Session, challenges: Sequence[str]) -> dict[str, int]:
    """For each of these one-time codes, return how many other codes were issued for the same address in the 24 hours
    before."""
    earlier = codes.alias("earlier")
    before = (
        earlier.c.address_hash == codes.c.address_hash,
        earlier.c.issued_at < codes.c.issued_at,
        earlier.c.issued_at > codes.c.issued_at - DAY,
    )
    counted = select(func.count()).select_from(earlier).where(*before).correlate(codes).scalar_subquery()
    rows = session.execute(select(codes.c.challenge, counted.label("before")).where(codes.c.challenge.in_(challenges)))
    return {row.challenge: row.before for row in rows}


def forget_codes(session: Session, challenges: Sequence[str]) -> None:
    """Remove the digits of one-time codes that were sent, because their hashes are enough to check them. From a message
    without a code, remove the address."""
    address = case((codes.c.purpose.not_in(ANNOUNCEMENTS), codes.c.address))
    session.execute(update(codes).where(codes.c.challenge.in_(challenges)).values(code=None, address=address))


def remove_expired(session: Session, now: datetime) -> None:
    old = (codes.c.expires_at <= now, or_(codes.c.code_hash.is_not(None), codes.c.address.is_not(None)))
    session.execute(update(codes).where(*old).values(**_WIPED))
    session.execute(delete(codes).where(codes.c.issued_at <= now - DAY))
