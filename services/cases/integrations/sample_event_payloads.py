"""Sample data: plausible facts for test events that developers trigger although nothing happened."""

from __future__ import annotations

import uuid
from datetime import datetime
from typing import Any

from onehall.contracts.event_catalogue import make_sample_facts
from onehall.contracts.events import Event
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.rules.workflow.case import Case


def facts(event: type[Event], case: Case, item: ServiceItem, now: datetime) -> dict[str, Any]:
    """Return plausible values for the fields of an event of this type."""
    document = next(iter(item.description["documents"]), {"code": "application", "proofs": ["application"]})
    of_case = {
        "decision": case.decision or "approved",
        "handler": case.handled_by,
        "giver_region": case.region,
        "taker": case.department,
        "document": document["code"],
        "paper": document["proofs"][0],
        "answer": str(uuid.uuid4()),
        "evidence": str(uuid.uuid4()),
        "joint": case.joint or "-",
    }
    return make_sample_facts(event, now, of_case)
