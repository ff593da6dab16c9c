"""Canned RPC responses and a client for the counter clerk's pages."""

from __future__ import annotations

from typing import Any

from onehall.contracts.id_numbers import with_check_digit
from tests.support.gateway.applicant_client import EN, KEY, Filled
from tests.support.gateway.channels import visit_of
from tests.support.gateway.fakes import (
    CASE,
    FILE,
    ITEM,
    SESSION_DEFAULTS,
    FakeRpc,
    GatewayClient,
    make_gateway_client,
    make_token,
)

ANOTHER = with_check_digit("11010118900101001")
FORM = f"/hall/visit/drafts/{KEY}/form"
ANSWERS = {"full_name": "张三", "ground": "home"}


def serving(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    """Return the RPC object, and the client of a clerk at the hall. The clerk serves a person whose card was read."""
    of_clerk = make_token(client_id="hall", channel="hall", sub="clerk-1", roles=["clerk"])
    of_person = make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"})
    session = {"client": "hall", "access_token": of_clerk, "name": "王芳", **SESSION_DEFAULTS}
    visit = visit_of(of_person)
    known = {"identity.get_web_session": session, "identity.get_visit": visit, "identity.end_visit": None}
    filed = {
        "cases.get_counter": [],
        "cases.submit_application": CASE,
        "cases.act_on_case": CASE,
        "cases.get_case_file": FILE,
    }
    rpc = FakeRpc({**known, **filed, "cases.get_item": ITEM, **answers})
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_hall", "s-1")
    client.cookies.set("onehall_visit", "v-1")
    return rpc, client


def filing(rpc: FakeRpc, client: GatewayClient, **typed: Any) -> Any:
    page = client.get(FORM, headers=EN)
    assert page.status_code == 200
    return client.post(FORM, data=Filled(page.text).fields | ANSWERS | typed, headers=EN)
