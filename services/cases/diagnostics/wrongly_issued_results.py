"""Finds valid results that should not have been issued or restored, and that today's checks refuse. They are only
listed, because only an officer may take something from a citizen."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from onehall.contracts.actors import COMPANY_PREFIX
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.core.encryption import Ciphers
from services.cases.core.forms import loader as form_loader
from services.cases.documents.results import review_reasons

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
# A valid result states what the form of its case has. A note counts only if the platform had this check by then.
_OF_COMPANIES: Final = text(
    f"""
    SELECT r.number, facts, {form_loader.of_case("c")} AS form
    FROM results AS r JOIN cases AS c USING (number)
    JOIN item_versions AS item ON item.code = r.item AND item.version = r.item_version
    CROSS JOIN LATERAL (
        SELECT json_object_agg(field, fact) AS facts
        FROM jsonb_array_elements_text(item.content -> 'result' -> 'fields') AS field,
            jsonb_extract_path_text(item.content, 'form', 'properties', field, 'x-known') AS fact
        WHERE fact IN ('name', 'company-name') HAVING bool_or(fact = 'name')
    ) AS stated
    WHERE starts_with(r.holder, '{COMPANY_PREFIX}') AND r.company IS NULL AND r.decision = 'approved'
        AND {_IN_FORCE.format("r")} AND NOT EXISTS (
            SELECT FROM case_notes AS note
            WHERE note.number = r.number AND note.role = 'officer' AND note.at > greatest(r.issued_at, (
                SELECT min(finished_at) FROM finished_releases WHERE version >= '0.6'
            ))
        )
    ORDER BY r.number
    """  # noqa: S608
)
_CODES: Final = {
    review_reasons.DOUBLED: "numbers-doubled",
    review_reasons.SKIPPED: "steps-skipped",
    review_reasons.UNTRUE: "approved-after-untrue",
}


def find(session: Session) -> list[Finding]:
    lists = {"certificates-restored-wrongly": session.execute(_RESTORED, {"most": MAX_NAMED}).all()}
    for reason, code in _CODES.items():
        lists[code] = session.execute(_TO_REVIEW, {"reason": reason, "most": MAX_NAMED}).all()
    found = []
    for code, rows in lists.items():
        if rows:
            found.append(_make_finding(code, [row.cases for row in rows], rows[0].total))
    return found


def find_unnamed_companies(get_ciphers: Callable[[], Ciphers], session: Session) -> list[Finding]:
    """Find companies' results that name only the member who has applied. Without candidates, this needs no key."""
    numbers = []
    for row in sliced(session.execute(_OF_COMPANIES).all()):
        answers = form_loader.read_or_none(get_ciphers().forms, row.form)
        if answers and {fact for field, fact in row.facts.items() if answers.get(field)} == {"name"}:
            numbers.append(row.number)
    return [_make_finding("company-unnamed", numbers[:MAX_NAMED], len(numbers))] if numbers else []


def _make_finding(code: str, cases: list[str], total: int) -> Finding:
    named = [*cases, "…"] if total > len(cases) else cases
    return Finding(State.NOTE, code, {"count": total, "cases": ", ".join(named)})
