"""Validates the input of an action. Every error names its field by a JSON pointer."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping
from datetime import datetime, time
from typing import Final

from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.correction_reasons import OTHER
from onehall.contracts.errors import Fault
from services.cases.rules.workflow import states, step_returns, step_rules
from services.cases.rules.workflow.action_context import ActionContext, Details
from services.cases.rules.workflow.permissions import is_applicants, takers
from services.cases.rules.workflow.roles import is_clerk_at_counter, is_staff, roles_for_actions
from services.cases.rules.workflow.states import CITIZEN, COUNTER

_TRACKING: Final = re.compile("[0-9A-Za-z-]{6,40}")

MAX_ANSWER_DAYS: Final = 366
"""The limit for the date that is set for an applicant's answer: about one year."""


def errors_of(context: ActionContext) -> list[Fault]:
    errors = []
    if context.action.needs_note and not context.note and not _is_explained_otherwise(context):
        errors.append(Fault(pointer="/note", rule="required", value=True))
    if context.name in step_rules.COMPLETING and step_rules.is_too_early(context.case, context.at):
        errors.append(Fault(pointer="/action", rule="stepEndsFrom", value=str(context.case.step_ends_from)))
    if context.details.on_paper and not _may_confirm_paper(context):
        errors.append(Fault(pointer="/on_paper", rule="onPaper", value=True))
    check = _CHECKS.get(context.name)
    return errors + _seen_errors(context) + (check(context) if check else [])


def _may_confirm_paper(context: ActionContext) -> bool:
    """Return whether the step asks the applicant for a file, and staff are there to see it on paper instead."""
    is_seen = is_staff(context.actor) or is_clerk_at_counter(context.actor)
    is_own = context.actor.hand == context.case.applicant
    return is_seen and not is_own and context.step.takes_files and not context.step.is_staffs


def _is_explained_otherwise(context: ActionContext) -> bool:
    """Return whether the applicant learns the reason without a note: from what is missing, or from an appointment."""
    explanations = {"request_correction": context.details.missing, "suspend": context.details.appointment}
    return bool(explanations.get(context.name))


def _seen_errors(context: ActionContext) -> list[Fault]:
    """Check the documents whose originals were seen.

    An action of the applicant may name such documents only at a counter, where somebody can see them.
    """
    if "seen" not in context.action.details or not context.details.seen:
        return []
    is_at_counter = context.actor.act is not None and context.actor.channel == COUNTER
    if CITIZEN in context.action.by and not is_at_counter:
        return [Fault(pointer="/seen", rule="atCounter", value=True)]
    known = context.procedure.documents
    return [
        Fault(pointer=f"/seen/{n}", rule="enum", value=sorted(known))
        for n, code in enumerate(context.details.seen)
        if code not in known
    ]


def _missing_errors(context: ActionContext) -> list[Fault]:
    known = {"document": context.procedure.documents, "field": context.procedure.fields}
    errors = [
        Fault(pointer=f"/missing/{n}/{kind}", rule="enum", value=sorted(known[kind]))
        for n, each in enumerate(context.details.missing)
        for kind, value in (("document", each.document), ("field", each.field))
        if value and value not in known[kind]
    ]
    if any(each.reason == OTHER and not each.text for each in context.details.missing) and not context.note:
        # the applicant is notified that the page of the case says why
        errors.append(Fault(pointer="/note", rule="reason", value=True))
    return errors + _until_errors(context)


def _provisional_errors(context: ActionContext) -> list[Fault]:
    """Check a provisional acceptance: it names at least one document, and only documents that may follow."""
    may_follow = context.procedure.may_follow
    if not context.details.missing:
        return [Fault(pointer="/missing", rule="required", value=True)]
    errors = [
        Fault(pointer=f"/missing/{n}/document", rule="enum", value=sorted(may_follow))
        for n, each in enumerate(context.details.missing)
        if each.document not in may_follow
    ]
    return errors + _until_errors(context)


def _until_errors(context: ActionContext) -> list[Fault]:
    until, today = context.details.until, day_of(context.at)
    if until is None:
        return []
    if until <= today:
        return [Fault(pointer="/until", rule="future", value=True)]
    if (until - today).days > MAX_ANSWER_DAYS:
        return [Fault(pointer="/until", rule="withinDays", value=MAX_ANSWER_DAYS)]
    return []


def _reason_errors(context: ActionContext) -> list[Fault]:
    errors = _one_of(context.details.reason, "/reason", states.SUSPENSION_REASONS, is_needed=True)
    return errors + appointment_errors(context.details, context.at)


def appointment_errors(details: Details, now: datetime) -> list[Fault]:
    """Check the appointment for which a case is suspended, if there is one. It may be later today."""
    if details.appointment is None:
        return []
    errors = _one_of(details.reason, "/reason", states.APPOINTMENTS, is_needed=True)
    on, hour = details.appointment.on, details.appointment.time
    days = (on - day_of(now)).days
    if days < 0:
        errors.append(Fault(pointer="/appointment/on", rule="notPast", value=True))
    elif days > MAX_ANSWER_DAYS:
        errors.append(Fault(pointer="/appointment/on", rule="withinDays", value=MAX_ANSWER_DAYS))
    elif hour and datetime.combine(on, time.fromisoformat(hour), LOCAL) < now.replace(second=0, microsecond=0):
        errors.append(Fault(pointer="/appointment/time", rule="notPastTime", value=True))
    return errors


def _step_errors(context: ActionContext) -> list[Fault]:
    """Check the next step. Staff have to choose between several of their own, and applicants cannot choose."""
    procedure, step = context.procedure, context.step
    onward = procedure.onward(step)
    if is_applicants(roles_for_actions(context.actor, context.case)):
        onward = [each for each in onward if each is procedure.usual_after(step)]
    has_choice = len([each for each in onward if each.is_staffs] or onward) > 1
    return _one_of(context.details.to, "/to", [each.code for each in onward], is_needed=has_choice)


def _return_errors(context: ActionContext) -> list[Fault]:
    earlier = step_returns.list_earlier(context.procedure, context.step)
    return _one_of(context.details.to, "/to", [step.code for step in earlier], is_needed=True)


def _department_errors(context: ActionContext) -> list[Fault]:
    return _one_of(context.details.to, "/to", takers(context.case, context.procedure), is_needed=True)


def _colleague_errors(context: ActionContext) -> list[Fault]:
    if step_rules.is_barred(context.details.to or "", context.case, context.procedure):
        return [Fault(pointer="/to", rule="anotherOfficer", value=True)]
    return [] if context.details.to else [Fault(pointer="/to", rule="required", value=True)]


def _delivery_errors(context: ActionContext) -> list[Fault]:
    """Check how the result is delivered. Only mail may have a tracking number."""
    errors = _one_of(context.details.way, "/way", context.procedure.delivery, is_needed=True)
    tracking = context.details.tracking
    if tracking is not None and context.details.way != "post":
        errors.append(Fault(pointer="/tracking", rule="byPost", value=True))
    elif tracking is not None and not _TRACKING.fullmatch(tracking):
        errors.append(Fault(pointer="/tracking", rule="pattern", value=_TRACKING.pattern))
    return errors


def _paper_errors(context: ActionContext) -> list[Fault]:
    """Check the paper documents that are passed on.

    Before the decision they must be named. After it, the result itself is passed on.
    """
    known, papers = context.procedure.documents, context.details.papers
    if not papers and context.case.status != states.CLOSED:
        return [Fault(pointer="/papers", rule="required", value=True)]
    return [
        Fault(pointer=f"/papers/{n}/document", rule="enum", value=sorted(known))
        for n, each in enumerate(papers)
        if each.document not in known
    ]


def _transfer_errors(context: ActionContext) -> list[Fault]:
    """Check that the case is transferred to another department or region. The caller checks that this office exists."""
    case, details = context.case, context.details
    if details.to is None:
        return [Fault(pointer="/to", rule="required", value=True)]
    is_same = (details.to, details.region or case.region) == (case.department, case.region)
    return [Fault(pointer="/to", rule="other", value=True)] if is_same else []


def _one_of(value: str | None, pointer: str, allowed: Collection[str], *, is_needed: bool) -> list[Fault]:
    if value is None:
        return [Fault(pointer=pointer, rule="required", value=True)] if is_needed else []
    return [] if value in allowed else [Fault(pointer=pointer, rule="enum", value=list(allowed))]


_CHECKS: Final[Mapping[str, Callable[[ActionContext], list[Fault]]]] = {
    "request_correction": _missing_errors,
    "accept_provisionally": _provisional_errors,
    "suspend": _reason_errors,
    "finish_step": _step_errors,
    states.RETURN: _return_errors,
    "delegate": _department_errors,
    "assign": _colleague_errors,
    "deliver": _delivery_errors,
    "pass_on": _paper_errors,
    "transfer": _transfer_errors,
}
