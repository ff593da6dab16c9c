"""The chain of custody: who had the paper documents of a case, and when. It is taken from the history, for everybody
who may see the case."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from chassis.domain.responses.cases import HistoryEntry
from services.cases.city.cross_region.city_directory import Places
from services.cases.rules.workflow.case import Case

FILED: Final = "case.submitted"
APPLICANT: Final = "applicant"
TRAIL: Final = ("case.passed-on", "case.papers-received", "case.papers-returned", "case.transferred")


def cross_region_view(case: Case, history: Sequence[HistoryEntry], places: Places) -> dict[str, Any] | None:
    """Return where the paper documents of a case are, and who passed them on.

    Return None for a case that was filed where it is decided and was never passed on.

    `papers` is `at-hall`, `under-way`, `received` or `returned`. `trail` has one entry for each handover, with giver
    and taker. `checks` say how the counter verified the applicant's identity (`contracts.actors.CHECKS`).
    """
    trail = [entry for entry in history if entry["event"] in TRAIL]
    if case.papers is None and not trail:
        return None
    if case.filed_hall:
        # the first handover: the applicant, whose identity was checked, gives the paper documents to the hall
        trail = [entry for entry in history if entry["event"] == FILED] + trail
    return {
        "filed_hall": _party_view(case.filed_hall, places) if case.filed_hall else None,
        "department": case.handed_over(places.successors).department,
        "region": case.region,
        "region_name": places.name_of(case.region),
        "papers": case.papers,
        "trail": [_entry(entry, places) for entry in trail],
    }


def offices_view(case: Case, places: Places) -> list[dict[str, Any]]:
    """Return the offices that a wrongly filed case may be transferred to."""
    case = case.handed_over(places.successors)
    return [
        {"department": each.department, "region": each.region, "region_name": places.name_of(each.region)}
        for each in places.offices
        if (each.department, each.region) != (case.department, case.region)
        and places.successors.current(each.department, each.region, case.item) == each.department
    ]


def _entry(entry: HistoryEntry, places: Places) -> dict[str, Any]:
    details = entry.get("details") or {}
    return {
        "at": entry["at"],
        "event": entry["event"],
        "actor": entry["actor"],
        "hall": entry.get("hall"),
        "giver": _party_view(details.get("giver", APPLICANT if entry["event"] == FILED else "-"), places),
        "taker": _party_view(details.get("taker", entry.get("hall") or "-"), places),
        "region_name": places.name_of(details["region"]) if "region" in details else None,
        "papers": details.get("papers", []),
        "checks": details.get("checks", []),
        "note": entry["note"],
    }


def _party_view(code: str, places: Places) -> dict[str, Any]:
    """Return a hall with its code and name. For a department there is only the code, because the gateway adds the
    name."""
    hall = places.halls.get(code)
    return {"code": code, "name": hall.name if hall else None}
