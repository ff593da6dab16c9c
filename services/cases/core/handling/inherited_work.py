"""Notifies an office of the open cases that it gets without any action on them: from a closed or reopened department,
with a service that has moved, or from an officer who has left."""

from __future__ import annotations

import uuid
from datetime import timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.messaging import outbox
from chassis.util import clock
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import WorkInherited
from onehall.contracts.successors import Successors
from services.cases.catalogue import handovers
from services.cases.city import workload

ANNOUNCE: Final = "announce-inherited-work"
_DELAY: Final = timedelta(seconds=10)
"""One message covers all cases that arrive in this time. By then, every replica lists them under their new office."""


def schedule_notice(session: Session, department: str, region: str) -> None:
    job_scheduler.add_missing(session, clock.now() + _DELAY, ANNOUNCE, [f"{department} {region}"])


def notify_successors(session: Session, due: Due) -> None:
    """Schedule a notice for each office that has got open cases since the handovers were those of `due`."""
    before = Successors(due.data["before"])
    after = handovers.load(session).successors
    offices = set()
    for work in workload.load(session, ()):
        for department in work.responsible(after) - work.responsible(before):
            offices.add((department, work.region))
    for department, region in sorted(offices):
        schedule_notice(session, department, region)


def announce(session: Session, due: Due) -> None:
    department, _, region = due.key.rpartition(" ")
    outbox.add_alone(session, [WorkInherited(notice=str(uuid.uuid4()), department=department, region=region)], SYSTEM)
