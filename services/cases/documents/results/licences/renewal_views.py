"""What holders, verifiers and staff read about the legal deadline and a pending renewal."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.renewals import CaseRenewal, DraftRenewal, RenewalDeadline, RenewalState
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.renewal_period import find_renewal_period, is_renewable
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import VALID, Result
from services.cases.documents.results.licences import choices, family, pending_renewals
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.renewal import Term


def describe_deadline(tx: Transaction, term: Term) -> RenewalDeadline:
    period = find_renewal_period(tx, term)
    if period is None or period.deadline is None:
        return RenewalDeadline(renew_by=None, is_past_renew_by=False)
    return RenewalDeadline(renew_by=period.deadline.isoformat(), is_past_renew_by=filing_day(tx.now) > period.deadline)


def describe_states(tx: Transaction, results: Sequence[Result]) -> dict[str, RenewalState]:
    """Return the states of one holder's results by their ids. Only licences whose period has opened cost a query."""
    states = {result.id: RenewalState(is_renewal_pending=False, is_deemed_renewed=False) for result in results}
    due = {
        result.id
        for result in results
        if result.status == VALID and family.type_of(tx.catalogue, result) and is_renewable(tx, result.term)
    }
    for pending in pending_renewals.list_for_holder(tx, results[0].holder) if due else ():
        if pending.licence.id in due:
            state = states[pending.licence.id]
            state["is_renewal_pending"] = True
            state["is_deemed_renewed"] |= pending_renewals.is_deemed_granted(tx, pending)
    return states


def describe_state(tx: Transaction, result: Result) -> RenewalState:
    return describe_states(tx, [result])[result.id]


def describe_draft(tx: Transaction, item: ServiceItem, holder: str, answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return what the item of a draft gains if its answers renew a licence."""
    if choices.find_effect(item, answers) != "renews":
        return {}
    licence = choices.load_chosen(tx, item, holder, answers)
    if licence is None:
        return {}
    term = licence.result.term
    return {"renewal": DraftRenewal(**describe_deadline(tx, term), too_early_until=describe_wait(tx, term))}


def describe_wait(tx: Transaction, term: Term) -> str | None:
    """Return the day on which the period opens, if that is still to come."""
    period = find_renewal_period(tx, term)
    if period is None or period.is_open(filing_day(tx.now)):
        return None
    return period.opens_on.isoformat()


def add_to_case(tx: Transaction, file: CaseFile, case: Case) -> None:
    pending = pending_renewals.find_timely(tx, case)
    if pending is None:
        return
    is_deemed = pending_renewals.is_deemed_granted(tx, pending)
    if is_deemed or filing_day(tx.now) <= pending.last_day:
        file["renewal"] = CaseRenewal(last_day=pending.last_day.isoformat(), is_deemed_granted=is_deemed)


def list_urgent(tx: Transaction, cases: Iterable[Case]) -> dict[str, str]:
    """Map the timely renewals whose licence ends soon, or has ended, to its last day."""
    return {
        pending.case.number: pending.last_day.isoformat()
        for pending in pending_renewals.list_timely(tx, cases)
        if pending_renewals.is_urgent(tx, pending)
    }
