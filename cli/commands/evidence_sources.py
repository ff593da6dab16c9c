"""The command `onehall source`. It manages agreements with organisations outside government that give evidence: which
documents the platform may ask them for, and until when."""

from __future__ import annotations

import json
from datetime import UTC, datetime

import click

from cli.commands.subscriptions_and_agreements import end_of
from cli.common.agreement_columns import STATE_COLUMNS
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import cases_database
from cli.common.suggestions import suggesting
from cli.common.tables import (
    Column,
    Record,
    print_list,
    with_json_lines,
)
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.documents.evidence_sources import agreement_commands, store
from services.cases.documents.evidence_sources.agreements import Agreement, Terms


def _start(context: click.Context, option: click.Parameter, text: str | None) -> datetime:
    if text is None:
        return datetime.now(UTC)
    time: datetime = click.DateTime(("%Y-%m-%d", "%Y-%m-%dT%H:%M"))(text, option, context)
    return time.replace(tzinfo=UTC)


@click.group()
def source() -> None:
    """Agreements with outside organisations that give evidence.

    Each agreement names the documents that the platform may ask for, and its last day.
    """


@source.command()
@click.argument("name")
@click.option("--reference", required=True, help="The name or number of the signed agreement.")
@click.option(
    "--document", "documents", multiple=True, required=True, help="KIND, or KIND:FIELD,FIELD for these fields only."
)
@click.option("--item", "items", multiple=True, required=True, help="The code of a service item; '*' means any.")
@click.option("--from", "starts_at", callback=_start, help="The first day, or a time (UTC). Without it, now.")
@click.option("--until", "ends_at", callback=end_of, required=True, help="The last day, or a time (UTC).")
def agree(
    name: str,
    reference: str,
    documents: tuple[str, ...],
    items: tuple[str, ...],
    starts_at: datetime,
    ends_at: datetime,
) -> None:
    """Add an agreement with the organisation NAME.

    The platform may then ask it for these documents. NAME is the organisation that its clients are registered for. The
    agreement is printed as JSON.
    """
    terms = Terms(dict(map(_document, documents)), items, starts_at, ends_at)
    database = cases_database()
    known = agreement_commands.known_in(LiveCatalogue().current(database))
    with (
        suggesting(lambda: known.items, *items),
        suggesting(lambda: known.documents, *terms.documents),
        database.transaction() as session,
    ):
        try:
            made = agreement_commands.add_agreement(session, known, name, reference, terms, datetime.now(UTC))
        except agreement_commands.ReferenceTaken as error:
            raise click.ClickException(f"{name} already has an agreement {reference}: choose another name") from error
        note_change(session, "source", f"{name}/{reference}", f"agreed until {ends_at:%Y-%m-%d}")
    _print(made)


def _describe_documents(agreement: Record) -> str:
    """Write them as --document takes them."""
    documents = agreement["documents"].items()
    return " ".join(f"{kind}:{','.join(fields)}" if fields else kind for kind, fields in documents)


_COLUMNS = (
    Column("SOURCE", "source"),
    Column("REFERENCE", "reference"),
    Column("DOCUMENTS", _describe_documents, wraps=True),
    Column("ITEMS", "items", wraps=True, is_optional=True),
    *STATE_COLUMNS,
)


@source.command("list")
@with_json_lines
def list_agreements(as_json: bool) -> None:
    """List all agreements, also ended ones. A pipe gets JSON lines."""
    print_list(
        _load_agreements(), _COLUMNS, as_json=as_json, empty="There are no agreements. `onehall source agree` adds one."
    )


def _load_agreements() -> list[Record]:
    with cases_database().transaction() as session:
        return [agreement_commands.view(agreement) for agreement in store.list_agreements(session)]


def _list_names() -> list[str]:
    return [f"{agreement['source']}/{agreement['reference']}" for agreement in _load_agreements()]


@source.command()
@click.argument("name")
@click.option("--reference", required=True)
@click.option("--until", "ends_at", callback=end_of, required=True, help="The new last day, or a time (UTC).")
def extend(name: str, reference: str, ends_at: datetime) -> None:
    """Change the last day of an agreement."""
    with suggesting(_list_names, f"{name}/{reference}"), cases_database().transaction() as session:
        extended = agreement_commands.extend_agreement(session, name, reference, ends_at, datetime.now(UTC))
        note_change(session, "source", f"{name}/{reference}", f"extended until {ends_at:%Y-%m-%d}")
    _print(extended)


@source.command()
@click.argument("name")
@click.option("--reference", required=True)
def end(name: str, reference: str) -> None:
    """End an agreement now. Later answers of NAME under it are refused."""
    with suggesting(_list_names, f"{name}/{reference}"), cases_database().transaction() as session:
        agreement_commands.end_agreement(session, name, reference, datetime.now(UTC))
        note_change(session, "source", f"{name}/{reference}", "ended")
    click.echo("ended")


def _document(text: str) -> tuple[str, tuple[str, ...] | None]:
    kind, separator, fields = text.partition(":")
    return kind, tuple(field.strip() for field in fields.split(",")) if separator else None


def _print(agreement: Agreement) -> None:
    click.echo(json.dumps(agreement_commands.view(agreement), ensure_ascii=False, indent=2))
