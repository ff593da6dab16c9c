"""The documents of a draft or a case, and their files."""

from typing import Any, Final, Literal, NotRequired, TypedDict


class AttachmentView(TypedDict):
    """An uploaded file. `fault` is the reason why it was refused."""

    id: str
    document: str
    name: str
    length: int
    received: int
    status: str
    fault: str | None
    media_type: str | None
    sha256: str | None
    channel: str
    is_submitted: bool
    is_withheld: NotRequired[bool]
    is_reused: NotRequired[bool]
    created_at: str
    expires_at: str | None


class DocumentView(TypedDict):
    """A document that an item asks for, with its files. `most` is their maximum number, and `most_bytes` the maximum
    size of each."""

    code: str
    types: list[str]
    legacy_types: list[str]
    most: int
    most_bytes: int
    files: list[AttachmentView]


Way = Literal["certificate", "register", "request"]
BY_UPLOAD: Final = "upload"
"""The choice to hand a document in oneself."""


class ChoiceView(TypedDict):
    """One way to provide a document without an upload. `fields` are what a held certificate states."""

    id: str
    way: Way
    is_best: bool
    paper: str
    paper_name: dict[str, str]
    source: str
    source_name: dict[str, str] | None
    fields: dict[str, Any]
    labels: dict[str, Any]


class OfferView(TypedDict):
    """`evidence` has come of the applicant's last choice. If the document `is_settled`, it needs no upload."""

    document: str
    is_settled: bool
    choices: list[ChoiceView]
    evidence: dict[str, Any] | None


class DocumentsView(TypedDict):
    """The documents of a draft or a case. The lists of strings have codes of documents."""

    asked: list[DocumentView]
    missing: list[str]
    may_follow: list[str]
    until_acceptance: list[str]
    declared: list[dict[str, Any]]
    declarable: list[str]
    seen: list[str]
    fetched: list[str]
    waived: NotRequired[list[str]]
    may_be_absent: NotRequired[list[str]]
    absent: NotRequired[dict[str, str]]
    """The applicant's reasons for not having documents."""
    offers: NotRequired[list[OfferView]]
