"""Sessions and clients for the pages of each channel: web, app, counter and kiosk."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import ITEM, SESSION_DEFAULTS, FakeRpc, GatewayClient, make_gateway_client, make_token

EMPTY: dict[str, Any] = {"items": [], "next": None, "unread": 0}
PAGE = {"Accept": "text/html", "Accept-Language": "en"}


def session_of(channel: str, **claims: Any) -> dict[str, Any]:
    token = make_token(client_id=channel, channel=channel, **claims)
    return {"client": channel, "access_token": token, "name": "张三", **SESSION_DEFAULTS}


def at(cookie: str | None, answers: dict[str, Any]) -> tuple[FakeRpc, GatewayClient]:
    rpc = FakeRpc({"cases.list_items": EMPTY, "cases.list_cases": EMPTY, "cases.get_item": ITEM, **answers})
    client = make_gateway_client(rpc)
    if cookie:
        client.cookies.set(cookie, "s-1")
    return rpc, client


def deleted_cookies(response: Any) -> set[str]:
    """Return the names of the cookies that a response deletes."""
    return {set_.partition("=")[0] for set_ in response.headers.get_list("set-cookie") if "Max-Age=0" in set_}


def visit_of(token: str, name: str = "张*", ends_at: str = "2026-11-01T02:03:04+00:00") -> dict[str, Any]:
    """Return a response of `identity.get_visit`."""
    return {"access_token": token, "name": name, "ends_at": ends_at, "clerk": {"name": "王芳", "roles": ["clerk"]}}


def visiting(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    token = make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"})
    visit = visit_of(token)
    return at("onehall_visit", {"identity.get_visit": visit, **answers})
