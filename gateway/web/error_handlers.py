"""Exception handlers. They turn errors into responses: an error page for browsers, and problem details (RFC 9457) for
API clients."""

from __future__ import annotations

import logging
from collections.abc import Sequence
from typing import Any
from urllib.parse import quote

from fastapi import Request
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.responses import RedirectResponse, Response
from starlette.types import Scope

from chassis.util import request_context
from contracts.errors import InvalidInput, NotFound, NotPermitted, ServiceError, SessionEnded, StepUpRequired
from gateway import problems
from gateway.auth.channels import HALL_PLACE, KIOSK_PLACE, VISIT_PLACE, WEB_PLACE, place_of
from gateway.auth.sessions import ACTING
from gateway.files.multipart import EmptyForm
from gateway.input_limits import MAX_DEPTH
from gateway.problems import (
    EMPTY_FORM,
    INTERNAL,
    OPENED_BY_ANOTHER,
    PROBLEM_OF_ERROR,
    PROBLEM_OF_STATUS,
    UNSUPPORTED,
    Problem,
    speak,
)
from gateway.rpc.calls import InternalError
from gateway.rpc_methods import identity
from gateway.web import form_recovery
from gateway.web.kiosk_redirects import sign_in_for
from gateway.web.page import FreshSignInNeeded, Page, get_page
from gateway.web.redirects import came_from, local_path, page_of

log = logging.getLogger(__name__)

FOR_PROGRAMS = (
    "/api/",
    "/callbacks/",
    "/oauth/token",
    "/oauth/revoke",
    "/oauth/userinfo",
    "/oauth/jwks",
    "/.well-known/",
)

_MOST_FAULTS = 100
"""The maximum number of validation errors that a response lists. A body can have a hundred thousand, and nobody reads
more than these."""

_FILED = {"case": "cases", "joint case": "joint"}
"""What a draft becomes when it is filed, and the first part of the path at which the page of this case is."""

_OF_OTHERS = (PROBLEM_OF_ERROR[NotFound], PROBLEM_OF_ERROR[NotPermitted], problems.OWN_CASE)
"""The problems that people get when they open something that belongs to somebody else. The page for these problems also
says who is signed in, and offers to sign in as somebody else."""


def shown_path(scope: Scope) -> str:
    """Return the path of a request as a log may show it: the route, without the values of its parameters.

    Some URLs contain a code that gives access. And when few people use the site, the log would show who opened a case
    just before it was rated anonymously.
    """
    if "route" in scope:
        return str(scope["route"].path)
    # without a route, only static files and the OpenAPI document have known paths: anything else may contain anything
    return str(scope["path"]) if "endpoint" in scope else "-"


def wants_page(request: Request) -> bool:
    return not request.url.path.startswith(FOR_PROGRAMS) and "text/html" in request.headers.get("accept", "")


def answer(
    request: Request,
    problem: Problem,
    headers: dict[str, str] | None = None,
    page: Page | None = None,
    principals: Sequence[dict[str, str]] = (),
    **extensions: Any,
) -> Response:
    if not wants_page(request):
        return problems.respond(problem, speak(request), headers, **extensions)
    others = _others(page)
    # the page does not name the visitor: that takes an RPC, and this RPC may be what has failed
    page = page or Page(request, None)
    return page.render(
        "shared/problem.html",
        status=problem.status,
        headers=headers,
        problem=problem,
        detail=problems.detail_of(problem, page.say, extensions),
        request_id=request_context.correlation_id.get(),
        errors=extensions.get("errors", ()),
        others=others,
        principals=principals,
        form_page=_form_of(request) if problem is EMPTY_FORM else "",
        **form_recovery.way_back(request, _form_of(request)),
    )


def _others(page: Page | None) -> str:
    """Return the URL at which the visitor can sign in with another account and come back to this page. They may need
    this if a relative has sent them the link. Return an empty string where people share the device."""
    if page is None or not page.place.is_own_device:
        return ""
    return f"{page.place.start}?next={quote(local_path(page_of(page.request)), safe='')}&fresh=true"


async def _principals(page: Page | None) -> list[dict[str, str]]:
    """Return the people for whom the visitor could open this page of a case: each one's `name`, and the URL that begins
    to act for them. A guardian gets the mails about a child's case, but sees it only while acting for the child.

    The list does not depend on whether the case exists.
    """
    if page is None or page.visitor is None or page.place is not WEB_PLACE or page.request.method != "GET":
        return []
    path = page.request.url.path
    if not path.startswith("/cases/"):
        return []
    try:
        received = (await page.call_as_oneself(identity.list_mandates))["received"]
    except (ServiceError, InternalError):
        return []
    in_use, back = page.cookies.read(page.request, ACTING), quote(path, safe="")
    return [
        {"name": each["name"], "address": f"/account/mandates/{each['id']}/act?next={back}"}
        for each in received
        if each["status"] == "live" and each["id"] != in_use and each["number"] in (None, path.split("/")[2])
    ]


async def _page_of_visitor(request: Request) -> Page | None:
    """Return the `Page` of the request with the name of its visitor, for the error page. Return `None` if nobody is
    signed in, or where people share the device."""
    place = place_of(request.url.path)
    if not (wants_page(request) and place.is_own_device and request.app.state.cookies.read(request, place.cookie)):
        return None
    if not hasattr(request.state, "page"):
        try:
            return await get_page(request)
        except Exception as error:
            # the page says the same, but without the visitor's name
            log.warning(
                "an error page is shown without the visitor's name, which could not be found out: %s",
                type(error).__name__,
            )
            return Page(request, None)
    page: Page = request.state.page
    return page


def _form_of(request: Request) -> str:
    """Return the URL of the page whose form was posted. Return an empty string at the counter: forms are not filled in
    again there, since the next person sees the screen."""
    address = came_from(request) or page_of(request)
    return "" if place_of(request.url.path) is HALL_PLACE or address.startswith("//") else address


async def on_error(request: Request, error: Exception) -> Response:
    """Handle an error that a service has raised, or that the check of the access token has raised."""
    place = place_of(request.url.path)
    # nobody should have to type a password at a kiosk: its page says what is needed, and the citizen does it on their
    # phone
    if isinstance(error, StepUpRequired) and wants_page(request) and place.is_own_device:
        # a browser may leave out the `Referer`. The path of the request is right then, too, because a form that needs a
        # higher level of assurance is posted to its own page
        address = page_of(request) if came_from(request) else request.url.path
        address = kept_page(address, await form_recovery.keep(request, address))
        return RedirectResponse(f"{place.start}?next={quote(local_path(address), safe='')}&acr={error.args[0]}", 303)
    if isinstance(error, NotFound) and error.args[:1] == ("draft",) and wants_page(request):
        if request.method == "GET" and len(error.args) > 2:
            # somebody went back in their browser after filing, or opened an old link
            return RedirectResponse(f"{place.base}/{_FILED[error.args[2]]}/{error.args[3]}", 303)
        # the draft was deleted or filed while somebody typed, most often on another device: the page says where to look
        page = await _page_of_visitor(request)
        return (page or Page(request, None)).render("shared/draft_gone.html", status=404, others=_others(page))
    if wants_page(request):
        # so that the error's page can lead back to the form with what was typed
        await form_recovery.read(request)
    problem = problems.problem_of(error)
    if problem is INTERNAL:
        log.error("%s %s: %s", request.method, shown_path(request.scope), error, exc_info=error)
    extensions = problems.extensions_of(error, speak(request))
    page = await _page_of_visitor(request) if problem in _OF_OTHERS else None
    return answer(request, problem, problems.headers_of(error, problem), page, await _principals(page), **extensions)


async def on_invalid_request(request: Request, error: Exception) -> Response:
    """Handle a request that fails FastAPI's validation. The response lists every invalid value in its body, query or
    headers."""
    assert isinstance(error, RequestValidationError)  # noqa: S101 for the type checker; registered for it alone
    if isinstance(error.body, bytes):
        # FastAPI leaves the body as bytes if the request did not say that it is JSON
        return answer(request, UNSUPPORTED, {"Accept": "application/json"})
    faults = error.errors()
    if any(fault["type"] == "json_invalid" for fault in faults):
        return answer(request, problems.BROKEN_JSON)
    say = speak(request)
    worded = [problems.worded_fault(fault, say) for fault in faults[:_MOST_FAULTS]]
    return answer(request, PROBLEM_OF_ERROR[InvalidInput], errors=worded)


async def on_http_error(request: Request, error: Exception) -> Response:
    """Handle Starlette's own errors: an unknown path, a wrong method, an unreadable body."""
    assert isinstance(error, HTTPException)  # noqa: S101 for the type checker; registered for it alone
    if isinstance(error.__cause__, UnicodeDecodeError):
        return answer(request, problems.NOT_UTF_8)
    if isinstance(error.__cause__, RecursionError):
        # the JSON parser has hit the recursion limit before the body could be validated
        too_deep = problems.worded([{"pointer": "", "rule": "maxDepth", "value": MAX_DEPTH}], speak(request))
        return answer(request, PROBLEM_OF_ERROR[InvalidInput], errors=too_deep)
    problem = PROBLEM_OF_STATUS.get(error.status_code, Problem(error.status_code, "unreadable"))
    if isinstance(error, EmptyForm) and wants_page(request):
        problem = EMPTY_FORM
    headers = dict(error.headers or {})
    if error.status_code == 404 and (address := _as_spelled(request)):
        return RedirectResponse(address, 301, headers)
    if error.status_code == 405 and (methods := request.app.state.addresses.methods_at(request.url.path)):
        # Starlette names only the methods of the first route that matches the path
        headers["Allow"] = ", ".join(sorted(methods))
    page = await _page_of_visitor(request) if problem in _OF_OTHERS else None
    return answer(request, problem, headers, page, await _principals(page))


def _as_spelled(request: Request) -> str | None:
    """Return the corrected URL if no route matches the request's path, but another spelling of it is a page. Otherwise
    return `None`."""
    scope = request.scope
    if request.method not in ("GET", "HEAD") or "endpoint" in scope:
        return None
    address = request.app.state.addresses.spelled(scope["path"])
    query = scope["query_string"].decode("latin-1")
    return f"{address}?{query}" if address and query else address


async def on_sign_in_needed(request: Request, error: Exception) -> Response:
    """Redirect people who are not signed in to the sign-in, which leads back to the page. If they had sent a form, it
    is filled in again there, and they can send it again."""
    if request.headers.get("accept", "").startswith("application/json"):
        # a script cannot follow a redirect to the sign-in: it gets an error, and tells the visitor
        return answer(request, PROBLEM_OF_ERROR[SessionEnded])
    place, address = place_of(request.url.path), local_path(error.args[0])
    if place is KIOSK_PLACE:
        # a kiosk stores nothing that was typed
        return RedirectResponse(sign_in_for(address), 303)
    if place is HALL_PLACE:
        # what the clerk typed is not stored, such as the ID number of the person at the counter: the clerk reads their
        # card again
        return RedirectResponse(
            place.start + (f"?next={quote(address, safe='')}" if address != f"{place.base}/" else ""), 303
        )
    if place.is_own_device and (refused := await _of_unknown(request, address)):
        return refused
    kept = await form_recovery.keep(request, address)
    if place is VISIT_PLACE:
        return RedirectResponse(form_recovery.address_with(place.start, kept), 303)
    fresh = "&fresh=true" if isinstance(error, FreshSignInNeeded) else ""
    return RedirectResponse(f"{place.start}?next={quote(kept_page(address, kept), safe='')}{fresh}", 303)


def kept_page(address: str, kept: str | None) -> str:
    return form_recovery.address_with(address, kept) if kept else address


async def on_opened_by_another(request: Request, _: Exception) -> Response:
    """Refuse a form if somebody else has signed in since its page was opened. What was typed is stored until the person
    who typed it is back."""
    place, address = place_of(request.url.path), page_of(request)
    if not wants_page(request):
        return answer(request, OPENED_BY_ANOTHER)
    if place is KIOSK_PLACE:
        return RedirectResponse(place.start, 303)
    if place.is_own_device and (refused := await _of_unknown(request, address)):
        return refused
    kept = await form_recovery.keep(request, address)
    again = f"{place.start}?next={quote(kept_page(address, kept), safe='')}&fresh=true" if place.is_own_device else None
    return Page(request, None).render("shared/opened_by_another.html", status=409, again=again)


async def _of_unknown(request: Request, address: str) -> Response | None:
    """Refuse a form if it is unknown who had opened its page. Return `None` for any other form.

    The typed text cannot be stored for an unknown author, so the error page contains it. The visitor had the form on
    the same screen a moment ago, and decides whether to continue with it.
    """
    posted = await form_recovery.read(request)
    if form_recovery.opener_in(request, posted) is not form_recovery.UNKNOWN:
        return None
    page: Page | None = getattr(request.state, "page", None)
    return Page(request, None).render(
        "shared/opened_by_unknown.html",
        status=409,
        sign_in=place_of(request.url.path).start if page is None or page.visitor is None else "",
        **form_recovery.way_back(request, came_from(request) or address, is_for_anybody=True),
    )


async def on_pressed_unseen(request: Request, _: Exception) -> Response:
    """Show the page of the form again, with what was typed. A button was pressed before anybody can have looked at this
    page, so the press had no effect, and the page says so."""
    address = form_recovery.address_with(_form_of(request) or "/", form_recovery.BACK, request.url.path)
    # RFC 9110, section 15.4.8: after a 307, the browser posts the same data again, here to the page
    return RedirectResponse(address, 307)


async def on_acting_over(request: Request, error: Exception) -> Response:
    """Redirect a visitor who no longer acts for the same person to the page of their mandates, which shows for whom
    they act now. If the mandate has ended, delete its cookie."""
    place = place_of(request.url.path)
    if place is not WEB_PLACE:
        # only on the web can people begin to act for somebody
        return RedirectResponse(f"{place.base}/", 303)
    kept = await form_recovery.keep(request, page_of(request))
    response = RedirectResponse(kept_page(f"/account/mandates?told={error.args[0]}", kept), 303)
    if error.args[0] == "over":
        request.app.state.cookies.delete(response, ACTING)
    return response
