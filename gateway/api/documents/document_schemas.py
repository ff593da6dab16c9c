"""The schemas of documents and their files."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated
from uuid import UUID

from pydantic import BaseModel, Field

from gateway.api.documents.declaration_schemas import Declared
from gateway.api.documents.evidence_schemas import DocumentOffer
from gateway.api.schemas import Body, Text
from onehall.contracts.files import MAX_ABSENCE_REASON


class File(BaseModel):
    id: UUID
    document: str
    name: str
    length: int
    received: int
    status: str = Field(
        description="`uploading`, `received` (not checked yet, and nobody can read it), `clean` or `refused`"
    )
    fault: str | None
    media_type: str | None = Field(description="the type of the file as it is kept, like `length` and `sha256`")
    sha256: str | None
    channel: str
    is_submitted: bool = Field(
        description="false for a file of a draft, and for one of an answer that was not submitted yet (by the action"
        " `correct` or `supply`). Only the applicant sees such a file, and can delete it"
    )
    is_withheld: bool | None = Field(
        default=None,
        description="true for the ID document of another member of the company. It has no name, and does not open",
    )
    is_reused: bool | None = Field(default=None, description="true for the copy of a file from an earlier case")
    created_at: datetime
    expires_at: datetime | None


class AskedDocument(BaseModel):
    code: str
    types: list[str] = Field(
        description="the types in which files are kept. If these include jpeg or png, pictures in other formats are"
        " converted"
    )
    legacy_types: list[str] | None = Field(
        default=None, description="further types for a form: `doc` (also .wps) and `xls` (also .et)"
    )
    # the maximum number of files
    most: int
    most_bytes: int = Field(description="the most bytes of a file as it is kept. You may send a larger picture")
    files: list[File]


class Documents(BaseModel):
    asked: list[AskedDocument]
    missing: list[str] = Field(description="documents that the applicant must still hand in")
    until_acceptance: list[str] = Field(
        description="the documents in `missing` that may follow after the filing. The department needs them before it"
        " accepts the case",
    )
    may_follow: list[str] = Field(
        description="the documents in `missing` that may even follow after a provisional acceptance"
    )
    declared: list[Declared] = Field(description="documents that the applicant has declared instead of handing them in")
    declarable: list[str] = Field(description="documents that the applicant can still declare while the case is open")
    seen: list[str] = Field(description="documents whose originals staff have seen, so that no file is needed")
    may_be_absent: list[str] | None = Field(
        default=None, description="documents for which a draft takes a reason instead of a file"
    )
    absent: dict[str, str] | None = Field(
        default=None,
        description="why the applicant does not have documents, by their codes. Staff can still request them",
    )
    waived: list[str] | None = Field(
        default=None,
        description="documents that are not needed: one's own ID card at level 3, and a company's own business licence",
    )
    offers: list[DocumentOffer] | None = Field(
        default=None, description="of a draft: the linked documents that can be provided without an upload"
    )
    fetched: list[str] = Field(description="documents that came from their issuer, so that no file is needed")


class AbsentDocuments(Body):
    absent: dict[Text, Annotated[Text, Field(min_length=1, max_length=MAX_ABSENCE_REASON)] | None] = Field(
        max_length=100, description="reasons by the codes of documents. `null` takes one back, and others stay"
    )
