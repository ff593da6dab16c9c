"""Notifies a department when a rectification becomes its turn, so that it does not first hear of it when the time limit
is over.

A notification has a time, and the time at which somebody has rated or replied anonymously must stay hidden. So the
notice of an anonymous rating names no rectification, service or venue, and one notice stands for all ratings that
arrive together. After an anonymous reply, it waits for the end of the day.
"""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.working_days import end_of
from chassis.messaging import outbox
from onehall.contracts.events import RectificationWaiting
from onehall.contracts.events.rectifications import TO_CONFIRM, TO_CONTINUE, TO_REVIEW, TO_VERIFY
from services.rating.feedback_tickets.domain import Ticket
from services.rating.rectifications.domain import APPEALED, DISPUTED, MARKED, OF_RATER, OPEN
from services.rating.transaction import Transaction

OF_ANONYMOUS: Final = "anonymous-ratings-waiting"

_PASSING_STEPS: Final = frozenset({"begin", "lower", "appeal", "dissatisfied", "refuse", "return"})
"""The steps after which staff other than the actor have to act."""

_TASK_IN_STATUS: Final = {MARKED: TO_CONFIRM, OPEN: TO_VERIFY, APPEALED: TO_REVIEW, DISPUTED: TO_REVIEW}


def notify(tx: Transaction, ticket: Ticket, step: str) -> None:
    """`ticket` is the rectification after the step."""
    if step not in _PASSING_STEPS:
        return
    task = _TASK_IN_STATUS.get(ticket.status, TO_CONTINUE)
    department = ticket.reviewer or ticket.find_responsible(tx.places.successors) or "-"
    if ticket.is_anonymous and (step == "begin" or step in OF_RATER):
        due_at = tx.now
        if step in OF_RATER:
            due_at = end_of(tx.today)
        data = {"task": task, "department": department, "region": ticket.region}
        job_scheduler.at(tx.session, due_at, OF_ANONYMOUS, f"{task} {department} {ticket.region}", data)
        return
    event = RectificationWaiting(str(uuid.uuid4()), task, department, ticket.region, rectification=ticket.id)
    # `notify` follows a service to its successor, and that of a reviewer may be the rated department
    if task != TO_REVIEW:
        event = replace(event, item=ticket.item or "-")
    outbox.add(tx.session, event, sequence=1, actor=tx.actor)


def notify_of_anonymous(tx: Transaction, due: Due) -> None:
    event = RectificationWaiting(str(uuid.uuid4()), due.data["task"], due.data["department"], due.data["region"])
    outbox.add(tx.session, event, sequence=1, actor=tx.actor)
