"""The schemas of requests for a colleague's confirmation."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from chassis.domain.responses import casework
from gateway.api.cases.case_schemas import Case
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, Code, Note

Act = Literal["reopen", "revoke", "untrue"]


class SecondOfficerAsking(Body):
    act: Act = Field(
        description="`reopen` an approved case, `revoke` its result, or record that its declaration is `untrue`"
    )
    reason: Code | None = Field(default=None, description="for `revoke`: one of the result's `reasons`")
    note: Note = Field(description="why. The applicant reads this when a colleague has confirmed it")


@describes(casework.NewSecondOfficerRequest)
class NewSecondOfficerRequest(LazyModel): ...


@describes(casework.SecondOfficerRequest)
class SecondOfficerRequest(LazyModel):
    act: Act
    needs_signer: bool = False


class CaseToConfirm(Case):
    request: SecondOfficerRequest


class CasesToConfirm(LazyModel):
    items: list[CaseToConfirm]
    next: str | None
