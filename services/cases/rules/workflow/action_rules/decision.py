"""Examining an accepted case step by step, and deciding it."""

from __future__ import annotations

from datetime import datetime, time
from typing import Final

from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts import events
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault
from services.cases.rules.workflow import states, step_returns
from services.cases.rules.workflow.action_context import ActionContext, Details
from services.cases.rules.workflow.action_rules.acceptance import MAX_ANSWER_DAYS
from services.cases.rules.workflow.base_action import Action, Fields, check_choice
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.effects import enter_step, is_delegated
from services.cases.rules.workflow.event_details import iso, step_fields
from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.roles import is_applicants, roles_for_actions
from services.cases.rules.workflow.states import CITIZEN, OFFICER, PARTNER, STAFF


class Suspend(Action):
    def fits(self, step: Step, procedure: Procedure, status: str) -> bool:
        return step.in_person or not procedure.waits(step)

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        return list(states.SUSPENSION_REASONS)

    def is_explained_by(self, details: Details) -> bool:
        return details.appointment is not None

    def check(self, context: ActionContext) -> list[Fault]:
        errors = check_choice(context.details.reason, "/reason", states.SUSPENSION_REASONS)
        return errors + appointment_errors(context.details, context.at)

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        appointment = context.details.appointment
        return {"appointment_on": appointment.on if appointment else None}

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return {"reason": context.details.reason, "appointment": iso(moved.appointment_on) or "-"}


def appointment_errors(details: Details, now: datetime) -> list[Fault]:
    """Check the appointment for which a case is suspended, if there is one. It may be later today."""
    if details.appointment is None:
        return []
    errors = check_choice(details.reason, "/reason", states.APPOINTMENTS)
    on, hour = details.appointment.on, details.appointment.time
    days = (on - day_of(now)).days
    if days < 0:
        errors.append(Fault(pointer="/appointment/on", rule="notPast", value=True))
    elif days > MAX_ANSWER_DAYS:
        errors.append(Fault(pointer="/appointment/on", rule="withinDays", value=MAX_ANSWER_DAYS))
    elif hour and datetime.combine(on, time.fromisoformat(hour), LOCAL) < now.replace(second=0, microsecond=0):
        errors.append(Fault(pointer="/appointment/time", rule="notPastTime", value=True))
    return errors


class Resume(Action):
    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        """An appointment does not take place if the case is resumed before its day."""
        day = context.case.appointment_on
        return {"called_off": day.isoformat() if day and day > day_of(context.at) else "-"}


class FinishStep(Action):
    def is_allowed_in(self, step: Step, procedure: Procedure, status: str, role: str) -> bool:
        if procedure.waits(step):
            return role in STAFF or not step.in_person
        has_next = status != states.SUBMITTED and bool(procedure.onward(step))
        return has_next and super().is_allowed_in(step, procedure, status, role)

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        return [step.code for step in procedure.onward(procedure.step(case.step, case.status))]

    def needs_history(self, case: Case, procedure: Procedure) -> bool:
        return any(procedure.waits(step) for step in procedure.onward(procedure.step(case.step, case.status)))

    def check(self, context: ActionContext) -> list[Fault]:
        """Staff have to choose between several next steps of their own, and applicants cannot choose."""
        onward = context.procedure.onward(context.step)
        if is_applicants(roles_for_actions(context.actor, context.case)):
            onward = [step for step in onward if step is context.procedure.usual_after(context.step)]
        has_choice = len([step for step in onward if step.is_staffs] or onward) > 1
        if context.details.to is None and not has_choice:
            return []
        return check_choice(context.details.to, "/to", [step.code for step in onward])

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        return enter_step(context, step_returns.list_next(context)[-1].code)

    def event_fields(self, context: ActionContext, moved: Case) -> Fields:
        return step_fields(context, moved)

    def history_details(self, context: ActionContext, moved: Case) -> Fields:
        passed_over = [step.code for step in step_returns.list_next(context)[:-1]]
        return {step_returns.PASSED_OVER: passed_over, "on_paper": context.details.on_paper}


class ReturnToStep(Action):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        """A department that was only asked to help hands the case back instead. While a step waits for the applicant,
        they may be just doing it."""
        step = procedure.step(case.step, case.status)
        if procedure.waits(step) or (case.handler is not None and is_delegated(case, procedure)):
            return False
        return bool(self.list_choices(case, procedure))

    def list_choices(self, case: Case, procedure: Procedure) -> list[str]:
        return [step.code for step in step_returns.list_earlier(procedure, procedure.step(case.step, case.status))]

    def needs_history(self, case: Case, procedure: Procedure) -> bool:
        return True

    def check(self, context: ActionContext) -> list[Fault]:
        return check_choice(context.details.to, "/to", self.list_choices(context.case, context.procedure))

    def effect(self, context: ActionContext, moved: Case) -> Fields:
        step = context.procedure.steps[str(context.details.to)]
        barred = step_returns.find_previous_officer(context, step) if step.another_officer else None
        return enter_step(context, step.code) | {"barred_officer": barred}

    def build_events(self, context: ActionContext, moved: Case) -> tuple[events.CaseEvent, ...]:
        return step_returns.build_events(events.StepReturned, context, moved)


class Decide(Action):
    def build_events(self, context: ActionContext, moved: Case) -> tuple[events.CaseEvent, ...]:
        decided, closed = self.events
        return context.case.event(decided), context.case.event(closed, decision=moved.decision)


class Approve(Decide):
    def fits(self, step: Step, procedure: Procedure, status: str) -> bool:
        """If only the visit is left before the decision, `casework.approval_handler` refuses the approval, and says
        that the visit must be recorded first."""
        if not step.in_person:
            return not procedure.waits(step) and procedure.can_grant(step)
        deciding = procedure.usual_after(step)
        if deciding is None or deciding.has_record or deciding.min_days or deciding.department:
            return False
        return self.is_allowed_in(deciding, procedure, status, OFFICER)

    def step_of_work(self, step: Step, procedure: Procedure) -> Step:
        """An approval that is tried before the visit is the work of the deciding step."""
        return (procedure.usual_after(step) or step) if step.in_person else step


class Refuse(Decide):
    def is_possible(self, case: Case, actor: Actor, procedure: Procedure) -> bool:
        """The competent department can refuse in each step, so that nobody has to finish steps that a failed check has
        made pointless. For the same reason, a refusal waits for no period and no record."""
        return case.handler is None or procedure.decides(procedure.step(case.step, case.status))


RULES: Final[tuple[Action, ...]] = (
    Suspend(
        "suspend", (OFFICER,), (events.CaseSuspended,), details=("reason", "appointment"), of_step=True, needs_note=True
    ),
    Resume("resume", (OFFICER,), (events.CaseResumed,)),
    FinishStep(
        "finish_step",
        (*STAFF, CITIZEN, PARTNER),
        (events.CaseStepFinished,),
        details=("to",),
        of_step=True,
        needs_version=True,
        completes_step=True,
        separates_duties=True,
    ),
    ReturnToStep(
        states.RETURN,
        (OFFICER,),
        (events.StepReturned,),
        details=("to",),
        needs_note=True,
        needs_version=True,
        separates_duties=True,
    ),
    Approve(
        "approve",
        (OFFICER,),
        (events.CaseApproved, events.CaseClosed),
        details=("seen",),
        of_step=True,
        decision="approved",
        needs_version=True,
        completes_step=True,
        separates_duties=True,
    ),
    Refuse(
        "refuse",
        (OFFICER,),
        (events.CaseRefused, events.CaseClosed),
        of_step=True,
        needs_note=True,
        is_adverse=True,
        decision="refused",
        needs_version=True,
        separates_duties=True,
    ),
)
