"""The pages for registering, for the level of the identity check, for one's own data, and for closing the account."""

from __future__ import annotations

import json
from typing import Any
from urllib.parse import quote

import pytest

from gateway.auth.sessions import CLERK
from gateway.pages.account.personal_data_export import MAX_PAGES
from onehall.contracts.errors import InvalidInput, NotFound, ServiceUnavailable, SignInRefused, TooManyAttempts
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session
from tests.support.gateway.registration import ASSURANCE, FORM, PASSWORD, SESSION, own, registering

NO_NUMBER = InvalidInput([{"pointer": "/id_number", "rule": "format", "value": "id_number"}])


APPLICATION = "/oauth/authorize?client_id=web&state=s%2B1"
NEXT = "next=%2Foauth%2Fauthorize%3Fclient_id%3Dweb%26state%3Ds%252B1"
LAST_STEP = f"/login/start?next={quote(f'/account/assurance?new=1&{NEXT}', safe='')}"


def test_three_steps_lead_to_an_account_and_back_to_where_one_was() -> None:
    answers = {"begin_registration": "secret", "prove_registration": ["phone"], "register_person": "person-1"}
    gateway, rpc = registering(**answers, sign_in=SESSION)
    response = gateway.post(f"/register?{NEXT}", data={"phone": "13812345678", "email": ""}, headers=FORM)
    assert response.headers["location"] == f"/register/codes?by=phone&{NEXT}"
    assert "HttpOnly" in response.headers["set-cookie"]
    codes = gateway.get(response.headers["location"])
    assert 'id="phone"' in codes.text
    assert 'id="email"' not in codes.text, "no code was sent by mail"
    response = gateway.post(f"/register/codes?by=phone&{NEXT}", data={"phone": "654321"}, headers=FORM)
    assert response.headers["location"] == f"/register/details?{NEXT}"
    form = {"name": "张三", "document": "passport", "id_number": "x", "password": f" {PASSWORD} "}
    response = gateway.post(f"/register/details?{NEXT}", data=form, headers=FORM)
    assert response.headers["location"] == LAST_STEP, "this step leads on to the application"
    assert "onehall_session=browser" in response.headers["set-cookie"]
    assert rpc.of("identity.begin_registration") == [("", "13812345678", "zh-Hans")]
    assert rpc.of("identity.register_person") == [("secret", form)], "spaces are part of a password"
    assert rpc.of("identity.sign_in") == [("person-1", f" {PASSWORD} ", "web", APPLICATION, None, None, None)]


def test_registration_without_next_ends_on_the_done_page() -> None:
    gateway, _ = registering(register_person="person-1", sign_in=SESSION)
    response = gateway.post("/register/details", data={"password": PASSWORD}, headers=FORM)
    last_step = "/account/assurance?new=1&next=%2Fregister%2Fdone"
    assert response.headers["location"] == f"/login/start?next={quote(last_step, safe='')}"
    assert gateway.get("/register/done").status_code == 200


def test_who_has_only_a_passport_is_led_to_the_counter() -> None:
    """The population register has no passports, so its check would be in vain."""
    passport = {"id_number": None, "documents": [{"kind": "passport", "number": "DEU C01X***47"}]}
    gateway, _ = own(get_assurance=ASSURANCE | passport)
    page = gateway.get("/account/assurance?new=1&next=/register/done&lang=en").text
    assert page.index("Bring it to a counter") < page.index('href="/register/done"') < page.index('name="id_number"')
    gateway, _ = own(get_assurance=ASSURANCE | {"documents": [{"kind": "id_number", "number": "1101"}]})
    assert "Bring it to a counter" not in gateway.get("/account/assurance?lang=en").text


def test_the_check_of_the_identity_can_wait() -> None:
    gateway, _ = own()
    assert 'href="/items/birth/apply"' in gateway.get("/account/assurance?new=1&next=/items/birth/apply").text
    for known in ({"level": 2}, {"registry": False}):
        gateway, _ = own(get_assurance=ASSURANCE | known)
        passed = gateway.get("/account/assurance?new=1&next=/items/birth/apply")
        assert passed.headers["location"] == "/login/start?next=%2Fitems%2Fbirth%2Fapply", "no check is left to do"


def test_registration_has_no_open_redirect() -> None:
    gateway, _ = registering(begin_registration="secret", register_person="person-1", sign_in=SESSION)
    external = "next=https%3A%2F%2Fevil.example%2F"
    begun = gateway.post(f"/register?{external}", data={"phone": "13812345678"}, headers=FORM)
    assert begun.headers["location"] == "/register/codes?by=phone"
    done = gateway.post(f"/register/details?{external}", data={"password": PASSWORD}, headers=FORM)
    assert done.headers["location"].startswith("/login/start")


def test_registration_succeeds_even_if_the_sign_in_is_rate_limited() -> None:
    gateway, _ = registering(register_person="person-1", sign_in=TooManyAttempts(60))
    response = gateway.post(f"/register/details?{NEXT}", data={"password": PASSWORD}, headers=FORM)
    assert response.headers["location"] == f"/register/done?{NEXT}"
    assert f'href="/login?{NEXT}"' in gateway.get(response.headers["location"]).text


def test_phone_or_email_is_required() -> None:
    gateway, rpc = registering(begin_registration="secret")
    response = gateway.post("/register", data={"phone": " ", "email": ""}, headers=FORM)
    assert response.status_code == 422
    assert 'id="phone-fault"' in response.text
    assert rpc.of("identity.begin_registration") == []


def test_where_no_text_message_is_sent_no_phone_is_asked_for() -> None:
    rpc = FakeRpc({"identity.begin_registration": "secret"})
    gateway = make_gateway_client(rpc, sms_templates="")
    assert 'id="phone"' not in gateway.get("/register").text
    assert 'id="email-fault"' in gateway.post("/register", data={}, headers=FORM).text
    gateway.post("/register", data={"email": "a@example.org", "phone": "13812345678"}, headers=FORM)
    assert rpc.of("identity.begin_registration") == [("a@example.org", "", "zh-Hans")]


def test_validation_error_is_shown_at_its_field_without_echoing_the_password() -> None:
    errors = [{"pointer": "/id_number", "rule": "format", "value": "id_number"}]
    gateway, _ = registering(register_person=InvalidInput(errors))
    form = {"name": "张三", "id_number": "123", "password": PASSWORD}
    response = gateway.post("/register/details", data=form, headers=FORM)
    assert response.status_code == 422
    assert 'id="id_number-fault"' in response.text
    assert 'value="张三"' in response.text
    assert PASSWORD not in response.text


def test_only_the_code_that_is_missing_is_asked_again() -> None:
    gateway, _ = registering(prove_registration=["email"])
    response = gateway.post("/register/codes?by=phone-email", data={"email": "123456", "phone": "0"}, headers=FORM)
    assert response.status_code == 422
    assert 'value="0"' in response.text, "people see what they have mistyped"
    assert 'id="phone"' in response.text
    assert 'id="email"' not in response.text


@pytest.mark.parametrize("step", ["codes", "codes/again", "details"])
def test_expired_registration_starts_again(step: str) -> None:
    expired = NotFound("registration")
    gateway, _ = registering(prove_registration=expired, send_registration_codes=expired, register_person=expired)
    response = gateway.post(f"/register/{step}", data={}, headers=FORM)
    assert response.headers["location"] == "/register?over=1"
    assert gateway.get("/register?over=1").status_code == 200


@pytest.mark.parametrize("step", ["codes", "details"])
def test_no_step_without_the_one_before(step: str) -> None:
    assert make_gateway_client(FakeRpc()).get(f"/register/{step}").headers["location"] == "/register?over=1"


def test_rate_limit_shows_how_long_to_wait() -> None:
    gateway, _ = registering(begin_registration=TooManyAttempts(29), send_registration_codes=TooManyAttempts(29))
    for path in ("/register", "/register/codes/again"):
        response = gateway.post(path, data={"email": "a@example.org", "phone": "1"}, headers=FORM)
        assert response.status_code == 429
        assert "29" in response.text


def test_cross_site_registration_is_rejected_as_csrf() -> None:
    gateway, rpc = registering(register_person=None)
    response = gateway.post("/register/details", data={}, headers=FORM | {"origin": "https://evil.example"})
    assert response.status_code == 403
    assert rpc.of("identity.register_person") == []


def test_registry_match_redirects_to_next_only_if_it_is_local() -> None:
    gateway, _ = own(check_registry={"outcome": "match", "level": 2})
    back = "/account/assurance/registry?next=%2Foauth%2Fauthorize%3Fclient_id%3Dweb&level=2"
    assert gateway.post(back, data={}, headers=FORM).headers["location"] == "/oauth/authorize?client_id=web"
    external = gateway.post("/account/assurance/registry?next=https://evil.example/", data={}, headers=FORM)
    assert external.headers["location"] == "/login/start?next=%2Faccount%2Fassurance"


@pytest.mark.parametrize(
    ("answer", "status"),
    [
        ({"outcome": "no-match", "level": 1}, 422),
        ({"outcome": "unavailable", "level": 1}, 503),
        ({"outcome": "limited", "level": 1}, 503),
        (TooManyAttempts(60), 429),
        (ServiceUnavailable("registry"), 503),
        (NO_NUMBER, 422),
    ],
)
def test_failed_registry_check_shows_an_error(answer: Any, status: int) -> None:
    gateway, _ = own(check_registry=answer)
    response = gateway.post("/account/assurance/registry", data={"id_number": "1"}, headers=FORM)
    assert response.status_code == status
    assert 'id="number-fault"' in response.text


def test_an_unconfirmed_identity_is_offered_the_recovery_of_an_earlier_account() -> None:
    gateway, _ = own(check_registry={"outcome": "no-match", "level": 1})
    page = gateway.post("/account/assurance/registry", data={"id_number": "1"}, headers=FORM).text
    assert 'href="/recover"' in page
    assert "不一致" not in page, "the details may be right, and belong to another account"


def test_the_name_is_corrected_where_it_is_checked() -> None:
    known = ASSURANCE | {"name": "陈小名", "may_correct_name": True}
    errors = [{"pointer": "/name", "rule": "characters", "value": "text"}, *NO_NUMBER.args[0]]
    gateway, rpc = own(get_assurance=known, check_registry=InvalidInput(errors))
    assert 'value="陈小名"' in gateway.get("/account/assurance").text
    response = gateway.post("/account/assurance/registry", data={"id_number": "1", "name": "陈小明"}, headers=FORM)
    assert [call[0] for call in rpc.of("identity.check_registry")] == ["1"]
    assert rpc.of("identity.check_registry")[0][-1] == "陈小明"
    for part in ('id="name-fault"', 'id="number-fault"', 'value="陈小明"', 'value="1"'):
        assert part in response.text


def test_page_links_to_next_once_the_level_is_reached() -> None:
    gateway, _ = own(get_assurance=ASSURANCE | {"level": 2})
    text = gateway.get("/account/assurance?level=2&next=%2Foauth%2Fauthorize%3Fx%3D1", headers=FORM).text
    assert 'href="/oauth/authorize?x=1"' in text


def test_personal_data_export_is_an_uncached_download() -> None:
    gateway, rpc = own(get_personal_data={"account": {"name": "张三"}})
    named = {"item_name": {"en": "Permit"}}
    files = [{"id": status, "name": "lease.pdf", "status": status} for status in ("clean", "refused")]
    draft = {"id": "d", "files": files, **named}
    message = {"id": "m", "kind": "question", "history": [{"pictures": ["p-1"]}]}
    rating = {"score": 5, "id": "r", "pictures": ["p-2"], "encounters": [{"id": "e", "pictures": ["p-3"]}]}
    external_rating = {"score": 4, "id": "x", "pictures": ["p-4"]}
    proof = {"name": {"en": "Pension"}, "number": "1", "code": "c", "issued_on": "2026-01-05"}
    proofs = [proof | {"id": status, "status": status} for status in ("valid", "revoked")]
    result = {"name": {"en": "Card"}, "issued_on": "2026-01-05"}
    case = {"downloads": {"result": result, "notices": [], "forms": [], "uploads": []}, **named}
    rpc.answers |= {
        "cases.list_own_waiting": [{"item": "newborn-social-card"}],
        "cases.list_own_drafts": [draft],
        "cases.list_own_proofs": {"items": proofs, "next": None},
        "cases.list_own_cases": {"items": [{"number": "a", **case}, {"number": "b", **case}], "next": None},
        "cases.list_own_external_cases": {"items": [{"number": "x", **named}], "next": None},
        "rating.list_own_ratings": {"b": rating, "x": external_rating},
        "notify.list_inbox": {"items": [{"id": "1"}], "next": "more"},
        "rating.list_written": {"items": [message], "next": None},
        "notify.get_preferences": {"locale": "en"},
    }
    response = gateway.get("/account/data.json")
    assert response.headers["content-disposition"] == 'attachment; filename="onehall.json"'
    assert "no-store" in response.headers["cache-control"]
    data = json.loads(response.text)
    assert data["account"] == {"name": "张三"}
    assert [case["rating"] for case in data["cases"]["items"]] == [None, rating]
    assert data["external_cases"]["items"] == [{"number": "x", **named, "rating": external_rating}]
    assert len(data["messages"]["items"]) == MAX_PAGES
    assert data["messages"]["next"] == "more", "the file says that there are more messages"
    assert data["drafts"] == [draft]
    assert data["written_messages"]["items"] == [message]
    assert data["preferences"] == {"locale": "en"}
    linked = {
        "cases": ["/cases/a/result", "/cases/b/result", "/pictures/r/p-2", "/pictures/e/p-3"],
        "drafts": ["/documents/clean"],
        "proofs": ["/proofs/valid/document"],
        "written_messages": ["/pictures/m/p-1"],
        "external_cases": ["/pictures/x/p-4"],
    }
    urls = [gateway.state.settings.base_url + path for paths in linked.values() for path in paths]
    assert [file["url"] for file in data["files"]] == urls
    for part, paths in linked.items():
        address = f"/account/data/files?part={part}"
        assert f'href="{address}"' in gateway.get("/account/data").text
        page = gateway.get(address).text
        assert all(f'href="{path}"' in page for path in paths)
    assert gateway.get("/account/data/files?part=secrets").is_client_error
    rpc.answers["cases.list_own_proofs"] = None
    assert 'href="/account/assurance"' in gateway.get("/account/data/files?part=proofs").text


def test_data_export_returns_503_if_a_service_is_down() -> None:
    gateway, rpc = own(get_personal_data={})
    rpc.answers |= {
        "cases.list_own_cases": {"items": [], "next": None},
        "cases.list_own_waiting": [],
        "cases.list_own_drafts": [],
    }
    rpc.answers["notify.get_preferences"] = {}
    rpc.answers["notify.list_inbox"] = ServiceUnavailable("notify")
    assert gateway.get("/account/data.json", headers=FORM).status_code == 503


def test_closing_an_account_requires_confirmation_and_password() -> None:
    gateway, rpc = own(close_account=None)
    rpc.answers["cases.list_by_state"] = ServiceUnavailable("cases")
    gateway.cookies.set("onehall_hall", "h-1")
    assert gateway.post("/account/close", data={"password": PASSWORD}, headers=FORM).status_code == 422
    assert rpc.of("identity.close_account") == []
    response = gateway.post("/account/close", data={"password": PASSWORD, "sure": "yes"}, headers=FORM)
    assert response.headers["location"] == "/account-closed"
    assert rpc.of("identity.close_account") == [(PASSWORD,)]
    ended = [each for each in response.headers.get_list("set-cookie") if "Max-Age=0" in each]
    assert {each.partition("=")[0] for each in ended} == {"onehall_web", "onehall_session", "onehall_hall"}
    assert make_gateway_client(FakeRpc()).get("/account-closed").status_code == 200


def test_close_account_page_explains_what_happens_to_each_open_case() -> None:
    gateway, rpc = own()
    asked = {"kind": "correct", "item_name": {"en": "Permit"}, "on": "2027-01-06", "number": "1", "missing": []}
    begun = {"kind": "draft", "item_name": {"en": "Card"}, "on": None, "draft": "d"}
    decided = {"number": "2", "item": "licence", "item_name": {"en": "Licence"}}
    rpc.answers["cases.list_by_state"] = {"waiting": [asked, begun], "under_way": {"items": [decided]}, "done": {}}
    page = gateway.get("/account/close?lang=en").text
    for path, becomes in (
        ("/cases/1/correct", "your application will end after Wednesday, 6 January 2027"),
        ("/drafts/d", "We will delete it with your account"),
        ("/cases/2", "The department will continue with your application"),
    ):
        assert becomes in page.partition(f'href="{path}"')[2].partition("</li>")[0]


def test_closing_warns_of_valid_certificates_and_offers_their_download() -> None:
    gateway, rpc = own()
    held = {"case": "7", "number": "7-1", "name": {"en": "Residence permit"}, "valid_until": "2027-03-02"}
    rpc.answers["cases.list_by_state"] = {"waiting": [], "under_way": {"items": []}, "certificates": [held]}
    page = gateway.get("/account/close?lang=en").text
    assert "You hold valid certificates" in page
    assert 'href="/cases/7/result.pdf"' in page
    assert "stay valid" in make_gateway_client(FakeRpc()).get("/account-closed?lang=en").text


def test_a_wrong_password_closes_nothing() -> None:
    gateway, rpc = own(close_account=SignInRefused())
    rpc.answers["cases.list_by_state"] = ServiceUnavailable("cases")
    response = gateway.post("/account/close", data={"password": PASSWORD, "sure": "yes"}, headers=FORM)
    assert response.status_code == 422
    assert PASSWORD not in response.text


@pytest.mark.parametrize(
    "page", ["/account/assurance", "/account/data", "/account/data/files", "/account/data.json", "/account/close"]
)
def test_account_pages_require_sign_in(page: str) -> None:
    response = make_gateway_client(FakeRpc()).get(page, headers=FORM)
    assert response.status_code == 303
    assert response.headers["location"].startswith("/login/start?next=%2Faccount")


def at_hall(result: Any, roles: tuple[str, ...] = ("clerk",)) -> tuple[GatewayClient, FakeRpc]:
    session = web_session(roles=list(roles)) | {"client": "hall"}
    rpc = FakeRpc({"identity.get_web_session": session, "identity.raise_assurance": result})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set(CLERK, "secret")
    return gateway, rpc


CARD = {"username": "zhang", "id_number": "110101189101010010"}


def test_clerk_raises_the_assurance_level_after_seeing_the_id_card() -> None:
    gateway, rpc = at_hall({"name": "张*", "level": 3})
    response = gateway.post("/hall/assurance", data=CARD, headers=FORM)
    assert response.status_code == 200
    assert "张*" in response.text
    assert CARD["id_number"] not in response.text
    assert rpc.of("identity.raise_assurance") == [("zhang", CARD["id_number"], None, None, {"rename": True})]


@pytest.mark.parametrize(
    ("answer", "status", "field"),
    [
        (NotFound("person"), 404, "username"),
        (InvalidInput([{"pointer": "/id_number", "rule": "unique", "value": None}]), 422, "id_number"),
        (InvalidInput([{"pointer": "/id_number", "rule": "format", "value": "id_number"}]), 422, "id_number"),
        (InvalidInput([{"pointer": "/name", "rule": "required", "value": None}]), 422, "name"),
        (InvalidInput([{"pointer": "/name", "rule": "same", "value": "account"}]), 422, "name"),
        (TooManyAttempts(600), 429, "id_number"),
    ],
)
def test_clerk_input_error_is_shown_without_echoing_the_id_number(answer: Any, status: int, field: str) -> None:
    gateway, _ = at_hall(answer)
    response = gateway.post("/hall/assurance", data=CARD, headers=FORM)
    assert response.status_code == status
    assert f'id="{field}-fault"' in response.text
    assert CARD["id_number"] not in response.text


def test_raising_the_assurance_level_requires_the_clerk_role() -> None:
    gateway, rpc = at_hall({"name": "", "level": 3}, roles=("officer",))
    for response in (
        gateway.get("/hall/assurance", headers=FORM),
        gateway.post("/hall/assurance", data=CARD, headers=FORM),
    ):
        assert response.status_code == 403
    assert rpc.of("identity.raise_assurance") == []
