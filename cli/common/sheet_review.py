"""What all commands that import a table share: they ask nothing, and say how the table was read."""

from __future__ import annotations

from pathlib import Path

import click

from chassis.formats.spreadsheets import table_reader
from chassis.formats.spreadsheets.review import Review
from chassis.formats.spreadsheets.review_text import describe_review
from cli.common.i18n import current_language, translate

skip_hidden = click.option(
    "--skip-hidden",
    "skips_marked",
    is_flag=True,
    help="Leave out a workbook's rows that are hidden, filtered out or struck through.",
)


def read_file(path: Path) -> bytes:
    """Return no more than the reader needs to refuse a file that is too large."""
    with path.open("rb") as file:
        return file.read(table_reader.MAX_BYTES + 1)


def print_review(name: str, review: Review, *, err: bool = True, can_skip: bool = True) -> None:
    """Print to the standard error, because scripts read the standard output."""
    lines = describe_review(review, current_language())
    if review["marked"] and can_skip:
        lines.append(translate("--skip-hidden leaves these rows out."))
    if lines:
        # a heading or the name of a sheet could have control characters for the terminal
        printable = ("".join(char if char.isprintable() else " " for char in line) for line in (name, *lines))
        click.echo("\n  ".join(printable), err=err)
