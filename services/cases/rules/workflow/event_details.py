"""Event payloads: collects what the history and the events say about a change, besides the fields that all events of a
case have."""

from __future__ import annotations

from datetime import date
from typing import Any, Final

from onehall.contracts.events import CaseEvent
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.base_action import Action
from services.cases.rules.workflow.case import Case


def step_fields(context: ActionContext, moved: Case) -> dict[str, Any]:
    return {"step": context.step.code, "next_step": moved.step}


def handover_fields(context: ActionContext, moved: Case) -> dict[str, Any]:
    return {"giver": context.case.handled_by, "taker": moved.handled_by}


def details_of(action: Action, event: CaseEvent, context: ActionContext, moved: Case) -> dict[str, Any]:
    """Return the details of a change that the history keeps, including missing things and tracking numbers.

    `event` is the first event of the change.
    """
    missing = [each.to_dict() for each in context.details.missing if "missing" in action.details]
    reasons = {each.document: each.reason for each in context.details.missing if each.document and each.reason}
    papers = [each.to_dict() for each in context.details.papers if "papers" in action.details]
    tracking = context.details.tracking if "tracking" in action.details else None
    seen = list(context.details.seen or ()) if "seen" in action.details else []
    appointment = context.details.appointment if "appointment" in action.details else None
    besides = {"missing": missing, "papers": papers, "tracking": tracking, "seen": seen}
    besides |= {"reasons": reasons if missing else {}, "appointment": appointment.to_dict() if appointment else None}
    besides |= action.history_details(context, moved)
    return facts_in(event) | {name: value for name, value in besides.items() if value}


_OF_EVERY_EVENT: Final = frozenset(
    ("number", "item", "department", "region", "township", "kind", "applicant", "decision", "score", "handler")
)


_NOTHING: Final = (None, "", "-")


def facts_in(event: CaseEvent) -> dict[str, Any]:
    """Return the fields that this event has in addition to those of every event."""
    return {
        name: value for name, value in event.to_data().items() if name not in _OF_EVERY_EVENT and value not in _NOTHING
    }


def iso(day: date | None) -> str | None:
    return day.isoformat() if day else None
