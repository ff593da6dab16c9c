"""The names of places that visitors rate, such as clinics and care homes."""

from __future__ import annotations

from pydantic import Field
from starlette.responses import Response

from gateway.api.authentication import Services
from gateway.api.lazy_model import LazyModel
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import rating

router = make_router("ratings", "/places")


class RatedPlace(LazyModel):
    """A place where people are served without a case, and rate their visit."""

    id: str
    name: dict[str, str] = Field(description="by language")


@router.get("/{place:code}", response_model=RatedPlace)
async def get_rated_place(services: Services, place: str) -> Response:
    """Get the name of a place that visitors rate. A place that was removed keeps its name."""
    return JSONResponse(await services.call(rating.get_place_name, place))
