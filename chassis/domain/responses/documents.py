"""The documents of a draft or a case, and their files."""

from datetime import datetime
from typing import Annotated, NotRequired, TypedDict
from uuid import UUID

from chassis.domain.responses import LanguageText
from chassis.domain.responses.confirmations import OnlineFormView
from chassis.domain.responses.evidence import OfferView


class AttachmentView(TypedDict):
    """An uploaded file. `fault` is the reason why it was refused."""

    id: Annotated[str, UUID]
    document: str
    name: str
    length: int
    received: int
    status: str
    """`uploading`, `received` (not checked yet, and nobody can read it), `clean` or `refused`"""
    fault: str | None
    media_type: str | None
    """the type of the file as it is kept, like `length` and `sha256`"""
    sha256: str | None
    channel: str
    is_submitted: bool
    """false for a file of a draft, and for one of an answer that was not submitted yet (by the action `correct` or
    `supply`). Only the applicant sees such a file, and can delete it"""
    is_withheld: NotRequired[bool]
    """true for the ID document of another member of the company. It has no name, and does not open"""
    is_reused: NotRequired[bool]
    """true for the copy of a file from an earlier case"""
    is_rejected: NotRequired[bool]
    """true if staff have asked for its document again. The file stays in the case, but counts against no limit"""
    created_at: Annotated[str, datetime]
    expires_at: Annotated[str, datetime] | None


class StoredAttachment(AttachmentView):
    """A file as only the gateway gets it, which checks and serves it: with its objects, and its document's limits."""

    parts: list[tuple[str, int]]
    """The name and the length of each object in the store."""
    extension: str
    types: list[str]
    legacy_types: list[str]
    takes_text: bool
    most_bytes: int
    is_printed: bool
    """Whether it is the photo that a certificate shows."""
    strips_metadata: bool
    is_there: NotRequired[bool]
    """From `begin_attachment`: the file has already arrived with the same idempotency key."""
    metadata: NotRequired[str | None]
    """From `get_upload`, on request: what the client has said about the upload."""


class DocumentView(TypedDict):
    """A document that an item asks for, with its files. `most` is their maximum number, without rejected ones."""

    code: str
    types: list[str]
    """the types in which files are kept. If these include jpeg or png, pictures in other formats are converted"""
    legacy_types: list[str]
    """further types for a form: `doc` (also .wps) and `xls` (also .et)"""
    takes_text: NotRequired[bool]
    """true if a `.txt` file is accepted, too, because the document's name asks for one"""
    most: int
    most_bytes: int
    """the most bytes of a file as it is kept. You may send a larger picture"""
    files: list[AttachmentView]


class DeclarationView(TypedDict):
    document: str
    words: LanguageText
    """what the applicant has declared"""
    at: Annotated[str, datetime]
    actor: str
    channel: str
    hall: str | None
    is_demanded: bool
    """whether staff have asked for the document itself since then"""
    is_handed_in: bool


class DocumentsView(TypedDict):
    """The documents of a draft or a case. The lists of strings have codes of documents."""

    asked: list[DocumentView]
    missing: list[str]
    """documents that the applicant must still hand in"""
    until_acceptance: list[str]
    """the documents in `missing` that may follow after the filing. The department needs them before it accepts the
    case"""
    may_follow: list[str]
    """documents that have not come, but may follow after a provisional acceptance. They are not in `missing`"""
    declared: list[DeclarationView]
    """documents that the applicant has declared instead of handing them in"""
    declarable: list[str]
    """documents that the applicant can still declare while the case is open"""
    seen: list[str]
    """documents whose originals staff have seen, so that no file is needed"""
    may_be_absent: NotRequired[list[str]]
    """documents for which a draft takes a reason instead of a file"""
    absent: NotRequired[dict[str, str]]
    """why the applicant does not have documents, by their codes. Staff can still request them"""
    waived: NotRequired[list[str]]
    """documents that are not needed: one's own ID card at level 3, and a company's own business licence"""
    forms: NotRequired[list[OnlineFormView]]
    """the forms that are filled in online"""
    offers: NotRequired[list[OfferView]]
    """of a draft: the linked documents that can be provided without an upload"""
    fetched: list[str]
    """documents that came from their issuer, so that no file is needed"""


class FormFile(TypedDict):
    """The blank or the sample of an office's form."""

    name: str
    media_type: str
    length: int
    path: str
    """where on this server to download it. No token is needed"""
