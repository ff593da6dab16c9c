"""A group of commands that imports a subcommand only when it is called, so that a list does not wait for the code of an
import or an export."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from pkgutil import resolve_name
from typing import Any

import click


class LazyGroup(click.Group):
    """`lazy` says where each further subcommand is, as `package.module:name`. The group's help imports all of them."""

    def __init__(self, *arguments: Any, lazy: Mapping[str, str], **options: Any) -> None:
        super().__init__(*arguments, **options)
        self._lazy = lazy

    def list_commands(self, ctx: click.Context) -> list[str]:
        return sorted([*self.commands, *self._lazy])

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in self._lazy:
            return super().get_command(ctx, cmd_name)
        command: click.Command = resolve_name(self._lazy[cmd_name])
        # Click would cut a summary that it takes from the help to one line
        command.short_help = command.get_short_help_str(limit=sys.maxsize)
        return command
