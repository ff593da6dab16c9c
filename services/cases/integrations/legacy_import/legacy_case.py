"""A running case of a legacy system, read from the rows of its tables."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final, NamedTuple

from chassis.formats.spreadsheets.cells import ROUNDED, folded, plain_code
from onehall.contracts import typed
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.integrations.legacy_import import status_mapping, value_parsers
from services.cases.integrations.legacy_import.empty_value_markers import is_no_date
from services.cases.integrations.legacy_import.export_layouts import (
    ANSWER,
    ASSIGNEE,
    CASES,
    DOCUMENTS,
    PAUSES,
    REMARK,
    STATE,
    STEPS,
    names_of,
)
from services.cases.integrations.legacy_import.export_reader import FileIssue, Row
from services.cases.integrations.legacy_import.item_matching import ItemMatcher

_CORRECTION: Final = ("补正", "补齐", "补件", "补交", "补充材料")
_EXTENSION: Final = ("延长", "延期")
_EXTENSION_CODE: Final = "1"
_NEGATED: Final = re.compile(f"(?:无需|无须|不需要?|不用|不予|免于?)(?:{'|'.join((*_CORRECTION, *_EXTENSION))})")
_NOT_RECEIVED: Final = re.compile(r"0|n|no|false|\W+|.*[否未无没不缺待].*", re.IGNORECASE)
_NOTHING: Final = re.compile(r"\W*|暂?无|n/a|待分配|未分配", re.IGNORECASE)
_HIDDEN: Final = re.compile("[*＊]")
_REDUNDANT_STEPS: Final = ("申请", "申报", "收件", "登记", "受理", "办结")
"""Words in the names of steps that say what the table of cases says already."""


class Step(NamedTuple):
    """A finished step in the legacy system, with what its official wrote."""

    at: datetime
    name: str
    official: str | None
    comment: str | None


class Pause(NamedTuple):
    """A time in which the clock stood still. It still does if there is no `end`. `kind` is the state of the case then:
    `CORRECTING`, `SUSPENDED`, or `ACCEPTED` if the work went on and only the limits were extended. `until` is the last
    day of the applicant, if it is known."""

    begin: datetime
    end: datetime | None
    kind: str
    name: str = ""
    reason: str | None = None
    until: datetime | None = None


@dataclass(frozen=True, slots=True)
class LegacyCase:
    """A running case of the legacy system, as its files describe it. `number` is its number there, and `document` the
    applicant's identity document. `documents` maps the names of what was handed in to the number of copies. `aliases`
    are the spellings of its number under which an earlier run may have stored it."""

    number: str
    row: Row
    item: ServiceItem
    name: str
    document: str
    channel: str
    submitted_at: datetime
    accepted_at: datetime | None = None
    promised: datetime | None = None
    pauses: Sequence[Pause] = ()
    steps: Sequence[Step] = ()
    documents: Mapping[str, str] = field(default_factory=dict)
    aliases: Sequence[str] = ()

    @property
    def assignee(self) -> str | None:
        """The name or user name of the officer who had the case."""
        name = value_parsers.name(str(self.row.values.get(ASSIGNEE, "")))
        return None if _NOTHING.fullmatch(name) else name

    @property
    def remark(self) -> str | None:
        remark = typed.text(str(self.row.values.get(REMARK, "")))
        return None if _NOTHING.fullmatch(remark) else remark

    @property
    def answers(self) -> dict[str, Any]:
        """What the files say about the fields of the item's form."""
        cells = self.row.values.items()
        return {name.removeprefix(ANSWER): value for name, value in cells if name.startswith(ANSWER)}


class _Dates(NamedTuple):
    submitted: datetime
    accepted: datetime | None
    promised: datetime | None


def read_case(
    number: str,
    row: Row,
    others: Mapping[str, Sequence[Row]],
    items: ItemMatcher,
    now: datetime,
    errors: list[FileIssue],
) -> LegacyCase | None:
    """Return a case, or add to `errors` what prevents this."""
    cells = row.values
    item, document = items.find(cells), plain_code(str(cells.get("applyer_page_code", "")))
    errors += map(row.issue, _errors_of_person(cells, document))
    state, dates = _state(row, errors), _dates(row, now, errors)
    if isinstance(item, str):
        errors.append(row.issue(item))
    if isinstance(item, str) or dates is None:
        return None
    began = dates.submitted
    steps = _steps(others[STEPS], began, now, errors)
    pauses = _settled(_pauses(others[PAUSES], now, errors), steps, state, dates.accepted or began)
    # whoever works on a case has accepted it
    is_accepted = state == value_parsers.ACCEPTED or any(
        each.end is None and each.kind == value_parsers.SUSPENDED for each in pauses
    )
    return LegacyCase(
        number=number,
        row=row,
        item=item,
        name=value_parsers.name(str(cells.get("applyer_name", ""))),
        document=document,
        channel=value_parsers.channel(cells.get("apply_channel")),
        submitted_at=began,
        accepted_at=None if state == value_parsers.SUBMITTED else dates.accepted or (began if is_accepted else None),
        promised=dates.promised,
        pauses=pauses,
        steps=steps,
        documents=dict(_documents(others[DOCUMENTS])),
    )


def _state(row: Row, errors: list[FileIssue]) -> str | None:
    cell = str(row.values.get(STATE, ""))
    state = status_mapping.state(cell) if cell else None
    if cell and state is None:
        errors.append(row.issue(f"state {cell[:40]!r}: say what it means in `values` of the file of --columns"))
    return state


def _dates(row: Row, now: datetime, errors: list[FileIssue]) -> _Dates | None:
    applied, accepted, promised = (_time(row, name, errors) for name in ("apply_date", "accept_date", "promise_date"))
    times = [at for at in (applied, accepted) if at]
    if all(is_no_date(str(row.values.get(name, ""))) for name in ("apply_date", "accept_date")):
        errors.append(row.issue(f"apply_date ({names_of(CASES, 'apply_date')[1]}) is empty"))
    if any(at > now for at in times):
        errors.append(row.issue("apply_date or accept_date is in the future"))
    return _Dates(min(times), accepted, promised) if times else None


def _errors_of_person(cells: Mapping[str, Any], document: str) -> Iterator[str]:
    for column in ("applyer_name", "applyer_page_code"):
        if column not in cells:
            yield f"{column} ({names_of(CASES, column)[1]}) is empty"
    if _HIDDEN.search(str(cells.get("applyer_name", ""))):
        yield "applyer_name: asterisks hide a part of the name; export it whole"
    if ROUNDED.search(document):
        yield "applyer_page_code: a spreadsheet has rounded this number; export it again as text"


def _time(row: Row, column: str, errors: list[FileIssue]) -> datetime | None:
    cell = str(row.values.get(column, ""))
    if is_no_date(cell):
        return None
    at = value_parsers.moment(cell)
    if at is None:
        errors.append(row.issue(f"{column} {cell[:40]!r} is no date; write it like 2026-12-24 or 2026-12-24 10:05:00"))
    return at


def _documents(rows: Sequence[Row]) -> Iterator[tuple[str, str]]:
    for row in rows:
        if "material_name" in row.values and not _NOT_RECEIVED.fullmatch(str(row.values.get("is_got", "1"))):
            yield folded(str(row.values["material_name"])), str(row.values.get("get_num", ""))


def _steps(rows: Sequence[Row], began: datetime, now: datetime, errors: list[FileIssue]) -> list[Step]:
    found = []
    for row in rows:
        cells = row.values
        at = _time(row, "event_end_time", errors) or _time(row, "event_start_time", errors) or began
        name = folded(str(cells.get("process_name") or cells.get("event_name") or ""))
        opinion = typed.text(str(cells.get("handle_explain", ""))) or None
        found.append(Step(min(max(at, began), now), name, cells.get("handle_user_name"), opinion))
    return sorted(found, key=lambda step: step.at)


def is_redundant(step: Step) -> bool:
    """Return whether this step is left out, because the history already gets the same entry from the table of cases."""
    return not step.name or any(word in step.name for word in _REDUNDANT_STEPS)


def _pauses(rows: Sequence[Row], now: datetime, errors: list[FileIssue]) -> list[Pause]:
    found = []
    for row in rows:
        cells = row.values
        begin, end = _time(row, "special_time", errors), _time(row, "end_time", errors)
        if begin is None:
            if is_no_date(str(cells.get("special_time", ""))):
                errors.append(row.issue(f"special_time ({names_of(PAUSES, 'special_time')[1]}) is empty"))
            continue
        name, reason = folded(str(cells.get("special_name", ""))), typed.text(str(cells.get("special_reason", "")))
        kind = _kind_of(cells, name, reason)
        has_result = not is_no_date(str(cells.get("result", ""))) or cells.get("result") == "0"
        # a system that needs an end writes the beginning again while there is none
        is_open = end is None or (end <= begin and not has_result) or (end > now and kind != value_parsers.ACCEPTED)
        found.append(Pause(begin, None if is_open else end, kind, name, reason or None, until=end if is_open else None))
    return sorted(found, key=lambda pause: pause.begin)


def _kind_of(cells: Mapping[str, Any], name: str, reason: str) -> str:
    name, reason = _NEGATED.sub("", name), _NEGATED.sub("", reason)
    if any(word in name + reason for word in _CORRECTION):
        return value_parsers.CORRECTING
    is_extension = any(word in name for word in _EXTENSION) if name else cells.get("special_type") == _EXTENSION_CODE
    return value_parsers.ACCEPTED if is_extension else value_parsers.SUSPENDED


def _settled(pauses: list[Pause], steps: Sequence[Step], state: str | None, since: datetime) -> list[Pause]:
    """Give each pause an end, except the one in which the case still waits.

    The `state` says whether the case still waits. Without a state, it waits if its last pause has no end and nothing
    has happened since that pause began: many systems do not record the end of a pause.
    """
    waits = state in (value_parsers.CORRECTING, value_parsers.SUSPENDED)
    settled: list[Pause] = []
    for pause, following in zip(pauses, [*(each.begin for each in pauses[1:]), None], strict=False):
        later = following or next((step.at for step in steps if step.at > pause.begin), None)
        is_last = following is None and pause.kind != value_parsers.ACCEPTED
        if is_last and (pause.kind == state or (state is None and pause.end is None and later is None)):
            return [*settled, pause._replace(end=None)]
        settled.append(pause if pause.end else pause._replace(end=later or pause.begin))
    return [*settled, Pause(settled[-1].end or since if settled else since, None, str(state))] if waits else settled
