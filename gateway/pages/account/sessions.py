"""Active sessions: where a person is signed in, and which apps have access to their data. They can end each of
these."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.pages.auth import scope_descriptions
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.actors import OWN_CLIENTS

router = Router(prefix="/account/sessions")

PAGE = "/account/sessions"
MAX_NAME, MAX_MANDATES = 200, 100
SESSION, OTHERS, APP = "session", "others", "app"


# the query parameter `told` selects the flash message after a redirect
@router.get("")
async def show_sessions(page: ThisPage, told: Annotated[str, Query(max_length=20)] = "") -> Response:
    known = await Owner(page, PAGE).call(identity.list_sessions)
    apps = [scope_descriptions.describe_scopes(app, is_ours=app["client"] in OWN_CLIENTS) for app in known["apps"]]
    done = told if told in (SESSION, OTHERS, APP) else ""
    return page.render("account/sessions.html", sessions=known["sessions"], apps=apps, flash=done)


@router.get("/end")
async def go_to_sessions() -> Response:
    return RedirectResponse(PAGE, 303)


@router.post("/end")
async def end(page: ThisPage) -> Response:
    """End a session, or an app's access to the person's data. The first post only shows a confirmation page, and the
    second one does it. What to end is never in a URL."""
    posted = await page.form()
    what, name = text_in(posted, "what"), text_in(posted, "id")[:MAX_NAME]
    if text_in(posted, "sure") != "yes":
        return await _confirm(page, what, name)
    match what:
        case "session":
            await Owner(page, PAGE).call(identity.end_session, name)
        case "others":
            await Owner(page, PAGE).call(identity.end_other_sessions)
        case "app":
            mandates = [str(each)[:MAX_NAME] for each in posted.getlist("mandate")[:MAX_MANDATES]]
            if mandates:
                await Owner(page, PAGE).call(identity.end_app_and_mandates, name, mandates)
            else:
                await Owner(page, PAGE).call(identity.end_app, name)
        case _:
            return RedirectResponse(PAGE, 303)
    return RedirectResponse(f"{PAGE}?told={what}", 303)


async def _confirm(page: Page, what: str, name: str) -> Response:
    if what == APP:
        return await _confirm_app(page, name)
    known = await Owner(page, PAGE).call(identity.list_sessions)
    possible: dict[str, list[dict[str, Any]]] = {
        SESSION: [one for one in known["sessions"] if one["id"] == name and not one["is_this"]],
        OTHERS: [{}],
    }
    meant = next(iter(possible.get(what, [])), None)
    if meant is None:
        # it has already ended, or never existed
        return RedirectResponse(PAGE, 303)
    return page.render("account/sessions_end.html", what=what, name=name, meant=meant, mandates=[])


async def _confirm_app(page: Page, name: str) -> Response:
    """Ask the person to confirm that an app's access ends. The page lists the mandates that end with it."""
    known = await Owner(page, PAGE).call(identity.get_app, name)
    if known["app"] is None:
        return RedirectResponse(PAGE, 303)
    names = await page.items.names_in(known["mandates"])
    return page.render(
        "account/sessions_end.html", what=APP, name=name, meant=known["app"], mandates=known["mandates"], names=names
    )
