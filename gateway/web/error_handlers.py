"""Exception handlers. They turn errors into responses: an error page for browsers, and problem details (RFC 9457) for
API clients."""

from __future__ import annotations

import logging
from collections.abc import Sequence
from json import JSONDecodeError
from typing import Any
from urllib.parse import quote

from fastapi import Request
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.responses import RedirectResponse, Response
from starlette.types import Scope

from chassis.util import request_context
from gateway.auth.channels import HALL_CHANNEL, KIOSK_CHANNEL, VISIT_CHANNEL, WEB_CHANNEL, channel_for_path
from gateway.auth.sessions import ACTING_COOKIES, CHOSE_COMPANY
from gateway.files.multipart import EmptyForm
from gateway.rpc.calls import InternalError
from gateway.web import api_reference_links, form_recovery, problems
from gateway.web.input_limits import MAX_DEPTH
from gateway.web.kiosk_redirects import sign_in_for
from gateway.web.layout.navigation import PLATFORM
from gateway.web.link_owners import Principal, list_principals, render_outside_mandate
from gateway.web.page import FreshSignInNeeded, Page, get_page
from gateway.web.problems import (
    EMPTY_FORM,
    INTERNAL,
    OPENED_BY_ANOTHER,
    PROBLEM_OF_ERROR,
    PROBLEM_OF_STATUS,
    UNSUPPORTED,
    Problem,
    catalogue_for,
)
from gateway.web.redirects import came_from, local_path, page_of
from gateway.web.state import get_state
from onehall.contracts.errors import (
    EXTERNAL_CASE,
    ONLY_RESULT,
    OUTSIDE_MANDATE,
    VERIFIED_IDENTITY,
    InvalidInput,
    ItemNotOnline,
    NotFound,
    NotPermitted,
    ServiceError,
    ServiceUnavailable,
    SessionEnded,
    SignInTooOld,
    StepUpRequired,
)

log = logging.getLogger(__name__)

_MAX_ERRORS = 100
"""The maximum number of validation errors that a response lists. A body can have a hundred thousand, and nobody reads
more than these."""

_FILED = {"case": "cases", "joint case": "joint"}
"""What a draft becomes when it is filed, and the first part of the path at which the page of this case is."""

_CASE_PAGES: dict[tuple[object, ...], str] = {(ONLY_RESULT,): "result", (EXTERNAL_CASE,): "external"}
"""The page that the visitor can open instead of a case's own, by the last argument of `NotFound`."""

_WRONG_ACCOUNT_PROBLEMS = (PROBLEM_OF_ERROR[NotFound], PROBLEM_OF_ERROR[NotPermitted], problems.OWN_CASE)
"""The problems that people get when they open something that belongs to somebody else. The page for these problems also
says who is signed in, and offers to sign in as somebody else."""


def loggable_path(scope: Scope) -> str:
    """Return the path of a request as a log may show it: the route, without the values of its parameters.

    Some URLs contain a code that gives access. And when few people use the site, the log would show who opened a case
    just before it was rated anonymously.
    """
    if "route" in scope:
        return str(scope["route"].path)
    # without a route, only static files and the OpenAPI document have known paths: anything else may contain anything
    return str(scope["path"]) if "endpoint" in scope else "-"


def wants_page(request: Request) -> bool:
    return not problems.is_api_request(request) and "text/html" in request.headers.get("accept", "")


def error_response(
    request: Request,
    problem: Problem,
    headers: dict[str, str] | None = None,
    page: Page | None = None,
    principals: Sequence[Principal] = (),
    **extensions: Any,
) -> Response:
    if not wants_page(request):
        return problems.respond(problem, catalogue_for(request), headers, **extensions)
    if page and principals and principals[0].is_owner:
        return page.render("shared/errors/open_for_owner.html", status=problem.status, owner=principals[0])
    switch_account_url = _switch_account_url(page)
    # the page does not ask who the visitor is: that takes an RPC, and this RPC may be what has failed
    page = page or _known_staff_page(request) or Page(request, None)
    return page.render(
        "shared/errors/problem.html",
        status=problem.status,
        headers=headers,
        problem=problem,
        detail=problems.detail_of(problem, page.translate, extensions),
        request_id=request_context.correlation_id.get(),
        errors=extensions.get("errors", ()),
        others=switch_account_url,
        principals=principals,
        form_page=_form_url(request) if problem is EMPTY_FORM else "",
        **form_recovery.back_button_context(request, _form_url(request)),
    )


def _switch_account_url(page: Page | None) -> str:
    """Return the URL at which the visitor can sign in with another account and come back to this page. They may need
    this if a relative has sent them the link. Return an empty string where people share the device."""
    if page is None or not page.channel.is_own_device:
        return ""
    return f"{page.channel.start}?next={quote(local_path(page_of(page.request)), safe='')}&fresh=true"


async def _page_of_visitor(request: Request) -> Page | None:
    """Return the `Page` of the request with the name of its visitor, for the error page. Return `None` if nobody is
    signed in, or where people share the device."""
    channel = channel_for_path(request.url.path)
    if not (wants_page(request) and channel.is_own_device and get_state(request).cookies.read(request, channel.cookie)):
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


def _known_staff_page(request: Request) -> Page | None:
    """Return the request's `Page` if its visitor is known to be staff, so that an error leaves them in their frame."""
    page: Page | None = getattr(request.state, "page", None)
    return page if page and page.channel.is_own_device and page.work_links else None


def _form_url(request: Request) -> str:
    """Return the URL of the page whose form was posted. Return an empty string at the counter: forms are not filled in
    again there, since the next person sees the screen."""
    url = came_from(request) or page_of(request)
    return "" if channel_for_path(request.url.path) is HALL_CHANNEL or url.startswith("//") else url


async def on_error(request: Request, error: Exception) -> Response:
    """Handle an error that a service has raised, or that the check of the access token has raised."""
    channel = channel_for_path(request.url.path)
    # nobody should have to type a password at a kiosk: its page says what is needed, and the citizen does it on their
    # phone
    lacks_identity = isinstance(error, NotPermitted) and VERIFIED_IDENTITY in error.args
    if lacks_identity and wants_page(request) and channel.is_own_device:
        return await _redirect_to_verification(request)
    if isinstance(error, StepUpRequired | SignInTooOld) and wants_page(request) and channel.is_own_device:
        # a browser may leave out the `Referer`. The path of the request is right then, too, because a form that needs a
        # higher level of assurance is posted to its own page
        url = page_of(request) if came_from(request) else request.url.path
        url = url_with_recovery(url, await form_recovery.store(request, url))
        demand = f"acr={error.args[0]}" if isinstance(error, StepUpRequired) else "fresh=true"
        return RedirectResponse(f"{channel.start}?next={quote(local_path(url), safe='')}&{demand}", 303)
    if isinstance(error, NotFound) and len(error.args) == 4 and request.method == "GET" and wants_page(request):
        # somebody went back in their browser after filing, or opened a joint case by its number
        return RedirectResponse(f"{channel.base}/{_FILED[error.args[2]]}/{error.args[3]}", 303)
    if isinstance(error, NotFound) and error.args[:1] == ("draft",) and wants_page(request):
        page = await _page_of_visitor(request)
        if principals := await list_principals(page):
            return error_response(request, PROBLEM_OF_ERROR[NotFound], None, page, principals)
        # the draft was deleted or filed while somebody typed, most often on another device: the page says where to look
        return (page or Page(request, None)).render(
            "shared/errors/draft_gone.html", status=404, others=_switch_account_url(page)
        )
    if isinstance(error, NotFound) and error.args[2:] in _CASE_PAGES and wants_page(request):
        path = f"{channel.base}/cases/{error.args[1]}/{_CASE_PAGES[error.args[2:]]}"
        return RedirectResponse(f"{path}?{request.url.query}".removesuffix("?"), 303)
    if isinstance(error, ItemNotOnline) and wants_page(request) and (shown := await _withdrawn(request, error.args[0])):
        return shown
    if wants_page(request):
        # so that the error's page can lead back to the form with what was typed
        await form_recovery.read(request)
    problem = problems.problem_of(error)
    if problem is INTERNAL:
        log.error("%s %s: %s", request.method, loggable_path(request.scope), error, exc_info=error)
    if _is_operator_without_identity(request, error):
        return Page(request, None).render("shared/errors/identity_down.html", problem.status)
    extensions = problems.extensions_of(error, catalogue_for(request))
    page = await _page_of_visitor(request) if problem in _WRONG_ACCOUNT_PROBLEMS else None
    if page and page.acting and isinstance(error, NotPermitted) and error.args[1:2] == (OUTSIDE_MANDATE,):
        return render_outside_mandate(page, error.args[2])
    return error_response(
        request, problem, problems.headers_of(error, problem), page, await list_principals(page), **extensions
    )


def _is_operator_without_identity(request: Request, error: Exception) -> bool:
    """Whether the Platform page cannot open because `identity` is down. Operators need the cause, citizens do not."""
    is_identity_down = isinstance(error, ServiceUnavailable) and error.args[:1] == ("identity",)
    is_platform = request.url.path.startswith(PLATFORM) or request.url.path.rstrip("/") == "/operator"
    return is_identity_down and is_platform and request.method == "GET" and wants_page(request)


async def _redirect_to_verification(request: Request) -> Response:
    """Lead to the ways in which the visitor can be verified, and from there back to the form."""
    url = page_of(request)
    url = url_with_recovery(url, await form_recovery.store(request, url))
    return RedirectResponse(f"/account/assurance?next={quote(local_path(url), safe='')}&level=2&verify=1", 303)


async def _withdrawn(request: Request, code: str) -> Response | None:
    """Return the page that says that an item is closed or withdrawn and what to do, or None if it is open."""
    get_state(request).items.forget(code)
    try:
        item = await get_state(request).items.get(code)
    except ServiceError, InternalError:
        return None
    if item.get("online", True) and not item.get("withdrawn"):
        return None
    page = await _page_of_visitor(request) or Page(request, None)
    draft = request.path_params.get("draft")
    status = 200 if request.method == "GET" and (draft or item.get("withdrawn")) else 409
    return page.render("shared/errors/item_withdrawn.html", status=status, item=item, draft=draft, is_error=True)


async def on_invalid_request(request: Request, error: Exception) -> Response:
    """Handle a request that fails FastAPI's validation. The response lists every invalid value in its body, query or
    headers."""
    assert isinstance(error, RequestValidationError)  # noqa: S101 for the type checker; registered for it alone
    if isinstance(error.body, bytes):
        # FastAPI leaves the body as bytes if the request did not say that it is JSON
        return error_response(request, UNSUPPORTED, {"Accept": "application/json"})
    if isinstance(error.__cause__, JSONDecodeError):
        return _refuse_broken_json(request, error.__cause__)
    translate = catalogue_for(request)
    translated = [
        problems.translate_pydantic_error(validation_error, translate)
        for validation_error in error.errors()[:_MAX_ERRORS]
    ]
    return error_response(request, PROBLEM_OF_ERROR[InvalidInput], errors=translated)


def _refuse_broken_json(request: Request, error: JSONDecodeError) -> Response:
    if not problems.is_api_request(request):
        return error_response(request, problems.BROKEN_JSON)
    # the response quotes nothing of the body, which may have personal data
    detail = catalogue_for(request)("api.json-position", line=error.lineno, column=error.colno)
    return error_response(request, problems.BROKEN_JSON, detail=detail, line=error.lineno, column=error.colno)


async def on_http_error(request: Request, error: Exception) -> Response:
    """Handle Starlette's own errors: an unknown path, a wrong method, an unreadable body."""
    assert isinstance(error, HTTPException)  # noqa: S101 for the type checker; registered for it alone
    if isinstance(error.__cause__, UnicodeDecodeError):
        return error_response(request, problems.NOT_UTF_8)
    if isinstance(error.__cause__, RecursionError):
        # the JSON parser has hit the recursion limit before the body could be validated
        too_deep = problems.translate_errors(
            [{"pointer": "", "rule": "maxDepth", "value": MAX_DEPTH}], catalogue_for(request)
        )
        return error_response(request, PROBLEM_OF_ERROR[InvalidInput], errors=too_deep)
    problem = PROBLEM_OF_STATUS.get(error.status_code, Problem(error.status_code, "unreadable"))
    if isinstance(error, EmptyForm) and wants_page(request):
        problem = EMPTY_FORM
    headers = dict(error.headers or {})
    if error.status_code == 404 and (redirect := api_reference_links.find_redirect(request)):
        return redirect
    if error.status_code == 404 and (url := _corrected_url(request)):
        return RedirectResponse(url, 301, headers)
    if error.status_code == 404 and problems.is_api_request(request) and "endpoint" not in request.scope:
        return error_response(request, problem, headers, detail=api_reference_links.describe_unknown_path(request))
    if error.status_code == 405 and request.method == "GET" and wants_page(request):
        return _redirect_to_form(request)
    if error.status_code == 405 and (methods := get_state(request).route_index.methods_at(request.url.path)):
        # Starlette names only the methods of the first route that matches the path
        headers["Allow"] = ", ".join(sorted(methods))
    page = await _page_of_visitor(request) if problem in _WRONG_ACCOUNT_PROBLEMS else None
    return error_response(request, problem, headers, page, await list_principals(page))


def _redirect_to_form(request: Request) -> Response:
    """Lead from a URL that is only meant for POST requests to the page of its form. Browsers open such a URL with GET
    from their history, and when somebody reads the response in another language."""
    url = get_state(request).route_index.page_above(request.scope["path"])
    query = request.scope["query_string"].decode("latin-1")
    return RedirectResponse(f"{url}?{query}" if query else url, 303)


def _corrected_url(request: Request) -> str | None:
    """Return the corrected URL if no route matches the request's path, but another spelling of it is a page. Otherwise
    return `None`."""
    scope = request.scope
    if request.method not in ("GET", "HEAD") or "endpoint" in scope:
        return None
    url = get_state(request).route_index.spelled(scope["path"])
    query = scope["query_string"].decode("latin-1")
    return f"{url}?{query}" if url and query else url


async def on_sign_in_needed(request: Request, error: Exception) -> Response:
    """Redirect people who are not signed in to the sign-in, which leads back to the page. If they had sent a form, it
    is filled in again there, and they can send it again."""
    if request.headers.get("accept", "").startswith("application/json"):
        # a script cannot follow a redirect to the sign-in: it gets an error, and tells the visitor
        return error_response(request, PROBLEM_OF_ERROR[SessionEnded])
    channel, url = channel_for_path(request.url.path), local_path(error.args[0])
    if channel is KIOSK_CHANNEL:
        # a kiosk stores nothing that was typed
        return RedirectResponse(sign_in_for(url), 303)
    if channel is HALL_CHANNEL:
        # what the clerk typed is not stored, such as the ID number of the person at the counter: the clerk reads their
        # card again
        return RedirectResponse(
            channel.start + (f"?next={quote(url, safe='')}" if url != f"{channel.base}/" else ""), 303
        )
    if channel.is_own_device and (refused := await _refuse_unknown_opener(request, url)):
        return refused
    recovery_id = await form_recovery.store(request, url)
    if channel is VISIT_CHANNEL:
        return RedirectResponse(form_recovery.url_with(channel.start, recovery_id), 303)
    fresh = "&fresh=true" if isinstance(error, FreshSignInNeeded) else ""
    return RedirectResponse(f"{channel.start}?next={quote(url_with_recovery(url, recovery_id), safe='')}{fresh}", 303)


def url_with_recovery(url: str, recovery_id: str | None) -> str:
    return form_recovery.url_with(url, recovery_id) if recovery_id else url


async def on_opened_by_another(request: Request, _: Exception) -> Response:
    """Refuse a form if somebody else has signed in since its page was opened. What was typed is stored until the person
    who typed it is back."""
    channel, url = channel_for_path(request.url.path), page_of(request)
    if not wants_page(request):
        return error_response(request, OPENED_BY_ANOTHER)
    if channel is KIOSK_CHANNEL:
        return RedirectResponse(channel.start, 303)
    if channel.is_own_device and (refused := await _refuse_unknown_opener(request, url)):
        return refused
    recovery_id = await form_recovery.store(request, url)
    again = (
        f"{channel.start}?next={quote(url_with_recovery(url, recovery_id), safe='')}&fresh=true"
        if channel.is_own_device
        else None
    )
    return Page(request, None).render("shared/errors/opened_by_another.html", status=409, again=again)


async def _refuse_unknown_opener(request: Request, url: str) -> Response | None:
    """Refuse a form if it is unknown who had opened its page. Return `None` for any other form.

    The typed text cannot be stored for an unknown author, so the error page contains it. The visitor had the form on
    the same screen a moment ago, and decides whether to continue with it.
    """
    posted = await form_recovery.read(request)
    if form_recovery.opener_in(request, posted) is not form_recovery.UNKNOWN:
        return None
    page: Page | None = getattr(request.state, "page", None)
    return Page(request, None).render(
        "shared/errors/opened_by_unknown.html",
        status=409,
        sign_in=channel_for_path(request.url.path).start if page is None or page.visitor is None else "",
        **form_recovery.back_button_context(request, came_from(request) or url, is_for_anybody=True),
    )


async def on_double_submit(request: Request, _: Exception) -> Response:
    """Show the page of the form again, with what was typed. A button was pressed before anybody can have looked at this
    page, so the press had no effect, and the page says so."""
    url = form_recovery.url_with(_form_url(request) or "/", form_recovery.BACK, request.url.path)
    # RFC 9110, section 15.4.8: after a 307, the browser posts the same data again, here to the page
    return RedirectResponse(url, 307)


async def on_form_replaced(_: Request, error: Exception) -> Response:
    """Nothing typed is restored, because it would then stand under words that its author has not read."""
    return RedirectResponse(error.args[0], 303)


async def on_mandate_changed(request: Request, error: Exception) -> Response:
    """Redirect a visitor who no longer acts for the same person to the page of their mandates or companies, which
    shows for whom they act now. If the mandate has ended, delete its cookie."""
    channel = channel_for_path(request.url.path)
    if channel.name not in ACTING_COOKIES:
        return RedirectResponse(f"{channel.base}/", 303)
    recovery_id = await form_recovery.store(request, page_of(request))
    is_family = channel is WEB_CHANNEL and not get_state(request).cookies.read(request, CHOSE_COMPANY)
    path = "/account/mandates" if is_family else f"{channel.base}/account/companies"
    response = RedirectResponse(url_with_recovery(f"{path}?told={error.args[0]}", recovery_id), 303)
    if error.args[0] == "over":
        get_state(request).cookies.delete(response, ACTING_COOKIES[channel.name])
    return response
