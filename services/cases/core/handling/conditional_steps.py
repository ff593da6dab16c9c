"""Keeps a case in the steps that its answers call for. Items without conditional steps take no statement here."""

from __future__ import annotations

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.handling import applicant_step_reminders, deadline_timers, staff_notifications
from services.cases.core.locking_and_history import as_platform
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import effects, step_conditions
from services.cases.rules.workflow.action_context import NO_DETAILS, ActionContext
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.states import ACCEPTED, PROVISIONALLY_ACCEPTED


def load_procedure(tx: Transaction, item: ServiceItem, case: Case) -> Procedure:
    if not item.procedure.has_conditions:
        return item.procedure
    return step_conditions.resolve(item.procedure, item.form, store.load_form(tx, case.number))


def follow_answers(tx: Transaction, item: ServiceItem, case: Case) -> Case:
    """Move a locked case if corrected answers call for another step, and return it. A case that is suspended or
    awaits a correction moves when it continues."""
    if not item.procedure.has_conditions or case.status not in (ACCEPTED, PROVISIONALLY_ACCEPTED):
        return case
    procedure = load_procedure(tx, item, case).at(case.department)
    history = store.load_history(tx, case.number)
    current = procedure.step(case.step, case.status)
    due = step_conditions.find_due_step(procedure, current, history)
    if due is current:
        return case
    # side effects of the correction may have added entries
    case = store.load_cases(tx.session, [case.number])[case.number]
    calendar = tx.calendars.of(case.region)
    actor = as_platform(tx.actor)
    context = ActionContext(case, actor, tx.now, None, NO_DETAILS, procedure, calendar, tx.rules, history)
    change = effects.move_to_step(context, due)
    store.save_change(tx, change, None)
    staff_notifications.notify_assignment(tx.session, change)
    applicant_step_reminders.announce(tx, case, change.case, procedure)
    deadline_timers.schedule_next(tx, change.case)
    return change.case
