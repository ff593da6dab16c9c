"""Safe redirect targets (protection against open redirects): finds the page to which a visitor goes next, or comes back
to. It is always one of our own."""

from __future__ import annotations

from fastapi import Request

from gateway.web.state import get_state

MAX_URL_LENGTH = 8_000

LOCAL_PATHS = (
    *(
        "/items",
        "/cases",
        "/joint",
        "/drafts",
        "/bookings",
        "/documents/",
        "/inbox",
        "/messages",
        "/pictures/",
        "/account",
        "/agree",
        "/certificates",
        "/offers",
        "/records",
        "/proofs",
        "/rate",
        "/department",
        "/work",
        "/device",
        "/hall/",
        "/app/",
        "/kiosk/",
        "/operator/",
        "/auditor/",
        "/report",
    ),
    *("/oauth/authorize?", "/login/start", "/register/done"),
)


def local_path(url: str | None) -> str:
    """Return the URL if it leads to one of our own pages, and otherwise the home page. So a link can never make us
    redirect to another site (open redirect)."""
    if not url or not url.isprintable() or "\\" in url:
        return "/"
    is_ours = url.startswith(LOCAL_PATHS) and not url.startswith("//")
    return url if is_ours else "/"


def page_of(request: Request) -> str:
    """Return the URL of the page from which a request comes. For a GET, it is the requested URL. For a post, it is the
    page with the form, as the browser names it, since the URL of a post may not be a page."""
    if request.method in ("GET", "HEAD"):
        return request.url.path + (f"?{request.url.query}" if request.url.query else "")
    page = local_path(came_from(request))
    return page if page != "/" else request.url.path.rpartition("/")[0]


def came_from(request: Request) -> str | None:
    """Return the page of ours that the browser names in the header `Referer`, or `None` if it names none."""
    base_url = get_state(request).settings.base_url
    page = request.headers.get("referer", "")
    return page.removeprefix(base_url) if page.startswith(f"{base_url}/") else None
