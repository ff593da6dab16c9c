"""Parses command-line options of the form NAME=VALUE."""

from __future__ import annotations

from pathlib import Path

import click


def pairs(_context: click.Context, _option: click.Parameter, given: tuple[str, ...]) -> dict[str, str]:
    """Read options of the form NAME=VALUE. A value that begins with @ is the name of a file that has the value, because
    other people on this machine can read a command's arguments."""
    read = {}
    for each in given:
        name, separator, value = each.partition("=")
        if not separator:
            raise click.BadParameter(f"{each} is not NAME=VALUE")
        if value.startswith("@"):
            try:
                value = Path(value[1:]).read_text().strip()
            except OSError, ValueError:
                raise click.BadParameter(f"the file {value[1:]} cannot be read") from None
        read[name] = value
    return read
