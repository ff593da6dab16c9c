"""Finds the cases of a person, for staff."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.case_schemas import PersonCases
from gateway.api.person_id_schemas import PersonSearch, number_of
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.usecases import case_search
from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput

router = make_router("cases", "/cases")


@router.post("/search", response_model=PersonCases)
async def search_cases(services: Services, actor: CasesActor, body: PersonSearch) -> Response:
    """For officers and clerks: find the cases of a person by a confirmed ID number, other identity document or phone
    number.

    You get the newest cases that you may see, a hundred at most. If nobody has the number, `items` is empty, too. Send
    the number in the body, because URLs are logged. The person can see each search in their access log.
    """
    found = await case_search.find(services, actor, _number_of(body))
    return JSONResponse(found, headers={"Cache-Control": "no-store"})


def _number_of(search: PersonSearch) -> str:
    if search.phone is None:
        return number_of(search.id_number, search.document)
    if search.id_number is not None or search.document is not None:
        raise InvalidInput([Fault(pointer="/phone", rule="not", value="id_number")])
    phone = typed.phone(search.phone)
    if phone is None:
        raise InvalidInput([Fault(pointer="/phone", rule="format", value="phone")])
    return phone
