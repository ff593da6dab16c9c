"""If one click would delete something for good, a confirmation page comes first. Nothing happens before the second
click."""

from __future__ import annotations

from html import escape
from typing import Any

import pytest

from contracts.errors import NotFound
from gateway.i18n import CATALOGUES
from tests.support.gateway.fakes import Door, FakeRpc, make_door, web_session
from tests.support.gateway.results import RESULT
from tests.support.gateway.sessions import MANDATE

ID = "0e3b8f7a-6f3e-4c51-9d6e-3d1f5b0a7c11"
ENGLISH = {"Accept-Language": "en"}
REASON = "It was <wrong>"
say = CATALOGUES["en"]


def staff(role: str, **answers: Any) -> tuple[FakeRpc, Door]:
    session = web_session(roles=[role], department="civil-affairs")
    named = {name.replace("__", "."): answer for name, answer in answers.items()}
    rpc = FakeRpc({"identity.get_web_session": session} | named)
    door = make_door(rpc)
    door.cookies.set("onehall_web", "w-1")
    door.cookies.set("onehall_session", "s-1")
    return rpc, door


KNOWN: dict[str, Any] = {
    "rating.get_place": {"name": {"en": "Clinic"}},
    "identity.get_staff_member": {"name": "王五"},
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
def test_a_link_asks_and_a_button_does_it(role: str, address: str, name: str, call: str) -> None:
    rpc, door = staff(role)
    rpc.answers |= KNOWN | {call: None}
    asked = door.get(address, headers=ENGLISH)
    assert asked.status_code == 200
    assert name in asked.text.partition("<h1")[2].partition("</h1>")[0]
    assert f'action="{address}"' in asked.text
    assert not rpc.of(call)
    assert door.post(address, data={"sure": "yes"}, headers=ENGLISH).status_code == 303
    assert len(rpc.of(call)) == 1


def test_a_place_that_is_removed_twice_is_gone() -> None:
    _, door = staff("officer", rating__remove_place=NotFound("place", "p-1"))
    assert door.post("/department/places/p-1/remove").headers["location"] == "/department/places"


@pytest.mark.parametrize("address", ["/account/mandates/m-9/end", f"/operator/staff/{ID}/enable"])
def test_what_takes_nothing_away_is_not_asked_about(address: str) -> None:
    _, door = staff("operator", identity__list_mandates={"received": [], "given": [MANDATE]})
    assert door.get(address).headers["location"] == address.removesuffix("/m-9/end").removesuffix("/enable")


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
def test_a_reason_is_read_as_others_will_read_it_and_then_sent(
    address: str, form: dict[str, str], known: Any, call: str, arguments: tuple[Any, ...]
) -> None:
    rpc, door = staff("officer")
    rpc.answers |= {known[0]: known[1], call: None}
    asked = door.post(address, data=form, headers=ENGLISH)
    assert asked.status_code == 200
    assert (f">{escape(REASON)}</blockquote>" in asked.text) is (REASON in form.values())
    assert not rpc.of(call)
    assert door.post(address, data=form | {"sure": "yes"}, headers=ENGLISH).status_code == 303
    assert rpc.of(call) == [arguments]


def test_who_does_not_revoke_a_result_after_all_finds_what_they_typed() -> None:
    rpc, door = staff("officer", cases__get_result=REVOCABLE)
    typed = {"reason": "ground-gone", "note": REASON}
    page = door.post("/cases/OH-1/result/revocation", data=typed | {"sure": "no"}, headers=ENGLISH).text
    assert 'value="ground-gone" selected' in page
    assert f">{escape(REASON)}</textarea>" in page
    nothing = door.post("/cases/OH-1/result/revocation", data=typed | {"note": " "}, headers=ENGLISH)
    assert (nothing.status_code, say("case.note-needed") in nothing.text) == (422, True)
    assert not rpc.of("cases.revoke_result")
