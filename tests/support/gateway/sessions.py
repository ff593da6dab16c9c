"""Web sessions and signed-in clients for unit tests of pages."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import ITEM, FakeRpc, GatewayClient, make_gateway_client, make_token, web_session

EMPTY: dict[str, Any] = {"items": [], "next": None, "unread": 0}


def signed_in(answers: dict[str, Any], **claims: Any) -> tuple[FakeRpc, GatewayClient]:
    rpc = FakeRpc({"identity.get_web_session": web_session(**claims), "cases.get_item": ITEM, **answers})
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_web", "w-1")
    return rpc, client


MANDATE = {
    "id": "m-1", "kind": "authorisation", "name": "陈晓明", "item": "residence-permit", "number": None,
    "status": "live", "created_at": "2026-11-01T02:03:04Z", "ends_at": "2026-12-01T02:03:04Z", "ended_by": None,
}  # fmt: skip


def acting_for(item: str | None = "residence-permit", number: str | None = None) -> dict[str, Any]:
    limit = {"item": item} if item else {"case": number}
    details = [{"type": "urn:onehall:mandate"} | limit]
    token = make_token(sub="principal", client_id="web", act={"sub": "sub-1"}, authorization_details=details)
    return {"access_token": token, "name": "陈晓明", "item": item, "number": number}


def acting(answers: dict[str, Any]) -> tuple[FakeRpc, GatewayClient]:
    rpc, client = signed_in({"identity.get_acting": acting_for(), "cases.list_cases": EMPTY, **answers})
    client.cookies.set("onehall_acting", "m-1")
    return rpc, client


def acting_for_company(answers: dict[str, Any], *items: str) -> tuple[FakeRpc, GatewayClient]:
    """A member of 好味餐饮, who may apply for `items`, or without any for all services."""
    limit = {"authorization_details": [{"type": "urn:onehall:mandate", "items": list(items)}]} if items else {}
    token = make_token(sub="company:1", client_id="web", act={"sub": "sub-1"}, **limit)
    member = {"access_token": token, "name": "好味餐饮", "item": None, "number": None}
    return acting({"identity.get_acting": member} | answers)
