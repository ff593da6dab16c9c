"""The standard texts (canned responses) of a department. Its officers choose from them when they write to people."""

from __future__ import annotations

import uuid
from typing import Annotated

from fastapi import Header, Query
from starlette.responses import Response

from chassis.domain.responses import casework as responses
from gateway.api import etags
from gateway.api.authentication import CasesActor, Services
from gateway.api.department.standard_text_schemas import StandardText, StandardTextList, StandardTextWriting, TextUse
from gateway.api.router_factory import make_router
from gateway.api.schemas import Id, Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("standard-texts", "/standard-texts")

IfMatch = Annotated[
    Text | None,
    Header(
        max_length=100,
        description="the `ETag` of the text; if the text has changed since, nothing is done and the response is 412."
        " `*` accepts any version",
    ),
]


@router.get("", response_model=StandardTextList)
async def list_standard_texts(
    services: Services,
    actor: CasesActor,
    q: Annotated[Text | None, Query(max_length=100, description="words in the title or the text")] = None,
    used_for: Annotated[TextUse | None, Query(description="only texts that can be used for this")] = None,
) -> Response:
    """List the standard texts of the officer's department, 200 at most. Those for a single service item come first."""
    return JSONResponse(await services.by(actor).call(cases.list_standard_texts, q, used_for))


@router.post("", status_code=201, response_model=StandardText)
async def add_standard_text(services: Services, actor: CasesActor, writing: StandardTextWriting) -> Response:
    """Add a standard text for the department. Only its supervisors and editors can add, change or remove texts."""
    added = await services.by(actor).call(cases.add_standard_text, str(uuid.uuid4()), writing.model_dump())
    return _response(added, 201, {"Location": f"/api/v1/standard-texts/{added['id']}"})


@router.get("/{text:code}", response_model=StandardText)
async def get_standard_text(services: Services, actor: CasesActor, text: Id) -> Response:
    return _response(await services.by(actor).call(cases.get_standard_text, text))


@router.put("/{text:code}", response_model=StandardText)
async def change_standard_text(
    services: Services, actor: CasesActor, text: Id, writing: StandardTextWriting, if_match: IfMatch = None
) -> Response:
    """Change a standard text. This needs `If-Match`, since you could otherwise overwrite changes that you have not
    read."""
    read = etags.parse_if_match(if_match)
    return _response(await services.by(actor).call(cases.change_standard_text, text, read, writing.model_dump()))


@router.delete("/{text:code}", status_code=204)
async def remove_standard_text(services: Services, actor: CasesActor, text: Id, if_match: IfMatch = None) -> Response:
    """Remove a standard text. This needs `If-Match`. What staff have already written with the text stays in the history
    of the cases."""
    await services.by(actor).call(cases.remove_standard_text, text, etags.parse_if_match(if_match))
    return Response(status_code=204)


def _response(text: responses.StandardText, status: int = 200, headers: dict[str, str] | None = None) -> Response:
    return JSONResponse(text, status_code=status, headers={"ETag": f'"{text["revision"]}"', **(headers or {})})
