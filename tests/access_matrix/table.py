"""Reads the access matrix `routes.yaml`, which says for each route what object it names, and who may use it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from chassis.util import yaml_files

FILE = Path(__file__).with_name("routes.yaml")
LISTS = ("leads-back", "open", "secret")
"""The lists in `routes.yaml` with routes that name no object of a person or department."""


@dataclass(frozen=True, slots=True)
class Row:
    """A route, and a kind of object that it names.

    `seen_by` are the callers who may know of the object, and `may` those who may use the route with it. `tells` are
    callers who are refused, but learn on purpose that the object exists.
    """

    route: str
    names: str
    seen_by: frozenset[str]
    may: frozenset[str]
    tells: frozenset[str]
    sends: dict[str, Any]
    is_once: bool
    is_spared: bool
    skips: frozenset[str] = frozenset()

    @property
    def method(self) -> str:
        return self.route.partition(" ")[0]

    @property
    def path(self) -> str:
        return self.route.partition(" ")[2]


@cache
def _table() -> dict[str, Any]:
    table: dict[str, Any] = yaml_files.read(FILE)
    return table


def listed() -> list[str]:
    """Return every route of the table."""
    return [*_table()["routes"], *(route for name in LISTS for route in _table()[name])]


def routes_of(name: str) -> list[str]:
    """Return the routes in one of the `LISTS`. `name` is the name of the list."""
    return list(_table()[name])


def rows() -> Iterator[Row]:
    for route, entry in _entries():
        for names in entry["names"].split():
            seen_by = _callers(_table()["objects"][names])
            may = _callers(entry["may"]) if "may" in entry else seen_by
            tells = _told(entry["tells"]) if "tells" in entry else frozenset()
            if "clerk" in seen_by:
                tells |= _told("other-hall")
            yield Row(
                route=route,
                names=names,
                seen_by=seen_by,
                may=may | _callers(entry.get("also")),
                tells=tells,
                sends=entry.get("sends", {}),
                is_once=entry.get("once", False),
                is_spared="spared" in entry,
                skips=_callers(entry.get("skips")),
            )


def _told(name: str) -> frozenset[str]:
    return _callers(_table()["told"][name]["who"])


def _entries() -> Iterator[tuple[str, dict[str, Any]]]:
    for route, written in _table()["routes"].items():
        for entry in written if isinstance(written, list) else [written]:
            yield route, entry


def _callers(words: str | None) -> frozenset[str]:
    """Return the callers in a text with the names of callers, or of groups of them."""
    groups: dict[str, str] = _table()["groups"]
    named = frozenset(caller for word in (words or "").split() for caller in groups.get(word, word).split())
    # a dynamically registered client may do for a citizen what the citizen may do with the API
    return named | {"citizen-by-stranger"} if "citizen" in named else named
