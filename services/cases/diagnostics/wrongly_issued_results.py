"""Finds valid results that releases up to 0.5 should not have issued or restored. They are only listed, because
only an officer may take something from a citizen."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from onehall.contracts.actors import COMPANY_PREFIX
from services.cases.documents.results import backfill

MAX_NAMED: Final = 10

_IN_FORCE: Final = "{0}.status = 'valid' AND ({0}.valid_until IS NULL OR {0}.valid_until >= current_date)"
_RESTORED: Final = text(
    f"""
    SELECT r.number AS cases, count(*) OVER () AS total FROM declaration_checks JOIN results AS r USING (number)
    WHERE outcome = 'untrue' AND r.decision = 'approved' AND {_IN_FORCE.format("r")}
    ORDER BY r.number LIMIT :most
    """  # noqa: S608
)
# an officer ends a finding by revoking the result, by reopening the case, or with an internal note
_TO_REVIEW: Final = text(
    f"""
    SELECT concat_ws(' / ', r.number, nullif(other.number, r.number)) AS cases, count(*) OVER () AS total
    FROM results_to_review AS found
    JOIN results AS r ON r.id = found.result
    JOIN results AS other ON other.id = found.other
    WHERE found.reason = :reason AND {_IN_FORCE.format("r")} AND {_IN_FORCE.format("other")}
        AND NOT EXISTS (
            SELECT FROM case_notes AS note
            WHERE note.number = r.number AND note.at > found.found_at
                AND (note.role = 'officer' OR note.department = r.department)
        )
    ORDER BY r.number, other.number LIMIT :most
    """  # noqa: S608
)
# the content is encrypted, but a valid result states what the form of its case has
_COMPANY_UNNAMED: Final = text(
    f"""
    SELECT r.number AS cases, count(*) OVER () AS total
    FROM results AS r JOIN cases AS c USING (number)
    JOIN item_versions AS item ON item.code = r.item AND item.version = r.item_version
    WHERE starts_with(r.holder, '{COMPANY_PREFIX}') AND r.company IS NULL AND r.decision = 'approved'
        AND {_IN_FORCE.format("r")} AND ARRAY['name'] = ARRAY(
            SELECT DISTINCT fact FROM jsonb_array_elements_text(item.content -> 'result' -> 'fields') AS field,
                jsonb_extract_path_text(item.content, 'form', 'properties', field, 'x-known') AS fact
            WHERE fact IN ('name', 'company-name') AND c.form ->> field <> ''
        ) AND NOT EXISTS (
            SELECT FROM case_notes AS note
            WHERE note.number = r.number AND note.role = 'officer' AND note.at > greatest(r.issued_at, (
                SELECT min(finished_at) FROM finished_releases WHERE starts_with(version, '0.6.')
            ))
        )
    ORDER BY r.number LIMIT :most
    """  # noqa: S608
)
_IS_READING: Final = text(
    "SELECT id FROM results WHERE number_hashes IS NULL AND decision = 'approved' ORDER BY id LIMIT 1"
)
_CODES: Final = {
    backfill.DOUBLED: "numbers-doubled",
    backfill.SKIPPED: "steps-skipped",
    backfill.UNTRUE: "approved-after-untrue",
}


def find(session: Session) -> list[Finding]:
    lists = {"certificates-restored-wrongly": session.execute(_RESTORED, {"most": MAX_NAMED}).all()}
    for reason, code in _CODES.items():
        lists[code] = session.execute(_TO_REVIEW, {"reason": reason, "most": MAX_NAMED}).all()
    lists["company-unnamed"] = session.execute(_COMPANY_UNNAMED, {"most": MAX_NAMED}).all()
    is_reading = session.execute(_IS_READING).first() is not None
    found = [Finding(State.NOTE, "results-unread")] if is_reading else []
    for code, rows in lists.items():
        if rows:
            named = [*(row.cases for row in rows), *(["…"] if rows[0].total > len(rows) else [])]
            found.append(Finding(State.NOTE, code, {"count": rows[0].total, "cases": ", ".join(named)}))
    return found
