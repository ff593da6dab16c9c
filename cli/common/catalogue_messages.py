"""Prints the errors of the commands for service items."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NoReturn

import click

MAX_SHOWN = 50


def refuse(errors: Iterable[str], undone: str = "published") -> NoReturn:
    lines = list(errors)
    print_errors(lines)
    raise click.ClickException(f"nothing was {undone}: {len(lines):,} faults")


def print_errors(errors: Iterable[str]) -> None:
    lines = list(errors)
    for line in lines[:MAX_SHOWN]:
        click.echo(line, err=True)
    if len(lines) > MAX_SHOWN:
        click.echo(f"... and {len(lines) - MAX_SHOWN:,} more", err=True)
