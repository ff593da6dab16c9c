"""Serialises cases and their history as plain JSON, with times in UTC."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from types import MappingProxyType
from typing import Any

from chassis.domain.responses.cases import CaseView, DueView, HistoryEntry, UnusedConsent
from chassis.domain.working_days import Calendar
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.region_code import RegionCode
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import answer_day, due_state
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.roles import is_partner, system_of
from services.cases.rules.workflow.states import OPEN, STAFF
from services.cases.rules.workflow.tasks import list_tasks


def case_view(tx: Transaction, case: Case) -> CaseView:
    catalogue = tx.catalogue
    case = case.handed_over(catalogue.handovers.successors)
    view: CaseView = {
        "number": case.number,
        "item": case.item,
        "item_name": catalogue.name_of(case.item),
        "item_version": case.item_version,
        "department": case.department,
        "region": case.region,
        "kind": case.kind,
        "applicant": case.applicant,
        "status": case.status,
        "decision": case.decision,
        "channel": case.channel,
        "submitted_at": time_view(case.submitted_at),
        "updated_at": time_view(case.updated_at),
        "sequence": case.sequence,
        "step": case.step,
        "handled_by": case.handled_by,
        "answer_by": iso(case.answer_by),
        "delivered_by": case.delivered_by,
        "due": due_view(case),
        "joint": case.joint,
        "filed_hall": case.filed_hall,
        "papers": case.papers,
        "appointment_on": iso(case.appointment_on),
        "tasks": list_tasks(case),
    }
    if outcome := find_outcome(case, tx.now):
        view["outcome"] = outcome.value
    if RegionCode(case.region).township != case.township:
        view["township"] = None
    if case.awaits_applicant:
        view["awaits_applicant"] = True
    if case.is_automatic and case.reopened_at is None:
        view["is_automatic"] = True
    if case.collection:
        view["collection"] = case.collection
    if case.question:
        view["question"] = case.question
    if case.step_ends_from and case.status in OPEN:
        view["step_ends_from"] = case.step_ends_from.isoformat()
    return view


def list_unused_consents(unused: Mapping[str, Mapping[str, str]]) -> list[UnusedConsent]:
    """`unused` maps case numbers to the consents that cannot be used. A joint case has several case numbers."""
    listed = []
    for number, reasons in sorted(unused.items()):
        for document, reason in sorted(reasons.items()):
            listed.append(UnusedConsent(number=number, document=document, reason=reason))
    return listed


def with_unused_consents(case: CaseView, unused: Mapping[str, str]) -> CaseView:
    """Return the response to a filing."""
    if not unused:
        return case
    return {**case, "unused_consents": list_unused_consents({case["number"]: unused})}


def due_view(case: Case) -> DueView:
    """Return the deadline of a case.

    `days_left` is only given while the clock is stopped. While the clock runs, readers count from the date, so that a
    saved list is still right tomorrow. `is_tentative` says that the holidays of that year are not published yet.
    """
    view: DueView = {
        "state": due_state(case),
        "on": iso(case.due_on) if case.clock_from else None,
        "statutory_on": iso(case.statutory_due_on) if case.clock_from else None,
        "days_left": None if case.clock_from else case.promised_left,
        "is_tentative": case.is_due_tentative,
    }
    if case.is_extended:
        view["is_extended"] = True
    if case.statutory_extension and not case.promised_extension and case.due_on and view["statutory_on"]:
        view["extended_to"] = view["statutory_on"]
    return view


def promise_view(case: Case, calendar: Calendar, now: datetime) -> DueView:
    """Return the deadline of a case for the applicant. `answer_on` is the day by which they can expect an answer
    (`deadlines.answer_day`)."""
    return due_view(case) | {"answer_on": iso(answer_day(case, calendar, now))}


def readable(history: Iterable[Any], actor: Actor) -> list[Any]:
    """Return the entries of a case's history that the actor may read.

    A partner, or somebody who acts for the applicant, does not see the applicant's rating. That includes a clerk at a
    counter: otherwise people would have to think of their next visit before they rate. What clerks read in their own
    name is in the citizen's access log.
    """
    hides_ratings = not actor.speaks_for_applicant or is_partner(actor)
    return [entry for entry in history if not (hides_ratings and tells_opinion(entry.event))]


def entry_view(
    entry: Any, names: Mapping[str, str] | None = None, requesters: Mapping[datetime, str] = MappingProxyType({})
) -> HistoryEntry:
    """Return one entry of the shared history. It has the role of the person who acted, but never their account.

    `names` are the names of the reader's colleagues, and of their department's own systems
    (`assignable_officers.names_of`); other readers get none. `requesters` maps the times of some entries to the
    officers who had asked a colleague for these actions.
    """
    view: HistoryEntry = {
        "sequence": entry.sequence,
        "at": time_view(entry.at),
        "event": entry.event,
        "channel": entry.channel,
        "actor": entry.actor,
        "note": entry.note,
    }
    name = names.get(entry.actor_subject) if names and entry.actor in STAFF else None
    asked_by = names.get(requesters.get(entry.at, "")) if names else None
    system_name = names.get(system_of(entry.actor_subject) or "") if names else None
    if entry.details:
        view["details"] = entry.details
    if entry.hall:
        view["hall"] = entry.hall
    if name:
        view["actor_name"] = name
    if asked_by:
        view["asked_by_name"] = asked_by
    if system_name:
        view["program_name"] = system_name
    return view
