"""The command `onehall delivery`. It shows what became of notifications, and retries failed deliveries."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any
from uuid import UUID

import click

from chassis.config import settings
from chassis.db.database import Database, Session
from cli.common import existence_checks
from cli.common.identity_context import identity_call
from cli.common.settings_and_databases import identity_database
from cli.common.tables import (
    Column,
    Record,
    print_list,
    time_column,
    with_json_lines,
)
from onehall.contracts import access, typed
from services.identity.core.accounts.domain import normalize_username
from services.identity.core.accounts.roles import OPERATOR
from services.identity.core.audit_log.commands import record_access
from services.identity.core.audit_log.domain import administrative_access
from services.identity.people.staff.store import find_subject
from services.notify import delivery_tracking
from services.notify.delivery_tracking import Filters

_COLUMNS = (
    Column("ID", "id"),
    time_column("TIME", "created_at", is_optional=True),
    Column("CHANNEL", "channel", is_optional=True),
    Column("EVENT", "event"),
    Column("CASE", "number"),
    Column("STATUS", "status"),
    Column("ATTEMPTS", "attempts", is_optional=True),
    Column("REASON", "reason", wraps=True),
)


@click.group()
def delivery() -> None:
    """Messages to people: what was sent, and what failed."""


@delivery.command("list")
@click.option("--case", "number", help="Messages about this case.")
@click.option("--account", help="Messages to this account: a user name or a subject.")
@click.option("--failed", is_flag=True, help="Only messages that could not be sent.")
@with_json_lines
def list_(number: str | None, account: str | None, failed: bool, as_json: bool) -> None:
    """List messages, newest first. With --account, the person sees in their access log that you viewed them.

    A pipe gets JSON lines.

    `sent` means that a provider has accepted the message, `delivered` that the provider has reported its arrival. At
    most 500 messages are listed.
    """
    if not (number or account or failed):
        raise click.UsageError("say which messages: --case NUMBER, --account NAME or --failed")
    filters = Filters(number and typed.case_number(number, "/case"), account and _subject(account), failed)
    with _database().transaction() as session:
        rows = delivery_tracking.find(session, filters)
    if not rows:
        _require_known(filters, account)
    if filters.recipient:
        _log_access(filters.recipient)
    print_list(map(_to_record, rows), _COLUMNS, as_json=as_json, empty="No message matches.")


def _to_record(row: Any) -> Record:
    return {
        "id": row.id,
        "created_at": f"{row.created_at:%Y-%m-%dT%H:%M:%SZ}",
        "channel": row.channel,
        "event": row.event,
        "number": row.number or None,
        "status": row.status,
        "attempts": row.attempts,
        "reason": delivery_tracking.reason_of(row.last_error) or None,
    }


@delivery.command()
@click.argument("id_", metavar="ID", type=click.UUID)
def show(id_: UUID) -> None:
    """Print one message as JSON. Addresses and texts are not stored. Its recipient sees in their access log that you
    viewed it."""
    with _database().transaction() as session:
        row = _require_message(session, str(id_))
    _log_access(row.recipient)
    click.echo(json.dumps(dict(row._mapping), default=str, indent=2, ensure_ascii=False))


@delivery.command()
@click.argument("ids", metavar="[ID]...", nargs=-1, type=click.UUID)
@click.option("--all", "everything", is_flag=True, help="All that reached nobody, at most 500 at a time.")
def retry(ids: Sequence[UUID], everything: bool) -> None:
    """Retry messages that could not be sent. What was sent is not sent twice.

    --all leaves out what the same people have received on another channel. Name such a message to send it anyway.
    """
    if bool(ids) == everything:
        raise click.UsageError("give the ids of messages, or --all")
    with _database().transaction() as session:
        failed = (
            [row.id for row in delivery_tracking.find(session, Filters(failed=True, untold=True))] if everything else []
        )
        chosen = failed or [str(each) for each in ids]
        count = delivery_tracking.retry(session, chosen)
        if not count:
            for each in chosen:
                _require_message(session, each)
    click.echo(f"{count} of {len(chosen)} messages are sent again")


def _require_message(session: Session, id_: str) -> Any:
    rows = delivery_tracking.find(session, Filters(id=id_))
    if not rows:
        raise click.ClickException(f"there is no message {id_}: `onehall delivery list` shows the ids")
    return rows[0]


def _log_access(subject: str) -> None:
    """Record in the access log of this account that somebody sees which messages it got. Call this before they are
    shown, so that nobody sees them without an entry."""
    with identity_call().transaction() as tx:
        entry = administrative_access(
            tx.actor, subject, access.DELIVERIES, role=OPERATOR, purpose=access.ADMINISTRATION
        )
        record_access(tx, entry)


def _require_known(filters: Filters, account: str | None) -> None:
    """Raise `NotFound` if the case or the account whose messages were searched does not exist. `account` is what the
    operator typed."""
    if filters.number:
        existence_checks.require_case(filters.number)
    if filters.recipient:
        existence_checks.require_account(filters.recipient, account or filters.recipient)


def _database() -> Database:
    settings.load_local_environment()
    return Database(settings.database_url("notify"), pool_size=1)


def _subject(account: str) -> str:
    """Return the subject (the permanent id) of the account with this user name. If no account has this name, return
    `account` unchanged, because it may be the subject of a closed account."""
    with identity_database().transaction() as session:
        return find_subject(session, normalize_username(account) or "") or account
