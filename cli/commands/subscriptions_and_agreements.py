"""The commands `onehall agreement` and `onehall subscription`. Agreements say which organisation may get events about
the cases of others, and subscriptions say who gets which events."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from typing import Any

import click

from cli.common.agreement_columns import STATE_COLUMNS
from cli.common.dates import end_of_day
from cli.common.directory_warnings import warn_of_unlisted
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import cases_database
from cli.common.suggestions import suggesting
from cli.common.tables import (
    Column,
    Record,
    print_list,
    with_json_lines,
)
from onehall.contracts.filters import ANY, TYPES
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.catalogue.in_memory import Catalogue
from services.cases.integrations.subscriptions import commands, domain, queries

_FORMATS = ("%Y-%m-%d", "%Y-%m-%dT%H:%M", "%Y-%m-%dT%H:%M:%S")


def end_of(context: click.Context, option: click.Parameter, text: str) -> datetime:
    """Read the value of an option that says until when something lasts, such as `--until`, and return the moment of its
    end. If the value is a day, this is the first moment after that day. Days and times are in UTC."""
    time: datetime = click.DateTime(_FORMATS)(text, option, context)
    return time.replace(tzinfo=UTC) if "T" in text else end_of_day(time)


def _describe_filter(record: Record) -> str:
    """Name only the parts that leave something out."""
    parts = [f"{part}: {', '.join(values)}" for part, values in record["filter"].items() if values != [ANY]]
    return "; ".join(parts) or "* (no question.*, step.*, collection.*)"


def _describe_status(subscription: Record) -> str:
    reason = subscription["end_reason"]
    if not reason and subscription["paused_at"]:
        return "paused"
    return f"{subscription['status']} ({reason})" if reason else str(subscription["status"])


_AGREEMENT_COLUMNS = (
    Column("GRANTEE", "grantee"),
    Column("REFERENCE", "reference"),
    Column("EVENTS", _describe_filter, wraps=True),
    *STATE_COLUMNS,
)
_SUBSCRIPTION_COLUMNS = (
    Column("OWNER", "owner"),
    Column("NAME", "name"),
    Column("DELIVERY", "delivery", is_optional=True),
    Column("STATUS", _describe_status, wraps=True),
    Column("WAITING", "waiting"),
    Column("DEAD", "dead"),
    Column("EVENTS", _describe_filter, wraps=True),
)


@click.group()
def agreement() -> None:
    """Who may get events about the cases of others.

    Each agreement names a department or organisation, which events it may get, and until when.
    """


@agreement.command()
@click.argument("grantee")
@click.option("--reference", required=True, help="The name or number of the signed agreement.")
@click.option("--until", callback=end_of, required=True, help="The last day of the agreement, or a time (UTC).")
@click.option("--type", "types", multiple=True, help="A type of event, such as case.closed.")
@click.option("--department", "departments", multiple=True, help="The department that decides the cases.")
@click.option("--region", "regions", multiple=True, help="The code of a region.")
@click.option("--kind", "kinds", multiple=True, help="A kind of service item.")
@click.option("--item", "items", multiple=True, help="The code of a service item.")
def add(grantee: str, reference: str, until: datetime, **parts: tuple[str, ...]) -> None:
    """Allow GRANTEE to subscribe to the events that the options name. Print the agreement as JSON.

    GRANTEE is the department or organisation that its clients are registered for. You can repeat --type, --department,
    --region, --kind and --item; '*' means any. Subscriptions under this agreement end when the agreement ends.
    """
    agreed = {part: values for part, values in parts.items() if values}
    if not agreed:
        raise click.UsageError("say what it allows: --type, --department, --region, --kind or --item ('*' means any)")
    warn_of_unlisted(agreed.get("departments", ()), owners=[grantee])
    now = datetime.now(UTC)
    database = cases_database()
    catalogue = LiveCatalogue().current(database)
    typed = [value for values in agreed.values() for value in values]
    with suggesting(partial(_list_filter_values, catalogue), *typed), database.transaction() as session:
        try:
            made = commands.add_agreement(session, catalogue, grantee, reference, agreed, until, now)
        except domain.ReferenceTaken as error:
            raise click.ClickException(
                f"{grantee} already has an agreement {reference}: choose another name"
            ) from error
        note_change(session, "agreement", f"{grantee}/{reference}", f"added until {until:%Y-%m-%d}")
    click.echo(json.dumps(made, ensure_ascii=False, indent=2))


def _list_filter_values(catalogue: Catalogue) -> Iterator[str]:
    yield from TYPES
    for item in catalogue.all():
        yield from (item.code, item.department, item.kind)


@agreement.command("list")
@with_json_lines
def list_agreements(as_json: bool) -> None:
    """List all agreements, also ended ones. A pipe gets JSON lines."""
    print_list(
        _load_agreements(),
        _AGREEMENT_COLUMNS,
        as_json=as_json,
        empty="There are no agreements. `onehall agreement add` adds one.",
    )


def _load_agreements() -> list[dict[str, Any]]:
    with cases_database().transaction() as session:
        return queries.list_agreements(session)


def _list_agreement_names() -> list[str]:
    return [f"{agreement['grantee']}/{agreement['reference']}" for agreement in _load_agreements()]


@agreement.command()
@click.argument("grantee")
@click.option("--reference", required=True)
@click.option("--until", callback=end_of, required=True, help="The new last day, or a time (UTC).")
def extend(grantee: str, reference: str, until: datetime) -> None:
    """Change the last day of an agreement and its subscriptions."""
    with suggesting(_list_agreement_names, f"{grantee}/{reference}"), cases_database().transaction() as session:
        extended = commands.extend_agreement(session, grantee, reference, until, datetime.now(UTC))
        note_change(session, "agreement", f"{grantee}/{reference}", f"extended until {until:%Y-%m-%d}")
    click.echo(json.dumps(extended, ensure_ascii=False, indent=2))


@agreement.command("end")
@click.argument("grantee")
@click.option("--reference", required=True)
def end_agreement(grantee: str, reference: str) -> None:
    """End an agreement now, and all subscriptions under it."""
    with suggesting(_list_agreement_names, f"{grantee}/{reference}"), cases_database().transaction() as session:
        ended = commands.end_agreement(session, grantee, reference)
        note_change(session, "agreement", f"{grantee}/{reference}", "ended")
    click.echo(f"ended, with {ended} subscriptions")


@click.group()
def subscription() -> None:
    """Subscriptions of departments and organisations. They create them on their page or with the API."""


@subscription.command("list")
@with_json_lines
def list_subscriptions(as_json: bool) -> None:
    """List subscriptions. A pipe gets JSON lines, which also have the queue or the URL."""
    print_list(_load_subscriptions(), _SUBSCRIPTION_COLUMNS, as_json=as_json, empty="There are no subscriptions.")


def _load_subscriptions() -> list[dict[str, Any]]:
    with cases_database().transaction() as session:
        return queries.list_all(session)


def _list_subscription_names() -> list[str]:
    return [f"{subscription['owner']}/{subscription['name']}" for subscription in _load_subscriptions()]


@subscription.command("end")
@click.argument("owner")
@click.argument("name")
def end_subscription(owner: str, name: str) -> None:
    """End the subscription NAME of OWNER. Its queue is deleted with all events that wait in it.

    The owner sees that an operator has ended it.
    """
    with suggesting(_list_subscription_names, f"{owner}/{name}"), cases_database().transaction() as session:
        commands.end_subscription_of(session, owner, name)
        note_change(session, "subscription", f"{owner}/{name}", "ended")
    click.echo("ended")
