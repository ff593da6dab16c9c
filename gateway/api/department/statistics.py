"""Statistics of a department's cases."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.department.statistics_schemas import CaseStatistics
from gateway.api.router_factory import make_router
from gateway.api.schemas import Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases", "/statistics")

Since = Annotated[
    Text | None,
    Query(alias="from", max_length=10, description="the first month, `2026-11`. Without it, you get twelve months"),
]
Until = Annotated[Text | None, Query(max_length=10, description="the last month. Without it, the current one")]
Code = Annotated[Text | None, Query(max_length=64)]

Region = Annotated[Text | None, Query(max_length=64, description="a region (GB/T 2260), with everything in it")]


@router.get("/cases", response_model=CaseStatistics)
async def get_case_statistics(
    services: Services,
    actor: CasesActor,
    department: Code = None,
    item: Code = None,
    since: Since = None,
    until: Until = None,
    region: Region = None,
) -> Response:
    """Get the statistics of a department's cases. They are for its officers and API clients. Operators get those of any
    department, or of all together. Officers of a region's hall only get the statistics of this hall's region. A
    successor also gets those of the closed department, if it names it.

    `now` is counted every 15 seconds. The statistics of a month include each event within seconds.
    """
    filters = (department, item, since, until, region)
    statistics = await services.by(actor).call(cases.get_case_statistics, *filters)
    # both are for the page. Whoever read `fairness` day after day could identify one person from the difference
    shown = {name: value for name, value in statistics.items() if name not in ("fairness", "recent_times")}
    return JSONResponse(shown, headers={"Cache-Control": "no-store"})
