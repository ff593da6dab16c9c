"""What corrections have done to the answers of a case."""

from __future__ import annotations

from starlette.responses import Response

from chassis.domain.responses import form_versions
from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.parameters import Purpose
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases", "/cases")


@describes(form_versions.AnswerChange)
class AnswerChange(LazyModel):
    """A correction that has changed answers, or may have."""


@describes(form_versions.AnswerChangeList)
class AnswerChanges(LazyModel): ...


@router.get("/{number:code}/answer-changes", response_model=AnswerChanges)
async def list_answer_changes(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """Read the answers before and after each correction, the oldest first. Look at them before you decide."""
    return JSONResponse(await services.by(actor).call(cases.get_answer_changes, number, purpose))
