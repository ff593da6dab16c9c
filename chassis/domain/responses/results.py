"""Results: for readers of the case, for their holders, for the printed document, and for anybody with the code."""

from datetime import date, datetime
from typing import Annotated, Literal, NotRequired, TypedDict, final

from chassis.domain.responses import LanguageText
from chassis.domain.responses.items import FamilyService, HallContact, ItemLink
from chassis.domain.responses.notices import VerifiedNotice
from chassis.domain.responses.open_data import Answer, Answers
from chassis.domain.responses.records import VerifiedProof
from chassis.domain.responses.remedy import Remedy
from chassis.domain.responses.result_paper import CollectionPlace


class StatedField(TypedDict):
    name: str
    title: LanguageText
    value: Answer
    """several choices are joined by commas"""
    unit: NotRequired[LanguageText]
    """the unit of an amount or a decimal"""
    format: str | None
    """the `format` of its JSON Schema, or else its `x-kind`"""
    labels: dict[str, LanguageText]
    """the names of its choices"""
    is_statement: NotRequired[bool]
    """only the applicant has stated it, and nobody has checked it"""


class AnnexColumn(TypedDict):
    name: str
    title: LanguageText


class AnnexView(TypedDict):
    name: str
    title: LanguageText
    columns: list[AnnexColumn]
    rows: list[list[StatedField]]
    """the cells of each row, without the empty ones"""
    is_statement: NotRequired[bool]
    """only the applicant has stated its rows"""


class AutomaticChecks(TypedDict):
    """What an automatic approval says about itself."""

    passed: list[str]
    """the checks that it has passed"""
    has_unread_uploads: bool


class ResultHead(TypedDict):
    """What everybody may know of a result, without its days."""

    number: str
    """the number of the document"""
    form: str
    decision: str
    name: LanguageText
    item_name: LanguageText
    department: str
    """the department that decided"""
    department_name: LanguageText
    """the name of the authority in whose name it was issued"""
    has_validity: bool
    """whether it states how long it is valid. A decision, a statement of a payment and an entry in a register do so
    only with a first or a last day"""
    is_period_statement: bool
    """only the applicant has stated its first or last day"""
    status: str
    was_revoked: bool
    """it is `superseded`, and had been `revoked` since `ended_at`"""
    ended_at: Annotated[str, datetime] | None
    file_sha256: str | None
    """the SHA-256 of the file that the office has issued with it, if any"""


class ResultDays(TypedDict):
    issued_on: Annotated[str, date]
    valid_until: Annotated[str, date] | None
    """the last day on which it is valid; null if it does not expire"""
    valid_from: Annotated[str, date] | None
    """the first day on which it is valid, if it names one"""


class ResultFacts(ResultHead, ResultDays):
    is_not_yet_valid: bool
    """`valid_from` is still to come. `status` is `valid` then, so check both"""


class ResultView(ResultFacts):
    """A result for readers of the case, and for its holder."""

    is_deemed_renewed: bool
    is_renewal_pending: bool
    fields: list[StatedField]
    """the values that the document states, in its order"""
    particulars: list[StatedField]
    """its further rows, which no verification shows: `:situation`, `:concerned`, `:granted_line`, `:amount`, `:months`,
    `:account` and `:corrects`"""
    granted: Answers
    """what the office has granted, as the item's `result.granted` describes it. A granted last day is `valid_until`"""
    end_reason: str | None
    result: str
    case: str
    item: str
    item_version: int
    paper: str
    """the code of this kind of document in the catalogue, as in `proofs` of an item's documents"""
    named: str | None
    """the person whom it is about"""
    renewable_from: Annotated[str, date] | None
    """the first day on which it can be renewed; null if it never can"""
    may_renew: bool
    renew_by: NotRequired[Annotated[str, date] | None]
    """the legal deadline for the application to renew it; null if none is known"""
    is_past_renew_by: NotRequired[bool]
    """whether that deadline has passed"""
    collection: NotRequired[str]
    """`answer` for an enquiry, and `receipt` for a report"""
    may_concern_another: NotRequired[bool]
    """of an answer: a clerk must check that the visitor is entitled to it"""
    is_automatic: bool
    """whether it was approved automatically, by no person"""
    checked: AutomaticChecks | None
    """of an automatic approval; null if not recorded"""
    code: str
    """the verification code. Anybody who has it can verify the document. Empty if the code can no longer be read"""
    reason: str | None
    """the reason for the decision"""
    company_name: NotRequired[str]


class DownloadView(TypedDict):
    at: Annotated[str, datetime]
    channel: str
    actor: str
    language: str
    hall: NotRequired[str]


class SealView(TypedDict):
    state: Literal["sealed", "awaited", "on-request"]
    """`on-request` means that the first download lets the document be sealed"""
    media_type: str | None
    """the type of the sealed document"""
    fault: str | None
    """why the seal service refuses it; only for officers"""


class ResultDetails(ResultView):
    """The response of `get_result`."""

    remedy: NotRequired[Remedy]
    """left out if the document names none"""
    annex: list[AnnexView]
    """the rows that the document prints in its annex"""
    seal: SealView | None
    """the electronic seal of the issuer; null if there is no seal service, or the result has ended"""
    delivered_by: str | None
    downloads: list[DownloadView]
    """the last fifty downloads, the newest first"""
    may_revoke: bool
    """whether you may revoke it alone"""
    may_ask_to_revoke: bool
    """whether you may revoke it if a colleague confirms this"""
    reasons: list[str]
    """the reasons for which it may be revoked"""
    photo: str | None
    """the id of the file with the photo on it"""
    rare_characters: str
    """characters in the document that some fonts do not have"""
    is_without_case: NotRequired[bool]
    """The reader holds it, but may not open its case."""


class OwnCertificate(ResultView):
    """The response of `get_certificate`."""

    photo: str | None
    services: list[FamilyService]
    """Those that can act on it in its present status."""
    amendments: list[ItemLink]
    """If no service replaces it: those whose names suggest that they do."""


class ResultToFetch(TypedDict):
    case: str
    name: LanguageText
    item_name: LanguageText
    named: str | None
    """whom the result is about, such as one of several children"""
    halls: list[HallContact]
    """where and when the holder can collect it"""
    place: CollectionPlace | None
    """the first of the `halls`, or the office if it has none"""


class CertificateList(TypedDict):
    items: list[ResultView]
    next: str | None
    to_fetch: list[ResultToFetch]
    """only on the first page of the list"""
    has_more_to_fetch: NotRequired[bool]
    """older results may also be ready; see their cases"""
    outdated: NotRequired[list[list[str]]]
    """The changed facts of each licence that states any."""


class DifferingAnswer(TypedDict):
    title: LanguageText
    format: str | None
    labels: dict[str, LanguageText]
    here: Answer
    there: Answer


class NewerCertificate(TypedDict):
    """The later application whose certificate is valid."""

    number: str
    submitted_at: str
    may_replace: bool
    replacing_until: str | None
    answers: list[DifferingAnswer]
    """Those that both certificates would state, and that differ."""


class MadeDocument(TypedDict):
    language: str
    sha256: str


class PublicHolder(TypedDict):
    """`holder` is the name that the document has. A person's is masked, and a company's is public."""

    holder: str | None
    """the first character of a person's name, or the whole name of a company"""
    company_name: NotRequired[str]
    """the company that holds it"""
    credit_code: NotRequired[str]
    """of that company"""
    is_held_by_person: NotRequired[bool]
    """the document names a company, but a person holds it"""


class VerifiedResult(ResultFacts):
    end_reason: None
    """always null: the reason is only shown to callers with a token"""
    fields: list[StatedField]
    """what everybody may know of the document, such as a licence's number"""
    documents: list[MadeDocument]
    """the digests of all PDFs that were made of it"""


@final
class Verification(VerifiedResult, PublicHolder):
    """What anybody with the code of a result, or of the proof of a record, may know."""

    is_deemed_renewed: NotRequired[bool]
    is_renewal_pending: NotRequired[bool]
    proof: NotRequired[VerifiedProof]
    """only for the proof of a record"""


@final
class NoticeVerification(TypedDict):
    notice: VerifiedNotice
