"""Accepting a case, asking for what it lacks, and the applicant's answer.

Staff must ask for all corrections in one request. They may ask again after reopening an approved case, because their
only other choice would be to refuse. They may not ask again after reopening a refused case, or an officer could evade
the rule by refusing and reopening.
"""

from __future__ import annotations

from typing import Final

from chassis.domain.working_days import add_days, day_of
from onehall.contracts import events
from onehall.contracts.correction_reasons import OTHER
from onehall.contracts.errors import Fault
from services.cases.rules.workflow import undelivered_request_hold
from services.cases.rules.workflow.action_context import ActionContext, Details
from services.cases.rules.workflow.base_action import Action, Fields
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.effects import enter_step
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.roles import is_officer
from services.cases.rules.workflow.states import ANSWERED, CITIZEN, COUNTER, OFFICER, PARTNER, STAFF

MAX_ANSWER_DAYS: Final = 366
"""The limit for the date that is set for an applicant's answer: about one year."""


class Accept(Action):
    def fits(self, step: Step, procedure: Procedure, status: str) -> bool:
        return not procedure.waits(step)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        step = context.procedure.after_acceptance
        fields = enter_step(context, step.code)
        if fields["handler"] == moved.handler and _may_assignee_continue(context, step):
            fields["assignee"] = moved.assignee
        return fields

    def history_details(self, context: ActionContext, moved: Case) -> Fields:
        return {"deemed_on": iso(context.deemed_on)}


def _may_assignee_continue(context: ActionContext, step: Step) -> bool:
    """A step of the applicant belongs to nobody, so that any counter can confirm it."""
    if context.case.assignee != context.actor.hand or step.another_officer or context.procedure.waits(step):
        return False
    return step.role != OFFICER or is_officer(context.actor, context.case)


class AcceptProvisionally(Accept):
    def fits(self, step: Step, procedure: Procedure, status: str) -> bool:
        return not procedure.waits(step) and procedure.provisional_days is not None and bool(procedure.may_follow)

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        return sorted(procedure.may_follow)

    def check(self, context: ActionContext) -> list[Fault]:
        """It names at least one document, and only documents that may follow."""
        may_follow = context.procedure.may_follow
        if not context.details.missing:
            return [Fault(pointer="/missing", rule="required", value=True)]
        errors = [
            Fault(pointer=f"/missing/{n}/document", rule="enum", value=sorted(may_follow))
            for n, missing in enumerate(context.details.missing)
            if missing.document not in may_follow
        ]
        return errors + _until_errors(context)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        fields = super().effect(context, moved) | _last_day(context, context.procedure.provisional_days or 1)
        # whoever has shown their documents at the counter hears there what is to follow
        is_present = context.actor.channel == COUNTER and bool(context.details.seen)
        return fields | {"reach": undelivered_request_hold.INFORMED if is_present else None}

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return {"until": iso(moved.answer_by)}


class RequestCorrection(Action):
    def is_allowed_in(self, step: Step, procedure: Procedure, status: str, role: str) -> bool:
        """Clerks may request what is missing even in an officer's step."""
        return role in STAFF and step.lists(self.name)

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        return sorted(procedure.documents)

    def is_explained_by(self, details: Details) -> bool:
        return bool(details.missing)

    def check(self, context: ActionContext) -> list[Fault]:
        known = {"document": context.procedure.documents, "field": context.procedure.fields}
        errors = [
            Fault(pointer=f"/missing/{n}/{kind}", rule="enum", value=sorted(known[kind]))
            for n, missing in enumerate(context.details.missing)
            for kind, value in (("document", missing.document), ("field", missing.field))
            if value and value not in known[kind]
        ]
        if (
            any(missing.reason == OTHER and not missing.text for missing in context.details.missing)
            and not context.note
        ):
            # the applicant is notified that the page of the case says why
            errors.append(Fault(pointer="/note", rule="reason", value=True))
        return errors + _until_errors(context)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        last_day = _last_day(context, context.rules.answer_days)
        return {"status_before_correction": context.case.status, "asked_at": context.at} | last_day

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return {"until": iso(moved.answer_by)}


class Reply(Action):
    def effect(self, context: ActionContext, moved: Case) -> Fields:
        """Staff must notice a written reply as they notice an answer. It does not close a question that is open."""
        return {"question": moved.question or ANSWERED} if context.note else {}


def _until_errors(context: ActionContext) -> list[Fault]:
    until, today = context.details.until, day_of(context.at)
    if until is None:
        return []
    if until <= today:
        return [Fault(pointer="/until", rule="future", value=True)]
    if (until - today).days > MAX_ANSWER_DAYS:
        return [Fault(pointer="/until", rule="withinDays", value=MAX_ANSWER_DAYS)]
    return []


def _last_day(context: ActionContext, days: int) -> Fields:
    """Return the fields of a case that say by when the applicant has to answer.

    This is the day that staff have given, or the last of this number of working days. If that day is a holiday, the
    next working day counts (Civil Code, article 203).
    """
    today, given = day_of(context.at), context.details.until
    # whether an earlier request has reached the applicant says nothing about this one
    fields: Fields = {"answer_from": None, "answer_days": None, "reach": None}
    if given is not None:
        return fields | {"answer_by": add_days(context.calendar, given, 0)}
    return fields | {"answer_by": add_days(context.calendar, today, days), "answer_from": today, "answer_days": days}


RULES: Final[tuple[Action, ...]] = (
    Accept("accept", STAFF, (events.CaseAccepted,), details=("seen",), of_step=True),
    AcceptProvisionally(
        "accept_provisionally",
        STAFF,
        (events.CaseProvisionallyAccepted,),
        details=("missing", "until", "seen"),
        of_step=True,
    ),
    Action(
        "not_accept",
        (OFFICER,),
        (events.CaseNotAccepted,),
        of_step=True,
        needs_note=True,
        is_adverse=True,
        needs_version=True,
    ),
    RequestCorrection(
        "request_correction",
        STAFF,
        (events.CorrectionRequested,),
        details=("missing", "until"),
        of_step=True,
        needs_note=True,
        only_once=True,
    ),
    Reply("correct", (CITIZEN, PARTNER), (events.CaseCorrected,), details=("seen",), brings_form=True),
    Reply("supply", (CITIZEN, PARTNER), (events.CaseSupplied,), details=("seen",), brings_form=True),
)
