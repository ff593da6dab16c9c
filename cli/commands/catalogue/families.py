"""The command `onehall catalogue families`, which says what the result of each service does."""

from __future__ import annotations

from pathlib import Path

import click

from chassis.domain.responses.families import HOLDERS
from cli.commands.catalogue.document_links import publish_links
from cli.commands.catalogue.family_sheet import FamilySheetReader, write_sheet
from cli.common.catalogue_messages import print_errors, refuse
from cli.common.i18n import translate
from cli.common.identity_context import operator_actor
from cli.common.settings_and_databases import cases_database
from cli.common.sheet_review import skip_hidden
from cli.common.suggestions import Choice
from cli.common.tables import (
    Column,
    Record,
    print_list,
    wants_table,
    with_json_lines,
)
from services.cases.catalogue.links import store
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.record_types import load_types
from services.cases.item_editing.linking.family_commands import (
    FamilyDecision,
    accept_proposed,
    list_without_holder,
    save_families,
)
from services.cases.item_editing.linking.family_rows import (
    FamilyRow,
    find_holder,
    is_printed,
    list_family_rows,
    load_services,
    name_type,
)

_COLUMNS = (
    Column("SERVICE", "name", wraps=True),
    Column("DOCUMENT TYPE", "type"),
    Column("EFFECTS", lambda family: sorted({entry["effect"] for entry in family["effects"]}), wraps=True),
    Column("STATE", "state"),
    Column("DEPARTMENT", "department", is_optional=True),
)


@click.command("families")
@click.argument("file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--confirm", "type_name", metavar="NAME", help="Confirm the proposals for this one document type.")
@click.option(
    "--printed/--not-printed",
    "printed",
    default=None,
    help="With --confirm: whether OneHall prints the certificate, or only a decision.",
)
@click.option("--held-by", type=Choice(HOLDERS), help="With --confirm: who holds a type that the city adds.")
@click.option("--add-type", "new_types", metavar="NAME", multiple=True, help="A new document type that FILE uses.")
@skip_hidden
@with_json_lines
def link_families(
    file: Path | None,
    type_name: str | None,
    printed: bool | None,
    held_by: str | None,
    new_types: tuple[str, ...],
    skips_marked: bool,
    as_json: bool,
) -> None:
    """Say what results do: families > families.csv, edit it, families families.csv

    The sheet has each service with its proposal. In the column 确认, write 是 to confirm the row, or 撤销 to take it
    back. Other rows change nothing. Departments do the same at /department/document-links/families.
    """
    if (file and type_name) or (new_types and file is None):
        raise click.UsageError(translate("use either FILE or --confirm; --add-type needs FILE"))
    if printed is not None and type_name is None:
        raise click.UsageError(translate("--printed and --not-printed need --confirm"))
    if held_by and type_name is None:
        raise click.UsageError(translate("--held-by needs --confirm"))
    if as_json and (file or type_name):
        raise click.UsageError(translate("--json only lists: leave out FILE and --confirm"))
    with cases_database().transaction() as session:
        links = store.load(session)
        services = load_services(session)
        record_types = load_types(session)
    rows = list_family_rows(services, links)
    if file:
        reader = FamilySheetReader(rows, links, new_types, record_types)
        decisions = reader.read(file, skips_marked=skips_marked)
        if reader.errors:
            refuse((f"{file}:{line}: {reason}" for line, reason in reader.errors), "changed")
        print_errors(f"warning: {file}:{line}: {reason}" for line, reason in reader.warnings)
        _save(decisions)
    elif type_name is None and (as_json or wants_table(as_json)):
        families = (_to_record(row, links) for row in rows)
        print_list(families, _COLUMNS, as_json=as_json, empty="There are no imported services.")
    elif type_name is None:
        click.echo(write_sheet(rows, links), nl=False)
    elif decisions := accept_proposed(rows, links, type_name, printed, held_by or ""):
        _save(decisions)
    else:
        refuse([translate("nothing is proposed for {name}; see the sheet").format(name=type_name)], "changed")


def _to_record(row: FamilyRow, links: Links) -> Record:
    return {
        "name": row.first.name,
        "type": name_type(row, links) or None,
        "effects": [{"situation": code or None, "effect": effect} for code, effect in dict(row.link.effects).items()],
        "is_printed": is_printed(row, links) if name_type(row, links) else None,
        "held_by": find_holder(row, links) or None,
        "record_type": row.link.record_type or None,
        "once_per": row.once_per or None,
        "benefit": row.link.benefit or None,
        "state": row.state,
        "department": row.first.department,
        "items": [service.code for service in row.services],
    }


def _save(decisions: list[FamilyDecision]) -> None:
    with cases_database().transaction() as session:
        save_families(session, decisions, operator_actor().subject)
        names = list_without_holder(decisions, store.load(session))
    warning = translate("nobody has said who holds {name}; say it in the sheet's column 持证人")
    print_errors(f"warning: {warning.format(name=name)}" for name in names)
    publish_links(cases_database())
