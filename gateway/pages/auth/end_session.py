"""Signs people out when an OAuth client asks for it (OpenID Connect RP-Initiated Logout 1.0). `identity` decides what
happens, and this module shows the pages for it."""

from __future__ import annotations

from typing import Any
from urllib.parse import urlencode

from fastapi import HTTPException
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import SESSION
from gateway.http.content_security_policy import policy_for_redirect
from gateway.pages.auth.sign_out_cleanup import delete_session_cookies
from gateway.pages.auth.signed_out import sign_out_via_upstream
from gateway.rpc.methods import identity
from gateway.web.csrf_and_security_headers import is_cross_site
from gateway.web.page import Page, ThisPage
from gateway.web.redirects import MAX_URL_LENGTH

PATH = "/oauth/logout"
PARAMETERS = ("id_token_hint", "logout_hint", "client_id", "post_logout_redirect_uri", "state", "ui_locales")
DECISIONS = ("sign-out", "stay")


async def ask_to_sign_out(page: ThisPage) -> Response:
    return await _respond(page, page.request.scope["query_string"].decode("latin-1"), None)


async def sign_out_by_post(page: ThisPage) -> Response:
    """Sign the person out, or ask them first. Both clients and our own confirmation page post to this URL."""
    form = await page.form()
    parameters = _parameters(form)
    if is_cross_site(page.request, page.state.settings.base_url):
        return await _post_again(page, parameters)
    decision = str(form.get("decision", ""))
    return await _respond(page, urlencode(parameters), decision if decision in DECISIONS else None)


def _parameters(form: FormData) -> list[tuple[str, str]]:
    """Return the parameters of a sign-out request that clients may send. The person's decision is left out: it comes
    from our own confirmation page, and a client must not send it."""
    parameters = [(name, str(value)) for name, value in form.multi_items() if name in PARAMETERS]
    if sum(len(value) for _, value in parameters) > MAX_URL_LENGTH:
        raise HTTPException(413)
    return parameters


async def _post_again(page: Page, parameters: list[tuple[str, str]]) -> Response:
    """Respond to a post from another site with a page of ours that posts the same data again. The browser only sends
    its cookies with this second post.

    The parameters are not put into a URL, because the ID token among them has personal data.
    """
    outcome = await _call_identity(page, urlencode(parameters), None, None)
    if outcome["page"] == "error":
        return _error(page, outcome)
    policy = {"Content-Security-Policy": policy_for_redirect(outcome["redirect_uri"])}
    return page.render("auth/form_post.html", headers=policy, action=PATH, fields=parameters)


async def _respond(page: Page, parameters: str, decision: str | None) -> Response:
    outcome = await _call_identity(page, parameters, page.cookies.read(page.request, SESSION), decision)
    page.use_ui_locales(outcome.get("ui_locales"))
    match outcome["page"]:
        case "confirm":
            policy = {"Content-Security-Policy": policy_for_redirect(outcome["redirect_uri"])}
            return page.render("auth/sign_out.html", headers=policy, asked=outcome, action=PATH)
        case "stayed":
            return RedirectResponse("/", 303)
        case "error":
            return _error(page, outcome)
        case "redirect":
            response = sign_out_via_upstream(page, outcome["location"], None, is_redirect=True)
            response = response or RedirectResponse(outcome["location"], 303)
        case _:
            # nobody is signed in any more, so the page must not say who was
            page.visitor = None
            destination = (outcome["location"], outcome["client"])
            response = sign_out_via_upstream(page, *destination, is_redirect=False)
            response = response or page.render(
                "shared/auth/signed_out.html", back=destination[0], client=destination[1]
            )
    delete_session_cookies(page, response)
    return response


async def _call_identity(page: Page, parameters: str, session: str | None, decision: str | None) -> dict[str, Any]:
    outcome: dict[str, Any] = await page.rpc.call(identity.answer_end_session, parameters, session, decision)
    return outcome


def _error(page: Page, outcome: dict[str, Any]) -> Response:
    return page.render("auth/sign_out_error.html", status=400, error=outcome)
