"""If one click would delete something for good, a confirmation page comes first. Nothing happens before the second
click."""

from __future__ import annotations

from html import escape
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import NotFound
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session
from tests.support.gateway.results import RESULT
from tests.support.gateway.sessions import MANDATE

ID = "0e3b8f7a-6f3e-4c51-9d6e-3d1f5b0a7c11"
ENGLISH = {"Accept-Language": "en"}
REASON = "It was <wrong>"
translate = CATALOGUES["en"]


def staff(role: str, **answers: Any) -> tuple[FakeRpc, GatewayClient]:
    session = web_session(roles=[role], department="civil-affairs")
    named = {name.replace("__", "."): result for name, result in answers.items()}
    rpc = FakeRpc({"identity.get_web_session": session} | named)
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_session", "s-1")
    return rpc, gateway


KNOWN: dict[str, Any] = {
    "rating.get_own_place": {"name": {"en": "Clinic"}, "location": {"en": "East Street"}},
    "identity.get_staff_member": {"name": "王五"},
    "identity.get_post_preview": {"name": "王五", "planned": None, "last_officer_of": None},
    "identity.list_mandates": {"received": [], "given": [MANDATE]},
}


@pytest.mark.parametrize(
    ("role", "address", "name", "call"),
    [
        ("officer", "/department/places/p-1/remove", "Clinic", "rating.remove_place"),
        ("operator", f"/operator/staff/{ID}/disable", "王五", "identity.disable_account"),
        ("operator", f"/operator/staff/{ID}/reset-factors", "王五", "identity.reset_factors"),
        ("citizen", "/account/mandates/m-1/end", "陈晓明", "identity.end_mandate"),
    ],
)
def test_get_shows_the_confirmation_and_post_performs_the_action(role: str, address: str, name: str, call: str) -> None:
    rpc, gateway = staff(role)
    rpc.answers |= KNOWN | {call: None}
    confirmation = gateway.get(address, headers=ENGLISH)
    assert confirmation.status_code == 200
    assert name in confirmation.text.partition("<h1")[2].partition("</h1>")[0]
    assert f'action="{address}"' in confirmation.text
    assert not rpc.of(call)
    assert gateway.post(address, data={"sure": "yes"}, headers=ENGLISH).status_code == 303
    assert len(rpc.of(call)) == 1


def test_removing_a_venue_is_idempotent() -> None:
    _, gateway = staff("officer", rating__remove_place=NotFound("place", "p-1"))
    assert gateway.post("/department/places/p-1/remove").headers["location"] == "/department/places"


@pytest.mark.parametrize("address", ["/account/mandates/m-9/end", f"/operator/staff/{ID}/enable"])
def test_non_destructive_action_has_no_confirmation_page(address: str) -> None:
    _, gateway = staff("operator", identity__list_mandates={"received": [], "given": [MANDATE]})
    assert gateway.get(address).headers["location"] == address.removesuffix("/m-9/end").removesuffix("/enable")


REVOCABLE = RESULT | {"may_revoke": True, "reasons": ["error", "ground-gone"]}
BULLETIN = {"texts": {"en": {"title": "Free buses"}}}


@pytest.mark.parametrize(
    ("address", "form", "known", "call", "arguments"),
    [
        (
            "/cases/OH-1/result/revocation",
            {"reason": "ground-gone", "note": REASON},
            ("cases.get_result", REVOCABLE),
            "cases.revoke_result",
            ("OH-1", "ground-gone", REASON),
        ),
        (
            f"/department/bulletins/{ID}",
            {"action": "withdraw", "revision": "3", "reason": REASON},
            ("notify.get_department_bulletin", BULLETIN),
            "notify.act_on_bulletin",
            (ID, "withdraw", 3, REASON),
        ),
        (
            f"/department/bulletins/{ID}",
            {"action": "discard", "revision": "3"},
            ("notify.get_department_bulletin", BULLETIN),
            "notify.act_on_bulletin",
            (ID, "discard", 3, ""),
        ),
    ],
)
def test_confirmation_previews_the_reason_before_it_is_sent(
    address: str, form: dict[str, str], known: Any, call: str, arguments: tuple[Any, ...]
) -> None:
    rpc, gateway = staff("officer")
    rpc.answers |= {known[0]: known[1], call: None}
    confirmation = gateway.post(address, data=form, headers=ENGLISH)
    assert confirmation.status_code == 200
    assert (f">{escape(REASON)}</blockquote>" in confirmation.text) is (REASON in form.values())
    assert not rpc.of(call)
    assert gateway.post(address, data=form | {"sure": "yes"}, headers=ENGLISH).status_code == 303
    assert rpc.of(call) == [arguments]


def test_cancelled_revocation_keeps_the_input() -> None:
    rpc, gateway = staff("officer", cases__get_result=REVOCABLE)
    typed = {"reason": "ground-gone", "note": REASON}
    page = gateway.post("/cases/OH-1/result/revocation", data=typed | {"sure": "no"}, headers=ENGLISH).text
    assert 'value="ground-gone" selected' in page
    assert f">{escape(REASON)}</textarea>" in page
    nothing = gateway.post("/cases/OH-1/result/revocation", data=typed | {"note": " "}, headers=ENGLISH)
    assert (nothing.status_code, translate("case.note-needed") in nothing.text) == (422, True)
    assert not rpc.of("cases.revoke_result")
