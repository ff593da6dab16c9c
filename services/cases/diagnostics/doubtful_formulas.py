"""Finds published services whose formulas may give a wrong amount, or none. Only their editors know what is meant."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.validation import formula_checks

# imported guides have no formulas, which saves decompressing thousands of contents
_WITH_FORMULAS: Final = text(
    """
    SELECT code FROM published_items JOIN item_versions USING (code, version)
    WHERE origin <> 'import' AND content -> 'withdrawn' IS NULL AND jsonb_path_exists(content, '$.**."x-computed"')
    """
)
_CODES: Final = {
    formula_checks.UNCONVERTED: "formulas-mix-units",
    formula_checks.OTHER_MEASURES: "formulas-mix-units",
    formula_checks.PERHAPS_CONVERTED: "formulas-mix-units",
    formula_checks.UNIT_IN_TITLE: "formulas-mix-units",
    formula_checks.UNASKED_OPERAND: "formulas-lack-answers",
}


def find(session: Session, catalogue: Catalogue) -> list[Finding]:
    with_formulas = set(session.execute(_WITH_FORMULAS).scalars())
    found: dict[str, list[str]] = {}
    for item in sliced(catalogue.all()):
        if item.code not in with_formulas:
            continue
        for problem in formula_checks.find_problems(item.description):
            if code := _CODES.get(problem.kind):
                found.setdefault(code, []).append(f"{item.code} ({problem.question.title['zh-Hans']})")
    return [
        Finding(State.NOTE, code, {"count": len(names), "items": ", ".join(names)}) for code, names in found.items()
    ]
