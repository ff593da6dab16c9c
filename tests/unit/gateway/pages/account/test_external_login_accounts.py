"""People who use an external login are offered only what can succeed, on the sign-in page and on the account pages."""

from __future__ import annotations

import html
import re
from typing import Any
from urllib.parse import quote, unquote

import pytest

from gateway.i18n import CATALOGUES
from tests.support.gateway.external_login import ARRIVED, ASKED, EN, FORM, LABEL, REQUEST, SESSION, STATE, opened
from tests.support.gateway.fakes import FakeRpc, GatewayClient, web_session
from tests.support.gateway.registration import ASSURANCE, own

CALLBACK = f"/login/from/city?code=c&state={STATE}"
OWNER = {"has_password": False, "has_passkey": False, "upstreams": [], "add_phone_with": None, "help": []}
LINK = {"id": "city", "label": LABEL, "is_open": True, "added_at": "2027-01-04T08:00:00+00:00", "used_at": None}
NO_CODE = {"address": None, "is_factor": False}
SECURITY = {
    "has_second_factor": False,
    "totp": None,
    "passkeys": [],
    "can_have_passkeys": True,
    "codes": {"sms": NO_CODE, "mail": NO_CODE},
    "upstreams": [LINK],
    "has_password": False,
    "is_fresh": False,
    "may_change_address": False,
}


def link(page: str, text: str) -> str:
    (url,) = re.findall(rf'<a [^>]*href="([^"]+)"[^>]*>{text}</a>', page)
    return html.unescape(url)


def fresh_sign_in(target: str, owner: dict[str, Any]) -> tuple[GatewayClient, str]:
    """Return the sign-in page of somebody who is signed in, and must do so again for the page `target`."""
    gateway, _ = opened(
        FakeRpc({"identity.answer_authorization": ASKED | {"needs_fresh": True, "owner": OWNER | owner}})
    )
    gateway.cookies.set("onehall_session", "s-1")
    request = gateway.get(f"/login/start?fresh=true&next={quote(target, safe='')}").headers["location"]
    return gateway, gateway.get(f"/login?next={quote(request, safe='')}", headers=EN).text


def test_without_a_password_none_is_asked_for() -> None:
    gateway, page = fresh_sign_in("/account/close", {"upstreams": ["city"]})
    assert link(page, "Sign in with the province").startswith("/login/with/city?fresh=true&next=")
    assert 'name="password"' not in page
    assert 'name="password"' in gateway.get(link(page, "Sign in to another account"), headers=EN).text


def test_without_a_phone_the_page_shows_what_works() -> None:
    _, page = fresh_sign_in("/account/close", {"add_phone_with": "city", "help": ["counter"]})
    url = unquote(unquote(link(page, "Add my phone number")))
    assert url == "/login/with/city?next=/account/security/address/sms?next=/account/close"
    assert "Sign in with" not in page
    assert "counter in any service hall" in page
    _, page = fresh_sign_in("/account/close", {"help": ["recovery", "operator"]})
    assert "/login/with/" not in page
    assert link(page, "Recover my account").startswith("/recover?")


@pytest.mark.parametrize(
    ("target", "is_offered"),
    [
        ("/account/security", False),
        ("/operator/staff", False),
        ("/account/security/upstream?login=city", False),
        ("/account/security/upstream?login=town", True),
        ("/cases/1", True),
    ],
)
def test_a_login_is_offered_only_where_it_can_succeed(target: str, is_offered: bool) -> None:
    _, page = fresh_sign_in(target, {"has_password": True})
    assert ("/login/with/city" in page, 'name="password"' in page) == (is_offered, True)


def test_adding_a_phone_is_offered_when_the_sign_in_is_not_fresh_enough() -> None:
    gateway, _ = opened(FakeRpc({"identity.answer_authorization": ASKED}))
    page = gateway.get(f"/login?next={REQUEST}&told=not-fresh&by=city", headers=EN).text
    assert link(page, "Add my phone number").startswith("/login/with/city?next=%2Faccount%2Fsecurity%2Faddress")
    assert "Sign in with" not in page


def test_provider_reauthenticates_only_if_its_session_is_too_old() -> None:
    limited = ASKED | {"needs_fresh": True, "max_age": 3600}
    rpc = FakeRpc({"identity.answer_authorization": limited, "identity.sign_in_by_upstream": {"refused": "too-old"}})
    gateway, process = opened(rpc, come_back={"answer": "A"})
    gateway.get(link(gateway.get(f"/login?next={REQUEST}", headers=EN).text, "Sign in with the province"))
    assert gateway.get(CALLBACK).headers["location"] == "https://login.example/auth"
    assert rpc.of("identity.sign_in_by_upstream")[0][-1] == {"max_age": 3600}
    assert [args[2] for method, args, _ in process.asked if method == "leave"] == [False, True]


def test_this_is_not_me_asks_for_a_new_sign_in_and_then_signs_out_there() -> None:
    arrival = {"arrival": "a-2", "max_age": 10}
    rpc = FakeRpc({"identity.get_arrival": ARRIVED | {"upstream": "city"}, "identity.sign_in_by_upstream": arrival})
    gateway, process = opened(rpc, come_back={"answer": "A", "session": "S"})
    left = gateway.get(link(gateway.get("/login/arrived", headers=EN).text, "This is not me"))
    assert (left.headers["location"], process.asked[0][1][2]) == ("https://login.example/auth", True)
    page = gateway.get(gateway.get(CALLBACK).headers["location"], headers=EN).text
    assert rpc.of("identity.sign_in_by_upstream")[0][2:5] == ("/cases", False, False), "nobody is signed in unasked"
    assert link(page, "This is not me") == "/signed-out/upstream"


@pytest.mark.parametrize(
    ("why", "match"), [("known", "phone"), ("known", "email"), ("known", "number"), ("new", "staff")]
)
def test_the_existing_account_comes_before_a_new_one(why: str, match: str) -> None:
    arrived = ARRIVED | {"why": why, "match": match, "upstream": "city"}
    rpc = FakeRpc({"identity.get_arrival": arrived, "identity.accept_arrival": SESSION})
    gateway, _ = opened(rpc)
    page = gateway.get("/login/arrived", headers=EN).text
    assert unquote(link(page, "Sign in to my account")).endswith("/account/security/upstream?login=city")
    assert page.index("Sign in to my account") < page.index("Continue with a new account")
    gateway.post("/login/arrived", data=dict(re.findall(r'name="(seen|despite)" value="(\w+)"', page)), headers=FORM)
    assert rpc.of("identity.accept_arrival")[0][-1] == {"wants_new": True}


@pytest.mark.parametrize("level", [1, 2])
@pytest.mark.parametrize("has_registry", [True, False])
def test_an_account_without_an_id_number_can_check_its_identity(level: int, has_registry: bool) -> None:
    known = ASSURANCE | {"level": level, "id_number": None, "documents": [], "registry": has_registry}
    page = own(get_assurance=known)[0].get("/account/assurance", headers=EN)
    assert (page.status_code, 'name="id_number"' in page.text) == (200, level == 1 and has_registry)


@pytest.mark.parametrize("path", ["/account/security/password", "/account/security/address/sms"])
def test_reauthentication_comes_before_the_form(path: str) -> None:
    response = own(get_security=SECURITY)[0].get(path)
    assert unquote(response.headers["location"]) == f"/login/start?next={path}&fresh=true"


def test_the_security_page_has_no_button_that_must_fail() -> None:
    def buttons(**security: Any) -> tuple[int, bool]:
        page = own(get_security=SECURITY | security)[0].get("/account/security").text
        return page.count('action="/account/security/remove"'), 'data-passkey="create"' in page

    assert buttons() == (0, False)
    assert buttons(upstreams=[LINK, LINK | {"id": "town", "is_open": False}]) == (1, False)
    assert buttons(has_password=True, is_fresh=True) == (1, True)
    app = {"added_at": LINK["added_at"], "used_at": None}
    assert buttons(totp=app) == (1, False)
    assert buttons(totp=app, needs_second_factor=True) == (0, False)


@pytest.mark.parametrize(("address", "text"), [(None, "security.saved"), ("138****0000", "security.done")])
def test_a_message_about_a_change_is_announced_only_if_there_is_an_address(address: str | None, text: str) -> None:
    codes = {"mail": {"address": None, "is_factor": False}, "sms": {"address": address, "is_factor": False}}
    page = own(get_security=SECURITY | {"codes": codes})[0].get("/account/security?done=1&lang=en").text
    assert f'role="status">{CATALOGUES["en"](text)}<' in page


def test_closing_asks_for_no_password_that_does_not_exist_and_is_not_offered_to_staff() -> None:
    page = own(get_security=SECURITY)[0].get("/account/close").text
    assert ('name="sure"' in page, 'name="password"' in page) == (True, False)
    assert 'name="sure"' not in own(get_web_session=web_session(roles=["officer"]))[0].get("/account/close").text
