"""Schedules reminders. When the time has come, a reminder is only sent if it is still needed, so none has to be
cancelled."""

from __future__ import annotations

import uuid
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.case_outcome import GRANTED
from chassis.domain.responses.result_paper import READY
from chassis.domain.working_days import day_of, start_of
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import InvalidInput
from onehall.contracts.events import (
    AnswerDue,
    ApplyNow,
    AppointmentNear,
    CertificateEnding,
    ReminderEvent,
    ResultWaiting,
)
from services.cases.casework.reminders import store
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.renewal_period import find_renewal_period
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.requirements import outstanding_requests
from services.cases.documents.results import store as results
from services.cases.documents.results.domain import VALID, Result
from services.cases.documents.results.issuance import IN_THE_MORNING, RENEWAL
from services.cases.documents.results.licences import family, pending_renewals, renewal_views
from services.cases.rules import validation
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.result_paper import locate_paper
from services.cases.rules.workflow.states import AWAITING

ANSWER: Final = "remind-answer"
APPOINTMENT: Final = "remind-appointment"
FETCHING: Final = "remind-fetching"
APPLYING: Final = store.APPLYING
"""`ANSWER`, `APPOINTMENT`, `FETCHING` and `APPLYING` are the names of the scheduled events for reminders."""

MAX_AHEAD: Final = timedelta(days=366 * 100)
"""How far in the future a reminder may be that a person asks for.

Some services have a minimum age, and nobody waits longer.
"""

MAX_WAITING: Final = 20
"""How many messages may wait for one person and one item."""

ANSWER_DAYS: Final = 3
APPOINTMENT_DAYS: Final = 1
FETCHING_DAYS: Final = 7

_RECHECK_AFTER: Final = timedelta(days=7)


def plan(tx: Transaction, case: Case, item: ServiceItem) -> None:
    """Schedule the reminder that the case needs in its present state, if any. The case must be locked."""
    if case.status in AWAITING and case.answer_by is not None:
        _schedule_at(tx, ANSWER, case.number, case.answer_by - timedelta(days=ANSWER_DAYS))
    elif case.appointment_on is not None:
        _schedule_at(tx, APPOINTMENT, case.number, case.appointment_on - timedelta(days=APPOINTMENT_DAYS))
    elif locate_paper(case, item.procedure) == READY:
        _schedule_at(tx, FETCHING, case.number, day_of(tx.now) + timedelta(days=FETCHING_DAYS))


def plan_applying(tx: Transaction, item: str, day: object) -> None:
    """Schedule a message that the person has asked for: from `day` on somebody may apply for the item.

    There is one message for each day, because people also apply for others: a father may reach the age later than a
    mother. Raise `InvalidInput` if `day` is not a date in the future, or if too many messages are waiting.
    """
    applicant = roles.applicant_of(tx.actor)
    roles.require_mandate_for(tx.actor, item)
    offered = tx.catalogue.get_online(item)
    today = day_of(tx.now)
    if not validation.is_day(day) or not today < date.fromisoformat(str(day)) <= today + MAX_AHEAD:
        raise InvalidInput([validation.field_error("/day", "format", "date")])
    if store.count_waiting(tx.session, applicant.subject, offered.code) >= MAX_WAITING:
        raise InvalidInput([validation.field_error("/day", "maxItems", MAX_WAITING)])
    data = {"applicant": applicant.subject, "item": offered.code}
    key = f"{applicant.subject} {offered.code} {day}"
    job_scheduler.at(tx.session, start_of(date.fromisoformat(str(day))) + IN_THE_MORNING, APPLYING, key, data)


def remind_to_apply(tx: Transaction, due: Due) -> None:
    """Notify the person that they may apply now, unless they have done so today.

    An application from an earlier day does not count, because it was for somebody else. For example, a person files for
    their mother at once, and waits until their father is old enough.
    """
    applicant, item = due.data["applicant"], due.data["item"]
    if item not in tx.catalogue or tx.catalogue.is_closed(item):
        return
    if cases.has_filed_since(tx.session, applicant, item, start_of(day_of(due.due_at))):
        return
    notice = ApplyNow(notice=str(uuid.uuid4()), item=item, applicant=applicant)
    outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)


def remind_of_answer(tx: Transaction, due: Due) -> None:
    case = cases.load_case(tx.session, due.key)
    if case is None or case.status not in AWAITING or case.answer_by is None:
        return
    first = case.answer_by - timedelta(days=ANSWER_DAYS)
    if day_of(tx.now) < first:
        # the calendar has changed, and the last day is later now
        _schedule_at(tx, ANSWER, case.number, first)
        return
    _notify(tx, AnswerDue, case, case.answer_by)


def remind_of_appointment(tx: Transaction, due: Due) -> None:
    case = cases.load_case(tx.session, due.key)
    if case is None or case.status != states.SUSPENDED or case.appointment_on is None:
        return
    days = (case.appointment_on - day_of(tx.now)).days
    if days > APPOINTMENT_DAYS:
        # the appointment is later now
        _schedule_at(tx, APPOINTMENT, case.number, case.appointment_on - timedelta(days=APPOINTMENT_DAYS))
    elif days >= 0:
        _notify(tx, AppointmentNear, case, case.appointment_on)


def remind_of_unsent(tx: Transaction, due: Due) -> None:
    """Remind the applicant of an answer that only has to be submitted: everything that staff have asked for is there.

    Files that are not needed for the answer are no reason for a reminder.
    """
    case = cases.load_case(tx.session, due.key)
    if case is None or case.status not in AWAITING or case.answer_by is None:
        return
    item = tx.item(case.item, case.item_version)
    has_unsent = attachments.has_unsent(tx.session, case.number)
    if has_unsent and not outstanding_requests.answer_errors(tx, case, item, None, ()):
        _notify(tx, AnswerDue, case, case.answer_by)


def remind_of_fetching(tx: Transaction, due: Due) -> None:
    case = cases.load_case(tx.session, due.key)
    if case is None or find_outcome(case, tx.now) not in GRANTED:
        return
    if locate_paper(case, tx.item(case.item, case.item_version).procedure) == READY:
        _notify(tx, ResultWaiting, case)


def remind_of_renewal(tx: Transaction, due: Due) -> None:
    case, newest = cases.load_case(tx.session, due.key), results.load_newest(tx.session, tx.ciphers.results, due.key)
    if case is None or newest is None:
        return
    (result, _), today = newest, day_of(tx.now)
    if result.valid_until is None or result.status_on(today) != VALID:
        return
    period = find_renewal_period(tx, result.term)
    if period is not None and not period.is_open(today):
        # the certificate is valid for longer than when this was planned
        _schedule_at(tx, RENEWAL, due.key, period.opens_on)
    elif not family.can_be_renewed(tx.catalogue, result) or _has_applied(tx, result):
        # the item may be published again, and a new application may end without a certificate
        _schedule_at(tx, RENEWAL, due.key, today + _RECHECK_AFTER)
    else:
        _notify_of_end(
            tx, replace(case, applicant=result.holder), result.valid_until, period.deadline if period else None
        )


def _notify_of_end(tx: Transaction, case: Case, last_day: date, deadline: date | None) -> None:
    notice = CertificateEnding(
        notice=str(uuid.uuid4()),
        number=case.number,
        item=case.item,
        applicant=case.applicant,
        until=last_day.isoformat(),
        renew_by=deadline.isoformat() if deadline else "-",
    )
    outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)


def _has_applied(tx: Transaction, result: Result) -> bool:
    service = family.find_renewal(tx.catalogue, result)
    if service and pending_renewals.has_legal_deadline(tx.catalogue.get(service["code"])):
        # an open change could otherwise hold the reminder back until the deadline has passed
        return renewal_views.describe_state(tx, result)["is_renewal_pending"]
    item = family.find_renewal_item(tx.catalogue, result) or result.item
    return cases.has_open(tx.session, result.holder, item, result.document_number)


def _schedule_at(tx: Transaction, name: str, key: str, day: date) -> None:
    """Schedule a reminder. If its time is over already, it is not needed: the person has just been notified."""
    moment: datetime = start_of(day) + IN_THE_MORNING
    if moment > tx.now:
        job_scheduler.at(tx.session, moment, name, key, {})


def _notify(tx: Transaction, event: type[ReminderEvent], case: Case, until: date | None = None) -> None:
    notice = event(
        notice=str(uuid.uuid4()),
        number=case.number,
        item=case.item,
        applicant=case.applicant,
        until=until.isoformat() if until else "-",
    )
    outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)
