"""The list filter that selects the cases of one finding: the same rows that its number counts."""

from __future__ import annotations

from typing import Any

from services.cases.reports.findings.domain import Key


def condition(department: str | None) -> str:
    """Return the condition in SQL for cases of a finding. The query gets `values_of`.

    `department` is the one whose cases the reader may see, in the parameter `:own_department`. Operators see all.
    """
    whose = "department = :own_department AND " if department else ""
    return (
        f"number IN (SELECT number FROM findings WHERE {whose}month = :found_month AND kind = :found_kind"  # noqa: S608
        " AND item = :found_item AND what = :found_what)"
    )


def values_of(key: Key) -> dict[str, Any]:
    return {f"found_{name}": value for name, value in key._asdict().items()}
