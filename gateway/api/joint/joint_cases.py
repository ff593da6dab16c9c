"""Joint cases: one form files several items at once, and their progress is shown together. Each item becomes a part of
the joint case, and also a case of its own at `/cases`."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.parameters import IdempotencyKey
from gateway.api.joint.joint_schemas import JointAction, JointFiling, JointList, WholeJoint
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of, new_idempotency_key, with_consent_explanations

router = make_router("joint cases", "/joint-cases")


@router.post("", status_code=201, response_model=WholeJoint)
async def submit_joint_case(
    services: Services, actor: CasesActor, filing: JointFiling, idempotency_key: IdempotencyKey = None
) -> Response:
    """File a joint case. If you may have to retry the request, send an `Idempotency-Key`, as for `POST /cases`."""
    key = idempotency_key or new_idempotency_key()
    account = await account_of(services, actor)
    filed = await services.by(actor).call(
        cases.submit_joint_application, filing.item, filing.form, key, options=filing.to_options(), account=account
    )
    joint = with_consent_explanations(filed)
    return JSONResponse(joint, status_code=201, headers={"Location": f"/api/v1/joint-cases/{joint['number']}"})


@router.get("", response_model=JointList)
async def list_joint_cases(services: Services, actor: CasesActor, cursor: Cursor = None, limit: Limit = 20) -> Response:
    """List the caller's own joint cases, the newest first."""
    return JSONResponse(await services.by(actor).call(cases.list_joint_cases, cursor, limit))


@router.get("/{number:code}", response_model=WholeJoint)
async def get_joint_case(services: Services, actor: CasesActor, number: str) -> Response:
    return JSONResponse(with_consent_explanations(await services.by(actor).call(cases.get_joint_case, number)))


@router.post("/{number:code}/actions", response_model=WholeJoint)
async def act_on_joint_case(services: Services, actor: CasesActor, number: str, action: JointAction) -> Response:
    """Take an action on a joint case. `withdraw` all parts or one, or `correct` a part that has not begun. To correct a
    part that has begun, use its own case at `/cases`."""
    arguments = (number, action.action, action.part, action.form)
    account = await account_of(services, actor) if action.form is not None else None
    return JSONResponse(
        with_consent_explanations(await services.by(actor).call(cases.act_on_joint_case, *arguments, account=account))
    )
