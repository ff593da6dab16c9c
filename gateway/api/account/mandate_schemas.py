"""The schemas of mandates."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from chassis.domain.responses.guardianships import Proof
from gateway.api.lazy_model import LazyModel
from gateway.api.person_id_schemas import IdentityDocument
from gateway.api.schemas import DAY_FORMAT, Body, Code, Text

Who = Annotated[Text, Field(min_length=1, max_length=300)]
Day = Annotated[Text, Field(max_length=20, examples=["2027-06-30"], json_schema_extra=DAY_FORMAT)]


class MandateGrant(Body):
    """A mandate for one service item or for one case."""

    agent: Who = Field(description="ID number, number of another identity document, phone number or user name")
    item: Code | None = None
    number: Code | None = None
    until: Day = Field(description="the last day, at most a year from now")


class Mandate(LazyModel):
    id: UUID
    kind: Literal["authorisation", "guardianship"]
    name: str | None = Field(
        description="the name of the other person. Until they have accepted, it is what you entered for them, masked"
    )
    item: str | None
    number: str | None
    status: Literal["offered", "waiting", "live", "ended"] = Field(
        description="a guardianship is `waiting` until a second clerk countersigns it"
    )
    created_at: datetime
    ends_at: datetime
    ended_by: str | None


class Mandates(LazyModel):
    given: list[Mandate]
    received: list[Mandate]


class Confirmation(Body):
    """The guardianship to record. Name each of the two people, ward and guardian, either by `..._id_number` or by
    `..._document`."""

    ward_id_number: Who | None = None
    guardian_id_number: Who | None = None
    ward_document: IdentityDocument | None = None
    guardian_document: IdentityDocument | None = None
    ward_birth_date: Day | None = Field(default=None, description="needed if the number does not contain it")
    guardian_birth_date: Day | None = Field(default=None, description="needed if the number does not contain it")
    ward_name: Annotated[Text, Field(min_length=1, max_length=100)] | None = Field(
        default=None, description="needed, and compared with the name of the ward's account"
    )
    proof: Proof | None = Field(
        default=None,
        description="needed: the original that you have seen. For an adult, `court-decision` or `appointment`",
    )
    until: Day | None = Field(
        default=None, description="the last day, at most a year from now; needed if the ward is an adult"
    )


class ConfirmedGuardianship(LazyModel):
    id: UUID
    ends_at: datetime
    status: Literal["waiting", "live"]


class ProofRead(Body):
    """What the second clerk has read in the proof. Name the ward either by `ward_id_number` or by `ward_document`."""

    ward_id_number: Who | None = None
    ward_document: IdentityDocument | None = None
    guardian_name: Annotated[Text, Field(min_length=1, max_length=100)]
    proof: Proof


class WaitingGuardianship(LazyModel):
    id: UUID
    ward: str = Field(description="the name, masked")
    guardian: str = Field(description="the name, masked")
    recorded_by: str = Field(description="the first clerk's name")
    created_at: datetime
    ends_at: datetime
    can_countersign: bool = Field(description="false for the clerk who has recorded it")


class WaitingGuardianships(LazyModel):
    items: list[WaitingGuardianship]
    next: str | None = Field(description="the `cursor` of the next page")
