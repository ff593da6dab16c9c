"""Records staff's sign-ins and failed attempts in the audit log. Those of citizens are not recorded.

The method and the IP address are in `detail`, as in `method=password,totp ip=192.0.2.7`. The chain's hashes cover that
field. Nothing that was typed is stored, because a wrong name may be a password.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.util import request_context
from onehall.contracts import access
from onehall.contracts.ip_addresses import parse_ip
from services.identity.core.accounts.domain import Account
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.transaction import Call, Transaction

# the methods, besides the kinds of second factors
PASSWORD: Final = "password"  # noqa: S105
UPSTREAM: Final = "upstream"
CODE: Final = "code"
DEVICE: Final = "device"
OTHER: Final = "other"

MAX_SINGLE_FAILURES: Final = 5
WINDOW: Final = timedelta(hours=1)
"""In this time, an account gets `MAX_SINGLE_FAILURES` entries for each method, and then one with the number of the
other failures. Methods are counted apart, so that wrong passwords cannot hide guesses at a second factor."""

_CLIENT: Final = "identity"
_FAILURE: Final = {
    "client": _CLIENT,
    "what": access.SIGN_IN_FAILED,
    "purpose": access.AUTHENTICATION,
    "single": MAX_SINGLE_FAILURES,
}

# one statement for staff, citizens and unknown names alike. It locks only the counter, which no sign-in needs
_RECORD_FAILURE: Final = text(
    """
    WITH counted AS (
        INSERT INTO failed_sign_ins AS known
            (account, method, role, department, channel, detail, attempts, first_at, last_at)
        SELECT subject, :method, roles[1], department, :channel, :detail, 1, :now, :now
        FROM accounts WHERE subject = :subject AND roles <> '{}'
        ON CONFLICT (account, method) DO UPDATE SET
            attempts = known.attempts + 1, last_at = excluded.last_at, role = excluded.role,
            department = excluded.department, channel = excluded.channel, detail = excluded.detail
        RETURNING *
    )
    INSERT INTO access_log (id, at, account, viewer, client, role, department, channel, what, purpose, detail)
    SELECT gen_random_uuid(), last_at, account, account, :client, role, department, channel, :what, :purpose, detail
    FROM counted WHERE attempts <= :single
    """
)
_SUMMARISE: Final = text(
    """
    WITH ended AS (
        DELETE FROM failed_sign_ins WHERE (account, method) IN (
            SELECT account, method FROM failed_sign_ins WHERE first_at <= :before FOR UPDATE SKIP LOCKED
        )
        RETURNING *
    )
    INSERT INTO access_log (id, at, account, viewer, client, role, department, channel, what, purpose, detail)
    SELECT gen_random_uuid(), last_at, account, account, :client, role, department, channel, :what, :purpose,
        detail || ' attempts=' || (attempts - :single)
    FROM ended WHERE attempts > :single
    """
)


def record_sign_in(tx: Transaction, account: Account, methods: Sequence[str], channel: str) -> None:
    if not account.roles:
        return
    signed_in = DataAccess(
        account=account.subject,
        viewer=account.subject,
        client=_CLIENT,
        role=account.roles[0],
        department=account.department,
        channel=channel,
        what=access.SIGN_IN,
        number=None,
        purpose=access.AUTHENTICATION,
        detail=_detail(methods),
    )
    record_action(tx, signed_in)


def record_failure(tx: Transaction, subject: str | None, method: str, channel: str) -> None:
    """Record a failed attempt if `subject` is a staff account, even a disabled one. The caller must commit before it
    raises its error."""
    attempt = {"subject": subject, "method": method, "channel": channel, "detail": _detail([method]), "now": tx.now}
    tx.session.execute(_RECORD_FAILURE, {**_FAILURE, **attempt})


def commit_failure(call: Call, subject: str | None, method: str, channel: str) -> None:
    """Do what `record_failure` does, in a transaction of its own."""
    with call.transaction() as tx:
        # waiting for the disk would show by the response time which names are staff's, and would make the attempts of
        # a flood queue for their counter
        tx.session.execute(text("SET LOCAL synchronous_commit = off"))
        record_failure(tx, subject, method, channel)


def summarise_failures(session: Session, now: datetime) -> None:
    """End the windows that are over. The failures without an entry get one together, with the time and the IP address
    of the last."""
    session.execute(_SUMMARISE, {**_FAILURE, "before": now - WINDOW})


def _detail(methods: Sequence[str]) -> str:
    detail = f"method={','.join(methods)}"
    # the address may come from a header, and the zone of an IPv6 address can be any text
    address = request_context.client_ip.get() or ""
    try:
        return f"{detail} ip={parse_ip(address)}"
    except ValueError:
        return detail
