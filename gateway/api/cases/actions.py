"""Actions on a case, by its applicant or by staff."""

from __future__ import annotations

from typing import Any

from starlette.responses import Response

from chassis.domain.responses.cases import CaseView
from gateway.api import etags
from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.acting_staff_names import Colleague, dump_official, is_for_official
from gateway.api.cases.case_schemas import Case, CaseAction, Confirming
from gateway.api.cases.parameters import IfMatch
from gateway.api.router_factory import make_router
from gateway.api.schemas import IdempotencyKeyHeader
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from onehall.contracts.errors import Fault, InvalidInput

router = make_router("cases", "/cases")


@router.post("/{number:code}/actions", response_model=Case)
async def act_on_case(
    services: Services,
    actor: Colleague,
    number: str,
    action: CaseAction,
    if_match: IfMatch = None,
    idempotency_key: IdempotencyKeyHeader = None,
) -> Response:
    """Do an action on a case, and get the case as it is then.

    If the response is 412, `changes` lists what has happened to the case since the version in `If-Match`. For staff,
    what only the clock has written (`case.due-soon`, `case.overdue`, `case.escalated`, `case.limit-moved`) outdates
    nothing.

    Some actions need `If-Match`, among them every decision: without it the response is 428. A 422 names each missing
    value by its `pointer`, or each unconfirmed warning by its code in `errors[].warning`.
    """
    if is_for_official(actor, action.official):
        case = await _act_for_official(services, actor, number, action, if_match, idempotency_key)
        return JSONResponse(case, headers=etags.etag(case))
    arguments = (number, action.action, action.note, action.form, action.details(), etags.parse_if_match(if_match))
    more: dict[str, Any] = {"idempotency_key": idempotency_key} if idempotency_key else {}
    is_correction = action.form is not None or action.confirmations or action.for_whom
    account = await account_of(services, actor) if is_correction else None
    case = await services.by(actor).call(cases.act_on_case, *arguments, account=account, **more)
    return JSONResponse(case, headers=etags.etag(case))


@router.post("/{number:code}/confirmations", status_code=204)
async def confirm_forms(
    services: Services, actor: CasesActor, number: str, confirming: Confirming, if_match: IfMatch = None
) -> Response:
    """For the applicant of an open case: confirm the statements of forms that are filled in online. `If-Match` is
    needed, and names the version whose answers the person has read."""
    versions = etags.parse_if_match(if_match)
    account = await account_of(services, actor)
    await services.by(actor).call(cases.confirm_forms, number, confirming.confirmations, versions, account)
    return Response(status_code=204)


async def _act_for_official(
    services: Services, actor: Colleague, number: str, action: CaseAction, if_match: str | None, key: str | None
) -> CaseView:
    if action.form is not None:
        # only the applicant's own acts bring a form
        raise InvalidInput([Fault(pointer="/form", rule="additionalProperties", value=False)])
    return await services.by(actor).call(
        cases.act_for_official,
        number,
        action.action,
        dump_official(action.official),
        note=action.note,
        details=action.details(),
        versions=etags.parse_if_match(if_match),
        confirmed_by=dump_official(action.confirmed_by),
        idempotency_key=key,
    )
