"""The PDF of a form that is filled in online."""

from __future__ import annotations

from typing import Any, Final

from fastapi import Request
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.parameters import Purpose
from gateway.api.router_factory import make_router
from gateway.api.schemas import FILE, Id
from gateway.printing.forms.printer import PDF
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.state import get_state

router = make_router("documents")

_RESPONSES: Final[dict[int | str, dict[str, Any]]] = {200: {"content": {PDF: FILE}}}


@router.get("/drafts/{draft:code}/forms/{document:code}/print", response_class=Response, responses=_RESPONSES)
async def print_draft_form(
    request: Request, services: Services, actor: CasesActor, draft: Id, document: Id
) -> Response:
    """Download a document that is `filled_online`, with the answers of a draft. It can be signed on paper."""
    form = await services.by(actor).call(cases.get_draft_print, draft, document)
    return await get_state(request).form_printer.download(form)


@router.get("/cases/{number:code}/forms/{document:code}/print", response_class=Response, responses=_RESPONSES)
async def print_case_form(
    request: Request, services: Services, actor: CasesActor, *, number: Id, document: Id, purpose: Purpose = None
) -> Response:
    """Download a document that is `filled_online`, with the current answers of a case. If they were confirmed, it says
    by whom and when."""
    account = await account_of(services, actor) if actor.is_company else None
    form = await services.by(actor).call(cases.get_case_print, number, document, purpose, account)
    return await get_state(request).form_printer.download(form)
