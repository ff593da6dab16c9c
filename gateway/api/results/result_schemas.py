"""The schemas of results."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from chassis.domain.responses import LanguageText, licences, remedy, results
from gateway.api.cases.case_schemas import CollectionPlace
from gateway.api.cases.official_schemas import CONFIRMED_BY, OFFICIAL, Official
from gateway.api.item_schemas import HallContact
from gateway.api.lazy_model import LazyModel
from gateway.api.records.record_schemas import VerifiedProof
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Code, Note


@describes(results.StatedField)
class StatedField(LazyModel):
    """Something that a result says: an answer of the applicant, or what the office has granted."""

    value: str | int | bool
    is_statement: bool = False


@describes(results.ResultFacts, optional={"valid_from", "file_sha256"})
class _Result(LazyModel):
    form: Literal["certificate", "decision"]
    decision: Literal["approved", "refused"]
    is_not_yet_valid: bool = False
    is_deemed_renewed: bool = Field(
        default=False,
        description="it is `expired`, but its renewal was filed in time and is undecided, and so counts as granted"
        " (Administrative Licensing Law, article 50)",
    )
    is_renewal_pending: bool = Field(default=False, description="an application to renew it is open")
    has_validity: bool = True
    is_period_statement: bool = False
    status: Literal["valid", "expired", "superseded", "revoked"]
    was_revoked: bool = False


@describes(results.AutomaticChecks)
class Checked(LazyModel):
    passed: list[str] = Field(examples=[["identity", "documents"]])


@describes(results.ResultView, without={"company_name"}, optional={"checked", "reason"})
class Certificate(_Result):
    particulars: list[StatedField] = Field(default_factory=list)
    is_past_renew_by: bool = False
    may_concern_another: bool = False
    is_automatic: bool = False


@describes(licences.LicenceChoice)
class LicenceChoice(LazyModel):
    label: LanguageText


@describes(licences.LicenceChoices)
class LicenceChoices(LazyModel): ...


@describes(results.ResultToFetch, optional={"named"})
class ToFetch(LazyModel):
    """A result on paper that waits for its holder to collect it."""

    halls: list[HallContact]
    place: CollectionPlace


@describes(results.CertificateList, without={"outdated"})
class CertificateList(LazyModel):
    has_more_to_fetch: bool = False


@describes(results.DownloadView)
class Download(LazyModel): ...


@describes(results.SealView)
class ResultSeal(LazyModel): ...


@describes(results.AnnexColumn)
class AnnexColumn(LazyModel): ...


@describes(results.AnnexView)
class AnnexTable(LazyModel):
    is_statement: bool = False


@describes(remedy.Remedy, optional=remedy.Remedy.__optional_keys__)
class Remedy(LazyModel):
    """Where a decision can be challenged, as it was known at the decision."""


@describes(results.ResultDetails, without={"company_name", "is_without_case"})
class ResultDetails(Certificate):
    annex: list[AnnexTable] = Field(default_factory=list)
    unprinted: list[str] = Field(
        description="characters that none of our fonts has. The document shows their numbers instead: `[U+31350]`"
    )


class Revocation(Body):
    reason: Code = Field(examples=["error", "false-statement", "ground-gone", "at-request", "misused"])
    note: Note
    official: Official | None = Field(default=None, description=OFFICIAL)
    confirmed_by: Official | None = Field(default=None, description=CONFIRMED_BY)


@describes(results.MadeDocument)
class MadeDocument(LazyModel): ...


@describes(results.Verification)
class Verification(_Result):
    # a type that is null alone stops the usual generators of clients
    end_reason: str | None
    is_held_by_person: bool = False
    proof: VerifiedProof | None = None
