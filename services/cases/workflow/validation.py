"""Validates the input of an action. Every error names its field by a JSON pointer."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping
from datetime import datetime, time
from typing import Final

from chassis.domain.working_days import LOCAL, day_of
from contracts.correction_reasons import OTHER
from contracts.errors import Fault
from services.cases.workflow import states
from services.cases.workflow.action_context import Details, Situation
from services.cases.workflow.permissions import is_applicants, takers
from services.cases.workflow.roles import parts_in_acts
from services.cases.workflow.states import CITIZEN, COUNTER

_TRACKING: Final = re.compile("[0-9A-Za-z-]{6,40}")

MAX_ANSWER_DAYS: Final = 366
"""The limit for the date that is set for an applicant's answer: about one year."""


def faults_of(situation: Situation) -> list[Fault]:
    faults = []
    if situation.action.needs_note and not situation.note and not _says_it_otherwise(situation):
        faults.append(Fault(pointer="/note", rule="required", value=True))
    check = _CHECKS.get(situation.name)
    return faults + _seen_faults(situation) + (check(situation) if check else [])


def _says_it_otherwise(situation: Situation) -> bool:
    """Return whether the applicant learns the reason without a note: from what is missing, or from an appointment."""
    said = {"request_correction": situation.details.missing, "suspend": situation.details.appointment}
    return bool(said.get(situation.name))


def _seen_faults(situation: Situation) -> list[Fault]:
    """Check the documents whose originals were seen.

    An action of the applicant may name such documents only at a counter, where somebody can see them.
    """
    if "seen" not in situation.action.details or not situation.details.seen:
        return []
    is_at_counter = situation.actor.act is not None and situation.actor.channel == COUNTER
    if CITIZEN in situation.action.by and not is_at_counter:
        return [Fault(pointer="/seen", rule="atCounter", value=True)]
    known = situation.procedure.documents
    return [
        Fault(pointer=f"/seen/{n}", rule="enum", value=sorted(known))
        for n, code in enumerate(situation.details.seen)
        if code not in known
    ]


def _missing_faults(situation: Situation) -> list[Fault]:
    known = {"document": situation.procedure.documents, "field": situation.procedure.fields}
    wrong = [
        Fault(pointer=f"/missing/{n}/{kind}", rule="enum", value=sorted(known[kind]))
        for n, each in enumerate(situation.details.missing)
        for kind, value in (("document", each.document), ("field", each.field))
        if value and value not in known[kind]
    ]
    if any(each.reason == OTHER and not each.text for each in situation.details.missing) and not situation.note:
        # the applicant is notified that the page of the case says why
        wrong.append(Fault(pointer="/note", rule="reason", value=True))
    return wrong + _until_faults(situation)


def _provisional_faults(situation: Situation) -> list[Fault]:
    """Check a provisional acceptance: it names at least one document, and only documents that may follow."""
    may_follow = situation.procedure.may_follow
    if not situation.details.missing:
        return [Fault(pointer="/missing", rule="required", value=True)]
    wrong = [
        Fault(pointer=f"/missing/{n}/document", rule="enum", value=sorted(may_follow))
        for n, each in enumerate(situation.details.missing)
        if each.document not in may_follow
    ]
    return wrong + _until_faults(situation)


def _until_faults(situation: Situation) -> list[Fault]:
    until, today = situation.details.until, day_of(situation.at)
    if until is None:
        return []
    if until <= today:
        return [Fault(pointer="/until", rule="future", value=True)]
    if (until - today).days > MAX_ANSWER_DAYS:
        return [Fault(pointer="/until", rule="withinDays", value=MAX_ANSWER_DAYS)]
    return []


def _reason_faults(situation: Situation) -> list[Fault]:
    faults = _one_of(situation.details.reason, "/reason", states.SUSPENSION_REASONS, is_needed=True)
    return faults + appointment_faults(situation.details, situation.at)


def appointment_faults(details: Details, now: datetime) -> list[Fault]:
    """Check the appointment for which a case is suspended, if there is one. It may be later today."""
    if details.appointment is None:
        return []
    faults = _one_of(details.reason, "/reason", states.APPOINTMENTS, is_needed=True)
    on, hour = details.appointment.on, details.appointment.time
    days = (on - day_of(now)).days
    if days < 0:
        faults.append(Fault(pointer="/appointment/on", rule="notPast", value=True))
    elif days > MAX_ANSWER_DAYS:
        faults.append(Fault(pointer="/appointment/on", rule="withinDays", value=MAX_ANSWER_DAYS))
    elif hour and datetime.combine(on, time.fromisoformat(hour), LOCAL) < now.replace(second=0, microsecond=0):
        faults.append(Fault(pointer="/appointment/time", rule="notPastTime", value=True))
    return faults


def _step_faults(situation: Situation) -> list[Fault]:
    """Check the next step. Staff have to choose between several of their own, and applicants cannot choose."""
    procedure, step = situation.procedure, situation.step
    onward = procedure.onward(step)
    if is_applicants(parts_in_acts(situation.actor, situation.case)):
        onward = [each for each in onward if each is procedure.usual_after(step)]
    has_choice = len([each for each in onward if each.is_staffs] or onward) > 1
    return _one_of(situation.details.to, "/to", [each.code for each in onward], is_needed=has_choice)


def _department_faults(situation: Situation) -> list[Fault]:
    return _one_of(situation.details.to, "/to", takers(situation.case, situation.procedure), is_needed=True)


def _colleague_faults(situation: Situation) -> list[Fault]:
    return [] if situation.details.to else [Fault(pointer="/to", rule="required", value=True)]


def _way_faults(situation: Situation) -> list[Fault]:
    """Check how the result is delivered. Only mail may have a tracking number."""
    faults = _one_of(situation.details.way, "/way", situation.procedure.delivery, is_needed=True)
    tracking = situation.details.tracking
    if tracking is not None and situation.details.way != "post":
        faults.append(Fault(pointer="/tracking", rule="byPost", value=True))
    elif tracking is not None and not _TRACKING.fullmatch(tracking):
        faults.append(Fault(pointer="/tracking", rule="pattern", value=_TRACKING.pattern))
    return faults


def _paper_faults(situation: Situation) -> list[Fault]:
    """Check the paper documents that are passed on.

    Before the decision they must be named. After it, the result itself is passed on.
    """
    known, papers = situation.procedure.documents, situation.details.papers
    if not papers and situation.case.status != states.CLOSED:
        return [Fault(pointer="/papers", rule="required", value=True)]
    return [
        Fault(pointer=f"/papers/{n}/document", rule="enum", value=sorted(known))
        for n, each in enumerate(papers)
        if each.document not in known
    ]


def _transfer_faults(situation: Situation) -> list[Fault]:
    """Check that the case is transferred to another department or region. The caller checks that this office exists."""
    case, details = situation.case, situation.details
    if details.to is None:
        return [Fault(pointer="/to", rule="required", value=True)]
    is_same = (details.to, details.region or case.region) == (case.department, case.region)
    return [Fault(pointer="/to", rule="other", value=True)] if is_same else []


def _one_of(value: str | None, pointer: str, allowed: Collection[str], *, is_needed: bool) -> list[Fault]:
    if value is None:
        return [Fault(pointer=pointer, rule="required", value=True)] if is_needed else []
    return [] if value in allowed else [Fault(pointer=pointer, rule="enum", value=list(allowed))]


_CHECKS: Final[Mapping[str, Callable[[Situation], list[Fault]]]] = {
    "request_correction": _missing_faults,
    "accept_provisionally": _provisional_faults,
    "suspend": _reason_faults,
    "finish_step": _step_faults,
    "delegate": _department_faults,
    "assign": _colleague_faults,
    "deliver": _way_faults,
    "pass_on": _paper_faults,
    "transfer": _transfer_faults,
}
