"""The open applications that renew a licence, and whether the law counts one as granted.

A renewal that was filed in time and is undecided when the licence ends is deemed granted (Administrative Licensing Law,
article 50). That is computed and never stored, so it ends with the case, and returns if the case is reopened.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.working_days import add_days, day_of
from onehall.contracts.questions import held_licence
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.form_versions import store as form_versions
from services.cases.core.forms import loader as form_loader
from services.cases.core.renewal_period import find_legal_deadline, find_renewal_period
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store
from services.cases.documents.results.domain import EXPIRED, VALID, Result
from services.cases.documents.results.licences import choices
from services.cases.rules.workflow import answer_changes, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deemed_renewal import was_with_office

WARNING_DAYS: Final = 10
"""Staff are warned this many working days before the licence ends."""

# A licence can be changed while its renewal is open. The application then counts for the successor.
_PENDING: Final = f"""
    WITH RECURSIVE line AS (
        SELECT c.number, {form_loader.of_case("c")} AS form, r.id, r.status, r.valid_until, r.replaced_by
        FROM cases c
        JOIN results r ON r.holder = c.applicant AND r.number || '-' || r.serial = c.held_licence
        WHERE c.{{}} = ANY (CAST(:keys AS text[])) AND c.status = ANY (CAST(:open AS text[]))
        UNION SELECT line.number, line.form, r.id, r.status, r.valid_until, r.replaced_by
        FROM line JOIN results r ON r.id = line.replaced_by AND r.valid_until = line.valid_until
        WHERE line.status = 'superseded'
    )
    SELECT number, form, CAST(id AS text) AS licence FROM line
    WHERE status = 'valid' AND valid_until IS NOT NULL ORDER BY number
"""  # noqa: S608
_OF_HOLDERS: Final = text(_PENDING.format("applicant"))
_OF_CASES: Final = text(_PENDING.format("number"))


@dataclass(frozen=True, slots=True)
class PendingRenewal:
    case: Case
    licence: Result
    line: str
    last_day: date
    deadline: date | None

    @property
    def is_filed_in_time(self) -> bool:
        """Without a known deadline, no application is known to be in time."""
        return self.deadline is not None and day_of(self.case.submitted_at) <= self.deadline


def has_legal_deadline(item: ServiceItem) -> bool:
    """Return whether the service renews a type with a known deadline. The cases of others need no query."""
    result = item.result
    return result is not None and "renews" in result.effects and find_legal_deadline(result.code) is not None


def list_for_holder(tx: Transaction, holder: str) -> list[PendingRenewal]:
    rows = tx.session.execute(_OF_HOLDERS, {"keys": [holder], "open": list(states.OPEN)}).all()
    return _load(tx, rows, cases.load_cases(tx.session, {row.number for row in rows}) if rows else {})


def list_timely(tx: Transaction, listed: Iterable[Case]) -> list[PendingRenewal]:
    """Return those of the cases that are open renewals, and were filed by their legal deadline."""
    open_cases = [case for case in listed if case.status in states.OPEN]
    items = tx.find_items(open_cases)
    renewing = set(filter(has_legal_deadline, set(items.values())))
    candidates = {case.number: case for case in open_cases if items[case.number] in renewing}
    if not candidates:
        return []
    rows = tx.session.execute(_OF_CASES, {"keys": list(candidates), "open": list(states.OPEN)}).all()
    return [pending for pending in _load(tx, rows, candidates) if pending.is_filed_in_time]


def find_timely(tx: Transaction, case: Case) -> PendingRenewal | None:
    return next(iter(list_timely(tx, [case])), None)


def _load(tx: Transaction, rows: Sequence[Any], known: Mapping[str, Case]) -> list[PendingRenewal]:
    # one unreadable form must not close the worklist. Its own case does not open, and renews nothing
    forms = {row.number: form_loader.read_or_none(tx.ciphers.forms, row.form) for row in rows}
    rows = [row for row in rows if (form := forms[row.number]) and _renews(tx, known[row.number], form)]
    licences = store.load_by_id(tx.session, tx.ciphers.results, [row.licence for row in rows]) if rows else {}
    found = []
    for row in rows:
        licence, content = licences[row.licence]
        period = find_renewal_period(tx, licence.term)
        if period and licence.valid_until:
            line = content.line or licence.id
            found.append(PendingRenewal(known[row.number], licence, line, licence.valid_until, period.deadline))
    return found


def _renews(tx: Transaction, case: Case, answers: Mapping[str, Any]) -> bool:
    return choices.find_effect(tx.item(case.item, case.item_version), answers) == "renews"


def is_urgent(tx: Transaction, pending: PendingRenewal) -> bool:
    """Return whether the licence ends soon or has ended."""
    return day_of(tx.now) >= add_days(tx.calendars.of(pending.case.region), pending.last_day, -WARNING_DAYS)


def is_deemed_granted(tx: Transaction, pending: PendingRenewal) -> bool:
    if day_of(tx.now) <= pending.last_day or not pending.is_filed_in_time:
        return False
    case = pending.case
    history = cases.load_history(tx, case.number)
    procedure = tx.item(case.item, case.item_version).procedure
    return was_with_office(history, procedure, pending.last_day) and _was_chosen_in_time(tx, pending, history)


def is_case_deemed_granted(tx: Transaction, case: Case) -> bool:
    pending = find_timely(tx, case)
    return pending is not None and is_deemed_granted(tx, pending)


def is_in_force(tx: Transaction, licence: Result) -> bool:
    """Return whether it is valid or deemed renewed. Only an expired licence costs a query."""
    status = licence.status_on(day_of(tx.now))
    if status != EXPIRED:
        return status == VALID
    own = (pending for pending in list_for_holder(tx, licence.holder) if pending.licence.id == licence.id)
    return any(is_deemed_granted(tx, pending) for pending in own)


def _was_chosen_in_time(tx: Transaction, pending: PendingRenewal, history: Sequence[Any]) -> bool:
    """A correction after the deadline cannot pass the day of filing on to another licence, or turn a change into a
    renewal."""
    case = pending.case
    late = [
        entry
        for entry in answer_changes.list_corrections(history)
        if day_of(entry.at) > (pending.deadline or date.min)
        if {held_licence.QUESTION, SITUATION}.intersection((entry.details or {}).get(answer_changes.CHANGED, ()))
    ]
    if not late:
        return True
    versions = form_versions.load_for_cases(tx.session, tx.ciphers.form_versions, [case.number])
    forms = versions.get((case.number, late[0].sequence))
    if forms is None or not _renews(tx, case, forms.before):
        return False
    chosen = choices.load_chosen(tx, tx.item(case.item, case.item_version), case.applicant, forms.before)
    if chosen is None:
        return False
    return (chosen.content.line or chosen.result.id, chosen.result.valid_until) == (pending.line, pending.last_day)
