"""Canned RPC responses for decisions that need a signature."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import CASE, FILE, FakeRpc, GatewayClient, listed, make_gateway_client, web_session
from tests.support.gateway.results import PRINTED

NUMBER = "202611240000000017"
PAGE = f"/cases/{NUMBER}"
ACCEPTED = CASE | {"number": NUMBER, "status": "accepted", "sequence": 2}
STEP = {"name": "Dan", "is_own": False, "at": "2026-11-01T02:03:04Z", "note": None}
DECISION: dict[str, Any] = {
    "result": PRINTED,
    "valid_months": None,
    "numbered": [],
    "photo": None,
    "file": None,
    "note": None,
    "withholding": None,
    "newer": None,
    "warnings": [],
    "confirmed_reason": None,
}
PROPOSAL: dict[str, Any] = {
    "id": "p-1",
    "action": "approve",
    "note": None,
    "needs_review": False,
    "waits_for": "signer",
    "proposed": STEP,
    "reviewed": None,
    "ended": None,
    "outcome": None,
    "cause": None,
    "decision": DECISION,
    "may_pass": False,
    "may_sign": True,
    "may_withdraw": False,
}


def make_file(proposal: dict[str, Any] | None = None, **signing: Any) -> dict[str, Any]:
    view = {"is_required": True, "needs_review": False, "proposal": proposal, "eligible": ["Eva"], "earlier": []}
    actions = ["assign"] if proposal else ["approve", "refuse"]
    return FILE | {"case": ACCEPTED, "actions": actions, "assigned": "me", "signing": view | signing}


def make_officer(file: dict[str, Any] | None = None, **answers: Any) -> tuple[FakeRpc, GatewayClient]:
    """The keyword arguments are the responses of methods of `cases`."""
    rpc = FakeRpc(
        {
            "cases.get_case_file": file,
            "rating.list_encounters": listed(),
            "identity.get_web_session": web_session(roles=["officer"], department="civil-affairs"),
        }
        | {f"cases.{method}": answer for method, answer in answers.items()}
    )
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_language", "en")
    return rpc, gateway
