"""The site settings and the names of departments, from this process' copy of the city."""

from __future__ import annotations

import asyncio
import logging
from datetime import datetime

from chassis.db.database import Database
from chassis.domain.city_replica import COPY, POLL_SECONDS
from chassis.util.poll_intervals import scaled
from onehall.contracts.city import Site, Text
from onehall.contracts.successors import NO_SUCCESSORS, Successors

log = logging.getLogger(__name__)


def current_site() -> Site:
    """Return the site settings, without the privacy notice. They are empty until `cases` has announced them."""
    return COPY.site or {}


def department_name(code: str | None) -> Text:
    """Return the name of a department in all languages. It is empty if the directory has none."""
    return COPY.places.departments.get(code or "", {}) if COPY.places else {}


def current_successors() -> Successors:
    return COPY.places.successors if COPY.places else NO_SUCCESSORS


def list_inherited(department: str, region: str | None = None) -> list[str]:
    """Return a department, and those whose work in a region it has taken over. Bulletins have no region."""
    successors = current_successors()
    codes = successors.with_predecessors([department])
    return [code for code in codes if department in successors.list_competent(code, region)]


def find_signer(department: str, published_at: datetime) -> str:
    """Return the department that had the bulletins of `department` when a version was published."""
    history = COPY.handover_history
    return history.responsible(department, None, None, published_at) if history else department


def region_name(code: str) -> Text:
    return COPY.places.names.get(code, {}) if COPY.places else {}


def hall_name(code: str | None) -> Text:
    hall = COPY.places.halls.get(code or "") if COPY.places else None
    return hall.name if hall else {}


async def follow(database: Database) -> None:
    """Poll the copy in a process that is no Nameko service, until this task is cancelled."""
    while True:
        await asyncio.sleep(scaled(POLL_SECONDS))
        try:
            await asyncio.to_thread(COPY.reload, database)
        except Exception:
            log.exception("the copy of the directory cannot be read; trying again")
