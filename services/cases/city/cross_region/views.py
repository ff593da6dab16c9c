"""The chain of custody: who had the paper documents of a case, and when. It is taken from the history, for everybody
who may see the case."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.responses.case_file import Crossing, PaperHandover, PaperHolder
from chassis.domain.responses.cases import HistoryEntry
from services.cases.city.cross_region.city_directory import Places
from services.cases.rules.workflow.case import Case

FILED: Final = "case.submitted"
APPLICANT: Final = "applicant"
TRAIL: Final = ("case.passed-on", "case.papers-received", "case.papers-returned")


def cross_region_view(case: Case, history: Sequence[HistoryEntry], places: Places) -> Crossing | None:
    """Return where the paper documents of a case are, and who passed them on.

    Return None for a case that was not filed in another region.
    """
    if case.papers is None:
        return None
    trail = [entry for entry in history if entry["event"] in TRAIL or (entry.get("details") or {}).get("with_papers")]
    if case.filed_hall:
        # the first handover: the applicant, whose identity was checked, gives the paper documents to the hall
        trail = [entry for entry in history if entry["event"] == FILED] + trail
    return {
        "filed_hall": _party_view(case.filed_hall, places) if case.filed_hall else None,
        "papers": case.papers,
        "trail": [_entry(entry, places) for entry in trail],
    }


def _entry(entry: HistoryEntry, places: Places) -> PaperHandover:
    details = entry.get("details") or {}
    giver = _party_view(details.get("giver", APPLICANT if entry["event"] == FILED else "-"), places)
    taker = _party_view(details.get("taker", entry.get("hall") or "-"), places)
    if "giver" in entry:
        giver["name"] = entry["giver"]["name"]
        taker["name"] = entry["office"]["name"]
    return {
        "at": entry["at"],
        "event": entry["event"],
        "actor": entry["actor"],
        "hall": entry.get("hall"),
        "giver": giver,
        "taker": taker,
        "papers": details.get("papers", []),
        "checks": details.get("checks", []),
        "note": entry["note"],
    }


def _party_view(code: str, places: Places) -> PaperHolder:
    """Return a hall with its code and name. For a department there is only the code, because the gateway adds the
    name."""
    hall = places.halls.get(code)
    return {"code": code, "name": hall.name if hall else None}
