"""Reads `docker-compose.yml` with its overrides and variables as Compose does, for tests that have no Docker."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

_VARIABLE = re.compile(r"\$(?:(\$)|\{(\w+)(?:(:[-?+])([^}]*))?\})")


class ProjectBroken(Exception):
    """The Compose file is wrong. The argument is what Compose would say before it starts anything."""


@dataclass(frozen=True, slots=True)
class Service:
    name: str
    described: dict[str, Any]
    """What the file says about the service, with a value in place of every variable."""

    @property
    def image(self) -> str:
        return str(self.described["image"])


def read(root: Path, variables: Mapping[str, str]) -> dict[str, Service]:
    """Return all services in the files that `COMPOSE_FILE` names, by their names. They are included whatever their
    profile is. Raise `ProjectBroken`."""
    whole: dict[str, Any] = {}
    for name in variables.get("COMPOSE_FILE", "docker-compose.yml").split(":"):
        whole = _merged(whole, yaml.safe_load((root / name).read_text()))
    return {name: Service(name, described) for name, described in _filled_in(whole, variables)["services"].items()}


def read_variables(file: Path) -> dict[str, str]:
    lines = (line for line in file.read_text().splitlines() if line and not line.startswith("#"))
    return dict(line.split("=", 1) for line in lines)


def _merged(whole: Any, more: Any) -> Any:
    """Return the content of a Compose file, changed by that of a later one. The later file adds to mappings and lists,
    and replaces all other values."""
    if isinstance(whole, dict) and isinstance(more, dict):
        return whole | {key: _merged(whole[key], value) if key in whole else value for key, value in more.items()}
    if isinstance(whole, list) and isinstance(more, list):
        return [*whole, *(each for each in more if each not in whole)]
    return more


def _filled_in(part: Any, variables: Mapping[str, str]) -> Any:
    if isinstance(part, dict):
        return {key: _filled_in(value, variables) for key, value in part.items()}
    if isinstance(part, list):
        return [_filled_in(each, variables) for each in part]
    if isinstance(part, str):
        return _VARIABLE.sub(lambda match: _value(match, variables), part)
    return part


def _value(match: re.Match[str], variables: Mapping[str, str]) -> str:
    dollar, name, how, more = match.groups()
    if dollar:
        return "$"
    value = variables.get(name, "")
    if not value and how == ":?":
        raise ProjectBroken(f"{name}: {more}")
    if how == ":+":
        return more if value else ""
    return value or (more if how == ":-" else "")
