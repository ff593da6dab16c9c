"""The counter: a clerk signs in and reads a citizen's card, and then acts for this citizen in the clerk's own name
(token exchange, RFC 8693)."""

from __future__ import annotations

from collections.abc import Awaitable
from typing import Annotated

from fastapi import HTTPException, Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.auth.channels import VISIT_CHANNEL
from gateway.auth.sessions import CLERK, MESSENGER, SESSION, TICKET, VISIT, Visitor
from gateway.http.lazy_routes import Router
from gateway.pages.auth.oauth_client_flow import HALL_CLIENT, begin, finish
from gateway.pages.auth.sign_out_cleanup import close_counter, delete_session_cookies
from gateway.pages.cases import search
from gateway.pages.counter import card_reader, queue
from gateway.pages.counter.card_reader import Card
from gateway.pages.counter.visit import end_previous_visit, match_offers, without_visit
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import identity
from gateway.web import form_recovery
from gateway.web.error_handlers import on_error
from gateway.web.page import Page, SignInNeeded, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.redirects import MAX_URL_LENGTH, local_path
from onehall.contracts.errors import (
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceUnavailable,
    SessionEnded,
    TooManyAttempts,
)

router = Router(prefix="/hall")

ROLE = "clerk"
Next = Annotated[str, Query(max_length=MAX_URL_LENGTH)]

MAX_NUMBER, MAX_CHALLENGE, MAX_CODE, MAX_NAME = 40, 100, 20, 100
TARGET = "/hall/"
AWAITED = "awaited"
"""The name of a field with the id of an unsent form. The clerk typed it for the citizen in an earlier visit, and it is
filled in again when the citizen returns."""
CARD = "sealed_card"
"""The name of a field with the encrypted number of a card that was read on the previous page (see `card_reader`)."""
UNSENT_AT, LEFT = "unsent_at", "left"
"""The names of two fields with the URL of a page on which a form was not sent: where the next card was read, and where
the clerk decides what becomes of the form."""
SAVING_SECONDS = 10
"""How long a browser needs at most to save a draft while it leaves the draft's page."""


@router.get("/login")
async def start_sign_in(page: ThisPage, next: Next = TARGET) -> Response:  # noqa: A002 the address's own word
    if not page.state.settings.has_hall:
        raise HTTPException(404)
    return begin(page.request, HALL_CLIENT, next if next.startswith(TARGET) else TARGET)


@router.get("/callback")
async def finish_sign_in(page: ThisPage, code: str = "", state: str = "", error: str = "", iss: str = "") -> Response:
    response = await finish(page, HALL_CLIENT, code=code, state=state, error=error, iss=iss)
    secret = page.cookies.read(page.request, VISIT)
    if secret:
        visits = page.state.visits
        visits.forget(secret)
        if await visits.visitor(secret) is None:
            # the visit belongs to the previous clerk at this counter, and has ended with their session
            return without_visit(response, page)
    return response


@router.get("")
async def go_to_counter() -> Response:
    """Redirect people who type the URL without the last slash: all pages of the counter are below it
    (`gateway.auth.channels`)."""
    return RedirectResponse(TARGET, 303)


@router.get("/")
async def show_counter(page: ThisPage) -> Response:
    require_clerk(page)
    if page.cookies.read(page.request, VISIT):
        return RedirectResponse("/hall/visit/", 303)
    return _counter(page, awaited=page.unsent.id if page.unsent else "")


@router.post("/visits")
async def begin_visit(page: ThisPage) -> Response:
    """Begin a visit with a card that was read, or with a code that the citizen reads out from their phone. A person
    without an account gets one from their card and name.

    The previous visit ends first, even if the new one cannot begin, because another person is at the counter now.
    """
    clerk = require_clerk(page)
    posted = await page.form()
    awaited = text_in(posted, AWAITED)[:MAX_CHALLENGE]
    if challenge := text_in(posted, "challenge")[:MAX_CHALLENGE]:
        await end_previous_visit(page)
        return await _refused_without_visit(page, _begin_by_code(page, challenge, posted, awaited))
    if case := _case_in(text_in(posted, "id_number")):
        return RedirectResponse(f"/cases/{case}", 303)
    known = text_in(posted, CARD)
    card = (
        card_reader.decrypt_card(page.request, known, clerk)
        if known
        else Card(card_reader.number_in(text_in(posted, "id_number")))
    )
    if left := _left_unsent(page, posted):
        return _ask_about_unsent(page, clerk, card.number, left)
    await end_previous_visit(page, card.former)
    name = text_in(posted, "name")[:MAX_NAME] if "name" in posted else None
    encrypted_card = card_reader.encrypt_card(page.request, Card(card.number), clerk)
    return await _refused_without_visit(page, _begin_by_card(page, card.number, name, encrypted_card, awaited))


def _case_in(typed: str) -> str | None:
    """Return the case number in the field for the card, or `None`. A clerk types one there when its applicant
    telephones."""
    try:
        return search.case_in(typed)
    except InvalidInput:
        return None


async def _refused_without_visit(page: Page, beginning: Awaitable[Response]) -> Response:
    """Wait for the attempt to begin a visit, and return its response. If the attempt has failed, also because a service
    is down, delete the cookies of the previous visit."""
    try:
        response = await beginning
    except (ServiceUnavailable, InternalError) as error:
        response = await on_error(page.request, error)
    return response if response.status_code < 400 else without_visit(response, page)


async def _begin_by_code(page: Page, challenge: str, posted: FormData, awaited: str) -> Response:
    try:
        proof = await page.call(identity.prove_presence_by_code, challenge, text_in(posted, "code")[:MAX_CODE])
    except InvalidInput:
        return _code_page(page, challenge, 422, "code", awaited)
    return await _open(page, proof["presence_token"], awaited)


async def _begin_by_card(page: Page, number: str, name: str | None, encrypted_card: str, awaited: str) -> Response:
    """Begin the visit of a citizen whose card was read. If there is a `name`, the person has no account yet, and one is
    opened first."""
    try:
        if name is None:
            proof = await page.call(identity.prove_presence, number)
        else:
            proof = await page.state.upstreams.with_register(
                lambda registry_check: page.call(identity.register_at_counter, number, name, registry_check)
            )
    except InvalidInput as error:
        if name is None:
            return _counter(page, 422, "format", awaited)
        field_error = error.faults[0]
        of_name = field_error["pointer"] == "/name"
        message = describe_error(field_error, page.translate)
        return _counter(page, 422, "name" if of_name else "format", awaited, encrypted_card if of_name else "", message)
    except NotFound:
        return _counter(page, 404, "unknown", awaited, "" if name else encrypted_card)
    except TooManyAttempts:
        return _counter(page, 429, "limited", awaited)
    return await _open(page, proof["presence_token"], awaited)


def _left_unsent(page: Page, posted: FormData) -> str:
    """Return the URL of the page in this visit on which a form was typed but not sent. A script of that page posts the
    URL when the clerk reads the next card. Return an empty string if there is no such page."""
    left = local_path(text_in(posted, UNSENT_AT))
    is_open = page.cookies.read(page.request, VISIT) is not None
    return left if is_open and left.startswith(f"{VISIT_CHANNEL.base}/") else ""


def _ask_about_unsent(page: Page, clerk: Visitor, number: str, left: str) -> Response:
    """Ask the clerk what to do with a form that was not sent before the next card was read.

    The secret of the previous visit moves from the cookie into the page, encrypted. So only the button "back" opens
    that visit again. The cookie lives for some more seconds, because browsers save a draft while they leave its
    page.
    """
    previous_visit = page.cookies.read(page.request, VISIT) or ""
    card = card_reader.encrypt_card(page.request, Card(number, previous_visit), clerk)
    response = page.render("counter/next_visitor.html", card=card, left=left)
    page.cookies.set(response, VISIT, previous_visit, SAVING_SECONDS)
    return response


@router.post("/visits/former")
async def return_to_previous_visit(page: ThisPage) -> Response:
    """Open the visit again that was open when the next card was read, so that the clerk can submit its form."""
    clerk = require_clerk(page)
    posted = await page.form()
    previous_visit = card_reader.decrypt_card(page.request, text_in(posted, CARD), clerk).former
    left = local_path(text_in(posted, LEFT))
    if not previous_visit or not left.startswith(f"{VISIT_CHANNEL.base}/"):
        return RedirectResponse(TARGET, 303)
    response = RedirectResponse(left, 303)
    page.cookies.set(response, VISIT, previous_visit)
    return response


@router.post("/codes")
async def send_code(page: ThisPage) -> Response:
    require_clerk(page)
    posted = await page.form()
    phone, awaited = text_in(posted, "phone")[:MAX_NUMBER], text_in(posted, AWAITED)[:MAX_CHALLENGE]
    await end_previous_visit(page)
    return without_visit(await _send_code(page, phone, awaited), page)


async def _send_code(page: Page, phone: str, awaited: str) -> Response:
    try:
        sent = await page.call(identity.send_presence_code, phone)
    except InvalidInput:
        return _counter(page, 422, "phone", awaited)
    except TooManyAttempts:
        return _counter(page, 429, "code-limited", awaited)
    return _code_page(page, sent["challenge"], awaited=awaited)


@router.get("/visits")
@router.get("/visits/former")
@router.get("/codes")
async def return_to_counter() -> Response:
    """Redirect to the first page of the counter. This URL is only meant for POST requests. Browsers also open it with
    GET if somebody reloads the response to a POST, or reads that page in another language."""
    return RedirectResponse(TARGET, 303)


def _code_page(page: Page, challenge: str, status: int = 200, error: str = "", awaited: str = "") -> Response:
    return page.render("counter/hall_code.html", status=status, challenge=challenge, fault=error, awaited=awaited)


async def _open(page: Page, presence_token: str, awaited: str) -> Response:
    try:
        secret = await page.call(identity.open_visit, page.signed_in.secret, presence_token)
    except SessionEnded as error:
        raise SignInNeeded(TARGET) from error
    await match_offers(page, secret)
    booked = await queue.begin_serving(page, secret)
    target = await _page_of(page, secret, awaited) if awaited else booked or f"{VISIT_CHANNEL.base}/"
    response = RedirectResponse(target, 303)
    page.cookies.set(response, VISIT, secret)
    page.cookies.delete(response, MESSENGER)
    return response


async def _page_of(page: Page, secret: str, awaited: str) -> str:
    """Return the URL of the page on which a visit begins. If a form that was typed for this citizen in their last visit
    was not sent, it is the page of this form. Otherwise it is the first page of a visit."""
    citizen = await page.state.visits.visitor(secret)
    if citizen is None:
        return "/hall/visit/"
    try:
        found = await form_recovery.get(page.request, awaited, citizen.actor)
    except NotFound, NotPermitted:
        return "/hall/visit/"
    return form_recovery.url_with(local_path(found.page), awaited)


def _counter(
    page: Page, status: int = 200, error: str = "", awaited: str = "", card: str = "", message: str = ""
) -> Response:
    """Show the page on which a clerk begins a visit. `card` is the encrypted number of a person without an account,
    whose name the page asks for. `message` is a text about the error, if the usual text of `error` is not enough."""
    message = message or (page.word("hall-fault", error) if error else "")
    # do not show the card's data again: the next person at the counter also sees the screen
    return page.render(
        "counter/hall.html",
        status=status,
        fault=error,
        awaited=awaited,
        card=card,
        error_text=message,
        has_queue=queue.hall_of(page) is not None,
    )


@router.post("/visit/end")
async def end_visit(page: ThisPage) -> Response:
    await end_previous_visit(page)
    is_calling = page.cookies.read(page.request, TICKET) is not None
    return without_visit(RedirectResponse(queue.URL if is_calling else TARGET, 303), page)


@router.post("/logout")
async def sign_out(page: ThisPage) -> Response:
    """Sign the clerk out, and end the visit of the citizen for whom they act."""
    await close_counter(page)
    visiting, clerk, session = (page.cookies.read(page.request, name) for name in (VISIT, CLERK, SESSION))
    if visiting:
        await page.state.visits.end(visiting)
    if clerk:
        await page.state.web_sessions.end(clerk)
    if session:
        await page.rpc.call(identity.sign_out, session)
    response = RedirectResponse("/signed-out", 303)
    delete_session_cookies(page, response)
    return response


def require_clerk(page: Page) -> Visitor:
    clerk = page.signed_in
    if not clerk.actor.has_role(ROLE):
        raise NotPermitted("hall")
    return clerk
