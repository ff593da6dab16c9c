"""Cases: for citizens their own, for officers those of their department. `cases` decides who may see and do what."""

from __future__ import annotations

from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Header, Query, Request
from starlette.responses import JSONResponse, Response, StreamingResponse

from chassis.domain.responses.cases import CaseView
from chassis.formats.spreadsheets.csv_writer import MEDIA_TYPE
from gateway.api import etags
from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.acting_staff_names import Colleague, dump_official, is_for_official
from gateway.api.cases.case_filters import CaseFilterParams
from gateway.api.cases.case_schemas import (
    AssignedCases,
    Case,
    CaseAction,
    CaseAssignment,
    CaseFiling,
    CaseList,
    CaseReferences,
    Confirming,
    History,
    NewReference,
    NextCase,
    PersonCases,
)
from gateway.api.cases.for_whom_schemas import as_option
from gateway.api.person_id_schemas import PersonSearch, number_of
from gateway.api.router_factory import make_router
from gateway.api.schemas import Code, Cursor, IdempotencyKeyHeader, Limit, Text
from gateway.files.download_names import dated_attachment
from gateway.rpc.methods import cases
from gateway.usecases import case_search, cases_csv
from gateway.usecases.filing_context import (
    account_of,
    file_for,
    filing_options,
    new_idempotency_key,
    with_consent_explanations,
)
from gateway.web.problems import catalogue_for
from gateway.web.state import get_state
from onehall.contracts import typed
from onehall.contracts.access import STAFF_PURPOSES
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput

router = make_router("cases", "/cases")

_NOT_OPTIONS: Final = {"item", "form", "applicant", "reference", "wants_officer", "confirmations", "for_whom"}

IdempotencyKey = Annotated[
    Text | None,
    Header(
        min_length=1,
        max_length=255,
        description="repeated calls with the same key file one case and return it each time",
    ),
]
IfMatch = Annotated[
    Text | None,
    Header(
        max_length=500,
        description="the `ETag` of the case as you read it; if the case has changed since, the response is 412. Acts of"
        " an applicant are only refused for changes that they are about",
    ),
]
Purpose = Annotated[
    Code | None,
    Query(description=f"why staff read the data, for the citizen's access log: {', '.join(STAFF_PURPOSES)}"),
]


@router.post("", status_code=201, response_model=Case)
async def submit_case(
    request: Request,
    services: Services,
    actor: CasesActor,
    filing: CaseFiling,
    idempotency_key: IdempotencyKey = None,
) -> Response:
    """File a case. If you may have to retry the request, send an `Idempotency-Key` that belongs to this application,
    such as its number in your own system. Without one, a second request files a second case.

    A partner files for somebody else: it also sends the `applicant`, and its own `reference` instead of a key.
    """
    if actor.is_partner or filing.applicant is not None or filing.reference is not None:
        return await _submit_for_applicant(request, services, actor, filing)
    key = idempotency_key or new_idempotency_key()
    options = await filing_options(services, actor, **filing.model_dump(exclude=_NOT_OPTIONS))
    options |= as_option(filing.for_whom)
    if filing.wants_officer:
        options["wants_officer"] = True
    if filing.confirmations is not None:
        options["confirmations"] = filing.confirmations
    case = await services.by(actor).call(cases.submit_case, filing.item, filing.form, key, **options)
    headers = {"Location": f"/api/v1/cases/{case['number']}"} | etags.etag(case)
    return JSONResponse(with_consent_explanations(case), status_code=201, headers=headers)


async def _submit_for_applicant(request: Request, services: Services, actor: Actor, filing: CaseFiling) -> Response:
    person, reference = filing.applicant, filing.reference
    if person is None or reference is None:
        missing = [name for name, supplied in (("applicant", person), ("reference", reference)) if supplied is None]
        raise InvalidInput([Fault(pointer=f"/{name}", rule="required", value=True) for name in missing])
    if filing.confirmations:
        raise InvalidInput([Fault(pointer="/confirmations", rule="not", value="partner")])
    identified = number_of(person.id_number, person.document, pointer="/applicant"), person.name
    supplied = filing.model_dump(exclude=_NOT_OPTIONS) | {"reference": reference} | as_option(filing.for_whom)
    case = await file_for(services, actor, identified, filing.item, filing.form, supplied)
    link = case.pop("progress_link")
    progress = f"{get_state(request).settings.base_url}/progress#{link}" if link else None
    return JSONResponse(case | {"progress_page": progress}, status_code=201, headers=etags.etag(case))


@router.get("", response_model=CaseList)
async def list_cases(
    services: Services, actor: CasesActor, asked: CaseFilterParams, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    return JSONResponse(await services.by(actor).call(cases.list_cases, cursor, limit, dict(asked)))


def _number_of(search: PersonSearch) -> str:
    if search.phone is None:
        return number_of(search.id_number, search.document)
    if search.id_number is not None or search.document is not None:
        raise InvalidInput([Fault(pointer="/phone", rule="not", value="id_number")])
    phone = typed.phone(search.phone)
    if phone is None:
        raise InvalidInput([Fault(pointer="/phone", rule="format", value="phone")])
    return phone


@router.post("/assignments", response_model=AssignedCases)
async def assign_cases(services: Services, actor: CasesActor, body: CaseAssignment) -> Response:
    """For officers: assign many cases to a colleague, or share them evenly among several. Each case gets an entry in
    its history, and each colleague gets one message."""
    among = {"shown": body.shown, "assigned": body.assigned, "cursor": body.cursor}
    if body.cases is not None and any(among.values()):
        raise InvalidInput([Fault(pointer="/cases", rule="not", value="shown")])
    read = None if body.cases is None else {typed.case_number(each.number): each.sequence for each in body.cases}
    return JSONResponse(await services.by(actor).call(cases.assign_cases, body.to, read, among))


@router.post("/next", response_model=NextCase)
async def take_next_case(
    services: Services,
    actor: CasesActor,
    after: Annotated[
        Code | None,
        Query(
            description="the case that the officer does not want to take: you get the next one after it. Without it,"
            " you get the first one"
        ),
    ] = None,
) -> Response:
    """For officers: get the department's case that is due next, and that no colleague has or is reading.

    The case is reserved for ten minutes, or until the officer takes another one.
    """
    number = await services.by(actor).call(cases.take_next_work, after or "", after is None)
    return JSONResponse({"number": number})


@router.post("/search", response_model=PersonCases)
async def search_cases(services: Services, actor: CasesActor, body: PersonSearch) -> Response:
    """For officers and clerks: find the cases of a person by a confirmed ID number, other identity document or phone
    number.

    You get the newest cases that you may see, a hundred at most. If nobody has the number, `items` is empty, too. Send
    the number in the body, because URLs are logged. The person can see each search in their access log.
    """
    found = await case_search.find(services, actor, _number_of(body))
    return JSONResponse(found, headers={"Cache-Control": "no-store"})


@router.get(
    "/export.csv", response_class=Response, responses={200: {"content": {"text/csv": {"schema": {"type": "string"}}}}}
)
async def export_cases(
    request: Request, services: Services, actor: CasesActor, asked: CaseFilterParams, cursor: Cursor = None
) -> Response:
    """For officers and operators: download the list of cases, with its filters, as a file for spreadsheets. It has up
    to 50,000 rows.

    If there are more, `Link` with `rel="next"` leads to the next file. The file has no personal data. API clients
    should read the list of cases instead, since this file is made for spreadsheets: times are in the region's time zone
    (`2026-12-21 07:30:00`), a tab before the case number keeps it a text, and an apostrophe keeps texts from being
    computed as formulas.
    """
    end = (await services.by(actor).call(cases.get_end_of_case_rows, dict(asked), cursor))["next"]
    zone = get_state(request).zone
    headers = {"Cache-Control": "no-store", "Content-Disposition": dated_attachment("cases", zone, "csv")}
    if end is not None:
        following = urlencode({**asked, "cursor": end}, doseq=True)
        headers["Link"] = f'</api/v1/cases/export.csv?{following}>; rel="next"'
    lines = cases_csv.stream(services, actor, asked, catalogue_for(request), zone, cursor, end)
    return StreamingResponse(lines, media_type=MEDIA_TYPE, headers=headers)


@router.get("/{number:code}", response_model=Case)
async def get_case(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    case = await services.by(actor).call(cases.get_case, number, purpose)
    return JSONResponse(case, headers=etags.etag(case))


@router.get("/{number:code}/history", response_model=History)
async def get_history(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    return JSONResponse(await services.by(actor).call(cases.get_history, number, purpose))


@router.post("/{number:code}/references", response_model=CaseReferences)
async def add_reference(services: Services, actor: CasesActor, number: str, added: NewReference) -> Response:
    """For departments' own case systems: save the number that the case has there. Staff and the applicant then find the
    case by it, too. A repeated request changes nothing."""
    return JSONResponse(await services.by(actor).call(cases.add_reference, number, added.reference))


@router.post("/{number:code}/actions", response_model=Case)
async def act_on_case(
    services: Services,
    actor: Colleague,
    number: str,
    action: CaseAction,
    if_match: IfMatch = None,
    idempotency_key: IdempotencyKeyHeader = None,
) -> Response:
    """Do an action on a case, and get the case as it is then.

    If the response is 412, `changes` lists what has happened to the case since the version in `If-Match`. For staff,
    what only the clock has written (`case.due-soon`, `case.overdue`, `case.escalated`, `case.limit-moved`) outdates
    nothing.
    """
    if is_for_official(actor, action.official):
        case = await _act_for_official(services, actor, number, action, if_match, idempotency_key)
        return JSONResponse(case, headers=etags.etag(case))
    arguments = (number, action.action, action.note, action.form, action.details(), etags.parse_if_match(if_match))
    more: dict[str, Any] = {"idempotency_key": idempotency_key} if idempotency_key else {}
    is_correction = action.form is not None or action.confirmations or action.for_whom
    account = await account_of(services, actor) if is_correction else None
    case = await services.by(actor).call(cases.act_on_case, *arguments, account=account, **more)
    return JSONResponse(case, headers=etags.etag(case))


@router.post("/{number:code}/confirmations", status_code=204)
async def confirm_forms(
    services: Services, actor: CasesActor, number: str, confirming: Confirming, if_match: IfMatch = None
) -> Response:
    """For the applicant of an open case: confirm the statements of forms that are filled in online. `If-Match` is
    needed, and names the version whose answers the person has read."""
    versions = etags.parse_if_match(if_match)
    account = await account_of(services, actor)
    await services.by(actor).call(cases.confirm_forms, number, confirming.confirmations, versions, account)
    return Response(status_code=204)


async def _act_for_official(
    services: Services, actor: Colleague, number: str, action: CaseAction, if_match: str | None, key: str | None
) -> CaseView:
    if action.form is not None:
        # only the applicant's own acts bring a form
        raise InvalidInput([Fault(pointer="/form", rule="additionalProperties", value=False)])
    return await services.by(actor).call(
        cases.act_for_official,
        number,
        action.action,
        dump_official(action.official),
        note=action.note,
        details=action.details(),
        versions=etags.parse_if_match(if_match),
        confirmed_by=dump_official(action.confirmed_by),
        idempotency_key=key,
    )
