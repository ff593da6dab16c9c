"""Mandates: who may act for whom. Clerks also confirm guardianships here."""

from __future__ import annotations

from starlette.responses import JSONResponse, Response

from gateway.api.account.mandate_schemas import Confirmation, ConfirmedGuardianship, Mandate, MandateGrant, Mandates
from gateway.api.authentication import ActorOfKnownClient, CasesActor, Services
from gateway.api.person_id_schemas import number_of
from gateway.api.router_factory import make_router
from gateway.api.schemas import Id
from gateway.rpc.methods import identity

router = make_router("mandates")


@router.get("/mandates", response_model=Mandates)
async def list_mandates(services: Services, actor: CasesActor) -> Response:
    """List the mandates that the caller has given and received. While a mandate is valid, the person who received it
    can get a token to act for the other one (RFC 8693)."""
    return JSONResponse(await services.by(actor).call(identity.list_mandates))


@router.post("/mandates", status_code=201, response_model=Mandate)
async def grant_mandate(services: Services, actor: ActorOfKnownClient, grant: MandateGrant) -> Response:
    """Offer a mandate to somebody. They find it among their own mandates, and accept it there. The response does not
    show whether this person exists.

    Only for clients that an operator has registered. The person is notified on every channel that they have given a
    mandate.
    """
    arguments = (grant.agent, grant.item, grant.number, grant.until)
    return JSONResponse(await services.by(actor).call(identity.grant_mandate, *arguments), status_code=201)


@router.post("/mandates/{mandate:code}/accept", status_code=204)
async def accept_mandate(services: Services, actor: ActorOfKnownClient, mandate: Id) -> Response:
    """Accept a mandate that was offered to the caller. Only for clients that an operator has registered."""
    await services.by(actor).call(identity.accept_mandate, mandate)
    return Response(status_code=204)


@router.delete("/mandates/{mandate:code}", status_code=204)
async def end_mandate(services: Services, actor: CasesActor, mandate: Id) -> Response:
    """End a mandate. Both sides can do this at any time. Tokens that were issued for it stop working within five
    minutes."""
    await services.by(actor).call(identity.end_mandate, mandate)
    return Response(status_code=204)


@router.post("/guardianships", status_code=201, response_model=ConfirmedGuardianship)
async def confirm_guardianship(services: Services, actor: CasesActor, seen: Confirmation) -> Response:
    """Confirm that somebody is the guardian of another person. Only for a clerk at the hall, who has seen both people's
    identity documents and the proof of the guardianship."""
    ward = number_of(seen.ward_id_number, seen.ward_document, "ward_")
    guardian = number_of(seen.guardian_id_number, seen.guardian_document, "guardian_")
    arguments = (ward, guardian, seen.ward_name, seen.until, seen.ward_birth_date, seen.guardian_birth_date)
    confirmed = await services.by(actor).call(identity.confirm_guardianship, *arguments)
    return JSONResponse(confirmed, status_code=201)
