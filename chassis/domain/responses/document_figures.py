"""The public statistics of documents that people did not have to bring."""

from typing import TypedDict


class DocumentCounts(TypedDict):
    """Each count is rounded, or None if it is too small to be shown."""

    needed: int | None
    spared: int | None
    reused: int | None
    declared: int | None


class DocumentFigures(TypedDict):
    total: DocumentCounts
    months: dict[str, DocumentCounts]
    departments: dict[str, DocumentCounts]
    names: dict[str, dict[str, dict[str, str]]]
