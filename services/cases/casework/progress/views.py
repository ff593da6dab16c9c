"""The progress that somebody with the code of a case sees: states, dates, and who has to act next.

It contains no names and no text that anybody wrote.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Any, Final

from chassis.domain.working_days import Calendar, count_days, day_of
from chassis.util.timestamps import time_view
from onehall.contracts.collection import list_ways
from onehall.contracts.encounters import tells_opinion
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.offices import describe_offices
from services.cases.core.responsibility import Responsible
from services.cases.rules.workflow import step_conditions
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import REQUESTS
from services.cases.rules.workflow.requested_names import find_requested_name
from services.cases.rules.workflow.states import AWAITING, ENDED
from services.cases.rules.workflow.tasks import list_tasks

MAX_ENTRIES: Final = 100
_OF_STAFF: Final = frozenset(("case.assigned", "case.released", "case.escalated", "step.returned", "step.changed"))
"""Entries that the progress leaves out, because they only say who works on the case, in which step, and who was
notified."""


def progress_view(
    places: Places,
    catalogue: Catalogue,
    case: Case,
    item: ServiceItem,
    history: Iterable[Any],
    promised: Mapping[str, Any],
) -> dict[str, Any]:
    """Return the progress. `awaited` says who has to act next: `applicant`, `department`, or `nobody` after the end.
    `promised` is the deadline for the applicant."""
    case = case.handed_over(catalogue.handovers.successors)
    entries = list(history)
    # a partner has the link to this page, too, and must not learn when its customer has rated
    unrated = [entry for entry in entries if not tells_opinion(entry.event)]
    updated_at = unrated[-1].at if unrated and unrated[-1] is not entries[-1] else case.updated_at
    return {
        "number": case.number,
        "item": case.item,
        "item_name": item.name,
        "department": case.department,
        "department_name": describe_offices(places, catalogue, item, case)["competent"]["name"],
        "status": case.status,
        "decision": case.decision,
        **({"collection": case.collection} if case.collection else {}),
        "submitted_at": time_view(case.submitted_at),
        "updated_at": time_view(updated_at),
        "due": promised,
        **({"day_unit": item.procedure.unit} if promised["days_left"] else {}),
        "answer_by": case.answer_by.isoformat() if case.answer_by else None,
        "awaited": _awaited(case, item),
        "tasks": list_tasks(case),
        "missing": missing_names(case, item.description, entries),
        "history": [
            {"at": time_view(entry.at), "event": entry.event} for entry in unrated if entry.event not in _OF_STAFF
        ][-MAX_ENTRIES:],
    }


def encounters_view(
    case: Case,
    item_name: Mapping[str, str],
    entries: Iterable[Any],
    responsible: Mapping[int, Responsible],
    *,
    is_by_code: bool,
) -> dict[str, Any]:
    """Return what `rating` needs to know about a case and the entries in which its applicant was served.

    `is_by_code` says that the caller had the code of the case. They may then rate without signing in. `department` is
    the stored one, as in events. Each encounter has the department that was `responsible` then, and its `region`.
    """
    return {
        "number": case.number,
        "item": case.item,
        "item_name": item_name,
        "department": case.department,
        "region": case.region,
        "township": case.township,
        "kind": case.kind,
        "applicant": case.applicant,
        "joint_item": case.joint_item,
        "is_by_code": is_by_code,
        "encounters": [
            {
                "sequence": entry.sequence,
                "event": entry.event,
                "at": time_view(entry.at),
                "channel": entry.channel,
                "hall": entry.hall,
                "responsible": responsible[entry.sequence].department,
                "region": responsible[entry.sequence].region,
            }
            for entry in entries
        ],
    }


def status_view(
    places: Places,
    catalogue: Catalogue,
    case: Case,
    item: ServiceItem,
    requests: Iterable[Any],
    valid_until: date | None,
    answer_on: date | None,
    appointment: Mapping[str, str] | None = None,
    answers: Mapping[str, Any] | None = None,
) -> dict[str, Any]:
    """Return the facts that a message about the case needs: its state, what has to be done, and by when.

    `requests` are the entries of the history in which staff asked for something. `valid_until` is the last day of the
    case's certificate, and `answer_on` the day by which the applicant can expect an answer. `appointment` has the words
    that the office wrote for the applicant. `step` names the step that they have to confirm now, and `later_step` one
    that is still to come. Messages to staff are only sent while `assignee` or `handled_by` still has the case.
    """
    case = case.handed_over(catalogue.handovers.successors)
    offices = describe_offices(places, catalogue, item, case)
    later = step_conditions.resolve(item.procedure, item.form, answers or {}).awaited_later(case.step, case.status)
    return {
        "status": case.status,
        "decision": case.decision,
        "answer_by": case.answer_by.isoformat() if case.answer_by else None,
        "due_on": answer_on.isoformat() if answer_on else None,
        "missing": missing_names(case, item.description, list(requests)),
        "delivery": list_ways(case.collection, item.procedure.delivery) if case.decision == "approved" else [],
        **({"collection": case.collection} if case.collection else {}),
        "valid_until": valid_until.isoformat() if valid_until else None,
        "department": case.department,
        "department_name": offices["competent"]["name"],
        "office": (offices["helping"] or offices["competent"])["name"],
        "assignee": case.officer,
        "handled_by": case.handled_by,
        "appointment": appointment,
        "step": item.awaited_name(case.step, case.status),
        "later_step": item.step_name(later.code) if later else {},
    }


def lateness_view(case: Case, calendar: Calendar, now: datetime, officers: Mapping[str, str]) -> dict[str, Any]:
    """Return what a message to staff says about an overdue case: how many working days it is late, and its officer.

    `officer` is None if nobody has the case, and empty if the name is not known.
    """
    late_days = count_days(calendar, case.due_on, day_of(now)) if case.due_on else 0
    return {"late_days": late_days, "officer": officers.get(case.assignee, "") if case.assignee else None}


def _awaited(case: Case, item: ServiceItem) -> str:
    if case.status in ENDED:
        return "nobody"
    is_applicants = case.status in AWAITING or item.procedure.awaited(case.step, case.status)
    return "applicant" if is_applicants else "department"


_ONLY_TO_SUBMIT: Final = {
    "zh-Hans": "您已上传材料，但尚未提交。请打开这份申请，点击“提交”。",
    "zh-Hant": "您已上載材料，但尚未提交。請打開這份申請，點擊「提交」。",
    "en": "You have uploaded everything, but not sent it yet. Open your application and press “Send”.",
}
"""The text in place of the missing things if the applicant only has to submit what they have uploaded."""


def missing_names(case: Case, item: Mapping[str, Any], entries: list[Any]) -> list[Mapping[str, str]]:
    """Return the names of missing documents and fields, with the reason that staff have chosen. An officer's own words
    are only shown on the page of the case.

    Documents that were uploaded are left out if the `entries` come from `store.list_requests`.
    """
    if case.answer_by is None:
        return []
    requests = [entry for entry in entries if entry.event in REQUESTS]
    # an earlier request may have named other things, so only the last one counts, even if it names nothing
    details = (requests[-1].details or {}) if requests else {}
    requested = details.get("missing", ())
    unsent = set(entries[-1].unsent) if entries and hasattr(entries[-1], "unsent") else set()
    lacking = [each for each in requested if each.get("document") not in unsent]
    named = [find_requested_name(item, details, thing) for thing in lacking]
    return [name for name in named if name] or ([_ONLY_TO_SUBMIT] if unsent and not lacking else [])
