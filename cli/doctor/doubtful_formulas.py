"""Finds published services whose formulas may give a wrong amount, or none. Only their editors know what is meant."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.diagnostics.findings import Finding, State
from cli.common.settings_and_databases import cases_database
from services.cases.catalogue.validation import formula_checks

# imported guides have no formulas, which saves decompressing thousands of contents
_WITH_FORMULAS: Final = text(
    """
    SELECT content FROM published_items JOIN item_versions USING (code, version)
    WHERE origin <> 'import' AND content -> 'withdrawn' IS NULL AND jsonb_path_exists(content, '$.**."x-computed"')
    ORDER BY code
    """
)
_CODES: Final = {
    formula_checks.UNCONVERTED: "formulas-mix-units",
    formula_checks.OTHER_MEASURES: "formulas-mix-units",
    formula_checks.PERHAPS_CONVERTED: "formulas-mix-units",
    formula_checks.UNIT_IN_TITLE: "formulas-mix-units",
    formula_checks.UNASKED_OPERAND: "formulas-lack-answers",
}


def find() -> list[Finding]:
    with cases_database().transaction() as session:
        descriptions = session.execute(_WITH_FORMULAS).scalars().all()
    found: dict[str, list[str]] = {}
    for description in descriptions:
        for problem in formula_checks.find_problems(description):
            if code := _CODES.get(problem.kind):
                found.setdefault(code, []).append(f"{description['code']} ({problem.question.title['zh-Hans']})")
    return [
        Finding(State.NOTE, code, {"count": len(names), "items": ", ".join(names)}) for code, names in found.items()
    ]
