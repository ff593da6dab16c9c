"""The command `onehall registry`. It manages the registries that the platform queries for evidence. Each one answers
for a department or an organisation."""

from __future__ import annotations

import asyncio
import json
import os
from collections.abc import Iterator
from dataclasses import asdict, replace
from datetime import UTC, datetime
from typing import Any

import click

from chassis.config import settings
from chassis.db.database import Session
from cli.common import city_context
from cli.common.directory_warnings import warn_of_unlisted
from cli.common.identity_context import note_change
from cli.common.lazy_group import LazyGroup
from cli.common.settings_and_databases import cases_database
from cli.common.suggestions import did_you_mean, suggesting
from cli.common.tables import (
    Column,
    Record,
    print_list,
    with_json_lines,
)
from onehall.contracts.records import protocol
from onehall.contracts.records.documents import list_facts
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.catalogue.directory_checks import Departments
from services.cases.catalogue.links import store as links
from services.cases.catalogue.registry_kinds import is_listed, is_single, list_holder_keys
from services.cases.documents.evidence_sources import agreement_commands, commands, store, type_sources
from services.cases.documents.evidence_sources.domain import Registry
from services.cases.documents.evidence_sources.type_sources import TypeSettings
from services.cases.documents.records import registers
from services.cases.documents.registries.adapter import EVIDENCE_SCOPE, NoAnswer, open_registry
from services.cases.documents.registries.settings import RegistrySettings


def _describe_state(register: Record) -> str:
    if register["ended_at"]:
        return "ended"
    return f"failing ({register['failures']} in a row)" if register["failures"] else "active"


_COLUMNS = (
    Column("NAME", "name"),
    Column("OWNER", "owner"),
    Column("STATE", _describe_state),
    Column("URL", "url", is_optional=True),
    Column("KINDS", lambda register: register["kinds"] or register["record_types"], wraps=True),
)
_TYPE_COLUMNS = (
    Column("TYPE", "type"),
    Column("NAME", "name"),
    Column("FOR REGISTERS", "for_registers"),
    Column("IN LISTS", "in_lists"),
    Column("NATIONAL CODE", "national_code", is_optional=True),
    Column("ANSWERED BY", "department"),
)


_LAZY = {
    "record-type": "cli.commands.record_types:store_type",
    "record-types": "cli.commands.record_types:show_types",
    "revoke-proof": "cli.commands.record_types:revoke_proof",
}


@click.group(cls=LazyGroup, lazy=_LAZY)
def registry() -> None:
    """Registers of evidence, and of people's own records."""


@registry.command()
@click.argument("name")
@click.option("--owner", required=True, help="The department or organisation that the register answers for.")
@click.option("--url", required=True, help="Its address, without /oauth/token and /v1/evidence.")
@click.option("--client-id", default="onehall", show_default=True, help="Our client at the register.")
@click.option("--kind", "kinds", multiple=True, help="A kind of evidence that it has. May be repeated.")
@click.option(
    "--library", "is_library", is_flag=True, help="A government's certificate library: it needs no agreement."
)
@click.option(
    "--lists",
    "gives_lists",
    is_flag=True,
    help="It gives lists for types of which one may hold several, and states the facts of each type.",
)
@click.option(
    "--record", "records", multiple=True, help="A record type that it has, in place of --kind. May be repeated."
)
@click.option(
    "--max-requests",
    type=click.IntRange(1, registers.MAX_REQUESTS),
    help=f"With --record: how many requests it gets at once. The default is {registers.DEFAULT_REQUESTS}.",
)
@click.option("--region", help="With --record: the region of the office whose name and seal its proofs bear.")
@click.option(
    "--for-applications/--not-for-applications",
    default=None,
    help="With --record: whether its records may join applications. Ask its department first. The default is not.",
)
def add(
    name: str,
    owner: str,
    url: str,
    client_id: str,
    kinds: tuple[str, ...],
    is_library: bool,
    gives_lists: bool,
    records: tuple[str, ...],
    max_requests: int | None,
    region: str | None,
    for_applications: bool | None,
) -> None:
    """Add the register NAME, or change it. Print it as JSON.

    Set its secret in ONEHALL_EVIDENCE_SECRETS (NAME=secret) for the process `registries-cases`.
    """
    if records:
        if kinds or is_library or gives_lists:
            raise click.UsageError("--record cannot be used with --kind, --library or --lists; add two registers")
        slots = max_requests or registers.DEFAULT_REQUESTS
        _connect_records(registers.Connection(name, owner, url, client_id, records, slots, region, for_applications))
        return
    if not kinds:
        raise click.UsageError("Missing option '--kind' or '--record'.")
    if max_requests or region:
        raise click.UsageError("--max-requests and --region need --record")
    if for_applications is not None:
        raise click.UsageError("--for-applications needs --record")
    if not is_library:
        warn_of_unlisted(owners=[owner])
    database = cases_database()
    known = agreement_commands.known_in(LiveCatalogue().current(database))
    plain = os.environ.get("ONEHALL_ENVIRONMENT") == "local"
    described: dict[str, Any] = {"owner": owner, "url": url, "client_id": client_id, "kinds": kinds, "plain": plain}
    described["gives_lists"] = gives_lists
    with suggesting(lambda: known.documents, *kinds), database.transaction() as session:
        if not gives_lists:
            _require_no_lists(session, set(kinds) - {*known.documents, *known.results})
        made = commands.add_registry(session, known, name, **described, is_library=is_library, now=datetime.now(UTC))
        note_change(session, "registry", name, "added or changed")
    click.echo(json.dumps(_view(made), ensure_ascii=False, indent=2))


def _require_no_lists(session: Session, unknown: set[str]) -> None:
    listed = sorted(filter(is_listed, unknown.intersection(_load_types(session)))) if unknown else []
    if listed:
        raise click.ClickException(
            f"one may hold several of {', '.join(listed)}; add --lists if the register gives lists"
        )


def _connect_records(connection: registers.Connection) -> None:
    warn_of_unlisted(regions=[connection.region])
    database = cases_database()
    departments = {item.department for item in LiveCatalogue().current(database).all()}
    directory = city_context.current_city()["directory"]
    departments.update(entry["code"] for entry in directory["departments"])
    # A workbook generates the codes, so operators know only the names.
    if connection.owner not in departments and (named := Departments(directory).find(connection.owner)):
        connection = replace(connection, owner=named["code"])
    plain = os.environ.get("ONEHALL_ENVIRONMENT") == "local"
    with database.transaction() as session:
        registers.connect(session, connection, departments, plain=plain, now=datetime.now(UTC))
        is_enabled = registers.load_sources(session)[connection.types[0]].for_applications
        connection = replace(connection, for_applications=is_enabled)
        note_change(session, "registry", connection.name, "added or changed")
    click.echo(json.dumps(asdict(connection), ensure_ascii=False, indent=2))


@registry.command("list")
@with_json_lines
def list_registries(as_json: bool) -> None:
    """List all registers, also ended ones. A pipe gets JSON lines."""
    empty = "There are no registers. `onehall registry add` adds one."
    print_list(_load_registries(), _COLUMNS, as_json=as_json, empty=empty)


def _load_registries() -> Iterator[Record]:
    with cases_database().transaction() as session:
        rows = store.list_registries(session)
    for row in rows:
        times = {name: value.isoformat() if value else None for name, value in _times(row).items()}
        yield dict(row._mapping) | times


def _list_names() -> list[str]:
    return [register["name"] for register in _load_registries()]


@registry.command()
@click.argument("name")
def check(name: str) -> None:
    """Check that the register NAME responds and accepts our credentials.

    This asks it for a token, with the secret in ONEHALL_EVIDENCE_SECRETS.
    """
    with cases_database().transaction() as session:
        described = store.get_registry(session, name)
    if described is None:
        raise click.ClickException(f"there is no register {name}{did_you_mean(name, _list_names())}")
    secret = settings.load(RegistrySettings).secret_of.get(name)
    if secret is None:
        raise click.ClickException(f"ONEHALL_EVIDENCE_SECRETS has no secret for {name}")
    try:
        asyncio.run(_check(described, secret))
    except NoAnswer as error:
        raise click.ClickException(f"{described.url} does not answer like a register: {error.word}") from error
    click.echo(f"{name} answers at {described.url} and knows {described.client_id}")


@registry.command()
@click.argument("name")
def end(name: str) -> None:
    """Stop asking the register NAME."""
    with suggesting(_list_names, name), cases_database().transaction() as session:
        commands.end_registry(session, name, datetime.now(UTC))
        note_change(session, "registry", name, "ended")
    click.echo("ended")


@registry.command("types")
@with_json_lines
def list_types(as_json: bool) -> None:
    """List the document types that can be fetched by their holder's number. A pipe gets JSON lines."""
    with cases_database().transaction() as session:
        types = _load_types(session)
        known = type_sources.load_settings(session)
    rows = [
        {"type": code, "name": name, "for_registers": is_single(code), "in_lists": is_listed(code)}
        | {"facts": [fact.name for fact in list_facts(code)]}
        | asdict(known.get(code, TypeSettings()))
        for code, name in types.items()
    ]
    print_list(rows, _TYPE_COLUMNS, as_json=as_json, empty="No document type can be fetched.")


@registry.command("type")
@click.argument("code")
@click.option("--national-code", help="Its code in a certificate library, with 21 characters.")
@click.option("--answered-by", help="The department that has agreed to answer requests for it by hand.")
def change_type(code: str, national_code: str | None, answered_by: str | None) -> None:
    """Say how the document type CODE is fetched. An empty value removes a setting."""
    database = cases_database()
    departments = agreement_commands.known_in(LiveCatalogue().current(database)).departments
    with suggesting(lambda: departments, answered_by or ""), database.transaction() as session:
        types = _load_types(session)
        if code not in types:
            advice = did_you_mean(code, types, "see `onehall registry types`")
            raise click.ClickException(f"there is no type {code}{advice}")
        type_sources.change_settings(session, code, TypeSettings(national_code, answered_by), departments)
        note_change(session, "registry", code, "added or changed")
        saved = type_sources.load_settings(session)[code]
    click.echo(json.dumps({"type": code} | asdict(saved), ensure_ascii=False))


def _load_types(session: Session) -> dict[str, str]:
    return {code: known.name["zh-Hans"] for code, known in links.load(session).types.items() if list_holder_keys(code)}


async def _check(described: Registry, secret: str) -> None:
    scope = EVIDENCE_SCOPE if described.kinds else protocol.SCOPE
    adapter = open_registry(described.url, described.client_id, secret, scope)
    try:
        await adapter.check()
    finally:
        await adapter.close()


def _view(made: Registry) -> dict[str, Any]:
    return {
        "name": made.name,
        "owner": made.owner,
        "url": made.url,
        "client_id": made.client_id,
        "kinds": list(made.kinds),
        "gives_lists": made.gives_lists,
    }


def _times(row: Any) -> dict[str, datetime | None]:
    return {"made_at": row.made_at, "ended_at": row.ended_at, "rests_until": row.rests_until}
