"""Sample data: plausible facts for test events that developers trigger although nothing happened."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from dataclasses import fields
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.util.timestamps import time_view
from onehall.contracts.events import Event, EvidenceEvent
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import SYSTEM

_OF_TYPE: Final[Mapping[str, Mapping[str, str]]] = {
    "case.suspended": {"reason": "hearing"},
    "case.result-revoked": {"reason": "error"},
    "case.declaration-checked": {"outcome": "confirmed"},
    "case.evidence-answered": {"outcome": "provided"},
    "case.rectification-closed": {"outcome": "satisfied"},
}
"""Facts for single types of events. They replace the general ones in `facts`."""


def facts(event: type[Event], case: Case, item: ServiceItem, now: datetime) -> dict[str, Any]:
    """Return plausible values for the fields of an event of this type."""
    document = next(iter(item.description["documents"]), {"code": "application", "proofs": ["application"]})
    later = now + timedelta(days=10)
    day = later.date().isoformat()
    known: dict[str, Any] = {
        "decision": case.decision or "approved",
        "until": time_view(later) if issubclass(event, EvidenceEvent) else day,
        "due_on": day,
        "limit": "promised",
        "level": 1,
        "role": "officer",
        "handler": case.handled_by,
        "score": 2,
        "step": "accept",
        "next_step": "decide",
        "giver": "public-security",
        "giver_region": case.region,
        "taker": case.department,
        "way": "download",
        "document": document["code"],
        "paper": document["proofs"][0],
        "reason": "invalid-input",
        "faults": "/fields/full_name:required",
        "answer": str(uuid.uuid4()),
        "evidence": str(uuid.uuid4()),
        "joint": case.joint or "-",
    }
    known |= _OF_TYPE.get(event.type, {})
    return {field.name: known[field.name] for field in fields(event) if field.name in known}


def role_of(event: type[Event]) -> str:
    """Return the role of the person or client whose action causes events of this type."""
    return next((action.by[0] for action in ACTIONS.values() if event in action.events), SYSTEM)
