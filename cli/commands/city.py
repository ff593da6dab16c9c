"""The command `onehall city`. It imports and exports the city's directory."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import click
import yaml

from chassis.domain import directory_errors
from chassis.domain.places_file import InvalidPlacesFile
from cli.common import city_context
from services.cases.city import places_file_transfer


@click.group()
def city() -> None:
    """Import and export regions, departments, offices and halls."""


@city.command()
@click.argument("file", type=click.Path(dir_okay=False, allow_dash=True), default="-")
def export(file: str) -> None:
    """Write the directory as a file for ONEHALL_PLACES_FILE, which release 0.4 needs after a rollback.

    Without FILE, print it. Such a file has no departments, no names of townships, no map links and no site settings.
    Opening hours become a text, closed halls are open, and closed offices only issue results. All of that stays in the
    database, and is in force again after the next upgrade.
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
    for each in result["errors"]:
        click.echo(f"{file.name}: {each['kind']} {each['code']}: {directory_errors.message(each, 'en')}", err=True)
    if result["errors"]:
        raise click.ClickException("nothing was saved")
    for each in result["differences"]:
        click.echo(f"{each['change']}: {each['kind'].removesuffix('s')} {each['code']} {each['name']['zh-Hans']}")
    counts = Counter(each["change"] for each in result["differences"])
    summary = ", ".join(f"{counts[change]:,} {change}" for change in ("added", "changed", "deleted"))
    click.echo(f"{summary}; nothing was saved (dry run)" if dry_run else summary)
    if editing.places_file is not None and not dry_run:
        click.echo(
            "Now remove ONEHALL_PLACES_FILE from the settings and restart. Until then, that file stays in force."
        )
