"""Finds services that are open or have open cases, and on which no officer can work."""

from __future__ import annotations

from typing import Final

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from chassis.domain.places import Places
from onehall.contracts.city import PostCount
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import workload

_MAX_NAMED: Final = 5


def find(session: Session, catalogue: Catalogue, places: Places, posts: list[PostCount]) -> list[Finding]:
    work = workload.load(session, catalogue.all())
    findings = []
    for office in workload.list_unstaffed(work, places, posts, catalogue.systems):
        values = {
            "department": office["department"],
            "region": office["region"],
            "count": len(office["items"]),
            "items": ", ".join(_name_item(catalogue, code) for code in office["items"][:_MAX_NAMED]),
            "cases": office["cases"],
        }
        findings.append(Finding(State.WRONG, "services-unstaffed", values))
    return findings


def _name_item(catalogue: Catalogue, code: str) -> str:
    if code in catalogue and catalogue.get(code).is_online:
        return f"{code} ({catalogue.get(code).name['zh-Hans']})"
    return code
