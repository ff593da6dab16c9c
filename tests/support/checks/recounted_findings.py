"""Counts what went wrong with cases once more, by the statement `recounted_findings.sql`."""

import json
from collections.abc import Iterable, Mapping
from typing import Any

from tests.support.repository import ROOT

STATEMENT = (ROOT / "tests/support/checks/recounted_findings.sql").read_text(encoding="utf-8")


def recount(
    cursor: Any, department: str, items: Iterable[Mapping[str, Any]], off: Iterable[str] = ()
) -> dict[str, Any]:
    """Return the numbers of the cases of each finding, by its name. `items` are the descriptions of the service items,
    and `off` are days off besides Saturdays and Sundays."""
    cursor.execute(STATEMENT, {"department": department, "items": json.dumps(list(items)), "off": list(off)})
    return {found: numbers for found, _, numbers in cursor.fetchall()}
