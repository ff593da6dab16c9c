"""Somebody comes to the counter with the written authority of another person. The clerk then acts for this person, so
that the application is theirs, and not that of the messenger. A firm's messenger may bring the authorities of many
people, one after the other."""

from __future__ import annotations

from typing import Final

from starlette.responses import RedirectResponse, Response

from gateway.auth.channels import VISIT_CHANNEL
from gateway.auth.sessions import MESSENGER, VISIT
from gateway.http.lazy_routes import Router
from gateway.pages.counter import queue
from gateway.pages.counter.act_as_clerk import clerk_of
from gateway.pages.counter.visit import START, without_visit
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, SessionEnded, TooManyAttempts

router = Router(prefix="/authority")

MAX_NUMBER, MAX_NAME = 40, 100
_FIELDS: Final = {"/id_number": "id_number", "/name": "name"}


@router.get("")
async def show_form(page: ThisPage) -> Response:
    _ = page.signed_in
    return _show(page)


@router.post("")
async def act_for_absent(page: ThisPage) -> Response:
    posted = await page.form()
    clerk = await clerk_of(page)
    number, name = text_in(posted, "id_number")[:MAX_NUMBER], text_in(posted, "name")[:MAX_NAME]
    if text_in(posted, "seen") != "1":
        return _show(page, 422, {"seen": page.translate("authority.not-seen")}, name)
    messenger_visit = messenger_of(page)
    try:
        proof = await page.rpc.by(clerk.actor).call(identity.prove_by_authority, number, name, messenger_visit)
        secret = await page.rpc.by(clerk.actor).call(identity.open_visit, clerk.secret, proof["presence_token"])
    except SessionEnded:
        # the visit of whoever came is over, so their card has to be read again
        return without_visit(RedirectResponse(VISIT_CHANNEL.start, 303), page)
    except InvalidInput as error:
        field_error = error.faults[0]
        message = (
            page.translate("authority.own")
            if field_error["value"] == "own"
            else describe_error(field_error, page.translate)
        )
        return _show(page, 422, {_FIELDS.get(field_error["pointer"], "name"): message}, name)
    except TooManyAttempts:
        return _show(page, 429, {"id_number": page.word("hall-fault", "limited")}, name)
    if page.signed_in.actor.is_absent:
        await page.state.visits.end(page.signed_in.secret)
    response = RedirectResponse(await queue.begin_serving(page, secret) or START, 303)
    page.cookies.set(response, VISIT, secret)
    page.cookies.set(response, MESSENGER, messenger_visit)
    return response


def messenger_of(page: Page) -> str:
    """Return the secret that identifies the visit of the person who stands at the counter. This is the current visit.
    But while the clerk acts for an absent person, it is the earlier visit of their messenger."""
    own = page.cookies.read(page.request, VISIT) or ""
    return (page.cookies.read(page.request, MESSENGER) or "") if page.signed_in.actor.is_absent else own


def _show(page: Page, status: int = 200, errors: dict[str, str] | None = None, name: str = "") -> Response:
    return page.render("counter/written_authority.html", status, faults=errors or {}, name=name)
