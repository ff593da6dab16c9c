"""Reads `docker-compose.yml` as Docker Compose does, with the features that our file uses: overrides, profiles,
variables."""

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

    @property
    def environment(self) -> dict[str, str]:
        return {name: str(value) for name, value in self.described.get("environment", {}).items()}

    @property
    def arguments(self) -> list[str]:
        return [str(part) for part in self.described.get("command", [])]

    @property
    def networks(self) -> list[str]:
        return list(self.described["networks"])

    @property
    def mounts(self) -> list[str]:
        return list(self.described.get("volumes", []))

    @property
    def needs(self) -> dict[str, str]:
        """The services that must run before this one. Each is mapped to the condition that it must meet, such as
        `service_healthy`."""
        return {name: need["condition"] for name, need in self.described.get("depends_on", {}).items()}

    @property
    def health_check(self) -> list[str]:
        kind, *command = self.described.get("healthcheck", {}).get("test", ["NONE"])
        return {"CMD": command, "CMD-SHELL": ["sh", "-c", *command]}.get(kind, [])

    @property
    def ports(self) -> list[tuple[str, int, int]]:
        """The ports that the service publishes. Each is a tuple: an IP address and a port of this machine, and the port
        of the service."""
        published = [("0.0.0.0:" + each if each.count(":") == 1 else each) for each in self.described.get("ports", [])]
        return [(host, int(port), int(own)) for host, port, own in (each.split(":") for each in published)]


def read(root: Path, variables: Mapping[str, str]) -> dict[str, Service]:
    """Return all services in the files that `COMPOSE_FILE` names, by their names. They are included whatever their
    profile is. Raise `ProjectBroken`."""
    whole: dict[str, Any] = {}
    for name in variables.get("COMPOSE_FILE", "docker-compose.yml").split(":"):
        whole = _merged(whole, yaml.safe_load((root / name).read_text()))
    return {name: Service(name, described) for name, described in _filled_in(whole, variables)["services"].items()}


def is_started(service: Service, variables: Mapping[str, str]) -> bool:
    """Return whether `docker compose up` starts the service."""
    profiles = service.described.get("profiles", [])
    return not profiles or bool(set(profiles) & set(variables.get("COMPOSE_PROFILES", "").split(",")))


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
