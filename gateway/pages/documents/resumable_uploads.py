"""Resumable uploads (tus) by the pages' scripts. They use the protocol of `gateway.api.documents.resumable_uploads`,
with the visitor's session."""

from __future__ import annotations

from typing import Any

from starlette.responses import JSONResponse, Response

from gateway.api.documents import resumable_uploads
from gateway.api.documents.resumable_uploads import Tus
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted, SessionEnded
from onehall.contracts.files import FAULTS

router = Router(prefix="/uploads")


@router.post("")
async def create_upload(page: ThisPage, _: Tus) -> Response:
    actor = _actor_of(page)
    metadata = resumable_uploads.metadata(page.request.headers.get("upload-metadata", ""))
    # as for every form, a file for one person must not be handed in for another
    if metadata.get("acting", "") != (page.acting.mandate if page.acting else ""):
        raise NotPermitted("attach")
    made = await resumable_uploads.create_upload(page.rpc, actor, page.request, None)
    made.headers["Location"] = f"{page.channel.base}/uploads/{made.headers['Location'].rpartition('/')[2]}"
    return made


@router.head("/{upload:code}")
async def get_offset(page: ThisPage, upload: str, _: Tus) -> Response:
    return await resumable_uploads.get_offset(page.rpc, _actor_of(page), upload, None)


@router.patch("/{upload:code}")
async def add_bytes(page: ThisPage, upload: str, _: Tus) -> Response:
    return await resumable_uploads.take_bytes(page.rpc, _actor_of(page), page.state.files, page.request, upload)


@router.delete("/{upload:code}")
async def end_upload(page: ThisPage, upload: str, _: Tus) -> Response:
    return await resumable_uploads.end_upload(page.rpc, _actor_of(page), upload, None)


@router.get("/{upload:code}")
async def get_outcome(page: ThisPage, upload: str) -> Response:
    """Return what became of an uploaded file. Its status is `received` while it is checked, and then `clean`, or
    `refused` with the reason."""
    file = await page.rpc.by(_actor_of(page)).call(cases.get_upload, upload)
    found: dict[str, Any] = {"status": file["status"], "fault": file["fault"] if file["fault"] in FAULTS else None}
    return JSONResponse(found)


def _actor_of(page: Page) -> Actor:
    """Return who uploads a file. If nobody is signed in, raise an error instead of redirecting to the sign-in: a script
    could not follow the redirect, but it can tell the visitor."""
    if page.visitor is None:
        raise SessionEnded
    return page.actor
