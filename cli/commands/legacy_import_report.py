"""The report of a legacy import (`onehall case take-over`): what has become of each row, and the totals."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final

from services.cases.documents.attachments.domain import printed_in
from services.cases.integrations.legacy_import.conversion import ImportedCase
from services.cases.integrations.legacy_import.open_case_selection import Found
from services.cases.integrations.legacy_import.reimport import Updates
from services.cases.rules.workflow.deadlines import OVERDUE

_MAX_SUMS: Final = 10
_MAX_WORDS: Final = 100


@dataclass(slots=True)
class Report:
    """What a run has done, or would do. Each of the rows in `found` ends up in exactly one of `taken`, `known`,
    `found.left_out` and `found.failed`. `files` counts the files of `--files` by what has become of them."""

    found: Found
    states: Counter[tuple[str, str | None]]
    is_dry: bool
    taken: int = 0
    known: int = 0
    late: int = 0
    assigned: int = 0
    noted: int = 0
    withheld: list[str] = field(default_factory=list)
    gaps: Counter[tuple[str, str]] = field(default_factory=Counter)
    without_photo: Counter[str] = field(default_factory=Counter)
    unassigned: Counter[str] = field(default_factory=Counter)
    files: Counter[str] = field(default_factory=Counter)

    @property
    def has_errors(self) -> bool:
        return bool(self.found.errors or self.found.orphan_errors)

    def count_taken(self, taken: ImportedCase, documents: Sequence[str]) -> None:
        """Count a new case. `documents` are those for which it has got a file."""
        item = taken.legacy.item
        self.taken += 1
        self.late += taken.case.due_stage >= OVERDUE
        self.gaps.update((item.code, name) for name in taken.gaps)
        if printed_in(item.description) not in (None, *documents):
            self.without_photo[item.code] += 1
        if taken.legacy.assignee and taken.case.assignee is None:
            self.unassigned[taken.legacy.assignee[:40]] += 1

    def count_updates(self, updates: Updates) -> None:
        self.assigned += len(updates.assigned)
        self.noted += len(updates.noted)
        self.withheld += updates.withheld
        self.unassigned.update(name[:40] for name in updates.unassigned)

    def lines(self) -> Iterator[str]:
        found = self.found
        yield from map(str, sorted({*found.remarks, *found.orphan_errors, *found.errors}))
        yield ""
        if self.is_dry and self.states:
            yield "The states are read like this. `values` in the file of --columns changes it:"
            for (word, state), count in self.states.most_common(_MAX_WORDS):
                yield f"{word} → {state or 'unknown'}, {count:,}"
            yield ""
        yield from self._sums()
        yield from self._warnings()
        if self.has_errors:
            yield "The most common faults:"
            reasons = Counter(error.reason for error in (*found.orphan_errors, *found.errors))
            yield from (f"{count:,} × {reason}" for reason, count in reasons.most_common(_MAX_SUMS))

    def _sums(self) -> Iterator[str]:
        yield f"{self.found.rows:,} rows of cases were read"
        yield f"{self.taken:,} cases {'would be ' if self.is_dry else ''}taken over, {self.known:,} were here before"
        yield from (f"{count:,} {reason}: left out" for reason, count in self.found.left_out.items())
        if self.found.failed:
            yield f"{self.found.failed:,} rows have faults: left out"
        if skipped := len(self.found.remarks) - self.found.left_out.total():
            yield f"{skipped:,} remarks above name what else was skipped: columns, sheets, other lines or files"
        if files := +self.files:
            yield "Files: " + ", ".join(f"{count:,} {outcome}" for outcome, count in files.items())

    def _warnings(self) -> Iterator[str]:
        if self.assigned or self.noted:
            get = "would get" if self.is_dry else "got"
            yield f"Of those that were here before, {self.assigned:,} {get} their assignee and {self.noted:,} a note"
        for number in self.withheld:
            yield f"{number} gets no note, because staff have erased an imported one. Add a new remark on its page"
        if self.known:
            yield "Cases that were here before keep their state, dates, steps and answers, whatever the files say now"
        if self.late:
            yield f"{self.late:,} of the new ones are late. If they ended long ago, the files lack their end"
        for (item, name), count in self.gaps.most_common():
            yield f"{count:,} of {item} lack the answer form.{name}, which their certificates state"
        for item, count in self.without_photo.most_common():
            yield f"{count:,} of {item} lack the photo that their certificates show. Add it with --files"
        for name, count in self.unassigned.most_common(_MAX_WORDS):
            yield f"{count:,} of the assignee {name} stay unassigned: no officer here has this name, or several have"
