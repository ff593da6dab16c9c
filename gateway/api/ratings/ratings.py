"""The rating of a closed case, which can be given once, and the public statistics."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from pydantic import WithJsonSchema
from starlette.responses import Response

from chassis.util import clock
from gateway.api.authentication import CasesActor, Services
from gateway.api.ratings.encounter_schemas import ClosingRating, EncounterRatingGiving
from gateway.api.ratings.encounters import NO_STORE, rate
from gateway.api.ratings.rating_schemas import FollowedRating, Rating, RatingGiving, RatingStatistics
from gateway.api.router_factory import make_router
from gateway.api.schemas import Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases, rating
from onehall.contracts.errors import CaseNotClosed, NotFound

router = make_router("ratings")

Filter = Annotated[Text | None, Query(max_length=64)]
Month = Annotated[
    Text | None, Query(max_length=10, description="a month, `2026-11`. Without it, you get the last twelve months")
]

_SHAPES = ("RatingGiving", "EncounterRatingGiving")
ClosingRatingGiving = Annotated[
    EncounterRatingGiving,
    # `RatingGiving` allows nothing that `EncounterRatingGiving` does not allow. It is listed because generated clients
    # have a class of this name
    WithJsonSchema({"anyOf": [{"$ref": f"#/components/schemas/{name}"} for name in _SHAPES]}),
]


@router.post("/cases/{number:code}/rating", status_code=201, response_model=Rating | ClosingRating)
async def rate_case(services: Services, actor: CasesActor, number: str, opinion: ClosingRatingGiving) -> Response:
    """Rate the closing of a case. It takes the same members as the rating of an encounter."""
    try:
        saved = await rate(services, actor, number, None, opinion)
    except NotFound as missing:
        if missing.args[:1] == ("encounter",):
            raise CaseNotClosed(number) from missing
        raise
    if opinion.model_fields_set <= RatingGiving.model_fields.keys():
        # a client that sends the short shape reads the short shape
        return JSONResponse({name: saved[name] for name in Rating.model_fields}, status_code=201, headers=NO_STORE)
    # `rating` does not store the number and the time of an anonymous rating, but the response at this path has them
    known = {"number": number, "at": clock.now().isoformat().replace("+00:00", "Z")}
    return JSONResponse(known | saved, status_code=201, headers=NO_STORE)


@router.get("/cases/{number:code}/rating", response_model=FollowedRating)
async def get_rating(services: Services, actor: CasesActor, number: str) -> Response:
    # whoever may not see the case may not see its rating
    try:
        await services.by(actor).call(cases.get_case, number)
    except NotFound:
        await services.by(actor).call(cases.get_external_case, number)
    return JSONResponse(await services.by(actor).call(rating.get_rating, number))


@router.get("/statistics/ratings", response_model=RatingStatistics)
async def get_statistics(
    services: Services,
    item: Filter = None,
    department: Filter = None,
    region: Filter = None,
    month: Month = None,
    hall: Filter = None,
    window: Filter = None,
    channel: Filter = None,
) -> Response:
    """Get public statistics about ratings.

    `items` covers all ratings since the beginning, and only `item` and `department` filter it. `figures` covers one
    month, or the last twelve months. `/figures/ratings.csv` has the same statistics for spreadsheets. New ratings are
    added at night, at least five at once. Ratings of clinics and care homes are not included.
    """
    statistics = await services.call(rating.get_statistics, item, department, region, month, hall, window, channel)
    return JSONResponse(statistics, headers={"Cache-Control": "public, max-age=10"})
