"""Uploads from a phone: lets people photograph documents with their phone for a form that they fill in at a kiosk,
which then shows them.

No sign-in is needed, but an upload token, the ticket (`phone_upload_tokens`). With the ticket, the phone can upload
pictures for the documents that it names, and read how many there are. So somebody who photographs the kiosk's screen
learns nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import Any, Final

from starlette.responses import JSONResponse, Response

from gateway.auth.channels import KIOSK_CHANNEL
from gateway.files.multipart import FileForm
from gateway.http.lazy_routes import Router
from gateway.pages.documents.attachments import PORTRAIT, count_handed_in, described, document_names
from gateway.pages.documents.correction_documents import views_of
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from gateway.web.phone_upload_tokens import UploadTicket, checksum_of
from gateway.web.problems import describe_error
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded
from onehall.contracts.files import ANSWER_PHOTO, PICTURES

router = Router(prefix="/bring")

TICKET: Final = "ticket"

_READ: Final[dict[str, Callable[[Any, str], Mapping[str, Any]]]] = {
    "draft": cases.get_draft,
    "number": cases.get_case_file,
    "answer": cases.get_case_file,
    "joint": cases.get_joint_case,
}


@router.get("")
async def show_page(page: ThisPage) -> Response:
    """Show the page that the QR code at a kiosk opens. It contains no data. Its script posts the fragment of the URL,
    and gets the list of documents."""
    return page.render("documents/phone_upload.html")


@router.post("/papers")
async def show_documents(page: ThisPage) -> Response:
    ticket = await _ticket_of(page)
    return await _documents_fragment(page, ticket, await _actor_of(page, ticket))


@router.post(f"/papers/{ANSWER_PHOTO}")
async def take_answer_photo(page: ThisPage) -> Response:
    return await take_picture(page, ANSWER_PHOTO)


@router.post("/papers/{document:code}")
async def take_picture(page: ThisPage, document: str) -> Response:
    form = FileForm(page.request)
    await form.begin()
    ticket = UploadTicket.decrypt(page.state.ciphers.ticket, str(form.fields.get(TICKET, "")))
    if not ticket.covers(document):
        raise NotFound("document", document)
    actor = await _actor_of(page, ticket)
    try:
        await page.state.files.take_form(page.request, form, actor, ticket.target, document, PICTURES)
    except InvalidInput as error:
        return await _documents_fragment(
            page, ticket, actor, {document: describe_error(error.faults[0], page.translate)}, 422
        )
    return await _documents_fragment(page, ticket, actor)


@router.post("/news")
async def poll_uploads(page: ThisPage) -> Response:
    """Return a string that changes when the phone has uploaded a picture. The kiosk's page polls it. This does not
    prolong the session, since nobody has done anything."""
    ticket = await _ticket_of(page)
    visitor = await page.state.web_sessions.of_open_pages.visitor(ticket.session, KIOSK_CHANNEL.client)
    if visitor is None:
        raise SessionEnded
    found = await page.rpc.by(visitor.actor).call(cases.list_documents, ticket.target)
    return JSONResponse({"mark": checksum_of(found["asked"], ticket)})


async def _ticket_of(page: Page) -> UploadTicket:
    posted = await page.request.form(max_files=0, max_fields=1)
    return UploadTicket.decrypt(page.state.ciphers.ticket, str(posted.get(TICKET, "")))


async def _actor_of(page: Page, ticket: UploadTicket) -> Actor:
    """Return who is signed in at the kiosk that has shown the ticket. `identity` is asked each time, so that the ticket
    ends together with the session."""
    sessions = page.state.web_sessions
    sessions.forget(ticket.session)
    visitor = await sessions.visitor(ticket.session, KIOSK_CHANNEL.client)
    if visitor is None:
        raise SessionEnded
    actor: Actor = visitor.actor
    return actor


async def _documents_fragment(
    page: Page, ticket: UploadTicket, actor: Actor, errors: Mapping[str, str] = MappingProxyType({}), status: int = 200
) -> Response:
    """Return the HTML of the list of documents, which the page's script inserts into the page on the phone."""
    ((kind, name),) = ticket.target.items()
    found = await page.rpc.by(actor).call(_READ[kind], name)
    # a joint case has the documents of all its parts in one list
    item = found.get("item") or {"name": found["item_name"], "documents": found["asked_documents"]}
    names = document_names(item, page.translate)
    portraits = [each.get("code") for each in item.get("documents", ()) if PORTRAIT in each.get("proofs", ())]
    codes = ticket.document_codes or [
        each["code"] for each in described(item, found["documents"], page) if each["is_picture"]
    ]
    # the correction at the kiosk may have rows or a situation that the case does not have yet
    asked = found["documents"]["asked"]
    if kind == "answer":
        asked = (await page.rpc.by(actor).call(cases.list_documents, ticket.target))["asked"]
        names[ANSWER_PHOTO] = page.translate("ask.photo")
    added = views_of(found.get("uploads_by_rule", []), sorted(set(codes) - {each["code"] for each in asked}))
    names |= document_names({"documents": item.get("document_rules", ())}, page.translate)
    documents = [
        {
            "code": each["code"],
            "name": names.get(each["code"]) or names.get(each["code"].partition("--")[0], each["code"]),
            "count": (count := count_handed_in(each["files"])),
            "is_full": count >= each["most"],
            "fault": errors.get(each["code"], ""),
            "is_portrait": each["code"] in portraits,
        }
        for each in (*asked, *added)
        if each["code"] in codes
    ]
    return page.render("documents/phone_upload_documents.html", status=status, item=item, papers=documents)
