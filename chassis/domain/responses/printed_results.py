"""What the gateway needs to print the document of a result, to have it sealed, and to serve it."""

from typing import NotRequired, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.documents import StoredAttachment
from chassis.domain.responses.notices import NoticeToSeal
from chassis.domain.responses.records import PrintedProof, SealedFile
from chassis.domain.responses.remedy import Remedy
from chassis.domain.responses.results import AnnexView, AutomaticChecks, ResultDays, ResultHead, StatedField


class IssuerView(TypedDict):
    """The codes by which a seal service knows the authority."""

    authority: str
    name: LanguageText | None
    official_code: str | None
    seal: str | None


class PrintedContent(ResultHead):
    """What a document states whenever it is issued, in every language.

    An open proposal has stored this with its digest, and becomes void if a field is added or removed.
    """

    issuer: IssuerView
    case: str
    reason: str | None
    remedy: Remedy | None
    legal_basis: LanguageText
    result_name: LanguageText
    """The name of the paper that is handed over besides. It is empty if there is none."""
    fields: list[StatedField]
    annex: list[AnnexView]
    person: str | None
    ended_licence: LanguageText
    is_automatic: bool
    checked: AutomaticChecks | None
    collection: str | None
    delivery: list[str]
    validity_fields: list[str]
    """The fields that have the first or the last day."""


class PrintedBody(PrintedContent, ResultDays):
    """All but the verification code."""

    has_seal: NotRequired[bool]
    """In a download: whether the document in Chinese bears an official seal, or will."""


class PrintedResult(PrintedBody):
    result: str
    code: str
    photo: NotRequired[StoredAttachment | None]


class ResultDownload(PrintedResult):
    """The response of `download_result`."""

    sealed: SealedFile | None
    """The sealed document, if there is one in the requested language."""


class ResultTitle(TypedDict):
    """What a file is named after. The first of the `fields` says whom the result is about."""

    form: str
    name: LanguageText
    item_name: LanguageText
    fields: list[StatedField]


class SealedDownload(ResultTitle):
    """The response of `download_sealed_result`."""

    result: str
    number: str
    sealed: SealedFile


class FileDownload(TypedDict):
    """The id of a result, and the file that the office has issued with it."""

    result: str
    file: StoredAttachment


class ResultToSeal(PrintedResult):
    paper: str
    holder: str | None


class SealTask(TypedDict):
    """A seal that is due. It has one of `printed`, `proof`, `notice` and `withdrawn_for`."""

    id: str
    identifier: str | None
    """What the seal service calls the seal."""
    printed: NotRequired[ResultToSeal]
    proof: NotRequired[PrintedProof]
    notice: NotRequired[NoticeToSeal]
    withdrawn_for: NotRequired[str]
    """Why the seal has to be withdrawn."""
    keeps_file: NotRequired[bool]
    """Whether the withdrawal leaves the sealed file in the store."""
