"""The table of official electronic seals: one row for each result that bears a seal, or will."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session

MIN_BACKOFF: Final = timedelta(seconds=5)
MAX_BACKOFF: Final = timedelta(hours=1)
"""The exponential backoff between two attempts at the seal service. Each pause is three times as long as the one
before. The maximum is also how long a result may wait after an outage has ended."""
REFUSED_BACKOFF: Final = timedelta(days=1)
"""A seal that has been refused for this long is requested at this interval. It is never given up, because a renewed
certificate of the seal service heals it."""
WITHDRAWING: Final = date.min
"""The last day of a seal whose withdrawal has begun. No result has this day, so the seal never fits one again."""


@dataclass(frozen=True, slots=True)
class ResultSeal:
    """The seal on a result.

    `id` names one seal: it is the same for every attempt, and another one if the result is sealed again. `valid_until`
    is the last day that the sealed document states, or `WITHDRAWING`. `asked_at` is when the seal service was last
    asked to seal, `identifier` what it calls the seal, and `fault` the error with which it has refused. A sealed
    document has `sha256`, `length` and `media_type`.
    """

    result: str
    id: str
    asked_at: datetime | None
    valid_until: date | None
    identifier: str | None
    fault: str | None
    media_type: str | None
    length: int | None
    sha256: str | None


_COLUMNS = (
    "CAST(result AS text), CAST(id AS text), asked_at, valid_until, identifier, fault, media_type, length,"
    " encode(sha256, 'hex')"
)
_PLAN = text(
    "INSERT INTO result_seals (result, id, next_at, due_since)"
    " VALUES (CAST(:result AS uuid), gen_random_uuid(), :at, :at)"
    " ON CONFLICT (result) DO UPDATE SET next_at = :at, due_since = :at"
    " WHERE result_seals.asked_at IS NULL AND (result_seals.next_at > :at OR result_seals.next_at IS NULL)"
)
# results without a planned seal, such as those from before the city had a seal service
_PLAN_OTHERS = text(
    """
    INSERT INTO result_seals (result, id, next_at, due_since)
    SELECT id, gen_random_uuid(), :now, :now FROM results
    WHERE status = 'valid' AND issued_at BETWEEN :since AND :until
        AND NOT EXISTS (SELECT FROM result_seals WHERE result_seals.result = results.id)
    ON CONFLICT DO NOTHING
    """
)
_OF_RESULT = text(f"SELECT {_COLUMNS} FROM result_seals WHERE result = CAST(:result AS uuid)")  # noqa: S608
_TAKE = text(
    """
    UPDATE result_seals SET next_at = :until WHERE result IN (
        SELECT result FROM result_seals WHERE next_at <= :now ORDER BY next_at LIMIT :most FOR UPDATE SKIP LOCKED
    ) RETURNING CAST(result AS text)
    """
)
_LIST = text(f"SELECT {_COLUMNS} FROM result_seals WHERE result = ANY (CAST(:results AS uuid[]))")  # noqa: S608
_BEGIN = text(
    "UPDATE result_seals SET asked_at = :now, valid_until = results.valid_until FROM results"
    " WHERE results.id = result_seals.result AND result = ANY (CAST(:results AS uuid[]))"
)
_MARK_WITHDRAWING = text("UPDATE result_seals SET valid_until = :day WHERE result = ANY (CAST(:results AS uuid[]))")
_MARK_IDLE = text("UPDATE result_seals SET next_at = NULL WHERE result = ANY (CAST(:results AS uuid[]))")
_RESCHEDULE = text(
    """
    UPDATE result_seals SET tries = least(tries + 1, 30), fault = :fault,
        identifier = coalesce(:identifier, identifier),
        next_at = :now + CASE
            WHEN CAST(:fault AS text) IS NOT NULL AND refused_since <= :day_ago AND due_since <= :day_ago
                THEN CAST(:daily AS interval)
            ELSE least(CAST(:longest AS interval), CAST(:first AS interval) * power(3, least(tries, 20)))
        END
    WHERE id = CAST(:id AS uuid)
    """
)
# it is checked once more, because the result may have ended in the meantime
_SAVE_DOCUMENT = text(
    """
    UPDATE result_seals SET identifier = coalesce(:identifier, identifier), fault = NULL, tries = 0, next_at = :now,
        refused_since = NULL, media_type = :media_type, length = :length, sha256 = decode(CAST(:sha256 AS text), 'hex')
    WHERE id = CAST(:id AS uuid) AND sha256 IS NULL
    """
)
_BY_ID = text(f"SELECT {_COLUMNS} FROM result_seals WHERE id = CAST(:id AS uuid)")  # noqa: S608
_RESET = text(
    """
    UPDATE result_seals SET id = gen_random_uuid(), asked_at = NULL, valid_until = NULL, identifier = NULL,
        fault = NULL, tries = 0, media_type = NULL, length = NULL, sha256 = NULL, next_at = :now, due_since = :now,
        refused_since = NULL
    WHERE id = CAST(:id AS uuid)
    """
)
_MEASURE = text(
    """
    SELECT min(due_since), count(*) FILTER (WHERE fault IS NOT NULL OR refused_since IS NOT NULL),
        (array_agg(fault ORDER BY due_since, result) FILTER (WHERE fault IS NOT NULL))[1]
    FROM (
        SELECT result, due_since, fault, refused_since FROM result_seals WHERE next_at IS NOT NULL AND due_since <= :now
        UNION ALL SELECT id, due_since, fault, refused_since FROM proof_seals WHERE next_at IS NOT NULL
    ) AS unfinished
    """
)


def plan(session: Session, result: str, at: datetime) -> None:
    """Schedule the sealing of a result for this time. If that is planned already, the earlier time counts."""
    session.execute(_PLAN, {"result": result, "at": at})


def plan_others(session: Session, since: datetime, until: datetime, now: datetime) -> None:
    """Schedule the sealing, for now, of all valid results that were issued in this period and have no row yet."""
    session.execute(_PLAN_OTHERS, {"since": since, "until": until, "now": now})


def find(session: Session, result: str) -> ResultSeal | None:
    row = session.execute(_OF_RESULT, {"result": result}).one_or_none()
    return None if row is None else ResultSeal(*row)


def find_by_id(session: Session, seal_id: str) -> ResultSeal | None:
    row = session.execute(_BY_ID, {"id": seal_id}).one_or_none()
    return None if row is None else ResultSeal(*row)


def take_due(session: Session, now: datetime, until: datetime, limit: int) -> list[ResultSeal]:
    """Lease seals that need something now, and return them. Nobody else gets them until the time `until`."""
    taken = list(session.execute(_TAKE, {"now": now, "until": until, "most": limit}).scalars())
    # a statement of its own sees what the transactions have done that had locked these rows
    return [ResultSeal(*row) for row in session.execute(_LIST, {"results": taken})] if taken else []


def begin(session: Session, results: Sequence[str], now: datetime) -> None:
    """Record that the seal service is asked to seal these results as they are now."""
    session.execute(_BEGIN, {"results": list(results), "now": now})


def mark_withdrawing(session: Session, results: Sequence[str]) -> None:
    """Record that the seal service is asked to withdraw these seals. It may do that even if its response is lost."""
    session.execute(_MARK_WITHDRAWING, {"results": list(results), "day": WITHDRAWING})


def mark_idle(session: Session, results: Sequence[str]) -> None:
    """Record that these seals need nothing more, until their results change."""
    session.execute(_MARK_IDLE, {"results": list(results)})


def reschedule(session: Session, seal_id: str, identifier: str | None, error: str | None, now: datetime) -> None:
    """Schedule another request to the seal service, with exponential backoff."""
    values: dict[str, Any] = {"id": seal_id, "identifier": identifier, "fault": error, "now": now}
    session.execute(_RESCHEDULE, values | list_backoff_values(now))


def list_backoff_values(now: datetime) -> dict[str, timedelta | datetime]:
    """Return the parameters of the statements that reschedule a seal."""
    return {"first": MIN_BACKOFF, "longest": MAX_BACKOFF, "daily": REFUSED_BACKOFF, "day_ago": now - REFUSED_BACKOFF}


def save_document(
    session: Session, seal_id: str, identifier: str | None, media_type: str, length: int, sha256: str, now: datetime
) -> None:
    """Record the sealed document, unless there is one already."""
    values = {"id": seal_id, "identifier": identifier, "media_type": media_type, "length": length, "sha256": sha256}
    session.execute(_SAVE_DOCUMENT, values | {"now": now})


def reset(session: Session, seal_id: str, now: datetime) -> None:
    """Forget a seal that was withdrawn. If its result is valid again, it gets another one."""
    session.execute(_RESET, {"id": seal_id, "now": now})


def measure(session: Session, now: datetime) -> tuple[datetime | None, int, str | None]:
    """Return when the oldest unfinished seal became due, how many seals the service refuses, and the reason for the
    first refusal. A refused seal counts until it is finished, but has no reason while its retry awaits a response."""
    oldest, refused, error = session.execute(_MEASURE, {"now": now}).one()
    return oldest, refused, error
