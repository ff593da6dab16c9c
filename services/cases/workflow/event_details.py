"""Event payloads: collects what the history and the events say about a change, besides the fields that all events of a
case have."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any, Final

from chassis.domain.working_days import day_of
from contracts.events import (
    CaseClosed,
    CaseDelegated,
    CaseDelivered,
    CaseEvent,
    CaseHandedBack,
    CaseLapsed,
    CasePapersReceived,
    CasePapersReturned,
    CasePassedOn,
    CaseProvisionallyAccepted,
    CaseResumed,
    CaseStepFinished,
    CaseSuspended,
    CaseTransferred,
    CorrectionRequested,
)
from services.cases.workflow.action_context import Situation
from services.cases.workflow.case import Case
from services.cases.workflow.states import CLOSED, RESULT_UNDER_WAY


def facts_of(event: type[CaseEvent], situation: Situation, moved: Case) -> dict[str, Any]:
    """Return the fields that an event of this type has in addition to those of every event of a case."""
    known: dict[type[CaseEvent], Callable[[], dict[str, Any]]] = {
        CaseClosed: lambda: {"decision": moved.decision},
        CorrectionRequested: lambda: {"until": iso(moved.answer_by)},
        CaseProvisionallyAccepted: lambda: {"until": iso(moved.answer_by)},
        CaseLapsed: lambda: {"until": iso(situation.case.answer_by)},
        CaseSuspended: lambda: {"reason": situation.details.reason, "appointment": iso(moved.appointment_on) or "-"},
        CaseResumed: lambda: {"called_off": _called_off(situation)},
        CaseStepFinished: lambda: {"step": situation.step.code, "next_step": moved.step},
        CaseDelegated: lambda: {"giver": situation.case.handled_by, "taker": moved.handled_by},
        CaseHandedBack: lambda: {"giver": situation.case.handled_by, "taker": moved.handled_by},
        CasePassedOn: lambda: _hands(situation),
        CasePapersReceived: lambda: _hands(situation),
        CasePapersReturned: lambda: {"giver": moved.handled_by, "taker": moved.filed_hall},
        CaseTransferred: lambda: {
            "giver": situation.case.department,
            "taker": moved.department,
            "giver_region": situation.case.region,
        },
        CaseDelivered: lambda: {"way": moved.delivered_by},
    }
    return known[event]() if event in known else {}


def _called_off(situation: Situation) -> str:
    """Return the day of an appointment that does not take place, because the case is resumed before it."""
    day = situation.case.appointment_on
    return day.isoformat() if day and day > day_of(situation.at) else "-"


def _hands(situation: Situation) -> dict[str, Any]:
    """Return who hands over paper documents or a result (`giver`), and who gets them (`taker`).

    Documents go from the hall to the department, a result goes the other way.
    """
    case = situation.case
    is_result = case.papers == RESULT_UNDER_WAY or (situation.name == "pass_on" and case.status == CLOSED)
    hands = (case.handled_by, case.filed_hall) if is_result else (case.filed_hall, case.handled_by)
    return dict(zip(("giver", "taker"), hands, strict=True))


def details_of(event: CaseEvent, situation: Situation) -> dict[str, Any]:
    """Return the details of a change that the history keeps, including missing things and tracking numbers.

    `event` is the first event of the change.
    """
    facts = facts_in(event)
    missing = [each.to_dict() for each in situation.details.missing if "missing" in situation.action.details]
    reasons = {each.document: each.reason for each in situation.details.missing if each.document and each.reason}
    papers = [each.to_dict() for each in situation.details.papers if "papers" in situation.action.details]
    region = {"region": event.region} if isinstance(event, CaseTransferred) else {}
    tracking = situation.details.tracking if "tracking" in situation.action.details else None
    seen = list(situation.details.seen or ()) if "seen" in situation.action.details else []
    appointment = situation.details.appointment if "appointment" in situation.action.details else None
    besides = {"missing": missing, "papers": papers, "tracking": tracking, "seen": seen}
    besides |= {"reasons": reasons if missing else {}, "appointment": appointment.to_dict() if appointment else None}
    return facts | region | {name: value for name, value in besides.items() if value}


_OF_EVERY_EVENT: Final = frozenset(
    ("number", "item", "department", "region", "kind", "applicant", "decision", "score", "handler")
)


_NOTHING: Final = (None, "", "-")


def facts_in(event: CaseEvent) -> dict[str, Any]:
    """Return the fields that this event has in addition to those of every event."""
    return {
        name: value for name, value in event.to_data().items() if name not in _OF_EVERY_EVENT and value not in _NOTHING
    }


def iso(day: date | None) -> str | None:
    return day.isoformat() if day else None
