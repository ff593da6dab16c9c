"""The catalogue of the event types that can be subscribed to: the group of each, who may receive it, and an example.

The AsyncAPI document, the events' reference and the form of a subscription all read it. The gateway has the words
(`gateway.web.event_words`).
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, fields
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from typing import Any, Final

from onehall.contracts.encounters import tells_opinion
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import EVENT_OF_TYPE, Event, EvidenceEvent
from onehall.contracts.filters import EventFilter, matches


class EventGroup(StrEnum):
    """What events are about, in the order in which pages list them."""

    FILING = "filing"
    DECISION = "decision"
    WORK = "work"
    TIME_LIMITS = "time-limits"
    DOCUMENTS = "documents"
    RATINGS = "ratings"
    REQUESTS = "requests"


class Audience(StrEnum):
    """Who may receive an event."""

    CASE = "case"
    """The departments that work on the case, the partner that has filed it, and others by an agreement."""
    NAMED = "named"
    """The same, but an agreement must name the type."""
    NO_PARTNER = "no-partner"
    """The departments that work on the case, and others by an agreement, but never a partner."""
    SOURCE = "source"
    """Whoever is asked for the document, and others by an agreement that names the type."""


@dataclass(frozen=True, slots=True)
class EventType:
    """A type that a filter can name. `actor` is the role that usually causes it."""

    name: str
    group: EventGroup
    actor: str

    @property
    def event_class(self) -> type[Event]:
        return EVENT_OF_TYPE[self.name]

    @property
    def is_in_wildcard(self) -> bool:
        """Whether a subscription to `*` gets it from its owner's own cases and requests."""
        return matches(EventFilter().patterns, self.example.data.routing_key)

    @property
    def audience(self) -> Audience:
        if issubclass(self.event_class, EvidenceEvent):
            return Audience.SOURCE
        if tells_opinion(self.name):
            return Audience.NO_PARTNER
        if not EventFilter().covers(EventFilter(types=(self.name,))):
            return Audience.NAMED
        return Audience.CASE

    @property
    def example(self) -> Envelope:
        of_case = _EXAMPLE_CASE | _EXAMPLE_CASE_OF_TYPE.get(self.name, {})
        event = self.event_class(**make_sample_facts(self.event_class, _EXAMPLE_TIME, of_case))
        sequence = 1 if self.name in ("case.submitted", "evidence.requested") else 3
        return Envelope(_EXAMPLE_ID, sequence, _EXAMPLE_TIME, "web", self.actor, event)


CATALOGUE: Final = (
    EventType("case.submitted", EventGroup.FILING, "citizen"),
    EventType("case.accepted", EventGroup.FILING, "officer"),
    EventType("case.provisionally-accepted", EventGroup.FILING, "officer"),
    EventType("case.supplied", EventGroup.FILING, "citizen"),
    EventType("case.not-accepted", EventGroup.FILING, "officer"),
    EventType("case.correction-requested", EventGroup.FILING, "officer"),
    EventType("case.corrected", EventGroup.FILING, "citizen"),
    EventType("question.asked", EventGroup.FILING, "officer"),
    EventType("question.answered", EventGroup.FILING, "citizen"),
    EventType("case.withdrawn", EventGroup.FILING, "citizen"),
    EventType("case.lapsed", EventGroup.FILING, "system"),
    EventType("case.approved", EventGroup.DECISION, "officer"),
    EventType("case.refused", EventGroup.DECISION, "officer"),
    EventType("case.closed", EventGroup.DECISION, "officer"),
    EventType("case.photo-requested", EventGroup.DECISION, "system"),
    EventType("collection.announced", EventGroup.DECISION, "clerk"),
    EventType("case.delivered", EventGroup.DECISION, "clerk"),
    EventType("case.reopened", EventGroup.DECISION, "officer"),
    EventType("case.result-revoked", EventGroup.DECISION, "officer"),
    EventType("case.assigned", EventGroup.WORK, "officer"),
    EventType("case.released", EventGroup.WORK, "officer"),
    EventType("case.step-finished", EventGroup.WORK, "officer"),
    EventType("step.returned", EventGroup.WORK, "officer"),
    EventType("step.changed", EventGroup.WORK, "system"),
    EventType("case.delegated", EventGroup.WORK, "officer"),
    EventType("case.handed-back", EventGroup.WORK, "officer"),
    EventType("case.transferred", EventGroup.WORK, "officer"),
    EventType("case.passed-on", EventGroup.WORK, "clerk"),
    EventType("case.papers-received", EventGroup.WORK, "officer"),
    EventType("case.papers-returned", EventGroup.WORK, "officer"),
    EventType("case.suspended", EventGroup.TIME_LIMITS, "officer"),
    EventType("case.resumed", EventGroup.TIME_LIMITS, "officer"),
    EventType("case.due-soon", EventGroup.TIME_LIMITS, "system"),
    EventType("case.overdue", EventGroup.TIME_LIMITS, "system"),
    EventType("case.escalated", EventGroup.TIME_LIMITS, "system"),
    EventType("case.limit-moved", EventGroup.TIME_LIMITS, "system"),
    EventType("case.evidence-requested", EventGroup.DOCUMENTS, "citizen"),
    EventType("case.evidence-answered", EventGroup.DOCUMENTS, "system"),
    EventType("case.evidence-overdue", EventGroup.DOCUMENTS, "system"),
    EventType("case.evidence-used", EventGroup.DOCUMENTS, "citizen"),
    EventType("case.form-corrected", EventGroup.DOCUMENTS, "citizen"),
    EventType("case.declared", EventGroup.DOCUMENTS, "citizen"),
    EventType("case.declaration-checked", EventGroup.DOCUMENTS, "officer"),
    EventType("case.declaration-overdue", EventGroup.DOCUMENTS, "system"),
    EventType("work.content-erased", EventGroup.DOCUMENTS, "officer"),
    EventType("case.rated", EventGroup.RATINGS, "citizen"),
    EventType("case.rating-changed", EventGroup.RATINGS, "citizen"),
    EventType("case.rectification-opened", EventGroup.RATINGS, "system"),
    EventType("case.rectification-verified", EventGroup.RATINGS, "officer"),
    EventType("case.rectification-answered", EventGroup.RATINGS, "officer"),
    EventType("case.rectification-settled", EventGroup.RATINGS, "officer"),
    EventType("case.rectification-appealed", EventGroup.RATINGS, "officer"),
    EventType("case.rectification-disputed", EventGroup.RATINGS, "citizen"),
    EventType("case.rectification-returned", EventGroup.RATINGS, "system"),
    EventType("case.rectification-closed", EventGroup.RATINGS, "system"),
    EventType("evidence.requested", EventGroup.REQUESTS, "system"),
    EventType("evidence.overdue", EventGroup.REQUESTS, "system"),
    EventType("evidence.withdrawn", EventGroup.REQUESTS, "system"),
    EventType("evidence.answer-refused", EventGroup.REQUESTS, "system"),
)
"""Every type of `filters.TYPES`, in the order in which pages list them."""

EVENT_TYPES: Final = {event_type.name: event_type for event_type in CATALOGUE}

_EXAMPLE_ID: Final = "6d1a4e0a-6b0c-4b6f-8a55-1f5b8a0f6f3e"
_EXAMPLE_TIME: Final = datetime(2026, 11, 24, 8, 30, tzinfo=UTC)
_EXAMPLE_CASE: Final = {
    "number": "202611240000000012",
    "item": "residence-permit",
    "department": "civil-affairs",
    "region": "511602",
    "kind": "public-service",
    "applicant": "0b8a4c1e-6f0e-4c58-9c1c-0b5d5f3f8f10",
    "handler": "civil-affairs",
    "giver_region": "511602",
    "taker": "civil-affairs",
    "document": "ground-proof",
    "paper": "housing-proof",
    "answer": "7c9e6679-7425-40de-944b-e07fc1f90ae7",
    "evidence": "3b0b7a52-8d7c-4c8e-9a0e-5d1f2c6b7a90",
}
_EXAMPLE_CASE_OF_TYPE: Final = {
    "case.delegated": {"giver": "civil-affairs", "taker": "public-security"},
    "case.passed-on": {"giver": "civic-centre"},
    "case.papers-received": {"giver": "civic-centre"},
    "case.papers-returned": {"giver": "civil-affairs", "taker": "civic-centre"},
    "case.photo-requested": {"document": "photo"},
    "case.result-revoked": {"paper": "residence-permit-card"},
}
_FACTS_OF_TYPE: Final[Mapping[str, Mapping[str, str]]] = {
    "case.submitted": {"decision": "-"},
    "case.accepted": {"decision": "-"},
    "case.approved": {"outcome": "-"},
    "case.suspended": {"reason": "hearing"},
    "case.result-revoked": {"reason": "error"},
    "case.declaration-checked": {"outcome": "confirmed"},
    "case.evidence-answered": {"outcome": "provided"},
    "case.rectification-closed": {"outcome": "satisfied"},
    "work.content-erased": {"reason": "other-person", "file": "9f1c2b7e-4d3a-4f6b-8c5d-2e7a1b0c9d48"},
    "step.returned": {"step": "decide", "next_step": "accept"},
}


def make_sample_facts(event: type[Event], now: datetime, of_case: Mapping[str, Any]) -> dict[str, Any]:
    """Return plausible values for the fields of an event of this type. `of_case` has those that depend on the case."""
    later = (now + timedelta(days=10)).astimezone(UTC)
    day = later.date().isoformat()
    known = {
        "decision": "approved",
        "until": later.isoformat().replace("+00:00", "Z") if issubclass(event, EvidenceEvent) else day,
        "due_on": day,
        "limit": "promised",
        "level": 1,
        "role": "officer",
        "score": 2,
        "step": "accept",
        "next_step": "decide",
        "giver": "public-security",
        "way": "download",
        "reason": "invalid-input",
        "faults": "/fields/full_name:required",
        **of_case,
        **_FACTS_OF_TYPE.get(event.type, {}),
    }
    return {field.name: known[field.name] for field in fields(event) if field.name in known}
