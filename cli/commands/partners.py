"""The command `onehall partner`. It manages agreements with partners: organisations such as banks that file cases for
people whom they have identified."""

from __future__ import annotations

import json
from datetime import UTC, datetime

import click

from cli.commands.subscriptions_and_agreements import end_of
from cli.common.agreement_columns import STATE_COLUMNS
from cli.common.identity_context import note_change
from cli.common.key_value_options import pairs
from cli.common.settings_and_databases import cases_database
from cli.common.suggestions import suggesting
from cli.common.tables import (
    Column,
    Record,
    print_list,
    with_json_lines,
)
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.core.partners import commands, domain, store
from services.cases.core.partners.domain import FilingAgreement

_COLUMNS = (
    Column("PARTNER", "partner"),
    Column("REFERENCE", "reference"),
    Column("NAME", lambda agreement: agreement["name"]["zh-Hans"], wraps=True, is_optional=True),
    Column("ITEMS", "items", wraps=True),
    *STATE_COLUMNS,
)


@click.group()
def partner() -> None:
    """Agreements with organisations that file for people.

    Each agreement names the service items, and its last day.
    """


@partner.command()
@click.argument("organisation")
@click.option("--reference", required=True, help="The name or number of the signed agreement.")
@click.option(
    "--name", multiple=True, callback=pairs, required=True, metavar="LANGUAGE=TEXT", help="Its name, in each language."
)
@click.option("--item", "items", multiple=True, required=True, help="The code of a service item. May be repeated.")
@click.option("--until", "ends_at", callback=end_of, required=True, help="The last day, or a time (UTC).")
def agree(organisation: str, reference: str, name: dict[str, str], items: tuple[str, ...], ends_at: datetime) -> None:
    """Let ORGANISATION file cases of these items for people whom it has identified. Print the agreement as JSON.

    ORGANISATION is the one that its clients are registered for. Applicants and staff read its --name. Give one for
    zh-Hans, zh-Hant and en.
    """
    agreed = FilingAgreement(organisation, reference, name, tuple(dict.fromkeys(items)), ends_at)
    database = cases_database()
    catalogue = LiveCatalogue().current(database)
    with suggesting(lambda: [item.code for item in catalogue.all()], *items), database.transaction() as session:
        try:
            made = commands.add_agreement(session, catalogue, agreed, datetime.now(UTC))
        except commands.ReferenceTaken as error:
            message = f"{organisation} already has an agreement {reference}: choose another name"
            raise click.ClickException(message) from error
        note_change(session, "partner", f"{organisation}/{reference}", f"agreed until {ends_at:%Y-%m-%d}")
    _print(made)


@partner.command("list")
@with_json_lines
def list_agreements(as_json: bool) -> None:
    """List all agreements, also ended ones. A pipe gets JSON lines."""
    print_list(
        _load_agreements(),
        _COLUMNS,
        as_json=as_json,
        empty="There are no agreements. `onehall partner agree` adds one.",
    )


def _load_agreements() -> list[Record]:
    with cases_database().transaction() as session:
        return [domain.view(agreement) for agreement in store.list_all(session)]


def _list_names() -> list[str]:
    return [f"{agreement['partner']}/{agreement['reference']}" for agreement in _load_agreements()]


@partner.command()
@click.argument("organisation")
@click.option("--reference", required=True)
@click.option("--until", "ends_at", callback=end_of, required=True, help="The new last day, or a time (UTC).")
def extend(organisation: str, reference: str, ends_at: datetime) -> None:
    """Change the last day of an agreement."""
    with suggesting(_list_names, f"{organisation}/{reference}"), cases_database().transaction() as session:
        extended = commands.extend_agreement(session, organisation, reference, ends_at, datetime.now(UTC))
        note_change(session, "partner", f"{organisation}/{reference}", f"extended until {ends_at:%Y-%m-%d}")
    _print(extended)


@partner.command()
@click.argument("organisation")
@click.option("--reference", required=True)
def end(organisation: str, reference: str) -> None:
    """End an agreement now.

    ORGANISATION can still follow the cases that it has filed, and hand in what is missing. To end this, too, disable
    its client.
    """
    with suggesting(_list_names, f"{organisation}/{reference}"), cases_database().transaction() as session:
        commands.end_agreement(session, organisation, reference, datetime.now(UTC))
        note_change(session, "partner", f"{organisation}/{reference}", "ended")
    click.echo("ended")


def _print(agreed: FilingAgreement) -> None:
    click.echo(json.dumps(domain.view(agreed), ensure_ascii=False, indent=2))
