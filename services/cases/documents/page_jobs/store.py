"""The table of page jobs. A row is deleted after its `discard_at`, once a gateway has removed its file."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.domain.responses.page_jobs import KEPT_HOURS, JobReport

MAX_SILENCE: Final = timedelta(seconds=30)
"""A job whose gateway has not reported for so long has died with it."""

_IS_OWN: Final = "started_by = :subject AND rights = :rights AND discard_at > :now"
_SELECT: Final = f"""
    SELECT CAST(id AS text) AS id, place, sealed, stage, done, total, started_at,
        CASE WHEN status = 'running' AND heartbeat_at < :silent_since THEN 'interrupted' ELSE status END AS status
    FROM page_jobs WHERE {_IS_OWN}
"""
_LOAD: Final = text(f"{_SELECT} AND CAST(id AS text) = :id")
_LIST: Final = text(f"{_SELECT} AND starts_with(place, :place) ORDER BY started_at DESC, id")
_INSERT: Final = text(
    "INSERT INTO page_jobs"
    " (id, started_by, rights, place, digest, sealed, stage, done, total, started_at, heartbeat_at, discard_at) VALUES"
    " (CAST(:id AS uuid), :subject, :rights, :place, :digest, :sealed, :stage, :done, :total, :now, :now, :discard_at)"
)
_LOCK_DIGEST: Final = text("SELECT pg_advisory_xact_lock(hashtextextended(:digest, 0))")
_JOIN: Final = text(
    f"UPDATE page_jobs SET is_awaited = true WHERE {_IS_OWN} AND digest = :digest AND status = 'running'"
    " AND heartbeat_at >= :silent_since RETURNING CAST(id AS text)"
)
_WITHDRAW: Final = text(f"DELETE FROM page_jobs WHERE {_IS_OWN} AND CAST(id AS text) = :id AND NOT is_awaited")
_UPDATE: Final = text(
    "UPDATE page_jobs SET status = :status, stage = :stage, done = :done, total = :total, sealed = :sealed,"
    f" heartbeat_at = :now, discard_at = :discard_at WHERE {_IS_OWN} AND CAST(id AS text) = :id AND status = 'running'"
)
# Not `:now`, because the clock of another replica may be behind.
_DISCARD: Final = text(f"UPDATE page_jobs SET discard_at = 'epoch' WHERE {_IS_OWN} AND CAST(id AS text) = :id")
_DISCARD_OLDEST: Final = text(
    "UPDATE page_jobs SET discard_at = 'epoch' WHERE id IN"
    f" (SELECT id FROM page_jobs WHERE {_IS_OWN} AND (status <> 'running' OR heartbeat_at < :silent_since)"
    " ORDER BY started_at DESC, id OFFSET :kept)"
)
_DISCARDED: Final = text("SELECT CAST(id AS text) FROM page_jobs WHERE discard_at <= :now LIMIT :most")
_FORGET: Final = text("DELETE FROM page_jobs WHERE id = ANY (CAST(:ids AS uuid[]))")


class Owner(NamedTuple):
    """`rights` is a hash of all that decides what this member of staff may read."""

    subject: str
    rights: str


def insert(
    session: Session, owner: Owner, job: str, *, place: str, digest: str | None, report: JobReport, now: datetime
) -> None:
    session.execute(_INSERT, {**_bind(owner, now), **report, "id": job, "place": place, "digest": digest})


def join_running(session: Session, owner: Owner, digest: str, now: datetime) -> str | None:
    """Mark the running job with this digest as awaited, and return it. The lock keeps two from beginning at once."""
    session.execute(_LOCK_DIGEST, {"digest": digest})
    return session.execute(_JOIN, {**_bind(owner, now), "digest": digest}).scalar()


def withdraw(session: Session, owner: Owner, job: str, now: datetime) -> bool:
    return bool(session.execute(_WITHDRAW, {**_bind(owner, now), "id": job}).rowcount)


def update(session: Session, owner: Owner, job: str, report: JobReport, now: datetime) -> bool:
    return bool(session.execute(_UPDATE, {**_bind(owner, now), **report, "id": job}).rowcount)


def load(session: Session, owner: Owner, job: str, now: datetime) -> Row[Any] | None:
    return session.execute(_LOAD, {**_bind(owner, now), "id": job}).one_or_none()


def list_below(session: Session, owner: Owner, place: str, now: datetime) -> Sequence[Row[Any]]:
    return session.execute(_LIST, {**_bind(owner, now), "place": place}).all()


def discard(session: Session, owner: Owner, job: str, now: datetime) -> None:
    session.execute(_DISCARD, {**_bind(owner, now), "id": job})


def discard_oldest(session: Session, owner: Owner, kept: int, now: datetime) -> None:
    session.execute(_DISCARD_OLDEST, {**_bind(owner, now), "kept": kept})


def list_discarded(session: Session, now: datetime, limit: int) -> list[str]:
    return list(session.execute(_DISCARDED, {"now": now, "most": limit}).scalars())


def forget(session: Session, ids: Sequence[str]) -> None:
    session.execute(_FORGET, {"ids": list(ids)})


def _bind(owner: Owner, now: datetime) -> dict[str, object]:
    times = {"now": now, "silent_since": now - MAX_SILENCE, "discard_at": now + timedelta(hours=KEPT_HOURS)}
    return {**owner._asdict(), **times}
