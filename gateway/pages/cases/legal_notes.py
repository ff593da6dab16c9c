"""What the page of a case says because the law demands it: remedies, notices and statutory days."""

from __future__ import annotations

from typing import Any

from chassis.domain.remedies import ADVERSE_EVENTS, RemedyText, describe_remedy
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.withholding import NOTHING_WITHHELD, find_withholding
from onehall.contracts.events import CaseReopened


def describe_legal_notes(file: CaseFile, language: str) -> dict[str, Any]:
    return {
        "remedy": _find_remedy(file, language),
        "notices": file.get("notices", []),
        "deemed_on": file.get("deemed_on"),
        "deliver_by": file.get("deliver_by"),
    }


def _find_remedy(file: CaseFile, language: str) -> RemedyText | None:
    for entry in reversed(file["history"]):
        if entry["event"] == CaseReopened.type:
            return None
        remedy = (entry.get("details") or {}).get("remedy")
        if entry["event"] in ADVERSE_EVENTS:
            return describe_remedy(remedy, language)
        if find_withholding(remedy) not in (None, NOTHING_WITHHELD):
            return describe_remedy(remedy, language)
    return None
