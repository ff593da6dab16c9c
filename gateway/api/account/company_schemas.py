"""The schemas of companies and their members."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from pydantic import BaseModel, Field

from gateway.api.account.mandate_schemas import Who
from gateway.api.schemas import Body, Code, Text
from onehall.contracts.responses.companies import MAX_ADDRESS, MAX_ITEMS, MAX_NAME

Role = Literal["representative", "manager", "handler"]


class Membership(BaseModel):
    id: UUID
    company: str = Field(description="the company's `sub`, which is the `applicant` of its cases")
    name: str
    credit_code: str
    role: Role
    items: list[str] = Field(description="the service items that the member may handle; empty for all")
    is_invitation: bool
    needs_review: bool = Field(description="whether a new representative has yet to look at the members")
    is_deregistered: bool


class Memberships(BaseModel):
    memberships: list[Membership]
    is_enabled: bool = Field(description="always true")
    has_register: bool


class CompanyMember(BaseModel):
    id: UUID
    name: str = Field(description="until the person has accepted, this is the invited number, masked")
    role: Role
    items: list[str]
    is_invitation: bool
    since: datetime
    can_remove: bool


class Company(BaseModel):
    name: str
    credit_code: str
    address: str
    representative: str | None
    is_deregistered: bool
    own: Membership
    members: list[CompanyMember]
    can_invite: list[Role]


class MemberInvitation(Body):
    person: Who = Field(description="phone number, ID number or number of another identity document")
    role: Literal["manager", "handler"]
    items: list[Code] = Field(default=[], max_length=MAX_ITEMS, description="restricts a handler; empty for all")


class InvitedMember(BaseModel):
    id: UUID


class BusinessLicence(Body):
    credit_code: Annotated[Text, Field(max_length=40, examples=["91511602MA0000001P"])]
    name: Annotated[Text, Field(max_length=MAX_NAME)]
    address: Annotated[Text, Field(max_length=MAX_ADDRESS)]


class ConfirmedCompany(BaseModel):
    membership: UUID | None = Field(description="null while a second clerk has yet to confirm")
    name: str
