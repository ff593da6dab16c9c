"""Levels of identity assurance, for the API clients of the counter."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.counter.identity_assurance_schemas import AssuranceRaised, CardSeen
from gateway.api.person_id_schemas import number_of
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import identity

router = make_router("assurance")


@router.post("/assurance", response_model=AssuranceRaised)
async def raise_assurance(services: Services, actor: CasesActor, seen: CardSeen) -> Response:
    """Raise the account of a citizen who is at the counter to assurance level 3. Only a clerk at the hall who has seen
    the citizen's identity card may do this.

    Anybody can register in another person's name. So if somebody can sign in to the account, the citizen must first
    read out a code from its phone (`POST /presence/codes`, then `POST /presence`, at most two minutes earlier). Without
    the code, the account reaches only level 2, and a request that would merge two accounts fails with `phoneCode`."""
    previous = number_of(None, seen.former) if seen.former else None
    arguments = (seen.username, number_of(seen.id_number, seen.document), previous, seen.name)
    return JSONResponse(await services.by(actor).call(identity.raise_assurance, *arguments, rename=seen.rename))
