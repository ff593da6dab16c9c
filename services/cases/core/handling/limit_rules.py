"""Applies a service's own rules for time limits: from which day they count, and how far they may be extended.

The published item states these rules, so its correction also reaches cases that were filed before it.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import Final

from chassis.domain.working_days import Calendar, add_days, count_days, day_of
from onehall.contracts.events import CaseCorrected, CaseReopened
from services.cases.core import store
from services.cases.core.information_requests import find_current_item, may_be_information_request
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import deadlines, extension_terms, states
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.extension_terms import ExtensionTerms
from services.cases.rules.workflow.procedure import Procedure

_REPLY_DAYS: Final = 20
"""Working days (政府信息公开条例, article 33)."""


def find_extension_terms(tx: Transaction, case: Case) -> ExtensionTerms:
    current = find_current_item(tx, case)
    if current.extension:
        return ExtensionTerms(current.extension, is_settled=True)
    if current.is_information_request:
        return ExtensionTerms(extension_terms.OF_INFORMATION_REQUEST, is_settled=True)
    if may_be_information_request(tx, case):
        return ExtensionTerms(extension_terms.OF_INFORMATION_REQUEST)
    statutory_days = tx.item(case.item, case.item_version).procedure.statutory_days
    if case.kind == "licence" and statutory_days == extension_terms.GENERAL_LICENCE_DAYS:
        return ExtensionTerms(extension_terms.OF_GENERAL_LICENCE, is_settled=True)
    return extension_terms.UNKNOWN_TERMS


def count_from_receipt(tx: Transaction, change: Change) -> Change:
    """Return an acceptance whose limits count from the receipt, if the case asks for government information.

    A guess is enough, because the receipt is never later than the acceptance.
    """
    if not _has_reply_limit(tx, change.case):
        return change
    return _count_from(tx, change, _load_receipt_day(tx, change.case))


def count_from_reopening(tx: Transaction, change: Change) -> Change:
    """Return a reopening that gives a request for government information no longer than a new one has."""
    if change.case.status != states.ACCEPTED or not _has_reply_limit(tx, change.case):
        return change
    return _count_from(tx, change, day_of(tx.now))


def count_from_correction(tx: Transaction, change: Change) -> Change:
    """Return a correction that restarts the limits of an accepted request for government information (article 30).

    That gives the office more time, so a guess is not enough. A missed statutory limit stays missed.
    """
    case = change.case
    if case.status != states.ACCEPTED or case.is_beyond_statute:
        return change
    if not find_current_item(tx, case).is_information_request:
        return change
    return _count_from(tx, change, day_of(tx.now))


def _has_reply_limit(tx: Transaction, case: Case) -> bool:
    return find_current_item(tx, case).is_information_request or may_be_information_request(tx, case)


def _load_receipt_day(tx: Transaction, case: Case) -> date:
    received_at = case.submitted_at
    if case.asked_at or case.reopened_at:
        for entry in store.load_history(tx, case.number):
            if entry.event in (CaseCorrected.type, CaseReopened.type):
                received_at = entry.at
    return day_of(received_at)


def _count_from(tx: Transaction, change: Change, received_on: date) -> Change:
    case = change.case
    calendar = tx.calendars.of(case.region)
    procedure = _cap_at_reply_days(tx.item(case.item, case.item_version).procedure, calendar, received_on)
    clock = deadlines.count_from(case, received_on, day_of(tx.now), procedure, calendar)
    clock["due_stage"] = 0
    if case.clock_from is None:
        # the case waits for its applicant
        clock["clock_from"] = None
    return replace(change, case=replace(case, **clock))


def _cap_at_reply_days(procedure: Procedure, calendar: Calendar, received_on: date) -> Procedure:
    """Some guides include the extension in their limit, or state a month of calendar days."""
    last_day = add_days(calendar, received_on, _REPLY_DAYS)
    max_days = count_days(calendar, received_on, last_day, procedure.unit)
    if (procedure.statutory_days or 0) <= max_days:
        return procedure
    promised_days = procedure.promised_days and min(procedure.promised_days, max_days)
    return replace(procedure, promised_days=promised_days, statutory_days=max_days)
