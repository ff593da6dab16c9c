"""Canned RPC responses and clients for registration and the account pages."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import BASE, Door, FakeRpc, make_door, web_session

FORM = {"origin": BASE, "accept": "text/html"}
PASSWORD = "my password 1"
ASSURANCE = {"level": 1, "id_number": "1101**********0016", "changes": [], "registry": True}


def registering(**answers: Any) -> tuple[Door, FakeRpc]:
    rpc = FakeRpc({f"identity.{name}": answer for name, answer in answers.items()})
    door = make_door(rpc)
    door.cookies.set("onehall_registration", "secret")
    return door, rpc


SESSION = {"session": "browser", "subject": "s", "max_age": 3_600, "device": "known"}


def own(**answers: Any) -> tuple[Door, FakeRpc]:
    known = {"get_web_session": web_session(), "get_assurance": ASSURANCE, "end_web_session": None}
    rpc = FakeRpc({f"identity.{name}": answer for name, answer in (known | answers).items()})
    door = make_door(rpc)
    door.cookies.set("onehall_web", "secret")
    door.cookies.set("onehall_session", "browser")
    return door, rpc
