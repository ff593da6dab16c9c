"""What a phone may do with the ticket of a kiosk's QR code."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.web.phone_upload_tokens import UploadTicket
from onehall.contracts.errors import NotFound, SessionEnded
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.fakes import ITEM, FakeRpc, GatewayClient, documents_of

FILE = {
    "id": "file-0001",
    "status": "clean",
    "name": "张三.jpg",
    "fault": None,
    "length": 9,
    "received": 9,
    "media_type": "image/jpeg",
}
DOCUMENTS = documents_of({"code": "photo", "types": ["jpeg"], "files": [FILE]})
PERMIT = ITEM | {"documents": [{"code": "photo", "name": ITEM["name"], "required": True, "source": "applicant"}]}


def phone(**answers: Any) -> tuple[FakeRpc, GatewayClient, str]:
    """Return the RPC object, the client of a phone that has no cookie of ours, and the ticket that this phone has
    scanned. `answers` are more RPC results of the services."""
    known = {
        "identity.get_web_session": session_of("kiosk"),
        "cases.get_draft": {"item": PERMIT, "documents": DOCUMENTS},
        "cases.list_documents": DOCUMENTS,
    }
    rpc, gateway = at(None, known | answers)
    return (
        rpc,
        gateway,
        UploadTicket("s-1", {"draft": "d-1"}, ("photo",)).encrypt(gateway.state.ciphers.ticket),
    )


@pytest.mark.attack("a stranger copies a kiosk's QR code for uploads")
def test_ticket_reveals_only_the_number_of_pictures() -> None:
    rpc, gateway, ticket = phone()
    page = gateway.post("/bring/papers", data={"ticket": ticket}).text
    assert "<strong" in page
    assert "张三" not in page
    assert "file-0001" not in page
    assert [(name, args) for name, args, _ in rpc.calls if name == "cases.get_draft"] == [("cases.get_draft", ("d-1",))]


@pytest.mark.attack("a stranger copies a kiosk's QR code for uploads")
@pytest.mark.parametrize("address", ["/bring/papers", "/bring/news"])
def test_ticket_expires_with_the_kiosk_session(address: str) -> None:
    rpc, gateway, ticket = phone()
    assert gateway.post(address, data={"ticket": ticket}).status_code == 200
    rpc.answers["identity.get_web_session"] = SessionEnded()
    assert gateway.post("/bring/papers", data={"ticket": ticket}).status_code == 401


@pytest.mark.parametrize("is_rejected", [False, True])
def test_a_rejected_picture_leaves_room_for_a_new_one(is_rejected: bool) -> None:
    full = documents_of({"code": "photo", "types": ["jpeg"], "most": 1, "files": [FILE | {"is_rejected": is_rejected}]})
    _, gateway, ticket = phone(**{"cases.get_draft": {"item": PERMIT, "documents": full}})
    page = gateway.post("/bring/papers", data={"ticket": ticket}).text
    assert ('type="file"' in page) is is_rejected


@pytest.mark.parametrize("ticket", ["", "x", "s-1", "A" * 300])
def test_invalid_ticket_returns_401(ticket: str) -> None:
    rpc, gateway, _ = phone()
    for path in ("/bring/papers", "/bring/news"):
        assert gateway.post(path, data={"ticket": ticket}).status_code == 401
    assert rpc.calls == []


def test_ticket_is_valid_only_for_the_documents_that_it_names() -> None:
    rpc, gateway, ticket = phone()
    sent = {"data": {"ticket": ticket}, "files": {"file": ("a.jpg", b"x")}}
    assert gateway.post("/bring/papers/identity", **sent).status_code == 404
    assert rpc.of("cases.begin_attachment") == []


def test_deleted_draft_returns_404() -> None:
    _, gateway, ticket = phone(**{"cases.get_draft": NotFound("draft", "d-1")})
    assert gateway.post("/bring/papers", data={"ticket": ticket}).status_code == 404


def test_ticket_without_codes_lists_all_documents_of_the_draft() -> None:
    _, gateway, named = phone()
    ticket = UploadTicket("s-1", {"draft": "d-1"}, ()).encrypt(gateway.state.ciphers.ticket)
    for path in ("/bring/papers", "/bring/news"):
        found, expected = (gateway.post(path, data={"ticket": each}) for each in (ticket, named))
        assert (found.status_code, found.text) == (200, expected.text)
