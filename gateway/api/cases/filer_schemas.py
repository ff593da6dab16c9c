"""The schemas that say who has filed a case."""

from __future__ import annotations

from datetime import datetime
from typing import Literal

from pydantic import BaseModel, Field

from onehall.contracts.identity_verification import CompanyState, Comparison, PartyRole, Route, Status


class IdentityVerification(BaseModel):
    method: str = Field(examples=["registry", "upstream", "counter", "partner"], description="who has confirmed it")
    at: datetime


class FilingPerson(BaseModel):
    name: str = Field(description="the name of the account. Without `verification`, nobody has confirmed it")
    verification: IdentityVerification | None


class FiledBy(BaseModel):
    identity: Status = Field(description="`verified` only if that is true of `person` and of `agent`")
    route: Route | None = Field(description="how it was filed, or null if that was not recorded")
    person: FilingPerson | None = Field(description="the applicant, unless that is a company")
    company: str | None = Field(description="the name of the company that applies")
    company_verification: IdentityVerification | None = Field(
        default=None, description="how and when the company's business licence was verified"
    )
    agent: FilingPerson | None = Field(description="the guardian, agent or company's member who has filed it")
    comparisons: dict[str, Comparison] = Field(
        description="the answers about the applicant, by field, compared with what the account has confirmed"
    )


class Party(BaseModel):
    role: PartyRole = Field(description="`stated-company`: a person has typed its code. The case is still the person's")
    kind: Literal["person", "company"]
    name: str | None = Field(description="a person's at the filing, a company's now. Null if it was not recorded")
    credit_code: str | None = None
    former_names: list[str] | None = None
    state: CompanyState | None = Field(default=None, description="of a company. `unknown`: it is not confirmed here")
    is_member: bool | None = Field(
        default=None,
        description="whether the applicant belongs to the stated company now, or the agent to theirs. Null if unknown",
    )
