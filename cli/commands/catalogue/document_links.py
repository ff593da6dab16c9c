"""The command `onehall catalogue links`, which says which document each material is, and whose."""

from __future__ import annotations

import json
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import click

from chassis.db.database import Database
from cli.commands.catalogue.link_sheet import SheetReader, list_type_names, write_sheet
from cli.common.catalogue_messages import print_errors, refuse
from cli.common.i18n import translate
from cli.common.identity_context import operator_actor
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database
from cli.common.sheet_review import skip_hidden
from cli.common.tables import (
    Column,
    print_table,
    wants_table,
)
from services.cases.catalogue.links import store
from services.cases.catalogue.links.model import Links, Part
from services.cases.item_editing.linking import commands
from services.cases.item_editing.linking.commands import Decision
from services.cases.item_editing.linking.materials import load_materials
from services.cases.item_editing.linking.rows import Row, list_rows

_COLUMNS = (
    Column("MATERIAL", lambda entry: entry["names"][0], wraps=True),
    Column("DOCUMENT TYPES", "types", wraps=True),
    Column("PARTS", lambda entry: [part["name"] for part in entry["parts"]] or None, wraps=True, is_optional=True),
    Column("HOLDER", "holder", is_optional=True),
    Column("SURE", "is_sure"),
    Column("CONFIRMED", "is_confirmed"),
    Column("USES", "materials", is_optional=True),
    Column("EXCEPTIONS", lambda entry: len(entry["exceptions"]) or None),
)


@click.command("links")
@click.argument("file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--json", "as_json", is_flag=True, help="Print JSON instead of a sheet.")
@click.option("--confirm-sure", is_flag=True, help="Confirm all sure proposals.")
@click.option("--publish", is_flag=True, help="Only publish the services that an interrupted run has left.")
@click.option("--add-type", "new_types", metavar="NAME", multiple=True, help="A new document type that FILE uses.")
@skip_hidden
def link_documents(
    file: Path | None, as_json: bool, confirm_sure: bool, publish: bool, new_types: tuple[str, ...], skips_marked: bool
) -> None:
    """Link materials to document types: links > links.csv, edit it, links links.csv

    The sheet has each name with its proposal. In the column 确认, write 是 to confirm the row, 不关联 for no link, or
    撤销 to take a link back. Other rows change nothing. Operators do the same at /department/document-links.
    """
    if (file is not None) + as_json + confirm_sure + publish > 1 or (new_types and file is None):
        raise click.UsageError(
            translate("use one of FILE, --json, --confirm-sure and --publish; --add-type needs FILE")
        )
    if publish:
        publish_links(cases_database())
        return
    with cases_database().transaction() as session:
        links = store.load(session)
        materials = load_materials(session)
    rows = list_rows(materials, links)
    if file:
        _save(_read_sheet(file, SheetReader(rows, links, new_types), skips_marked=skips_marked))
    elif confirm_sure:
        _save(commands.accept_sure(rows))
    elif as_json:
        click.echo(json.dumps(_group_by_name(rows, links), ensure_ascii=False, indent=2).encode())
    elif wants_table(as_json):
        print_table(_group_by_name(rows, links), _COLUMNS, empty="No imported service has materials.")
    else:
        click.echo(write_sheet(rows, links), nl=False)


def publish_links(database: Database) -> None:
    with Progress(translate("updating the services")):
        result = commands.publish_all(database)
    click.echo(translate("{count:,} services updated").format(count=result["published"]))
    if result["refused"]:
        print_errors(f"{code}: {reason}" for code, reason in result["refused"].items())
        raise click.ClickException(translate("correct these services, and run `onehall catalogue links --publish`"))


def _read_sheet(file: Path, reader: SheetReader, *, skips_marked: bool) -> list[Decision]:
    decisions = reader.read(file, skips_marked=skips_marked)
    if reader.errors:
        refuse((f"{file}:{line}: {reason}" for line, reason in reader.errors), "changed")
    print_errors(f"warning: {file}:{line}: {reason}" for line, reason in reader.warnings)
    return decisions


def _save(decisions: list[Decision]) -> None:
    with cases_database().transaction() as session:
        commands.save_links(session, decisions, operator_actor().subject)
    click.echo(translate("{count:,} names decided").format(count=len(decisions)))
    publish_links(cases_database())


def _describe_part(part: Part, links: Links) -> dict[str, Any]:
    types = [links.types[code].name["zh-Hans"] for code in part.types]
    return {"name": part.name, "types": types, "holder": part.holder if types else None}


def _group_by_name(rows: Iterable[Row], links: Links) -> list[dict[str, Any]]:
    entries: dict[str, dict[str, Any]] = {}
    for row in sorted(rows, key=lambda row: row.is_exception):
        types = list_type_names(row, links)
        entry = {
            "names": row.names,
            "types": types,
            "holder": row.link.holder if types else None,
            "parts": [_describe_part(part, links) for part in row.link.parts],
            "own_in": [situation["code"] for situation in row.situations if situation["is_own"] and situation["code"]],
            "is_sure": bool(types or row.link.parts) and row.state in ("sure", "confirmed"),
            "is_confirmed": row.state == "confirmed",
            "materials": len(row.materials),
            "items": row.items,
        }
        if row.name in entries:
            entries[row.name]["exceptions"].append(entry)
        else:
            entries[row.name] = entry | {"exceptions": []}
    return list(entries.values())
