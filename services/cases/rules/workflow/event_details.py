"""Event payloads: collects what the history and the events say about a change, besides the fields that all events of a
case have."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any, Final

from chassis.domain.working_days import day_of
from onehall.contracts.events import (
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
    StepChanged,
    StepReturned,
)
from services.cases.rules.workflow import step_returns
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import CLOSED, RESULT_UNDER_WAY, TAKE_BACK


def facts_of(event: type[CaseEvent], context: ActionContext, moved: Case) -> dict[str, Any]:
    """Return the fields that an event of this type has in addition to those of every event of a case."""
    known: dict[type[CaseEvent], Callable[[], dict[str, Any]]] = {
        CaseClosed: lambda: {"decision": moved.decision},
        CorrectionRequested: lambda: {"until": iso(moved.answer_by)},
        CaseProvisionallyAccepted: lambda: {"until": iso(moved.answer_by)},
        CaseLapsed: lambda: {"until": iso(context.case.answer_by)},
        CaseSuspended: lambda: {"reason": context.details.reason, "appointment": iso(moved.appointment_on) or "-"},
        CaseResumed: lambda: {"called_off": _called_off(context)},
        CaseStepFinished: lambda: {"step": context.step.code, "next_step": moved.step},
        StepReturned: lambda: {"step": context.step.code, "next_step": moved.step},
        StepChanged: lambda: {"step": context.step.code, "next_step": moved.step},
        CaseDelegated: lambda: {"giver": context.case.handled_by, "taker": moved.handled_by},
        CaseHandedBack: lambda: {"giver": context.case.handled_by, "taker": moved.handled_by},
        CasePassedOn: lambda: _giver_and_taker(context),
        CasePapersReceived: lambda: _giver_and_taker(context),
        CasePapersReturned: lambda: {"giver": moved.handled_by, "taker": moved.filed_hall},
        CaseTransferred: lambda: {
            "giver": context.case.department,
            "taker": moved.department,
            "giver_region": context.case.region,
        },
        CaseDelivered: lambda: {"way": moved.delivered_by},
    }
    return known[event]() if event in known else {}


def _called_off(context: ActionContext) -> str:
    """Return the day of an appointment that does not take place, because the case is resumed before it."""
    day = context.case.appointment_on
    return day.isoformat() if day and day > day_of(context.at) else "-"


def _giver_and_taker(context: ActionContext) -> dict[str, Any]:
    """Return who hands over paper documents or a result (`giver`), and who gets them (`taker`).

    Documents go from the hall to the department, a result goes the other way.
    """
    case = context.case
    is_result = case.papers == RESULT_UNDER_WAY or (context.name == "pass_on" and case.status == CLOSED)
    parties = (case.handled_by, case.filed_hall) if is_result else (case.filed_hall, case.handled_by)
    return dict(zip(("giver", "taker"), parties, strict=True))


def details_of(event: CaseEvent, context: ActionContext) -> dict[str, Any]:
    """Return the details of a change that the history keeps, including missing things and tracking numbers.

    `event` is the first event of the change.
    """
    facts = facts_in(event)
    missing = [each.to_dict() for each in context.details.missing if "missing" in context.action.details]
    reasons = {each.document: each.reason for each in context.details.missing if each.document and each.reason}
    papers = [each.to_dict() for each in context.details.papers if "papers" in context.action.details]
    region = {"region": event.region} if isinstance(event, CaseTransferred) else {}
    tracking = context.details.tracking if "tracking" in context.action.details else None
    seen = list(context.details.seen or ()) if "seen" in context.action.details else []
    appointment = context.details.appointment if "appointment" in context.action.details else None
    besides = {"missing": missing, "papers": papers, "tracking": tracking, "seen": seen}
    besides |= {"reasons": reasons if missing else {}, "appointment": appointment.to_dict() if appointment else None}
    if context.name == "finish_step" and (passed_over := step_returns.list_next(context)[:-1]):
        facts[step_returns.PASSED_OVER] = [step.code for step in passed_over]
    if context.name == TAKE_BACK:
        facts["taken_back"] = True
    if context.details.on_paper and isinstance(event, CaseStepFinished):
        facts["on_paper"] = True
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
