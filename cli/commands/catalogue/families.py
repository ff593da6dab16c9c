"""The command `onehall catalogue families`, which says what the result of each service does."""

from __future__ import annotations

from pathlib import Path

import click

from chassis.util.spreadsheets import table_reader
from cli.commands.catalogue.document_links import publish_links
from cli.commands.catalogue.family_sheet import FamilySheetReader, write_sheet
from cli.common.catalogue_messages import refuse
from cli.common.i18n import translate
from cli.common.identity_context import operator_actor
from cli.common.settings_and_databases import cases_database
from services.cases.catalogue.links import store
from services.cases.item_editing.linking.family_commands import FamilyDecision, accept_proposed, save_families
from services.cases.item_editing.linking.family_rows import list_family_rows, load_services


@click.command("families")
@click.argument("file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--confirm", "type_name", metavar="NAME", help="Confirm the proposals for this one document type.")
@click.option("--add-type", "new_types", metavar="NAME", multiple=True, help="A new document type that FILE uses.")
def link_families(file: Path | None, type_name: str | None, new_types: tuple[str, ...]) -> None:
    """Say what results do: families > families.csv, edit it, families families.csv

    The sheet has each service with its proposal. In the column 确认, write 是 to confirm the row, or 撤销 to take it
    back. Other rows change nothing. Departments do the same at /department/document-links/families.
    """
    if (file and type_name) or (new_types and file is None):
        raise click.UsageError(translate("use either FILE or --confirm; --add-type needs FILE"))
    with cases_database().transaction() as session:
        links = store.load(session)
        services = load_services(session)
    rows = list_family_rows(services, links)
    if file:
        reader = FamilySheetReader(rows, links, new_types)
        with file.open("rb") as opened:
            decisions = reader.read(opened.read(table_reader.MAX_BYTES + 1))
        if reader.errors:
            refuse((f"{file}:{line}: {reason}" for line, reason in reader.errors), "changed")
        _save(decisions)
    elif type_name is None:
        click.echo(write_sheet(rows, links), nl=False)
    elif decisions := accept_proposed(rows, links, type_name):
        _save(decisions)
    else:
        refuse([translate("nothing is proposed for {name}; see the sheet").format(name=type_name)], "changed")


def _save(decisions: list[FamilyDecision]) -> None:
    with cases_database().transaction() as session:
        save_families(session, decisions, operator_actor().subject)
    publish_links()
