"""One-time codes (OTP) and security notices that wait to be sent, for the platform's own process that sends them."""

from __future__ import annotations

from typing import Any

from starlette.responses import Response

from gateway.api.authentication import CodesActor, Services
from gateway.api.internal.contact_schemas import CodesQuestion, SecurityNoticesQuestion
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import identity

router = make_router("codes")


@router.post("/codes", response_model=dict[str, dict[str, Any]])
async def get_codes(services: Services, actor: CodesActor, question: CodesQuestion) -> Response:
    """Get the one-time codes that still need to be sent, with the phone number or email address for each.

    Each code belongs to a sign-in or another request that waits for it (a challenge). Send the ids of the challenges in
    the body, since URLs are logged.
    """
    return JSONResponse(await services.by(actor).call(identity.get_codes, question.challenges))


@router.post("/codes/taken", response_model=dict[str, dict[str, Any]])
async def answer_claims(services: Services, actor: CodesActor, question: CodesQuestion) -> Response:
    """Get the phone numbers and email addresses to which no code is sent, because they already belong to another
    account. Send each of them a message that says so.

    Like for `/codes`, the body has the ids of the requests that wait for a code (the challenges).
    """
    return JSONResponse(await services.by(actor).call(identity.answer_claims, question.challenges))


@router.post("/codes/announced", response_model=dict[str, dict[str, Any]])
async def get_announced(services: Services, actor: CodesActor, question: CodesQuestion) -> Response:
    """Get the addresses of people who have to be notified that somebody asks them for a mandate (the `purpose` is
    `mandate-request`), offers them one (`mandate-offer`), or that their account is closed (`account-closed`). The
    message about it contains no code.

    Like for `/codes`, the body has the ids of the challenges.
    """
    return JSONResponse(await services.by(actor).call(identity.get_announced, question.challenges))


@router.post("/security-notices", response_model=dict[str, dict[str, Any]])
async def get_security_notices(services: Services, actor: CodesActor, question: SecurityNoticesQuestion) -> Response:
    """Get changes of how accounts are protected, such as a new password, and the addresses at which their owners have
    to be notified about them."""
    return JSONResponse(await services.by(actor).call(identity.get_security_notices, question.notices))


@router.post("/codes/sent", status_code=204)
async def confirm_sent(services: Services, actor: CodesActor, question: CodesQuestion) -> Response:
    """Confirm that the codes of these challenges were sent. After that, `/codes` does not return them again."""
    await services.by(actor).call(identity.confirm_codes_sent, question.challenges)
    return Response(status_code=204)
