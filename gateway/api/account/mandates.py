"""Mandates: who may act for whom. Clerks also record, countersign and end guardianships here."""

from __future__ import annotations

from starlette.responses import Response

from chassis.domain.responses.guardianships import Countersignature, GuardianshipEntry
from gateway.api.account.mandate_schemas import (
    Confirmation,
    ConfirmedGuardianship,
    Mandate,
    MandateGrant,
    Mandates,
    ProofRead,
    WaitingGuardianships,
)
from gateway.api.authentication import ActorOfKnownClient, CasesActor, Services
from gateway.api.person_id_schemas import number_of
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Id
from gateway.http.json_response import JSONResponse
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
    """End a mandate. Both sides can do this at any time. Tokens that were issued for it stop working within two
    seconds."""
    await services.by(actor).call(identity.end_mandate, mandate)
    return Response(status_code=204)


@router.post("/guardianships", status_code=201, response_model=ConfirmedGuardianship)
async def confirm_guardianship(services: Services, actor: CasesActor, seen: Confirmation) -> Response:
    """Record that somebody is the guardian of another person. Only for a clerk at the hall, who has seen the proof of
    the guardianship and has read the guardian's card (`POST /presence`, at most two minutes earlier).

    The guardianship of an adult has the status `waiting`, and opens nothing until a second clerk countersigns it. So
    has that of a child who is already known, if no ID number shows the child's age."""
    entry = GuardianshipEntry(
        ward_id_number=number_of(seen.ward_id_number, seen.ward_document, "ward_"),
        ward_name=seen.ward_name or "",
        proof=seen.proof or "",
        ward_birth_date=seen.ward_birth_date or "",
        guardian_birth_date=seen.guardian_birth_date or "",
        until=seen.until or "",
    )
    guardian = number_of(seen.guardian_id_number, seen.guardian_document, "guardian_")
    recorded = await services.by(actor).call(identity.record_guardianship_by_card, guardian, entry)
    return JSONResponse(recorded, status_code=201)


@router.get("/guardianships/waiting", response_model=WaitingGuardianships)
async def list_waiting_guardianships(services: Services, actor: CasesActor, cursor: Cursor = None) -> Response:
    """List the guardianships of all halls that wait for a second clerk, the newest first. Only for a clerk at the
    hall."""
    return JSONResponse(await services.by(actor).call(identity.list_waiting_guardianships, cursor))


@router.post("/guardianships/{mandate:code}/countersign", status_code=204)
async def countersign_guardianship(services: Services, actor: CasesActor, mandate: Id, read: ProofRead) -> Response:
    """Put a waiting guardianship in force. Only for a clerk of any hall who has seen the proof, has not recorded the
    guardianship, and is neither the ward nor one of the ward's guardians."""
    ward = number_of(read.ward_id_number, read.ward_document, "ward_")
    signature = Countersignature(ward_id_number=ward, guardian_name=read.guardian_name, proof=read.proof)
    await services.by(actor).call(identity.countersign_guardianship, mandate, signature)
    return Response(status_code=204)


@router.delete("/guardianships/{mandate:code}", status_code=204)
async def end_guardianship(services: Services, actor: CasesActor, mandate: Id) -> Response:
    """End a guardianship, as a clerk at the hall. Unless it waits for a second clerk, first read the card of the ward
    or the guardian (`POST /presence`). The ward and all guardians are notified."""
    await services.by(actor).call(identity.end_guardianship_without_visit, mandate)
    return Response(status_code=204)
