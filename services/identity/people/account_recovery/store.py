"""Loads and saves recoveries of accounts, and finds the person who wants to recover one."""

from __future__ import annotations

from dataclasses import asdict, dataclass, fields
from datetime import datetime

from sqlalchemy import delete, insert, select, update

from chassis.db.database import Session
from services.identity.core import store as identity_store
from services.identity.core import tables
from services.identity.core.accounts.domain import Account
from services.identity.core.identifiers import lookup
from services.identity.core.identifiers.lookup import Person
from services.identity.core.identifiers.vault import Vault
from services.identity.people.account_recovery.tables import recoveries, recovery_attempts


@dataclass(frozen=True, slots=True)
class Attempt:
    """An attempt to recover an account. `subject` is the account. It is None if the person has named no account that
    can be recovered."""

    secret_hash: str
    subject: str | None
    way: str
    challenge: str
    other_challenge: str | None
    proofs: tuple[str, ...]
    begun_at: datetime
    expires_at: datetime
    locale: str | None = None


@dataclass(frozen=True, slots=True)
class Recovery:
    id: str
    subject: str
    way: str
    loses_factors: bool
    begun_at: datetime
    ready_at: datetime
    expires_at: datetime
    locale: str | None = None


def find_person(session: Session, vault: Vault, entered: str) -> Person | None:
    """Return the person whose account the text `entered` means, if they can recover it with a code. Otherwise return
    None. The statement in the database is always the same, so that it takes the same time.

    Staff cannot recover their account in this way. Nor can an account without a password, which only a guardian uses,
    or a closed one. If the text is a number or address that somebody has confirmed, it means that person, even if
    somebody else has it as their user name.
    """
    person = next(iter(lookup.list_named(session, vault, entered)), None)
    is_recoverable = person is not None and person.is_open and person.password_hash is not None and not person.roles
    return person if is_recoverable else None


# Attempts, in which the person still has to prove that the account is theirs


def add_attempt(session: Session, attempt: Attempt) -> None:
    session.execute(insert(recovery_attempts).values(asdict(attempt)))


def find_subject(session: Session, secret_hash: str) -> str | None:
    """Return the account that the person tries to recover, or None."""
    row = recovery_attempts.c
    return session.execute(select(row.subject).where(row.secret_hash == secret_hash)).scalar()


def lock_attempt(session: Session, secret_hash: str, now: datetime) -> Attempt | None:
    row = recovery_attempts.c
    live = (row.secret_hash == secret_hash, row.expires_at > now)
    found = session.execute(select(recovery_attempts).where(*live).with_for_update()).first()
    if found is None:
        return None
    values = dict(found._mapping)
    values["proofs"] = tuple(found.proofs)
    return Attempt(**values)


def save_attempt(session: Session, attempt: Attempt) -> None:
    changed = {
        "subject": attempt.subject,
        "way": attempt.way,
        "proofs": attempt.proofs,
        "other_challenge": attempt.other_challenge,
    }
    this = update(recovery_attempts).where(recovery_attempts.c.secret_hash == attempt.secret_hash)
    session.execute(this.values(changed))


def take_attempt(session: Session, secret_hash: str) -> bool:
    """Delete an attempt to recover an account. If two requests do this at the same time, only one of them gets True."""
    return bool(
        session.execute(delete(recovery_attempts).where(recovery_attempts.c.secret_hash == secret_hash)).rowcount
    )


def remove_attempts(session: Session, subject: str) -> None:
    session.execute(delete(recovery_attempts).where(recovery_attempts.c.subject == subject))


# Recoveries, which have enough proofs and wait, or can be finished


def add(session: Session, recovery: Recovery) -> None:
    session.execute(insert(recoveries).values(asdict(recovery)))


def get(session: Session, recovery: str, now: datetime) -> Recovery | None:
    row = recoveries.c
    found = session.execute(select(recoveries).where(row.id == recovery, row.expires_at > now)).first()
    return Recovery(**found._mapping) if found else None


def list_of(session: Session, subject: str) -> list[Recovery]:
    found = session.execute(select(recoveries).where(recoveries.c.subject == subject).order_by(recoveries.c.id))
    return [Recovery(**row._mapping) for row in found]


def take(session: Session, recovery: str) -> Recovery | None:
    """Delete a recovery and return it. If two requests finish or stop it at the same time, only one of them gets it,
    and the other gets None."""
    taken = (
        delete(recoveries)
        .where(recoveries.c.id == recovery)
        .returning(*(recoveries.c[f.name] for f in fields(Recovery)))
    )
    found = session.execute(taken).first()
    return Recovery(**found._mapping) if found else None


def get_recoverable(session: Session, subject: str | None) -> Account | None:
    """Return the account if its owner can recover it with a code, and otherwise None. `find_person` names the accounts
    for which this is not possible. An account may have become one of them since."""
    account = get_account_with_password(session, subject or "")
    return None if account is None or account.roles else account


def get_account_with_password(session: Session, subject: str) -> Account | None:
    """Return the account if it has a password, and is neither closed nor disabled. Otherwise return None."""
    account = tables.accounts.c
    has_one = select(account.subject).where(account.subject == subject, account.password_hash.is_not(None))
    return identity_store.get_account(session, subject) if session.execute(has_one).first() else None


def remove_expired(session: Session, now: datetime) -> None:
    session.execute(delete(recovery_attempts).where(recovery_attempts.c.expires_at <= now))
    session.execute(delete(recoveries).where(recoveries.c.expires_at <= now))
