"""What corrections have done to the answers of a case."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from pydantic import BaseModel, Field
from starlette.responses import JSONResponse, Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.cases import Purpose
from gateway.api.router_factory import make_router
from gateway.rpc_methods import cases

router = make_router("cases", "/cases")


class AnswerChange(BaseModel):
    """A correction that has changed answers, or may have."""

    sequence: int | None = Field(description="its entry in the history; null while a part of a joint case waited")
    at: datetime
    event: str
    changed: list[str] | None = Field(description="the changed fields and cells; null if that was not recorded")
    unrequested: list[str] | None = Field(description="those of them that staff had not named in their request")
    before: dict[str, Any] | None = Field(description="the whole form; null if it was not recorded or its key is lost")
    after: dict[str, Any] | None


class AnswerChanges(BaseModel):
    items: list[AnswerChange]


@router.get("/{number:code}/answer-changes", response_model=AnswerChanges)
async def list_answer_changes(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """Read the answers before and after each correction, the oldest first. Look at them before you decide."""
    return JSONResponse(await services.by(actor).call(cases.get_answer_changes, number, purpose))
