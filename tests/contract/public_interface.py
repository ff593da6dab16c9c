"""Lists the public interface: our commands with their options, and the public names of the packages that they can
import."""

from __future__ import annotations

import importlib
import inspect
import pkgutil
from collections.abc import Iterator
from types import ModuleType

import click

Command = dict[str, list[str]]
"""The options and arguments of a command. Each is mapped to a list of its properties, such as its type."""


def commands(command: click.Command, path: str) -> Iterator[tuple[str, Command]]:
    """Yield the command, or all commands below it if it is a group. Each has its path, and its options and
    arguments."""
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            found = command.get_command(context, name)
            assert found
            yield from commands(found, f"{path} {name}")
    else:
        yield path, {" ".join(each.opts) or str(each.name): _facts(each) for each in command.params}


def _facts(parameter: click.Parameter) -> list[str]:
    is_option = isinstance(parameter, click.Option)
    facts = {
        "is required": parameter.required,
        "may be repeated": parameter.nargs == -1 or (is_option and parameter.multiple),
        "takes no value": is_option and parameter.is_flag,
    }
    choices = parameter.type.choices if isinstance(parameter.type, click.Choice) else ()
    return [fact for fact, holds in facts.items() if holds] + [f"takes {choice}" for choice in choices]


def names(package: str) -> Iterator[tuple[str, list[str]]]:
    """Yield each module of the package with its public names, which include the members of its classes. A package also
    has names that it imports for others. Modules are named from `onehall` down, as `contracts.events`."""
    root = importlib.import_module(f"onehall.{package}")
    found = pkgutil.walk_packages(root.__path__, f"{root.__name__}.")
    for name in (root.__name__, *(each.name for each in found if not each.name.endswith("__main__"))):
        yield name.removeprefix("onehall."), sorted(_names(importlib.import_module(name)))


def _names(module: ModuleType) -> Iterator[str]:
    for name, value in inspect.getmembers(module):
        home = getattr(value, "__module__", module.__name__)
        is_reexported = hasattr(module, "__path__") and str(home).startswith("onehall")
        if name.startswith("_") or inspect.ismodule(value) or not (home == module.__name__ or is_reexported):
            continue
        yield name
        if inspect.isclass(value):
            yield from (f"{name}.{member}" for member in vars(value) if not member.startswith("_"))
