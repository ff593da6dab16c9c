"""Only whoever has begun a job finds it, and only while they have the same rights as then."""

from __future__ import annotations

import hashlib
import json
import uuid
from typing import Any, Final

from sqlalchemy import Row

from chassis.domain.department_filter import Competence
from chassis.domain.responses.page_jobs import MAX_KEPT, BegunJob, JobReport, PageJob
from chassis.util.timestamps import time_view
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.core.transaction import Transaction
from services.cases.documents.page_jobs import store

_ROLES: Final = frozenset({"officer", "supervisor", "editor", "operator"})
"""The roles whose pages have long work."""


def begin_page_job(tx: Transaction, place: str, report: JobReport, digest: str | None = None) -> BegunJob:
    """`place` is the path of the page that lists the job. Of uploads with the same `digest`, one runs at a time."""
    if _ROLES.isdisjoint(tx.actor.roles):
        raise NotPermitted("begin_page_job")
    owner = _identify(tx)
    if digest and (running := store.join_running(tx.session, owner, digest, tx.now)):
        return BegunJob(id=running, is_new=False)
    job = str(uuid.uuid4())
    store.discard_oldest(tx.session, owner, MAX_KEPT - 1, tx.now)
    store.insert(tx.session, owner, job, place=place, digest=digest, report=report, now=tx.now)
    return BegunJob(id=job, is_new=True)


def withdraw_page_job(tx: Transaction, job: str) -> bool:
    """Delete a job that has ended before it stored anything. Return False if a repeated upload awaits its outcome."""
    return store.withdraw(tx.session, _identify(tx), job, tx.now)


def report_page_job(tx: Transaction, job: str, report: JobReport) -> bool:
    """Return whether the job is still wanted."""
    return store.update(tx.session, _identify(tx), job, report, tx.now)


def discard_page_job(tx: Transaction, job: str) -> None:
    store.discard(tx.session, _identify(tx), job, tx.now)


def get_page_job(tx: Transaction, job: str) -> PageJob:
    row = store.load(tx.session, _identify(tx), job, tx.now)
    if row is None:
        raise NotFound("job", job)
    return _describe(row)


def list_page_jobs(tx: Transaction, place: str) -> list[PageJob]:
    """List the jobs of this page and of those below it, the newest first."""
    return [_describe(row) for row in store.list_below(tx.session, _identify(tx), place, tx.now)]


def _identify(tx: Transaction) -> store.Owner:
    actor = tx.actor
    rights = [
        sorted(actor.roles),
        Competence.of(actor),
        actor.region,
        actor.hall,
        actor.township,
        sorted(actor.represents),
    ]
    return store.Owner(actor.subject, hashlib.sha256(json.dumps(rights).encode()).hexdigest())


def _describe(row: Row[Any]) -> PageJob:
    return PageJob(
        id=row.id,
        place=row.place,
        status=row.status,
        stage=row.stage,
        done=row.done,
        total=row.total,
        sealed=row.sealed,
        started_at=time_view(row.started_at),
    )
