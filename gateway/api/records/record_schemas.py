"""The requests and responses of enquiries and proofs."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from chassis.domain.responses import records
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import AS_ID, Body, Text

Month = Annotated[str, Field(pattern=r"^[0-9]{4}-(0[1-9]|1[0-2])$")]


class RequestedPeriod(Body):
    """Months like `2026-11`. Both are included."""

    first: Month
    last: Month


class NewEnquiry(Body):
    """It names no person: the register is asked with the name and the document of the caller's account."""

    type: str = Field(pattern=r"^[a-z0-9-]{1,64}$", description="one of `GET /enquiries/types`")
    period: RequestedPeriod | None = Field(default=None, description="without it, the last twelve months")


class NewProof(Body):
    enquiry: Annotated[Text, AS_ID]
    shows_values: bool = Field(default=False, description="whether anybody with its code may see the record")


@describes(records.Period)
class RecordPeriod(LazyModel):
    """Months like `2026-11`. Both are included."""


@describes(records.RecordApplication)
class RecordApplication(LazyModel):
    """The service with which a person asks an officer for the same record."""


@describes(records.RecordTile)
class RecordType(LazyModel): ...


class RecordTypeList(LazyModel):
    items: list[RecordType]


@describes(records.RecordColumn)
class RecordColumn(LazyModel): ...


@describes(records.RecordField)
class RecordField(LazyModel): ...


@describes(records.Record)
class PersonalRecord(LazyModel): ...


@describes(records.Enquiry)
class Enquiry(LazyModel): ...


@describes(records.ProofSummary)
class RecordProofSummary(LazyModel): ...


@describes(records.Proof)
class RecordProof(LazyModel): ...


@describes(records.ProofPage)
class RecordProofList(LazyModel): ...


@describes(records.VerifiedProof)
class VerifiedProof(LazyModel): ...
