"""Loads and saves security notices, which notify people of changed security settings."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import case, delete, func, insert, literal, or_, select, text, update

from chassis.db.database import Session
from onehall.contracts import security
from services.identity.authentication.otp.domain import CHANNEL_OF
from services.identity.authentication.security_notices.tables import security_notice_addresses as addresses
from services.identity.authentication.security_notices.tables import security_notices as notices
from services.identity.core.identifiers import store as identifier_store
from services.identity.core.identifiers.domain import EMAIL, PHONE
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.store import IS_INVITED
from services.identity.core.tables import accounts

ADDED = [f"{factor}-added" for factor in security.FACTORS]
_ADDRESS = ("subject", "kind", "sealed", "blind_index", "key_id", "confirmed_at")
MOVED = {security.MAIL_CHANGED: EMAIL, security.PHONE_CHANGED: PHONE}

# a notice may already have one of the displaced addresses, because it is about the answer that has displaced it
_COPY = text(
    """
    INSERT INTO security_notice_addresses
        (notice, is_former, is_displaced, subject, kind, sealed, blind_index, key_id, confirmed_at)
    SELECT :notice, false, false, subject, kind, sealed, blind_index, key_id, confirmed_at
    FROM identifiers WHERE subject = :subject AND kind IN ('email', 'phone')
    UNION ALL
    SELECT :notice, false, true, subject, kind, sealed, blind_index, key_id, confirmed_at FROM (
        SELECT DISTINCT ON (lost.kind) lost.*
        FROM security_notices AS refused JOIN security_notice_addresses AS lost ON lost.notice = refused.id
        WHERE refused.subject = :subject AND refused.change = :refused AND refused.expires_at > :now
            AND refused.id <> :notice AND lost.is_displaced
        ORDER BY lost.kind, refused.told_at DESC, refused.id
    ) AS displaced
    WHERE NOT EXISTS (
        SELECT FROM identifiers AS present
        WHERE present.subject = :subject AND present.kind = displaced.kind
            AND present.blind_index = displaced.blind_index
    )
    ON CONFLICT DO NOTHING
    RETURNING kind, is_former, is_displaced
    """
)


def add(session: Session, row: dict[str, Any]) -> None:
    session.execute(insert(notices).values(row))


def copy_address(session: Session, notice: str, subject: str, kind: str) -> None:
    """Copy the account's present address of this kind to a security notice. It stays encrypted."""
    row = identifiers.c
    this = select(literal(notice), literal(value=False), *(row[name] for name in _ADDRESS))
    copied = insert(addresses).from_select(["notice", "is_former", *_ADDRESS], this.where(*_is(subject, kind)))
    session.execute(copied)


def copy_addresses(session: Session, notice: str, subject: str, now: datetime) -> list[str]:
    """Copy all addresses of the account to a security notice, also those that it has lost in a dispute (see the module
    `disputes`). They stay encrypted. Return the channels in which the notice can be sent."""
    copied = session.execute(_COPY, {"notice": notice, "subject": subject, "refused": security.REFUSED, "now": now})
    return [channel_of(row) for row in copied]


def channel_of(address: Any) -> str:
    """Return the channel in which a notice is sent to this address, such as `sms` or `mail-former`."""
    which = security.FORMER if address.is_former else security.DISPLACED if address.is_displaced else ""
    return f"{CHANNEL_OF[address.kind]}-{which}".strip("-")


def add_address(session: Session, notice: str, lost: Any, *, is_displaced: bool = False) -> None:
    """Add an address that the account no longer has to a security notice. `lost` is its row from `get_identifier`.

    It is the address from before the change that the notice is about. With `is_displaced`, it is one that the account
    has lost in a dispute.
    """
    row = {name: getattr(lost, name) for name in _ADDRESS}
    which = {"is_former": not is_displaced, "is_displaced": is_displaced}
    session.execute(insert(addresses).values(row | which | {"notice": notice}))


def get_identifier(session: Session, subject: str, kind: str) -> Any | None:
    return session.execute(select(identifiers).where(*_is(subject, kind))).first()


def has_address(session: Session, lost: Any) -> bool:
    """Return whether the account has this address (a row from `get_identifier`) now."""
    present = get_identifier(session, lost.subject, lost.kind)
    return present is not None and bool(present.blind_index == lost.blind_index)


def restore_address(session: Session, notice: Any) -> Any | None:
    """Give the account back the address that it had before the change in this notice. If it had none, remove the new
    one. Return the row of the address that the account loses by this, or None.

    Do nothing if another person has confirmed the previous address in the meantime.
    """
    kind = MOVED.get(notice.change)
    present = get_identifier(session, notice.subject, kind) if kind else None
    previous = session.execute(select(addresses).where(addresses.c.notice == notice.id, addresses.c.is_former)).first()
    if kind is None or (previous is not None and _is_taken(session, previous)):
        return None
    if previous is None:
        identifier_store.remove_identifier(session, notice.subject, kind)
        return present
    if present is not None and present.blind_index == previous.blind_index:
        return None
    identifier_store.save_encrypted(session, {name: getattr(previous, name) for name in _ADDRESS})
    return present


def _is_taken(session: Session, previous: Any) -> bool:
    other = identifiers.c
    same = (other.kind == previous.kind, other.blind_index == previous.blind_index, other.confirmed_at.is_not(None))
    return session.execute(select(other.subject).where(*same, other.subject != previous.subject)).first() is not None


def _is(subject: str, kind: str) -> tuple[Any, ...]:
    return (identifiers.c.subject == subject, identifiers.c.kind == kind)


def list_live(session: Session, ids: Sequence[str], now: datetime) -> list[Any]:
    """Return those of the security notices that must still be sent, with the name of the person. A notice without a
    language of its own has the account's language."""
    notice = notices.c
    locale = func.coalesce(notice.locale, accounts.c.locale).label("locale")
    invited_as = case((text(IS_INVITED), accounts.c.username)).label("invited_as")
    found = (
        select(*(column for column in notice if column is not notice.locale), locale, accounts.c.name, invited_as)
        .join(accounts, accounts.c.subject == notice.subject)
        .where(notice.id.in_(ids), notice.used_at.is_(None), notice.expires_at > now, accounts.c.closed_at.is_(None))
    )
    return list(session.execute(found))


def list_addresses(session: Session, ids: Sequence[str]) -> list[Any]:
    return list(session.execute(select(addresses).where(addresses.c.notice.in_(ids))))


def save_hash(session: Session, notice: str, code_hash: str) -> None:
    """Save the hash of a security notice's code. If it is saved already, it stays. Two processes that send the same
    notice have made the same code."""
    this = update(notices).where(notices.c.id == notice, notices.c.code_hash.is_(None))
    session.execute(this.values(code_hash=code_hash))


def find(session: Session, hashes: Sequence[str], now: datetime) -> Any | None:
    return session.execute(select(notices).where(*_is_live(now), notices.c.code_hash.in_(hashes))).first()


def get_own(session: Session, subject: str, notice: str, now: datetime) -> Any | None:
    own = (notices.c.id == notice, notices.c.subject == subject)
    return session.execute(select(notices).where(*_is_live(now), *own)).first()


def use(session: Session, notice: str, now: datetime, retain_until: datetime) -> bool:
    """Mark a security notice as answered, so that its code works only once. Return False if it was already answered,
    also by a request at the same time."""
    expires_at = func.greatest(notices.c.expires_at, retain_until)
    used = update(notices).where(*_is_live(now), notices.c.id == notice).values(used_at=now, expires_at=expires_at)
    return bool(session.execute(used).rowcount)


def use_with(session: Session, subject: str, then: datetime, now: datetime, retain_until: datetime) -> list[Any]:
    """Mark other security notices of the account as answered, because their changes are undone, too. Return them, the
    newest first.

    These are all notices since the time `then`. Notices about an added second factor are included even if they are
    older. Objections are not changes, and can still be answered.
    """
    later = (notices.c.told_at >= then) & notices.c.change.not_in(security.OBJECTIONS)
    meant = (notices.c.subject == subject, or_(later, notices.c.change.in_(ADDED)))
    used = update(notices).where(*_is_live(now), *meant).values(used_at=now, expires_at=retain_until)
    return sorted(session.execute(used.returning(notices)), key=lambda row: row.told_at, reverse=True)


def list_added_factors(session: Session, subject: str, now: datetime) -> list[str]:
    """Return the kind of each second factor that the answer "this was not me" would remove (`use_with`)."""
    added = select(notices.c.change).where(*_is_live(now), notices.c.subject == subject, notices.c.change.in_(ADDED))
    return [change.removesuffix("-added") for change in session.execute(added).scalars()]


def is_recovered_since(session: Session, notice: Any, now: datetime) -> bool:
    """Return whether somebody has recovered the account after this security notice was sent."""
    return _has_later(session, notice, now, (security.PASSWORD_RECOVERED,))


def has_changed_address(session: Session, notice: Any, now: datetime) -> bool:
    """Return whether an address of the account was changed by what this notice is about, or later."""
    return _has_later(session, notice, now, tuple(MOVED))


def _has_later(session: Session, notice: Any, now: datetime, changes: Sequence[str]) -> bool:
    row = notices.c
    later = (row.subject == notice.subject, row.told_at >= notice.told_at, row.change.in_(changes))
    return session.execute(select(row.id).where(*_is_live(now), *later).limit(1)).first() is not None


def _is_live(now: datetime) -> tuple[Any, ...]:
    return (notices.c.used_at.is_(None), notices.c.expires_at > now)


def end_links(session: Session, recovery: str) -> None:
    """Delete the notices with a link for this recovery, because it has ended."""
    session.execute(delete(notices).where(notices.c.recovery == recovery))


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(notices).where(notices.c.expires_at <= now))
