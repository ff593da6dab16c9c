"""The API with which another site reports its own cases to people's histories."""

from __future__ import annotations

from typing import Annotated, Literal, cast

from fastapi import Path, Security
from pydantic import Field
from starlette.responses import Response

from chassis.domain.external_sites import MAX_URL_LENGTH
from chassis.domain.responses import external_cases
from chassis.domain.responses.cases import CaseStatus, Decision
from gateway.api.authentication import Services, get_actor
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.router_factory import make_router
from gateway.api.schemas import TIME_FORMAT, Body, Code, Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases, identity
from onehall.contracts.actors import REPORT_SCOPE, Actor
from onehall.contracts.external_cases import MAX_STEPS, MAX_VERSION

router = make_router("external cases", "/external-cases")

Site = Annotated[Actor, Security(get_actor, scopes=[REPORT_SCOPE])]
Reference = Annotated[
    Text, Path(min_length=1, max_length=100, description="the case's number at your site, without any ID number")
]
# Some sites' numbers contain a slash, which the server decodes before it finds the route.
_CASE = "/{reference:path}"


class ReportedStep(Body):
    """A status that the case has reached."""

    status: CaseStatus
    at: Annotated[Text, Field(max_length=40, description="with an offset", json_schema_extra=TIME_FORMAT)]
    decision: Decision | None = Field(None, description="exactly if the status is `closed`")


class CaseReport(Body):
    """The whole case, as it is now at your site."""

    item: Code = Field(description="the code of a service item of your department that names your client")
    sub: Annotated[Text, Field(min_length=1, max_length=255, description="the `sub` of the person's sign-in")]
    version: int = Field(ge=1, le=MAX_VERSION, description="rises with each change of the case")
    url: Annotated[
        Text, Field(max_length=MAX_URL_LENGTH, description="the case's page, with the origin of the item's URL")
    ]
    steps: list[ReportedStep] = Field(min_length=1, max_length=MAX_STEPS, description="all so far, the oldest first")
    notified: bool = Field(False, description="you have notified the person, so they get only a message in the inbox")
    rated: bool = Field(False, description="you ask the person for a rating, so they get no invitation")


@describes(external_cases.ExternalReceipt)
class ReportReceipt(LazyModel):
    """What is stored after a report."""

    status: CaseStatus
    outcome: Literal["created", "updated", "unchanged"]


@router.put(_CASE, response_model=ReportReceipt)
async def report_external_case(services: Services, actor: Site, reference: Reference, report: CaseReport) -> Response:
    """Show a case of your site in the person's history. Send the whole case after each change, with your site's own
    token. Retries and the order of requests do not matter, because an older `version` changes nothing.

    The response is 403 for a new case without the person's consent, 409 for the same `version` with other content, 410
    for a case that was removed, and 429 past a rate limit.
    """
    rpc = services.by(actor)
    # Only a new case needs the consent, and only `cases` knows whether it is new.
    account = await rpc.call(identity.get_consenting_subject, report.sub)
    sent = cast("external_cases.ExternalReport", report.model_dump())
    return JSONResponse(await rpc.call(cases.report_external_case, reference, sent, account))


@router.delete(_CASE, status_code=204)
async def delete_external_case(services: Services, actor: Site, reference: Reference) -> None:
    """Remove a case that you have reported by mistake. Its reference cannot be used again. The response is the same if
    there is no such case."""
    await services.by(actor).call(cases.delete_external_case, reference)
