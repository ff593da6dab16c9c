"""Pictures for ratings and messages. Upload a picture first, and then name its id in the rating or message."""

from __future__ import annotations

from uuid import UUID

from fastapi import Request
from starlette.responses import Response

from gateway.api.authentication import CasesActor, FileService, Services
from gateway.api.lazy_model import LazyModel
from gateway.api.router_factory import make_router
from gateway.api.schemas import FILE, Id
from gateway.files.download import show
from gateway.files.multipart import FileForm
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import rating
from gateway.usecases import feedback_pictures

router = make_router("ratings", "/pictures")

_FORM = {
    "requestBody": {
        "required": True,
        "content": {
            "multipart/form-data": {
                "schema": {
                    "type": "object",
                    "required": ["file"],
                    "properties": {
                        "file": {"type": "string", "format": "binary", "description": "any picture; it is kept as JPEG"}
                    },
                }
            }
        },
    }
}


class Picture(LazyModel):
    id: UUID


@router.post("", status_code=201, response_model=Picture, openapi_extra=_FORM)
async def send_picture(request: Request, services: Services, actor: CasesActor, files: FileService) -> Response:
    """Upload a picture. Only its pixels are stored. If no rating or message names its `id` within a day, it is
    deleted."""
    form = FileForm(request)
    await form.begin()
    return JSONResponse({"id": await feedback_pictures.save_upload(services, files, form, actor)}, 201)


@router.get(
    "/{matter:code}/{picture:code}", response_class=Response, responses={200: {"content": {"image/jpeg": FILE}}}
)
async def read_picture(
    request: Request, services: Services, actor: CasesActor, files: FileService, matter: str, picture: Id
) -> Response:
    """Get a picture. `matter` is the id of the rating, the rectification or the message that it belongs to. Whoever may
    read its text may see the picture."""
    found = await services.by(actor).call(rating.get_picture, matter, picture)
    return await show(files.store, found, request, {})
