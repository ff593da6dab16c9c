"""Diagnoses why somebody cannot sign in, so that an operator can help. It shows no addresses and no numbers."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import select, text

from chassis.db.rate_limits import Rule
from services.identity.authentication.auth_factors import store as factors
from services.identity.core import tables
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.rate_limits.domain import SECOND_FACTOR, SIGN_IN_ACCOUNT
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery.tables import recoveries

_FULL_AT = text("SELECT full_at FROM rate_limits WHERE rule = :rule AND key_hash = :key_hash")


def explain(tx: Transaction, subject: str, *, knows_locks: bool = True) -> dict[str, Any]:
    """Return why the owner of an account cannot sign in.

    `hindered_by` lists the reasons why the right password is not enough now. It is empty if there are none. After too
    many wrong passwords, `locked_until` says when a new browser can try again. Browsers that the person has used before
    are not locked. `factor_locked_until` says the same for codes of six digits.

    Both are only known if the encryption key of the service is set here (`knows_locks`).
    """
    account, session = tables.accounts.c, tx.session
    found = select(account.password_hash, account.disabled_at).where(account.subject == subject)
    row = session.execute(found).one()
    own = factors.get_factors(session, subject)
    locks = dict.fromkeys(("locked_until", "factor_locked_until"))
    if knows_locks:
        locks = {
            "locked_until": _locked_until(tx, SIGN_IN_ACCOUNT, "account", subject),
            "factor_locked_until": _locked_until(tx, SECOND_FACTOR, subject),
        }
    reasons = {
        "disabled": row.disabled_at is not None,
        "no-password": row.password_hash is None,
        "locked": locks["locked_until"] is not None,
        "factor-locked": locks["factor_locked_until"] is not None,
    }
    return {
        "hindered_by": [reason for reason, holds in reasons.items() if holds],
        **{name: until and until.isoformat() for name, until in locks.items()},
        "second_factors": list(own.kinds),
        "recoveries": _recoveries(tx, subject),
        **_channels(tx, subject),
    }


def _locked_until(tx: Transaction, rule: Rule, *who: str) -> datetime | None:
    bucket = tx.keys.limits.bucket(rule, *who)
    full_at = tx.session.execute(_FULL_AT, {"rule": rule.name, "key_hash": bucket.key_hash}).scalar()
    if full_at is None or not rule.is_exhausted(full_at, tx.now):
        return None
    until: datetime = full_at - (rule.burst - 1) * rule.refill
    return until


def _recoveries(tx: Transaction, subject: str) -> list[dict[str, Any]]:
    """Return the recoveries of an account that are not finished. From `ready_at` on, the person can set a new
    password."""
    found = select(recoveries.c.way, recoveries.c.begun_at, recoveries.c.ready_at, recoveries.c.expires_at)
    rows = tx.session.execute(found.where(recoveries.c.subject == subject, recoveries.c.expires_at > tx.now))
    return [
        {name: value.isoformat() if isinstance(value, datetime) else value for name, value in row._mapping.items()}
        for row in rows
    ]


def _channels(tx: Transaction, subject: str) -> dict[str, list[str]]:
    """Return which kinds of numbers and addresses the person has confirmed, and which of them messages do not reach."""
    known = identifiers.c
    found = select(known.kind, known.unreachable_at).where(known.subject == subject, known.confirmed_at.is_not(None))
    rows = tx.session.execute(found.order_by(known.kind)).all()
    return {
        "confirmed": [row.kind for row in rows],
        "unreachable": [row.kind for row in rows if row.unreachable_at is not None],
    }
