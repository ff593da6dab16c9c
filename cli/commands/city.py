"""The command `onehall city`. It imports and exports the city's directory."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import click
import yaml

from chassis.domain import directory_errors
from chassis.domain.places_file import InvalidPlacesFile
from cli.common import city_context
from cli.common.lazy_group import LazyGroup
from cli.common.sheet_review import skip_hidden
from services.cases.city import places_file_transfer

_LAZY = {
    "template": "cli.commands.city_workbook:template",
    "merge": "cli.commands.city_handover:merge",
    "move": "cli.commands.city_handover:move",
}


@click.group(cls=LazyGroup, lazy=_LAZY)
def city() -> None:
    """The city's regions, departments, offices, halls and staff."""


@city.command("import")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--dry-run", is_flag=True, help="Only show the differences and errors.")
@click.option("--disable-missing", is_flag=True, help="Disable the staff who are not in the workbook.")
@click.option("--list-all", is_flag=True, help="List every difference, also if there are thousands.")
@click.option("--yes", is_flag=True, help="Do not ask at a terminal.")
@skip_hidden
def import_(file: Path, dry_run: bool, disable_missing: bool, list_all: bool, yes: bool, skips_marked: bool) -> None:
    """Import a workbook with regions, departments, halls and staff, or a places file (.yaml).

    The differences are shown first. If there is an error, nothing is saved. Run it again to finish an interrupted
    import. What is not in the workbook stays, and operators and auditors are never changed.
    """
    if file.suffix.lower() not in (".yaml", ".yml"):
        # imported here, because it loads the staff of `identity`, which `export` does not need
        from cli.commands import city_workbook

        city_workbook.import_workbook(
            file,
            dry_run=dry_run,
            disable_missing=disable_missing,
            yes=yes,
            list_all=list_all,
            skips_marked=skips_marked,
        )
    elif disable_missing:
        raise click.UsageError("a places file has no staff, so --disable-missing cannot be used with it")
    else:
        import_places_file(file, dry_run)


@city.command()
@click.argument("file", type=click.Path(dir_okay=False, allow_dash=True), default="-")
def export(file: str) -> None:
    """Write the directory as a file for ONEHALL_PLACES_FILE.

    Without FILE, print it. Such a file has no departments, no names of townships, no map links and no site settings.
    Opening hours become a text, closed halls are open, and closed offices only issue results. All of that stays in the
    database.
    """
    with city_context.editing() as editing:
        content = places_file_transfer.export(editing)
    # bytes, so that the file is in UTF-8 whatever the terminal's encoding is
    written = yaml.safe_dump(content, allow_unicode=True, sort_keys=False, width=120, encoding="utf-8")
    try:
        with click.open_file(file, "wb", atomic=file != "-") as stream:
            stream.write(written)
    except OSError as error:
        raise click.ClickException(f"{file} cannot be written: {error.strerror}") from error
    if editing.places_file is not None:
        click.echo("ONEHALL_PLACES_FILE is set: this is the directory in the database, which that file hides", err=True)


def import_places_file(file: Path, dry_run: bool) -> None:
    """Move a places file into the database, and print what changes."""
    in_use = city_context.in_use()
    try:
        with city_context.editing() as editing:
            result = places_file_transfer.move_in(editing, file, in_use, dry_run)
    except InvalidPlacesFile as error:
        raise click.ClickException(str(error)) from error
    for fault in result["errors"]:
        click.echo(f"{file.name}: {fault['kind']} {fault['code']}: {directory_errors.message(fault, 'en')}", err=True)
    if result["errors"]:
        raise click.ClickException("nothing was saved")
    for each in result["differences"]:
        click.echo(f"{each['change']}: {each['kind'].removesuffix('s')} {each['code']} {each['name']['zh-Hans']}")
    from cli.commands import city_handover  # `export` does not need this either

    city_handover.print_impact(result, city_context.read_directory(None)[0])
    counts = Counter(each["change"] for each in result["differences"])
    summary = ", ".join(f"{counts[change]:,} {change}" for change in ("added", "changed", "deleted"))
    click.echo(f"{summary}; nothing was saved (dry run)" if dry_run else summary)
    if editing.places_file is not None and not dry_run:
        click.echo(
            "Now remove ONEHALL_PLACES_FILE from the settings and restart. Until then, that file stays in force."
        )
