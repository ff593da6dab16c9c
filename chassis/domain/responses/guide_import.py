"""What `cases` has found in an imported list of services. The command and the page put it into words."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal, NotRequired, TypedDict

from chassis.formats.spreadsheets.review import Review

Kind = Literal["cancelled", "unlisted", "kept", "moved", "restored", "changed", "new"]
"""What a list does to a service. One that is `kept` is gone from it, but is edited here or a part of a joint item."""
Status = Literal["checking", "refused", "checked", "outdated", "saving", "saved", "interrupted"]
"""An import is `outdated` if it was confirmed, but would no longer do what its preview has shown."""


class WordedChange(TypedDict):
    label: str
    before: str
    after: str


class WordedDifference(TypedDict):
    kind: Kind
    code: str
    name: str
    department: str
    region: str
    is_open: bool
    changes: list[WordedChange]


class ImportOptions(TypedDict):
    """`always` is the command's `--set`, and `columns` the text of its `--columns`."""

    files: list[str]
    language: str
    always: dict[str, str]
    columns: str
    withdraws: NotRequired[bool]


class ImportReport(TypedDict, total=False):
    """`digest` identifies the differences, so that a confirmation holds only for those that were shown."""

    errors: list[str]
    notes: list[str]
    readings: list[str]
    counts: dict[Kind, int]
    unchanged: int
    withdrawn: int
    digest: str


class UploadOptions(ImportOptions, total=False):
    """`choices` answer the doubts of the reviews, if there were any. `cases` adds the `list_name`."""

    choices: dict[str, str]
    list_name: str


class Remark(TypedDict):
    """Something that is wrong in `count` rows. `lines` has the first of their numbers, by table. `text` is in the
    language of the upload, because it says what to correct in that file."""

    level: Literal["error", "skipped", "warning"]
    text: str
    lines: dict[str, list[int]]
    count: int


class Reading(TypedDict):
    """How a heading or a word was read, and in how many cells it stands."""

    written: str
    meaning: str
    count: int


class Readings(TypedDict):
    """The headings of the table `name`, or the words of the column `name`."""

    name: str
    readings: list[Reading]


class Findings(TypedDict):
    """`omitted` counts the remarks and readings that were too many to keep."""

    remarks: list[Remark]
    tables: list[Readings]
    columns: list[Readings]
    omitted: int
    has_new_departments: bool
    reviews: list[Review]


class UploadReport(ImportReport, total=False):
    """A stored report without `findings` has their printed lines as `errors`, `notes` and `readings`."""

    findings: Findings


class Versions(TypedDict):
    """The descriptions of a service before and after the import. `names` has the document types that they name."""

    before: Mapping[str, Any]
    after: Mapping[str, Any]
    names: Mapping[str, Any]


class ServiceDifference(WordedDifference):
    """`bookings` would be cancelled with the service. A stored difference without these keys has worded `changes`."""

    versions: NotRequired[Versions]
    bookings: NotRequired[int]


class UploadedImport(TypedDict):
    status: Status
    files: list[str]
    list_name: str
    always: dict[str, str]
    columns: str
    done: int
    total: int
    report: UploadReport
    differences: list[ServiceDifference]


class RecentImport(TypedDict):
    id: str
    status: Status
    files: list[str]
    created_at: str


def name_department(item: Mapping[str, Any]) -> str:
    """The code of a new department has no translation yet, so the list's own name for it is shown."""
    return str(item.get("department_name", {}).get("zh-Hans", item["department"]))
