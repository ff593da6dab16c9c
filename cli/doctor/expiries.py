"""Checks for `onehall doctor` what expires within 30 days or has just expired: clients, agreements, TLS certificates
and signing keys."""

from __future__ import annotations

import os
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics import parallel_checks
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.status_checks import SOON
from chassis.net import tls_expiry
from cli.common.settings_and_databases import cases_database, identity_database
from services.identity.oauth import signing_keys
from services.identity.settings import IdentitySettings

RECENTLY = timedelta(days=7)
"""How long something is still listed after it has expired, because that may be the cause of a problem."""

_CLIENTS = text(
    "SELECT id, ends_at FROM clients WHERE NOT is_disabled AND ends_at BETWEEN :since AND :until ORDER BY ends_at, id"
)
_AGREEMENTS = text(
    """
    SELECT grantee || '/' || reference AS name, ends_at, 'agreement' AS kind FROM agreements
    WHERE ended_at IS NULL AND ends_at BETWEEN :since AND :until
    UNION ALL SELECT source || '/' || reference, ends_at, 'source' FROM source_agreements
    WHERE ended_at IS NULL AND ends_at BETWEEN :since AND :until ORDER BY ends_at, kind, name
    """
)


def find(seconds: float = parallel_checks.TIMEOUT_SECONDS - 1) -> list[Finding]:
    checks = {"clients": _in_identity, "agreements": _in_cases, "certificates": _of_servers}
    expiries = []
    for what, found in parallel_checks.run_all(checks, seconds).items():
        if isinstance(found, Exception):
            expiries.append(Finding(State.UNSEEN, f"{what}-unseen"))
        else:
            expiries += found or [Finding(State.WELL, f"{what}-last", {"days": SOON.days})]
    return expiries


def _in_identity() -> list[Finding]:
    now = datetime.now(UTC)
    with identity_database().transaction() as session:
        clients = [
            _expiry("client", id_, ends_at, now, f"onehall client enable {id_} --until DAY")
            for id_, ends_at in session.execute(_CLIENTS, _window(now))
        ]
        return [*clients, *_late_keys(session, now)]


def _late_keys(session: Session, now: datetime) -> Iterator[Finding]:
    """Yield a finding for each signing key that should have been rotated before now. `identity` rotates these keys by
    itself, so they have no fixed expiry."""
    default = IdentitySettings.model_fields["signing_key_days"].default
    max_age = timedelta(days=int(os.environ.get("ONEHALL_SIGNING_KEY_DAYS") or default))
    stored = signing_keys.list_keys(session)
    for alg in sorted({key.alg for key in stored}):
        age = now - max(key.current_from for key in stored if key.alg == alg)
        if age > max_age + timedelta(days=1):
            values = {"alg": alg, "days": age.days, "longest_days": max_age.days}
            yield Finding(State.NOTE, "signing-key-late", values, next="onehall key rotate")


def _in_cases() -> list[Finding]:
    now = datetime.now(UTC)
    with cases_database().transaction() as session:
        found = session.execute(_AGREEMENTS, _window(now)).all()
    return [_expiry("agreement", row.name, row.ends_at, now, _extend(row.kind, row.name)) for row in found]


def _extend(kind: str, name: str) -> str:
    party, _, reference = name.partition("/")
    return f'onehall {kind} extend {party} --reference "{reference}" --until DAY'


def _of_servers() -> list[Finding]:
    """Return a finding for each TLS certificate that expires soon, or has expired. These are the certificates that the
    platform's gateway and the broker present to clients."""
    now = datetime.now(UTC)
    found = []
    shown = (os.environ.get(name, "") for name in ("ONEHALL_BASE_URL", "AMQP_URI", "ONEHALL_DEPARTMENTS_BROKER_URL"))
    for name, (host, port) in tls_expiry.tls_servers(shown).items():
        ends_at = tls_expiry.expiry_of(host, port)
        if ends_at < now + SOON:
            found.append(_expiry("certificate", name, ends_at, now, None))
    return found


def _window(now: datetime) -> dict[str, datetime]:
    return {"since": now - RECENTLY, "until": now + SOON}


def _expiry(kind: str, name: str, ends_at: datetime, now: datetime, step: str | None) -> Finding:
    """Return a finding about something that expires soon, or has expired. `kind` is `client`, `agreement` or
    `certificate`."""
    if ends_at > now:
        values = {"name": name, "left": ends_at - now, "ends_at": ends_at}
        return Finding(State.NOTE, f"{kind}-ends", values, next=step)
    state = State.WRONG if kind == "certificate" else State.NOTE
    return Finding(state, f"{kind}-ended", {"name": name}, ends_at, step)
