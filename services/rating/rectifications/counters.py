"""Counts the steps of rectifications, the work that follows bad ratings, for the public statistics. Each fact counts
once, even if the department has to repeat a step.

A rectification counts for the department that must answer it. Its steps move together, because each share needs its
part and its whole in one row. Once it is settled, it stays with whoever has settled it.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from services.rating.feedback_tickets import store
from services.rating.feedback_tickets.domain import RECTIFICATION, Step, Ticket
from services.rating.rectifications.domain import ANSWERED, RAISED, SILENCE, is_begun
from services.rating.statistics.counters import count_step, move_step
from services.rating.transaction import Transaction

_IN_TIME: Final = "in-time"
_FIX_FACTS: Final = {None: (), "late": ("settled",), _IN_TIME: ("settled", "in_time")}
_FACT: Final = {
    "begin": "opened",
    "confirm": "opened",
    "lower": "opened",
    "answer": "answered",
    "uphold": "unfounded",
    "satisfied": "satisfied",
    "dissatisfied": "dissatisfied",
    SILENCE: "silent",
}


def judge_fix(tx: Transaction, ticket: Ticket, name: str, step: Step) -> str | None:
    """Return how the fix counts after this step. One that goes back to the department has put nothing right, and the
    next one has missed the first time limit."""
    if step.to == ANSWERED:
        return None
    if name != "settle" or ticket.counted_fix:
        return ticket.counted_fix
    is_first = all(entry.action != "settle" for entry in store.list_entries(tx, ticket.id))
    is_in_time = is_first and ticket.due_on is not None and tx.today <= ticket.due_on
    return _IN_TIME if is_in_time else "late"


def count(tx: Transaction, before: Ticket, after: Ticket, step: str) -> None:
    """Count a saved step of a rectification after a bad rating. If the citizen replies several times, only the last
    reply counts."""
    if after.outcome == RAISED:
        # the author has raised the rating before the department verified it, so there was no work
        count_step(tx, after, "opened", -1)
    if before.counted_fix != after.counted_fix:
        for fact in _FIX_FACTS[before.counted_fix]:
            count_step(tx, after, fact, -1)
        for fact in _FIX_FACTS[after.counted_fix]:
            count_step(tx, after, fact)
    if step not in _FACT:
        return
    taken = [entry.action for entry in store.list_entries(tx, after.id)]
    was_dissatisfied = "dissatisfied" in taken[:-1]
    if taken.count(step) > 1 or (step == SILENCE and was_dissatisfied):
        return
    count_step(tx, after, _FACT[step])
    if step == "satisfied" and was_dissatisfied:
        count_step(tx, after, "dissatisfied", -1)


def follow_handover(tx: Transaction, ticket: Ticket) -> Ticket:
    """Move the counts of a locked rectification to whoever has it today. The caller saves the returned ticket."""
    if not _has_moved(tx, ticket):
        return ticket
    taken = {entry.action for entry in store.list_entries(tx, ticket.id)}
    if "settle" in taken:
        return ticket
    moved = replace(ticket, counted_for=ticket.find_responsible(tx.places.successors))
    for fact, is_counted in (("opened", is_begun(ticket)), ("answered", "answer" in taken)):
        if is_counted:
            move_step(tx, ticket, moved, fact)
    return moved


def follow_handovers(tx: Transaction) -> None:
    """Move the counts of the open rectifications on which the successor has taken no step."""
    departments = [handover.department for handover in tx.places.successors.handovers]
    listed = store.list_handed_over(tx.session, RECTIFICATION, departments)
    # lock all tickets before any count, as actions do
    locked = [store.lock(tx.session, ticket.id) for ticket in listed if _has_moved(tx, ticket)]
    for ticket in filter(None, locked):
        store.save(tx.session, follow_handover(tx, ticket))


def _has_moved(tx: Transaction, ticket: Ticket) -> bool:
    counted_for = ticket.counted_for or ticket.department
    return ticket.closed_at is None and ticket.find_responsible(tx.places.successors) != counted_for
