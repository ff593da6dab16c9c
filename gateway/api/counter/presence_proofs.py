"""Proofs that a citizen is at a clerk's counter. Such a proof is the `subject_token` of a token exchange (RFC 8693)."""

from __future__ import annotations

from fastapi import Request
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.counter.presence_schemas import (
    CardReading,
    CodeReading,
    CodeSending,
    CodeSent,
    DocumentReading,
    NewPerson,
    PresenceProof,
)
from gateway.api.person_id_schemas import number_of
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import identity
from gateway.web.state import get_state

router = make_router("presence")


@router.post("/presence", status_code=201, response_model=PresenceProof)
async def prove_presence(
    services: Services, actor: CasesActor, reading: CardReading | DocumentReading | CodeReading
) -> Response:
    """Prove that a citizen is at the clerk's counter. Only for a clerk at the hall. `presence_token` works once, for
    this clerk, within two minutes."""
    if isinstance(reading, CardReading | DocumentReading):
        number = reading.id_number if isinstance(reading, CardReading) else number_of(None, reading.document)
        proof = await services.by(actor).call(identity.prove_presence, number)
    else:
        arguments = (reading.challenge, reading.code)
        proof = await services.by(actor).call(identity.prove_presence_by_code, *arguments)
    return JSONResponse(proof, status_code=201)


@router.post("/presence/codes", status_code=202, response_model=CodeSent)
async def send_presence_code(services: Services, actor: CasesActor, sending: CodeSending) -> Response:
    """Send a code to a citizen's phone, with which they can prove at the counter who they are. The code is only sent if
    the number is confirmed for an account, but the response is the same for every number."""
    sent = await services.by(actor).call(identity.send_presence_code, sending.phone)
    return JSONResponse(sent, status_code=202)


@router.post("/presence/accounts", status_code=201, response_model=PresenceProof)
async def register_at_counter(request: Request, services: Services, actor: CasesActor, person: NewPerson) -> Response:
    """Open an account for a person without one. Only for a clerk at the hall, who has seen their card. Nobody can sign
    in to the new account until the person gets a code for it at a counter."""
    number = number_of(person.id_number, person.document)
    proof = await get_state(request).upstreams.with_register(
        lambda registry_result: services.by(actor).call(
            identity.register_at_counter, number, person.name, registry_result
        )
    )
    return JSONResponse(proof, status_code=201)
