"""Encounters of a case: each time that its applicant was served. Each encounter can have one rating."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Path
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.ratings.encounter_schemas import ChangedRating, EncounterList, EncounterRating, EncounterRatingGiving
from gateway.api.ratings.rating_schemas import Rating
from gateway.api.router_factory import make_router
from gateway.api.schemas import Digits
from gateway.http.json_response import JSONResponse
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, rating
from onehall.contracts.actors import Actor

router = make_router("ratings", "/cases/{number:code}")

NO_STORE = {"Cache-Control": "no-store"}

Sequence = Annotated[
    int, Path(ge=1, le=2**31 - 1, description="the `sequence` of the encounter's entry in the case's history"), Digits
]


@router.get("/encounters", response_model=EncounterList)
async def list_encounters(services: Services, actor: CasesActor, number: str) -> Response:
    """List the encounters of a case. The applicant can rate each of them once. An anonymous rating is not shown, not
    even to its author."""
    shown = await services.by(actor).call(cases.get_encounters, number)
    return JSONResponse(await services.by(actor).call(rating.list_encounters, shown))


@router.post("/encounters/{sequence}/rating", status_code=201, response_model=EncounterRating)
async def rate_encounter(
    services: Services, actor: CasesActor, number: str, sequence: Sequence, opinion: EncounterRatingGiving
) -> Response:
    """Rate an encounter. The `code` of an anonymous rating is only shown in this response. Its author needs the code to
    read the department's answer at `/rate/answer`."""
    saved = await rate(services, actor, number, sequence, opinion)
    return JSONResponse(saved, status_code=201, headers=NO_STORE)


async def rate(
    services: Rpc, actor: Actor, number: str, sequence: int | None, opinion: EncounterRatingGiving
) -> dict[str, Any]:
    """Save a rating of the encounter `sequence`, or of the closing of the case if `sequence` is `None`. Return the
    saved rating."""
    shown = await services.by(actor).call(cases.get_encounters, number)
    saved: dict[str, Any] = await services.by(actor).call(rating.rate_encounter, shown, sequence, opinion.model_dump())
    return saved


@router.put("/encounters/{sequence}/rating", response_model=EncounterRating)
async def change_encounter_rating(
    services: Services, actor: CasesActor, number: str, sequence: Sequence, opinion: ChangedRating
) -> Response:
    """Change the rating of an encounter, within a day after it was given. What you leave out is removed, except the
    pictures. An anonymous rating cannot be read, so it keeps all that you leave out."""
    shown = await services.by(actor).call(cases.get_encounters, number)
    given = opinion.model_dump(exclude_unset=True)
    changed = await services.by(actor).call(rating.change_rating, shown, sequence, given)
    return JSONResponse(changed, headers=NO_STORE)


@router.put("/rating", response_model=Rating)
async def change_rating(services: Services, actor: CasesActor, number: str, opinion: ChangedRating) -> Response:
    """Change the rating of the closing of a case, within a day after it was given."""
    shown = await services.by(actor).call(cases.get_encounters, number)
    changed = await services.by(actor).call(rating.change_rating, shown, None, opinion.model_dump())
    return JSONResponse({name: changed[name] for name in Rating.model_fields})
