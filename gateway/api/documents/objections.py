"""Objections: the applicant says what is wrong in a fetched document or record."""

from __future__ import annotations

from dataclasses import asdict
from datetime import date
from typing import Annotated

from pydantic import Field
from starlette.responses import Response

from chassis.domain.responses.objections import MAX_NOTE
from gateway.api.authentication import CasesActor, Catalogue, Services
from gateway.api.documents.evidence_schemas import Objection
from gateway.api.lazy_model import LazyModel
from gateway.api.router_factory import make_router
from gateway.api.schemas import Body, Id, Text
from gateway.http.json_response import JSONResponse
from gateway.i18n import CATALOGUES
from gateway.usecases.objections import Objected, Objector, Unsent

router = make_router("evidence")


class NewObjection(Body):
    fields: list[Annotated[Text, Field(max_length=100)]] = Field(
        default=[], max_length=100, description="the names of the wrong fields. `_rows` means the rows of a record"
    )
    note: Annotated[Text, Field(max_length=MAX_NOTE)] | None = Field(
        default=None, description="what is right. It is required if no field is named"
    )


class ObjectionMessage(LazyModel):
    id: str
    department: str = Field(description="the source, or else the front office that the operator has set")
    due_on: date | None
    text: str = Field(description="all that was sent")


class ObjectionSource(LazyModel):
    name: str
    phone: str | None


class SavedObjection(LazyModel):
    objection: Objection
    source: ObjectionSource = Field(description="whom the applicant can contact if no message was sent")
    message: ObjectionMessage | None
    unsent: Unsent | None = Field(description="why no message was sent. After `rate-limit`, repeat the request later")


@router.post("/drafts/{draft:code}/evidence/{document:code}/objection", response_model=SavedObjection)
async def object_in_draft(
    services: Services, items: Catalogue, actor: CasesActor, draft: Id, document: str, body: NewObjection
) -> Response:
    """Say what is wrong in a document that was fetched for a draft. The officer will see it, and the source gets a
    private message with the applicant's name, the document's number, the fields' titles and the note."""
    objector = Objector(services, items, actor, CATALOGUES["zh-Hans"])
    return _respond(await objector.send({"draft": str(draft)}, document, body.fields, body.note))


@router.post("/cases/{number:code}/evidence/{document:code}/objection", response_model=SavedObjection)
async def object_in_case(
    services: Services, items: Catalogue, actor: CasesActor, number: str, document: str, body: NewObjection
) -> Response:
    """Say what is wrong in a document that was fetched for an open case. The officer sees it, and the source gets a
    private message with the applicant's name, the document's number, the fields' titles and the note."""
    objector = Objector(services, items, actor, CATALOGUES["zh-Hans"])
    return _respond(await objector.send({"number": number}, document, body.fields, body.note))


def _respond(objected: Objected) -> Response:
    return JSONResponse(asdict(objected), headers={"Cache-Control": "no-store"})
