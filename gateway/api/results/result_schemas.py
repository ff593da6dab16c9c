"""The schemas of results."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any, Literal

from pydantic import Field

from chassis.domain import remedies
from chassis.domain.responses import LanguageText, licences
from gateway.api.cases.case_schemas import CollectionPlace
from gateway.api.cases.official_schemas import CONFIRMED_BY, OFFICIAL, Official
from gateway.api.item_schemas import HallContact
from gateway.api.lazy_model import LazyModel
from gateway.api.records.record_schemas import VerifiedProof
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Code, Note


class StatedField(LazyModel):
    """Something that a result says: an answer of the applicant, or what the office has granted."""

    name: str
    title: LanguageText
    value: str | int | bool = Field(description="several choices are joined by commas")
    unit: LanguageText | None = Field(None, description="the unit of an amount or a decimal")
    format: str | None = Field(description="the `format` of its JSON Schema, or else its `x-kind`")
    labels: dict[str, LanguageText] = Field(description="the names of its choices")
    is_statement: bool = Field(default=False, description="only the applicant has stated it, and nobody has checked it")


class _Result(LazyModel):
    number: str = Field(description="the number of the document")
    form: Literal["certificate", "decision"]
    decision: Literal["approved", "refused"]
    name: LanguageText
    item_name: LanguageText
    department: str = Field(description="the department that decided")
    department_name: LanguageText = Field(description="the name of the authority in whose name it was issued")
    issued_on: date
    valid_until: date | None = Field(description="the last day on which it is valid; null if it does not expire")
    valid_from: date | None = Field(default=None, description="the first day on which it is valid, if it names one")
    is_not_yet_valid: bool = Field(
        default=False, description="`valid_from` is still to come. `status` is `valid` then, so check both"
    )
    is_deemed_renewed: bool = Field(
        default=False,
        description="it is `expired`, but its renewal was filed in time and is undecided, and so counts as granted"
        " (Administrative Licensing Law, article 50)",
    )
    is_renewal_pending: bool = Field(default=False, description="an application to renew it is open")
    has_validity: bool = Field(
        default=True,
        description="whether it states how long it is valid. A decision, a statement of a payment and an entry in a"
        " register do so only with a first or a last day",
    )
    is_period_statement: bool = Field(default=False, description="only the applicant has stated its first or last day")
    status: Literal["valid", "expired", "superseded", "revoked"]
    was_revoked: bool = Field(default=False, description="it is `superseded`, and had been `revoked` since `ended_at`")
    ended_at: datetime | None
    file_sha256: str | None = Field(
        default=None, description="the SHA-256 of the file that the office has issued with it, if any"
    )


class Checked(LazyModel):
    passed: list[str] = Field(description="the checks that it has passed", examples=[["identity", "documents"]])
    has_unread_uploads: bool


class Certificate(_Result):
    fields: list[StatedField] = Field(description="the values that the document states, in its order")
    particulars: list[StatedField] = Field(
        default_factory=list,
        description="its further rows, which no verification shows: `:situation`, `:concerned`, `:granted_line`,"
        " `:amount`, `:months`, `:account` and `:corrects`",
    )
    granted: dict[str, Any] = Field(
        description="what the office has granted, as the item's `result.granted` describes it. A granted last day is"
        " `valid_until`"
    )
    end_reason: str | None
    result: str
    case: str
    item: str
    item_version: int
    paper: str = Field(
        description="the code of this kind of document in the catalogue, as in `proofs` of an item's documents"
    )
    named: str | None = Field(description="the person whom it is about")
    renewable_from: date | None = Field(description="the first day on which it can be renewed; null if it never can")
    may_renew: bool
    renew_by: date | None = Field(
        default=None, description="the legal deadline for the application to renew it; null if none is known"
    )
    is_past_renew_by: bool = Field(default=False, description="whether that deadline has passed")
    collection: str | None = Field(default=None, description="`answer` for an enquiry, and `receipt` for a report")
    may_concern_another: bool = Field(
        default=False, description="of an answer: a clerk must check that the visitor is entitled to it"
    )
    is_automatic: bool = Field(default=False, description="whether it was approved automatically, by no person")
    checked: Checked | None = Field(default=None, description="of an automatic approval; null if not recorded")
    code: str = Field(
        description="the verification code. Anybody who has it can verify the document. Empty if the code can no longer"
        " be read"
    )
    reason: str | None = Field(default=None, description="the reason for the decision")


@describes(licences.LicenceChoice)
class LicenceChoice(LazyModel):
    label: LanguageText


@describes(licences.LicenceChoices)
class LicenceChoices(LazyModel): ...


class ToFetch(LazyModel):
    """A result on paper that waits for its holder to collect it."""

    case: str
    name: LanguageText
    item_name: LanguageText
    named: str | None = Field(default=None, description="whom the result is about, such as one of several children")
    halls: list[HallContact] = Field(description="where and when the holder can collect it")
    place: CollectionPlace = Field(description="the first of the `halls`, or the office if it has none")


class CertificateList(LazyModel):
    items: list[Certificate]
    next: str | None
    to_fetch: list[ToFetch] = Field(description="only on the first page of the list")
    has_more_to_fetch: bool = Field(default=False, description="older results may also be ready; see their cases")


class Download(LazyModel):
    at: datetime
    channel: str
    actor: str
    language: str
    hall: str | None = None


class ResultSeal(LazyModel):
    state: Literal["sealed", "awaited", "on-request"] = Field(
        description="`on-request` means that the first download lets the document be sealed"
    )
    media_type: str | None = Field(description="the type of the sealed document")
    fault: str | None = Field(description="why the seal service refuses it; only for officers")


class AnnexColumn(LazyModel):
    name: str
    title: LanguageText


class AnnexTable(LazyModel):
    name: str
    title: LanguageText
    columns: list[AnnexColumn]
    rows: list[list[StatedField]] = Field(description="the cells of each row, without the empty ones")
    is_statement: bool = Field(default=False, description="only the applicant has stated its rows")


@describes(remedies.Remedy, optional=remedies.Remedy.__optional_keys__)
class Remedy(LazyModel):
    """Where a decision can be challenged, as it was known at the decision."""


class ResultDetails(Certificate):
    remedy: Remedy | None = Field(default=None, description="left out if the document names none")
    annex: list[AnnexTable] = Field(default_factory=list, description="the rows that the document prints in its annex")
    seal: ResultSeal | None = Field(
        description="the electronic seal of the issuer; null if there is no seal service, or the result has ended"
    )
    delivered_by: str | None
    downloads: list[Download] = Field(description="the last fifty downloads, the newest first")
    may_revoke: bool = Field(description="whether you may revoke it alone")
    may_ask_to_revoke: bool = Field(description="whether you may revoke it if a colleague confirms this")
    reasons: list[str] = Field(description="the reasons for which it may be revoked")
    photo: str | None = Field(description="the id of the file with the photo on it")
    rare_characters: str = Field(description="characters in the document that some fonts do not have")
    unprinted: list[str] = Field(
        description="characters that none of our fonts has. The document shows their numbers instead: `[U+31350]`"
    )


class Revocation(Body):
    reason: Code = Field(examples=["error", "false-statement", "ground-gone", "at-request", "misused"])
    note: Note
    official: Official | None = Field(default=None, description=OFFICIAL)
    confirmed_by: Official | None = Field(default=None, description=CONFIRMED_BY)


class MadeDocument(LazyModel):
    language: str
    sha256: str


class Verification(_Result):
    # a type that is null alone stops the usual generators of clients
    end_reason: str | None = Field(description="always null: the reason is only shown to callers with a token")
    fields: list[StatedField] = Field(description="what everybody may know of the document, such as a licence's number")
    holder: str | None = Field(description="the first character of a person's name, or the whole name of a company")
    company_name: str | None = Field(default=None, description="the company that holds it")
    credit_code: str | None = Field(default=None, description="of that company")
    is_held_by_person: bool = Field(default=False, description="the document names a company, but a person holds it")
    documents: list[MadeDocument] = Field(description="the digests of all PDFs that were made of it")
    proof: VerifiedProof | None = Field(default=None, description="only for the proof of a record")
