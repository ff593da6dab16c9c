"""Runs the SQL of many ways for many applications in one statement.

A way's SQL reads the applications from `asked`. There `owner` identifies one, and `number`, `joint` and `draft` are
NULL where it has none. It also has `applicant`, `item` and `filed_at`, which for a draft is the present.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.documents.attachments.domain import CLEAN, HANDED_IN
from services.cases.documents.attachments.store import is_unsent
from services.cases.documents.requirements.ways import ALWAYS, WAYS, Facts, Way
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.correction_history import REQUESTS, Request

Row = Mapping[str, Any]
"""Has `owner`, `way`, `document` and `at`. Inside another statement's JSON, `at` is a string."""

_OF_CASES: Final = "SELECT number, number, joint, CAST(NULL AS uuid), applicant, item, submitted_at FROM cases"
CASES: Final = f"{_OF_CASES} WHERE number = ANY (CAST(:owners AS text[]))"
DRAFTS: Final = """
    SELECT CAST(id AS text), NULL, NULL, id, applicant, item, now() FROM drafts WHERE id = ANY (CAST(:owners AS uuid[]))
"""
JOINT_CASES: Final = """
    SELECT number, NULL, number, CAST(NULL AS uuid), applicant, item, submitted_at FROM joint_cases
    WHERE number = ANY (CAST(:owners AS text[]))
"""

_FILE: Final = f"is_reused, {is_unsent('file')}, CASE WHEN status = '{CLEAN}' THEN expires_at END"
_FILES: Final = f"""
    files (owner, document, is_reused, is_unsent, checked_at) AS (
        SELECT owner, document, {_FILE} FROM asked JOIN attachments AS file USING (number)
        WHERE file.joint IS NULL AND status IN {HANDED_IN}
        UNION ALL SELECT owner,
            CASE WHEN asked.number IS NULL THEN document ELSE code_in_part(asked.number, document) END, {_FILE}
        FROM asked JOIN attachments AS file USING (joint) WHERE status IN {HANDED_IN}
    )
"""  # noqa: S608 - of constants
DEMANDED: Final = "demanded"
# Only the documents of the last request have a time.
_DEMANDS: Final = f"""
    SELECT owner, named ->> 'document', CASE WHEN entry.sequence = (
        SELECT max(sequence) FROM case_history WHERE number = asked.number AND event IN {REQUESTS}
    ) THEN entry.at END
    FROM asked JOIN case_history AS entry USING (number), jsonb_array_elements(entry.details -> 'missing') AS named
    WHERE named ->> 'document' IS NOT NULL
"""  # noqa: S608 - of constants


def _select(asked: str, selects: Mapping[str, str | None]) -> str:
    union = " UNION ALL ".join(
        f"SELECT owner, '{name}' AS way, document, CAST(at AS timestamptz) FROM ({sql}) AS found (owner, document, at)"  # noqa: S608
        for name, sql in selects.items()
        if sql
    )
    return f"WITH asked (owner, number, joint, draft, applicant, item, filed_at) AS ({asked}), {_FILES} {union}"


def select_records(numbers: str) -> str:
    """Return a statement for all that is recorded about some cases. `numbers` is SQL for an array."""
    selects = {way.name: way.sql for way in WAYS} | {DEMANDED: _DEMANDS}
    return _select(f"{_OF_CASES} WHERE number = ANY ({numbers})", selects)


RECORDS: Final = Prepared("document_records", select_records("CAST(:numbers AS text[])"))


def list_records(session: Session, asked: str, owners: Sequence[str], ways: Iterable[Way]) -> list[Row]:
    """`asked` is `CASES`, `DRAFTS` or `JOINT_CASES`."""
    statement = text(_select(asked, {way.name: way.sql for way in ways}))
    return [row._asdict() for row in session.execute(statement, {"owners": list(owners)})]


def add_records(facts: Facts, rows: Sequence[Row]) -> Facts:
    """Return the facts of one application with its rows."""
    ways = {way.name: way for way in WAYS}
    records = {way: dict(found) for way, found in facts.records.items()}
    for row in rows:
        if row["way"] != DEMANDED:
            found = records.setdefault(ways[row["way"]], {})
            at = _parse_time(row["at"])
            found[row["document"]] = max(at, found.get(row["document"], at))
    demands = [row for row in rows if row["way"] == DEMANDED]
    facts = replace(facts, records=records, demanded={*facts.demanded, *(row["document"] for row in demands)})
    if last := [row for row in demands if row["at"]]:
        named = tuple(Missing(document=row["document"]) for row in last)
        facts = replace(facts, request=Request("", _parse_time(last[0]["at"]), named))
    return facts


def _parse_time(at: datetime | str | None) -> datetime:
    if isinstance(at, str):
        return datetime.fromisoformat(at)
    return at or ALWAYS
