"""Turns the report of an import into the data that the command prints and that a preview stores."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from typing import Final, Literal

from chassis.domain.responses.guide_import import Findings, Reading, Readings, Remark
from services.cases.catalogue.data_import.columns import label_of
from services.cases.catalogue.data_import.report import Line, Report, group_lines

_MAX_ENTRIES: Final = 2_000
_MAX_LINES: Final = 200
_MAX_WARNED_LINES: Final = 12
"""One warning often concerns the whole list. Errors and skipped rows must be found one by one."""
_MAX_TEXT: Final = 100


def list_headings(report: Report) -> list[Readings]:
    """Return how the headings of each table were read. The meaning of an ignored one is empty."""
    tables = []
    for table, headings in report.headings.items():
        readings = [
            _reading(heading.text, label_of(heading.column) if heading.column else "", heading.filled)
            for heading in headings
        ]
        if readings:
            tables.append(Readings(name=table, readings=readings))
    return tables


def list_words(report: Report) -> list[Readings]:
    """Return how the words of each column were read, the most frequent first."""
    by_column = defaultdict(list)
    for (column, written, meaning), lines in report.readings.items():
        by_column[column].append(_reading(written, meaning, len(lines)))
    return [
        Readings(name=label_of(column), readings=sorted(readings, key=lambda reading: -reading["count"]))
        for column, readings in sorted(by_column.items())
    ]


def describe_findings(report: Report, errors: Iterable[tuple[Line, str]] = ()) -> Findings:
    """With `errors` nothing is imported, so only they are remarked on."""
    remarks = [_remark("error", text, lines) for text, lines in group_lines(errors).items()]
    if not remarks:
        remarks += [_remark("warning", text, set()) for text in report.directory_warnings]
        remarks += [_remark("skipped", text, lines) for text, lines in group_lines(sorted(report.skipped)).items()]
        remarks += [_remark("warning", text, lines) for text, lines in report.warnings.items()]
    omitted = len(remarks[_MAX_ENTRIES:])
    columns = list_words(report)
    for column in columns:
        omitted += len(column["readings"][_MAX_LINES:])
        del column["readings"][_MAX_LINES:]
    return Findings(
        remarks=remarks[:_MAX_ENTRIES],
        tables=list_headings(report),
        columns=columns,
        omitted=omitted,
        has_new_departments=report.has_new_departments,
        reviews=list(report.reviews.values()),
    )


def _reading(written: str, meaning: str, count: int) -> Reading:
    return Reading(written=" ".join(written.split())[:_MAX_TEXT], meaning=meaning, count=count)


def _remark(level: Literal["error", "skipped", "warning"], text: str, lines: set[Line]) -> Remark:
    numbers = defaultdict(list)
    limit = _MAX_WARNED_LINES if level == "warning" else _MAX_LINES
    for line in sorted(lines)[:limit]:
        numbers[line.table].append(line.number)
    return Remark(level=level, text=text, lines=dict(numbers), count=len(lines))
