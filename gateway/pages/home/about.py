"""Help, privacy and accessibility: short pages that say what the platform does."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.web.page import Page, ThisPage

router = Router()

HELP: Final = ("sign-in", "apply", "answer", "wait", "fetch", "without", "hall", "ask")
PRIVACY: Final = ("what", "encrypted", "plain", "who", "photos", "fetch", "log", "cookies", "yours", "long")
ACCESSIBILITY: Final = ("can", "checked", "cannot", "tell")
"""These three constants name the sections of the pages about help, privacy and accessibility, in order. Each section
has a heading and a text in the catalogues."""

ENCRYPTED: Final = ("forms", "files", "texts", "messages")
PLAIN: Final = ("names", "cases", "documents", "messages", "ratings", "visits", "agents", "account", "searches")
"""What is never encrypted. SECURITY.md has the same list for operators."""

LINKS: Final = {
    "sign-in": ("/login/start", "sign-in.link"),
    "apply": ("/", "matters.find-service"),
    "answer": ("/cases", "cases.title"),
    "wait": ("/cases", "cases.title"),
    "fetch": ("/certificates", "certificates.title"),
    "without": ("/account/mandates", "mandates.title"),
    "hall": ("/halls", "halls.link"),
    "ask": ("/messages/new", "message.new"),
}
"""For the sections of the page about help, the page on which people do what the section describes: its path, and the
key of its name."""


@router.get("/help")
async def show_help(page: ThisPage) -> Response:
    return _page(page, "help", HELP, LINKS)


@router.get("/privacy")
async def show_privacy(page: ThisPage) -> Response:
    return page.render("home/about.html", name="privacy", sections=PRIVACY, links={}, encrypted=ENCRYPTED, plain=PLAIN)


@router.get("/accessibility")
async def show_accessibility(page: ThisPage) -> Response:
    return _page(page, "accessibility", ACCESSIBILITY)


def _page(
    page: Page, name: str, sections: tuple[str, ...], links: Mapping[str, tuple[str, str]] = MappingProxyType({})
) -> Response:
    return page.render("home/about.html", name=name, sections=sections, links=links)
