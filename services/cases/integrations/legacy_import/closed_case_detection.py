"""Decides whether a case has ended in the legacy system, by its state, its end date and the table of results."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.formats.spreadsheets.cells import word
from services.cases.integrations.legacy_import import status_mapping, value_parsers
from services.cases.integrations.legacy_import.empty_value_markers import is_no_date
from services.cases.integrations.legacy_import.export_layouts import END, OUTCOMES, STATE
from services.cases.integrations.legacy_import.export_reader import FileIssue, Row

_ONLY_ACCEPTANCE: Final = ("受理", "已受理", "予以受理", "受理通过")
"""A table of acceptances keeps these words for ever, so they do not contradict a result in another table."""


def find_end(row: Row, results: Sequence[Row], errors: list[FileIssue]) -> str | None:
    """Return what shows that the case has ended, or None. If the files contradict each other, add an error instead."""
    state, shown = str(row.values.get(STATE, "")), f"state {row.state_word[:40]!r}"
    if status_mapping.state(state) == value_parsers.ENDED:
        return shown if row.state_word else "`always` in the file of --columns"
    # a state from `always` is only a default
    is_running = bool(row.state_word) and status_mapping.is_running(state)
    if end := _end_date(row):
        if value_parsers.moment(end) is None:
            errors.append(row.issue(f"{END} {end[:40]!r} is no date; write it like 2026-12-24, or leave it empty"))
        elif is_running:
            errors.append(
                row.issue(f"{shown} says that the case is running, but it has a {END} (办结时间). Correct one")
            )
        else:
            return f"{END} {end[:40]}"
    elif result := next(filter(_is_result, results), None):
        location = f"{result.file}:{result.line}"
        if not is_running or word(row.state_word) in _ONLY_ACCEPTANCE:
            return f"result in {location}"
        errors.append(row.issue(f"{shown} says that the case is running, but {location} has its result. Correct one"))
    return None


def _end_date(row: Row) -> str | None:
    written = str(row.values.get(END, ""))
    return None if is_no_date(written) else written


def _is_result(row: Row) -> bool:
    """Some systems have a row of results for every case, with placeholders while it is running. The code 0 is an
    outcome, though."""
    outcomes = (str(row.values.get(name, "")) for name in OUTCOMES)
    return bool(_end_date(row)) or any(each == "0" or not is_no_date(each) for each in outcomes)
