"""Companies: who belongs to them, and so may act for them. Clerks confirm representatives here."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.api.account.company_schemas import (
    BusinessLicence,
    Company,
    ConfirmedCompany,
    InvitedMember,
    MemberInvitation,
    Memberships,
)
from gateway.api.authentication import ActorOfKnownClient, Services
from gateway.api.router_factory import make_router
from gateway.api.schemas import ONE_OR_MORE, Id
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import identity

router = make_router("mandates")

Confirmed = Annotated[
    list[str] | None,
    Query(max_length=10, description="the confirmed warnings. A representative who leaves gets `only-representative`"),
    ONE_OR_MORE,
]


@router.get("/memberships", response_model=Memberships)
async def list_memberships(services: Services, actor: ActorOfKnownClient) -> Response:
    """List the caller's companies and invitations. With the id of a membership, they can get a token to act for the
    company (RFC 8693)."""
    return JSONResponse(await services.by(actor).call(identity.list_companies))


@router.get("/memberships/{membership:code}", response_model=Company)
async def get_company(services: Services, actor: ActorOfKnownClient, membership: Id) -> Response:
    """Get the company of one of the caller's own memberships, with its members. A handler sees no other handlers."""
    return JSONResponse(await services.by(actor).call(identity.get_company, membership))


@router.post("/memberships/{membership:code}/invitations", status_code=201, response_model=InvitedMember)
async def invite_member(
    services: Services, actor: ActorOfKnownClient, membership: Id, invitation: MemberInvitation
) -> Response:
    """Invite somebody to the company of the caller's own membership. The response does not show whether this person has
    an account. Somebody who is already a member gets the new rights at once, and the id is that of their membership."""
    arguments = (membership, invitation.person, invitation.role, invitation.items)
    return JSONResponse({"id": await services.by(actor).call(identity.invite_member, *arguments)}, status_code=201)


@router.post("/memberships/{membership:code}/accept", status_code=204)
async def accept_membership(services: Services, actor: ActorOfKnownClient, membership: Id) -> Response:
    """Accept an invitation to the caller. This needs level of assurance 2."""
    await services.by(actor).call(identity.accept_membership, membership)
    return Response(status_code=204)


@router.delete("/memberships/{membership:code}", status_code=204)
async def end_membership(
    services: Services, actor: ActorOfKnownClient, membership: Id, confirmed: Confirmed = None
) -> Response:
    """End a membership or an invitation: the caller's own, or one that they manage. Its tokens stop working within two
    seconds."""
    await services.by(actor).call(identity.end_membership, membership, confirmed or [])
    return Response(status_code=204)


@router.post("/companies/confirmations", status_code=201, response_model=ConfirmedCompany)
async def confirm_company(services: Services, actor: ActorOfKnownClient, licence: BusinessLicence) -> Response:
    """Confirm that the person at the counter is a company's legal representative. Only for a clerk who has read their
    card, acts for them, and has seen the business licence. A new representative of a known company needs two clerks."""
    arguments = (licence.credit_code, licence.name, licence.address)
    confirmed = await services.by(actor).call(identity.confirm_company, *arguments)
    return JSONResponse({"membership": confirmed["membership"], "name": confirmed["name"]}, status_code=201)
