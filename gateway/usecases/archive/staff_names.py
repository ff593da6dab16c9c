"""Adds the names of staff that only `identity` has. `cases` keeps those of officers, but none of clerks."""

from __future__ import annotations

from collections.abc import Mapping

from chassis.domain.case_record import Export
from chassis.domain.responses.grounds import Person


def list_unnamed(export: Export) -> list[Person]:
    record = export["record"]
    people: list[Person | None] = []
    for entry in (*record["history"], record["decision"]):
        if entry["role"] in ("clerk", "officer"):
            people += [entry["by"], entry["asked_by"]]
    for result in record["results"]:
        grounds = result.get("grounds")
        if grounds and grounds["list_row"]:
            people.append(grounds["list_row"]["approved_by"])
        if grounds:
            people += [signature["by"] for signature in grounds.get("signatures", ())]
    if export["internal"]:
        people += [note["by"] for note in export["internal"]["entries"]]
    return [person for person in people if person and not person["name"] and not person["system"]]


def add_names(export: Export, names: Mapping[str, str | None]) -> None:
    for person in list_unnamed(export):
        person["name"] = names.get(person["account"])
    record = export["record"]
    decider = record["decision"]["by"]
    if decider and decider["name"]:
        record["gaps"] = [gap for gap in record["gaps"] if gap["kind"] != "decider-not-named"]
