"""The schemas of requests for a colleague's confirmation."""

from __future__ import annotations

from datetime import datetime
from typing import Literal
from uuid import UUID

from pydantic import Field

from gateway.api.cases.case_schemas import Case
from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Code, Note

Act = Literal["reopen", "revoke", "untrue"]


class SecondOfficerAsking(Body):
    act: Act = Field(
        description="`reopen` an approved case, `revoke` its result, or record that its declaration is `untrue`"
    )
    reason: Code | None = Field(default=None, description="for `revoke`: one of the result's `reasons`")
    note: Note = Field(description="why. The applicant reads this when a colleague has confirmed it")


class NewSecondOfficerRequest(LazyModel):
    id: UUID


class SecondOfficerRequest(LazyModel):
    id: UUID
    act: Act
    reason: str | None
    note: str
    asked_at: datetime
    asked_by: str | None = Field(description="the name of the officer who asks, if it is known")
    is_own: bool
    may_confirm: bool = Field(description="whether you are the colleague who may confirm this")
    needs_signer: bool = Field(default=False, description="whether only one of the office's signers may confirm this")


class CaseToConfirm(Case):
    request: SecondOfficerRequest


class CasesToConfirm(LazyModel):
    items: list[CaseToConfirm]
    next: str | None
