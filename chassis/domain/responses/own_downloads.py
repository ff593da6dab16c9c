"""What an applicant may download of one case, as a part of their data export."""

from __future__ import annotations

from typing import TypedDict

from chassis.domain.responses.notices import NoticeSummary


class OwnUpload(TypedDict):
    id: str
    name: str
    document_name: dict[str, str] | None


class OwnForm(TypedDict):
    document: str
    name: dict[str, str]


class OwnResult(TypedDict):
    name: dict[str, str]
    issued_on: str


class OwnDownloads(TypedDict):
    result: OwnResult | None
    notices: list[NoticeSummary]
    forms: list[OwnForm]
    uploads: list[OwnUpload]
