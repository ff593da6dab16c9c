"""A client for the case page that staff see."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import CASE, FILE, ITEM, FakeRpc, GatewayClient, make_gateway_client
from tests.support.gateway.fakes import web_session as session_of

PAGE, SENT_TO = "/cases/OH-1", "/cases/OH-1/actions"
ENGLISH = {"Accept-Language": "en"}
WAITING = FILE | {
    "actions": ["accept", "request_correction"],
    "assigned": "nobody",
    "item": ITEM | {"documents": []},
}


def staff(role: str = "officer", file: dict[str, Any] | None = None, **answers: Any) -> tuple[FakeRpc, GatewayClient]:
    named = {f"cases.{name}": response for name, response in answers.items()}
    shown = WAITING | (file or {})
    session = {"identity.get_web_session": session_of(roles=[role], department="civil-affairs")}
    calls = {"cases.get_case_file": shown, "cases.act_on_case": CASE, "cases.take_next_work": "OH-2"}
    rpc = FakeRpc(calls | session | named)
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_web", "w-1")
    return rpc, client


def with_worklist(rows: list[Any], **more: Any) -> tuple[FakeRpc, GatewayClient]:
    colleagues = [{"subject": "erin", "name": "Erin"}]
    rpc, client = staff(list_work={"items": rows, "next": None, "colleagues": colleagues} | more)
    rpc.answers["rating.get_work_counts"] = {"message": 7, "rectification": 0}
    return rpc, client


UNEDITED = {"result": {"digest": "", "values": {}, "emptied": []}, "confirmed": []}
"""The details of an approval for which a test has posted no field of the draft."""
