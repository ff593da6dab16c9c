"""Takes over running cases, some hundreds in one transaction. A repeated run returns the same cases and creates no
duplicates."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Final, NamedTuple

from chassis import outbox
from contracts.actors import SYSTEM
from contracts.errors import InvalidInput
from contracts.events import CaseTakenOver
from services.cases.case_number import filing_day
from services.cases.handling import timing
from services.cases.references import store as references
from services.cases.references.domain import MAX_LENGTH, require_reference
from services.cases.references.store import Reference
from services.cases.reminders import commands as reminders
from services.cases.repeats.commands import count_filed
from services.cases.taking_over import contacts, store
from services.cases.taking_over.answers import answers_of
from services.cases.taking_over.files import Fault
from services.cases.taking_over.former import FormerCase
from services.cases.taking_over.taken import Taken, take
from services.cases.transaction import Transaction

AT_ONCE: Final = 200
"""How many cases one transaction takes over. Nobody else waits for it long."""


_NUMBERS: Final = {
    True: "project_no contains an ID number, which lists and messages would show",
    False: f"project_no must have letters or digits, no line break, and {MAX_LENGTH} characters at most",
}
"""The error messages for an invalid `project_no`. The key says whether it contains an ID number."""


class Pair(NamedTuple):
    """The number of a case in the former system, and its number here."""

    former: str
    number: str


@dataclass(frozen=True, slots=True)
class Prepared:
    """Cases that are ready, and those that were taken over before. `gaps` are the answers that a certificate will need
    and that the form lacks, each with the item."""

    ready: list[Taken] = field(default_factory=list)
    known: list[Pair] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    gaps: list[tuple[str, str]] = field(default_factory=list)


def prepare(tx: Transaction, cases: Sequence[FormerCase]) -> Prepared:
    """Make the new cases, without saving anything."""
    found = Prepared()
    known = _load_known(tx, cases)
    for former in cases:
        pair, fault = known.get(_key(former), (None, None))
        if fault is not None:
            found.faults.append(former.row.fault(fault))
        elif pair is not None:
            found.known.append(pair)
        else:
            _prepare(tx, former, found)
    return found


def _load_known(tx: Transaction, cases: Sequence[FormerCase]) -> dict[tuple[str, str], tuple[Pair | None, str | None]]:
    """Return the cases that are here already, by department and former number. If a number belongs to another case,
    return the reason why it cannot be used."""
    wanted: dict[str, dict[str, FormerCase]] = {}
    for former in cases:
        wanted.setdefault(former.item.department, {})[former.number] = former
    pairs = {
        (owner, reference): number
        for owner, theirs in wanted.items()
        for reference, number in references.load(tx.session, owner, theirs).items()
    }
    known = store.load_known(tx.session, pairs.values()) if pairs else {}
    found: dict[tuple[str, str], tuple[Pair | None, str | None]] = {}
    for (owner, reference), number in pairs.items():
        former = wanted[owner][reference]
        item, submitted_at = known[number]
        # whoever corrects a file in a spreadsheet loses the seconds of its times
        is_same = item == former.item.code and _minute(submitted_at) == _minute(former.submitted_at)
        other = f"project_no {reference} belongs to another case here, {number}: give one of them another number"
        found[owner, reference] = (Pair(reference, number), None) if is_same else (None, other)
    return found


def _prepare(tx: Transaction, former: FormerCase, found: Prepared) -> None:
    try:
        require_reference(former.number, filing_day(tx.now), [former.document])
    except InvalidInput as wrong:
        (fault,) = wrong.faults
        found.faults.append(former.row.fault(_NUMBERS[fault["rule"] == "not"]))
        return
    faults: list[str] = []
    form = answers_of(former, faults)
    if faults:
        found.faults.extend(map(former.row.fault, faults))
        return
    gaps = former.item.list_unanswered(form)
    found.gaps.extend((former.item.code, name) for name in gaps)
    calendar = tx.calendars.of(former.item.region)
    found.ready.append(take(former, form, gaps, calendar, tx.rules, tx.now))


def take_over(tx: Transaction, ready: Sequence[Taken], applicants: Sequence[str]) -> list[Pair]:
    """Save these cases for these accounts, and return their numbers. A case that somebody else has just taken over
    stays as it is.

    Each case begins with one event that causes no notification. It starts the sequence that later events of the case
    continue.
    """
    store.take_turns(tx.session)
    there = _load_known(tx, [each.former for each in ready])
    new = [
        (each, applicant) for each, applicant in zip(ready, applicants, strict=True) if _key(each.former) not in there
    ]
    numbers = store.next_numbers(tx.session, [filing_day(each.case.submitted_at) for each, _ in new])
    saved = [
        replace(each, case=replace(each.case, number=number, applicant=applicant))
        for (each, applicant), number in zip(new, numbers, strict=True)
    ]
    if saved:
        store.insert_all(tx.session, saved)
    references.add(tx.session, [_reference(each) for each in saved], tx.now)
    contacts.keep(tx, [each.former for each in saved], [(each.former.number, each.case.number) for each in saved])
    for each in saved:
        case = each.case
        count_filed(tx, case, json.dumps(each.form))
        outbox.add(tx.session, case.event(CaseTakenOver), sequence=1, actor=SYSTEM)
        reminders.plan(tx, case, each.former.item)
        timing.schedule_next(tx, case)
    return [
        *(pair for pair, _ in there.values() if pair is not None),
        *(Pair(each.former.number, each.case.number) for each in saved),
    ]


def _minute(at: datetime) -> datetime:
    return at.replace(second=0, microsecond=0)


def _key(former: FormerCase) -> tuple[str, str]:
    return former.item.department, former.number


def _reference(taken: Taken) -> Reference:
    return Reference(taken.case.department, taken.former.number, taken.case.number)
