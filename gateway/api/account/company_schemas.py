"""The schemas of companies and their members."""

from __future__ import annotations

from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from chassis.domain.responses import companies
from chassis.domain.responses.companies import MAX_ADDRESS, MAX_ITEMS, MAX_NAME
from gateway.api.account.mandate_schemas import Who
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Code, Text


@describes(companies.Membership)
class Membership(LazyModel): ...


@describes(companies.Memberships)
class Memberships(LazyModel): ...


@describes(companies.Member)
class CompanyMember(LazyModel): ...


@describes(companies.CompanyView)
class Company(LazyModel): ...


class MemberInvitation(Body):
    person: Who = Field(description="phone number, ID number or number of another identity document")
    role: Literal["manager", "handler"]
    items: list[Code] = Field(default=[], max_length=MAX_ITEMS, description="restricts a handler; empty for all")


class InvitedMember(LazyModel):
    id: UUID


class BusinessLicence(Body):
    credit_code: Annotated[Text, Field(max_length=40, examples=["91511602MA0000001P"])]
    name: Annotated[Text, Field(max_length=MAX_NAME)]
    address: Annotated[Text, Field(max_length=MAX_ADDRESS)]


@describes(companies.Confirmation, without={"changes"})
class ConfirmedCompany(LazyModel): ...
