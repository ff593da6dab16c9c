"""Counts the steps of rectifications, the work that follows bad ratings, for the public statistics. Each fact counts
once, even if the department has to repeat a step."""

from __future__ import annotations

from typing import Final

from services.rating.feedback_tickets import store
from services.rating.feedback_tickets.domain import Ticket
from services.rating.rectifications.domain import RAISED, SILENCE
from services.rating.statistics.counters import count_step
from services.rating.transaction import Transaction

_FACT: Final = {
    "begin": "opened",
    "confirm": "opened",
    "lower": "opened",
    "answer": "answered",
    "uphold": "unfounded",
    "settle": "settled",
    "satisfied": "satisfied",
    "dissatisfied": "dissatisfied",
    SILENCE: "silent",
}


def count(tx: Transaction, before: Ticket, after: Ticket, step: str) -> None:
    """Count a saved step of a rectification after a bad rating. If the citizen replies several times, only the last
    reply counts."""
    if after.outcome == RAISED:
        # the author has raised the rating before the department verified it, so there was no work
        count_step(tx, after, "opened", -1)
    if step not in _FACT:
        return
    taken = [entry.action for entry in store.list_entries(tx.session, after.id)]
    was_dissatisfied = "dissatisfied" in taken[:-1]
    if taken.count(step) > 1 or (step == SILENCE and was_dissatisfied):
        return
    count_step(tx, after, _FACT[step])
    if step == "settle" and before.due_on is not None and tx.today <= before.due_on:
        count_step(tx, after, "in_time")
    if step == "satisfied" and was_dissatisfied:
        count_step(tx, after, "dissatisfied", -1)
