"""The tables of findings (what went wrong with cases).

`findings` has a row for each case and thing that went wrong, and one for each other case. `finding_figures` has the
totals of these rows, so reading them takes the same time however many cases there are. Both change in one transaction.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date, datetime
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session
from services.cases.documents.attachments.domain import HANDED_IN
from services.cases.reports.findings.documents import File


class Finding(NamedTuple):
    """One row: a case, and one thing that went wrong with it.

    `kind` and `what` are those of `domain.Key`. `department` was responsible on the day on which it happened. A
    transferred case counts wholly where it went. `days` is how long a slow step took, and 0 otherwise.
    """

    number: str
    kind: str
    what: str
    month: date
    department: str
    region: str
    item: str
    version: int
    days: int
    has_ended: bool


class Counted(NamedTuple):
    """The columns of a case that are needed to find out what went wrong with it."""

    number: str
    item: str
    item_version: int
    department: str
    region: str
    channel: str
    submitted_at: datetime
    status: str


# the process that counts locks the row, and the other replicas skip their turn
_LOCK = text("SELECT position, older FROM findings_counted FOR UPDATE SKIP LOCKED")
_MOVE = text("UPDATE findings_counted SET position = :position, older = :older")
# only a handover before the last upgrade can have been counted for the predecessor, so a new platform never waits
_IS_COUNTING = text(
    """
    SELECT FROM findings_counted WHERE older <> ''
    AND EXISTS (SELECT FROM handover_periods WHERE since < (SELECT max(finished_at) FROM finished_releases))
    """
)
_NEW = text(
    """
    SELECT max(position) AS position,
        array_agg(DISTINCT subject) FILTER (WHERE event = ANY (CAST(:events AS text[]))) AS numbers
    FROM (
        SELECT position, subject, split_part(routing_key, '.', 1) || '.' || split_part(routing_key, '.', 2) AS event
        FROM outbox WHERE position > :position ORDER BY position LIMIT :most
    ) AS happened
    """
)
_OLDER = text("SELECT number FROM cases WHERE number < :older ORDER BY number DESC LIMIT :most")
_CASES = text(f"SELECT {', '.join(Counted._fields)} FROM cases WHERE number = ANY (CAST(:numbers AS text[]))")  # noqa: S608
_HISTORY = text(
    """
    SELECT number, sequence, at, event, details, actor, actor_subject, responsible FROM case_history
    WHERE number = ANY (CAST(:numbers AS text[])) ORDER BY number, sequence
    """
)
# a photo that is found damaged when it is printed was handed in, too. It has the media type of its first check
_WAS_HANDED_IN: Final = """(attachments.status = ANY (CAST(:handed_in AS text[]))
    OR attachments.status = 'refused' AND media_type IS NOT NULL)"""
_FILES = text(
    f"""
    SELECT number, document, created_at, answers FROM attachments
    WHERE number = ANY (CAST(:numbers AS text[])) AND joint IS NULL AND {_WAS_HANDED_IN}
    UNION SELECT cases.number, code_in_part(cases.number, document), created_at, answers
    FROM cases JOIN attachments USING (joint)
    WHERE cases.number = ANY (CAST(:numbers AS text[])) AND {_WAS_HANDED_IN}
    """  # noqa: S608
)
_KNOWN = text(f"SELECT {', '.join(Finding._fields)} FROM findings WHERE number = ANY (CAST(:numbers AS text[]))")  # noqa: S608
_ROWS: Final = """
    jsonb_to_recordset(CAST(:rows AS jsonb)) AS new(number text, kind text, what text, month date, department text,
        region text, item text, version integer, days smallint, has_ended boolean, count integer)
"""
_DELETE = text(
    f"""
    DELETE FROM findings USING {_ROWS} WHERE findings.number = new.number AND findings.kind = new.kind
    AND findings.what = new.what AND findings.month = new.month
    """  # noqa: S608
)
_INSERT = text(
    f"INSERT INTO findings ({', '.join(Finding._fields)}) SELECT {', '.join(Finding._fields)} FROM {_ROWS}"  # noqa: S608
)
_SUMMED: Final = Finding._fields[1:]
_SUM = text(
    f"""
    INSERT INTO finding_figures AS known ({", ".join(_SUMMED)}, count) SELECT {", ".join(_SUMMED)}, count FROM {_ROWS}
    ON CONFLICT (department, month, kind, item, what, region, version, days, has_ended)
    DO UPDATE SET count = known.count + excluded.count
    """  # noqa: S608
)


def lock_position(session: Session) -> tuple[int, str] | None:
    """Lock and return the two cursors that counting has reached: in the events, and in the older cases. Return None if
    another replica is counting."""
    row = session.execute(_LOCK).one_or_none()
    return None if row is None else (row.position, row.older)


def save_position(session: Session, position: int, older: str) -> None:
    session.execute(_MOVE, {"position": position, "older": older})


def is_counting(session: Session) -> bool:
    """Return whether older cases are being counted again. Their findings may name a predecessor until then."""
    return session.execute(_IS_COUNTING).first() is not None


def list_new(session: Session, position: int, events: Collection[str], limit: int) -> tuple[int, list[str]]:
    """Return the position after the next published events, and the cases to which one of these `events` happened."""
    row = session.execute(_NEW, {"position": position, "events": list(events), "most": limit}).one()
    return row.position or position, row.numbers or []


def list_older(session: Session, older: str, limit: int) -> list[str]:
    """Return the next cases before this number, the newest first."""
    return list(session.execute(_OLDER, {"older": older, "most": limit}).scalars())


def load_cases(session: Session, numbers: Sequence[str]) -> list[Counted]:
    return [Counted(*row) for row in session.execute(_CASES, {"numbers": numbers})]


def load_histories(session: Session, numbers: Sequence[str]) -> Mapping[str, list[Row[Any]]]:
    found = defaultdict[str, list[Row[Any]]](list)
    for row in session.execute(_HISTORY, {"numbers": numbers}):
        found[row.number].append(row)
    return found


def load_files(session: Session, numbers: Sequence[str]) -> Mapping[str, list[File]]:
    found = defaultdict[str, list[File]](list)
    if numbers:
        for number, *file in session.execute(_FILES, {"numbers": numbers, "handed_in": list(HANDED_IN)}):
            found[number].append(File(*file))
    return found


def save_findings(session: Session, numbers: Sequence[str], findings: Collection[Finding]) -> None:
    """Replace the rows of these cases by `findings`, and change the sums accordingly. What stays the same is not
    written."""
    known = {Finding(*row) for row in session.execute(_KNOWN, {"numbers": numbers})}
    removed, added = known.difference(findings), set(findings) - known
    sums = Counter[tuple[Any, ...]](finding[1:] for finding in added)
    sums.subtract(finding[1:] for finding in removed)
    _write(session, _DELETE, (finding._asdict() for finding in removed))
    _write(session, _INSERT, (finding._asdict() for finding in added))
    changed = ((dict(zip(_SUMMED, values, strict=True)), count) for values, count in sums.items() if count)
    _write(session, _SUM, (values | {"count": count} for values, count in changed))


def _write(session: Session, statement: Any, rows: Iterable[Mapping[str, Any]]) -> None:
    listed = list(rows)
    if listed:
        session.execute(statement, {"rows": json.dumps(listed, default=str)})
