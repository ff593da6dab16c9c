"""docs/develop/events.md says of every event who publishes it and who receives it."""

from __future__ import annotations

import re

from onehall.contracts.topology import events_of, sources
from tests.support.repository import ROOT

PAGE = ROOT / "docs/develop/events.md"


def published() -> set[tuple[str, str]]:
    """Return the sources and event types of the table. After `draft.expiring`, it writes `draft.expired` as `.expired`,
    and `case.…` stands for all types that begin so."""
    table = PAGE.read_text()
    named = set()
    for who, what in re.findall(r"^\| (`.*?) \| (.*?) \|", table, re.MULTILINE):
        first = ""
        for begin, end in re.findall(r"`([\w-]*)\.(…|[\w-]+)`", what):
            first = begin or first
            named |= {(source, f"{first}.{end}") for source in re.findall(r"\w+", who)}
    return named


def test_the_table_has_every_event():
    events = {(source, event.type) for source in sources() for event in events_of(source)}
    families = {(source, name.partition(".")[0]) for source, name in published() if name.endswith("…")}
    named = {(source, name) for source, name in published() if not name.endswith("…")}
    assert {each for each in events - named if (each[0], each[1].partition(".")[0]) not in families} == set()
    assert named <= events
