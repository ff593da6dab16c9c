"""Kiosk, phone and counter: which cookie opens which pages, and which RPCs to `identity` the pages make."""

from __future__ import annotations

import json
import time
from typing import Any
from urllib.parse import urlencode

import pytest

from gateway.i18n import CATALOGUES
from gateway.web.kiosk_idle_timeout import ANSWER_SECONDS, FORM_SECONDS, SECONDS
from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded, TooManyAttempts
from tests.support.gateway.applicant_client import KEY, FakeDraft, answer, submit
from tests.support.gateway.channels import PAGE, at, deleted_cookies, session_of, visiting
from tests.support.gateway.fakes import BASE, CASE, FILE, ITEM, FakeRpc, GatewayClient, answer_jwks, make_gateway_client

CLOSED = FILE | {"case": CASE | {"status": "closed", "decision": "approved"}, "actions": []}
CROSS_SITE = {"Sec-Fetch-Site": "cross-site"}
DEVICE = {
    "device_code": "secret-device-code",
    "user_code": "BCDF-GHJK",
    "verification_uri": f"{BASE}/device",
    "verification_uri_complete": f"{BASE}/device?user_code=BCDF-GHJK",
    "expires_in": 600,
    "interval": 5,
}
CONFIRM = {
    "page": "confirm",
    "user_code": "BCDF-GHJK",
    "client_id": "another",
    "client": "<b>Kiosk</b>",
    "device_name": "<script>Hall</script>",
    "scopes": ["cases"],
    "roles": [],
    "may_let_act": True,
    "requested_at": "2026-11-01T02:03:04+00:00",
    "username": "citizen",
}


def provider(**bodies: Any) -> Any:
    """Return a function that fakes the OAuth provider. `bodies` maps the names of endpoints to the JSON that they
    return. All other endpoints return the published keys."""

    def answer(endpoint: str, *arguments: Any) -> dict[str, Any]:
        if endpoint not in bodies:
            return answer_jwks()
        return {"status": 200, "headers": [], "body": json.dumps(bodies[endpoint])}

    return answer


# The kiosk


def waiting(token: dict[str, Any]) -> tuple[FakeRpc, GatewayClient]:
    rpc, client = at(None, {"identity.save_web_session": "k-1"})
    rpc.answers["identity.answer_protocol"] = provider(device_authorization=DEVICE, token=token)
    assert client.post("/kiosk/start").headers["location"] == "/kiosk/wait"
    return rpc, client


@pytest.mark.parametrize("language", CATALOGUES)
def test_kiosk_shows_where_people_without_a_phone_get_help(language: str) -> None:
    _, client = waiting({"error": "authorization_pending"})
    help_at_counter = CATALOGUES[language]("kiosk.without-phone")
    assert help_at_counter in client.get(f"/kiosk/wait?lang={language}").text
    _, client = at(None, {})
    assert help_at_counter in client.get(f"/kiosk/?lang={language}").text


def test_kiosk_shows_its_user_code_and_polls() -> None:
    _, client = waiting({"error": "authorization_pending"})
    page = client.get("/kiosk/wait")
    assert "BCDF-GHJK" in page.text
    assert "<svg" in page.text
    assert page.headers["refresh"] == "5; url=/kiosk/wait"


def test_no_code_and_no_token_reaches_the_kiosks_browser() -> None:
    _, client = waiting({"access_token": "secret-token", "refresh_token": "secret-refresh"})
    seen = str(client.cookies) + client.get("/kiosk/wait").text + str(client.cookies)
    assert "secret" not in seen


def test_kiosk_polls_more_slowly_after_slow_down() -> None:
    _, client = waiting({"error": "slow_down"})
    assert [client.get("/kiosk/wait").headers["refresh"] for _ in range(2)] == [
        "10; url=/kiosk/wait",
        "15; url=/kiosk/wait",
    ]


@pytest.mark.parametrize("error", ["access_denied", "expired_token", "invalid_grant"])
def test_denied_or_expired_device_code_offers_a_new_start(error: str) -> None:
    _, client = waiting({"error": error})
    assert "/kiosk/start" in client.get("/kiosk/wait").text
    assert client.get("/kiosk/wait").headers["location"] == "/kiosk/"


def test_an_approved_kiosk_is_signed_in() -> None:
    rpc, client = waiting({"access_token": "t"})
    assert client.get("/kiosk/wait").headers["location"] == "/kiosk/"
    assert rpc.of("identity.save_web_session") == [("kiosk", {"access_token": "t"}, None)]
    assert client.cookies["onehall_kiosk"] == "k-1"


def test_kiosk_sends_its_device_name() -> None:
    rpc, client = at(None, {})
    rpc.answers["identity.answer_protocol"] = provider(device_authorization=DEVICE)
    client.get("/kiosk/", params={"place": "大厅 3 号机"})
    client.post("/kiosk/start")
    body = rpc.of("identity.answer_protocol")[-1][-1]
    assert "device_name=%E5%A4%A7%E5%8E%85+3+" in body


@pytest.mark.parametrize("place", ["x" * 61, "two\nlines"])
def test_invalid_kiosk_name_is_ignored(place: str) -> None:
    _, client = at(None, {})
    client.get("/kiosk/", params={"place": place})
    assert "onehall_kiosk_name" not in client.cookies


def test_idle_kiosk_warns_and_then_times_out() -> None:
    rpc, client = at(
        "onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), "identity.end_web_session": None}
    )
    assert client.get("/kiosk/").headers["refresh"] == f"{SECONDS}; url=/kiosk/idle"
    form = client.get("/kiosk/apply/residence-permit").headers["refresh"]
    back = "/kiosk/idle?next=%2Fkiosk%2Fapply%2Fresidence-permit"
    assert form == f"{FORM_SECONDS}; url={back}"
    idle_page = client.get(back)
    assert idle_page.headers["refresh"] == f"{ANSWER_SECONDS}; url=/kiosk/timeout"
    assert 'href="/kiosk/apply/residence-permit"' in idle_page.text
    assert 'href="https://' not in client.get("/kiosk/idle?next=https://elsewhere.example/kiosk/").text
    assert client.get("/kiosk/timeout", headers=CROSS_SITE).status_code == 403
    assert rpc.of("identity.end_web_session") == []
    ended = client.get("/kiosk/timeout")
    assert ended.headers["location"] == "/kiosk/"
    assert rpc.of("identity.end_web_session") == [("s-1",)]
    assert {"onehall_kiosk", "onehall_language"} <= deleted_cookies(ended)


def test_pages_of_the_kiosk_stay_at_the_kiosk() -> None:
    answers = {"identity.get_web_session": session_of("kiosk"), "cases.get_case_file": FILE, "cases.act_on_case": CASE}
    _, client = at("onehall_kiosk", answers)
    assert 'action="/kiosk/cases/OH-1/actions"' in client.get("/kiosk/cases/OH-1").text
    done = client.post("/kiosk/cases/OH-1/actions", data={"action": "withdraw"})
    assert done.headers["location"] == "/kiosk/cases/OH-1"
    client.state.rpc.answers["cases.get_item"] = ITEM | {"channels": ["kiosk"]}
    assert 'action="/kiosk/apply/residence-permit"' in client.get("/kiosk/apply/residence-permit").text
    assert "refresh" not in at(None, {})[1].get("/items/residence-permit").headers


def test_a_script_that_counts_touches_keeps_the_page() -> None:
    rpc, client = at(
        "onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), "identity.end_web_session": None}
    )
    client.cookies.set("onehall_kiosk_counts", "1")
    # the browser stays on its page
    assert [client.get(f"/kiosk/{page}").status_code for page in ("idle", "timeout", "here")] == [204, 204, 204]
    assert rpc.of("identity.end_web_session") == []
    client.cookies.delete("onehall_kiosk")
    assert client.get("/kiosk/here", headers={"Accept": "application/json"}).status_code == 401


@pytest.mark.parametrize("page", ["/kiosk/cases", "/kiosk/cases/OH-1", "/kiosk/apply/residence-permit"])
def test_kiosk_page_redirects_to_the_kiosk_sign_in_with_next(page: str) -> None:
    leads_to = f"/kiosk/sign-in?{urlencode({'next': page})}"
    assert at(None, {})[1].get(page).headers["location"] == leads_to
    # a session of another channel is not enough either
    for cookie in ("onehall_web", "onehall_kiosk"):
        _, client = at(cookie, {"identity.get_web_session": session_of("web")})
        assert client.get(page).headers["location"] == leads_to


# The phone


def on_the_phone(page: dict[str, Any]) -> tuple[FakeRpc, GatewayClient]:
    return at("onehall_session", {"identity.answer_device": page})


def test_device_confirmation_page_is_escaped_and_cannot_be_framed() -> None:
    rpc, client = on_the_phone(CONFIRM)
    page = client.get("/device?user_code=BCDF-GHJK")
    assert "&lt;script&gt;Hall" in page.text
    assert "<script>" not in page.text
    assert rpc.of("identity.answer_device") == [("s-1", "BCDF-GHJK", None)]
    assert "frame-ancestors 'none'" in page.headers["content-security-policy"]


def test_the_phone_names_the_kiosk_in_the_readers_language() -> None:
    _, client = on_the_phone(CONFIRM | {"client_id": "kiosk", "client": "自助机"})
    page = client.get("/device?user_code=BCDF-GHJK", headers=PAGE).text
    assert "“hall kiosk”" in page
    assert "自助机" not in page


def test_only_a_post_decides() -> None:
    rpc, client = on_the_phone({"page": "done", "decision": "approved", "device_name": None})
    client.get("/device?user_code=BCDF-GHJK&decision=allow")
    client.post("/device", data={"user_code": "BCDF-GHJK", "decision": "maybe"})
    client.post("/device", data={"user_code": "BCDF-GHJK", "decision": "allow"})
    assert [decision for _, _, decision in rpc.of("identity.answer_device")] == [None, None, "allow"]


def test_cross_site_post_cannot_approve_a_device() -> None:
    rpc, client = on_the_phone(CONFIRM)
    allow = {"user_code": "BCDF-GHJK", "decision": "allow"}
    assert client.post("/device", data=allow, headers=CROSS_SITE).status_code == 403
    assert rpc.of("identity.answer_device") == []


def test_device_page_redirects_to_sign_in_and_back() -> None:
    _, client = on_the_phone({"page": "login"})
    location = client.get("/device?user_code=BCDF-GHJK").headers["location"]
    assert location == "/login?next=%2Fdevice%3Fuser_code%3DBCDF-GHJK"


@pytest.mark.parametrize(("error", "status"), [(None, 200), ("unknown", 422), ("limited", 429)])
def test_code_entry_page_has_the_status_of_its_error_and_escapes_input(error: str | None, status: int) -> None:
    _, client = on_the_phone({"page": "enter", "fault": error})
    page = client.post("/device", data={"user_code": '"><b>'})
    assert page.status_code == status
    assert "<b>" not in page.text


# The counter

# this token is valid for longer than all tests take, because it is made before the first of them
CLERK = {"identity.get_web_session": session_of("hall", roles=["clerk"], exp=int(time.time()) + 86_400)}


def test_only_clerks_see_the_counter() -> None:
    assert at(None, {})[1].get("/hall/").headers["location"] == "/hall/login"
    for roles in ([], ["officer"], ["operator", "auditor"]):
        rpc, client = at("onehall_hall", {"identity.get_web_session": session_of("hall", roles=roles)})
        assert client.get("/hall/", headers=PAGE).status_code == 403
        assert client.post("/hall/visits", data={"id_number": "1"}, headers=PAGE).status_code == 403
        assert rpc.of("identity.prove_presence") == []
    # a clerk's session at another channel is not valid at the hall
    _, client = at("onehall_hall", {"identity.get_web_session": session_of("web", roles=["clerk"])})
    assert client.get("/hall/").headers["location"] == "/hall/login"


def test_the_sign_in_of_the_hall_is_not_the_webs() -> None:
    client = make_gateway_client(FakeRpc())
    begun = client.get("/hall/login").headers["location"]
    assert "client_id=hall" in begun
    state = begun.partition("state=")[2].partition("&")[0]
    assert client.get(f"/callback?code=c&state={state}&iss={BASE}").status_code == 400


def test_a_hall_without_a_secret_of_its_own_is_closed_in_production() -> None:
    client = make_gateway_client(
        FakeRpc(), environment="production", base_url="https://hall.example", web_client_secret="own"
    )
    assert client.get("/hall/login").status_code == 404


def test_a_visit_begins_with_a_card() -> None:
    proof = {"presence_token": "p-1", "expires_in": 120, "name": "张*"}
    rpc, client = at("onehall_hall", CLERK | {"identity.prove_presence": proof, "identity.open_visit": "v-1"})
    rpc.answers["identity.get_visit"] = visiting()[0].answers["identity.get_visit"]
    rpc.answers["identity.get_known_facts"] = {"name": "张三"}
    assert client.post("/hall/visits", data={"id_number": " 123 "}).headers["location"] == "/hall/visit/"
    assert rpc.of("identity.prove_presence") == [("123",)]
    assert rpc.of("identity.open_visit") == [("s-1", "p-1")]
    assert rpc.of("cases.get_offers") == [({"name": "张三"},)]
    assert client.cookies["onehall_visit"] == "v-1"


@pytest.mark.parametrize(
    ("error", "status"), [(InvalidInput([]), 422), (NotFound("person"), 404), (TooManyAttempts(600), 429)]
)
def test_rejected_id_number_is_not_echoed(error: Exception, status: int) -> None:
    _, client = at("onehall_hall", CLERK | {"identity.prove_presence": error})
    page = client.post("/hall/visits", data={"id_number": "110101189001010017"})
    assert page.status_code == status
    assert "110101189001010017" not in page.text


def test_a_visit_begins_with_a_code_from_the_phone() -> None:
    answers = {
        "identity.send_presence_code": {"challenge": "c-1"},
        "identity.prove_presence_by_code": {"presence_token": "p-1", "expires_in": 120, "name": "张*"},
        "identity.open_visit": "v-1",
        "identity.get_visit": visiting()[0].answers["identity.get_visit"],
        "identity.end_visit": None,
    }
    rpc, client = at("onehall_hall", CLERK | answers)
    page = client.post("/hall/codes", data={"phone": "13800000000"})
    assert 'value="c-1"' in page.text
    assert "13800000000" not in page.text
    begun = client.post("/hall/visits", data={"challenge": "c-1", "code": "123456"})
    assert begun.headers["location"] == "/hall/visit/"
    assert rpc.of("identity.prove_presence_by_code") == [("c-1", "123456")]
    rpc.answers["identity.prove_presence_by_code"] = InvalidInput([])
    again = client.post("/hall/visits", data={"challenge": "c-1", "code": "1"})
    assert again.status_code == 422
    assert rpc.of("identity.end_visit") == [("v-1",)], "another person is at the counter now"
    assert 'value="c-1"' in again.text


def test_during_a_visit_the_clerk_acts_for_the_citizen_and_sees_that() -> None:
    rpc, client = visiting(**FakeDraft().answers)
    start = "/hall/visit/items/residence-permit/apply"
    page = client.get(start)
    assert "oh-on-behalf" in page.text
    assert "张*" in page.text
    begun = client.post(start, data={"begin": "1", "idempotency_key": KEY}).headers["location"]
    assert begun == f"/hall/visit/drafts/{KEY}/questions/all", "clerks type all answers on one page"
    typed = answer(client, {"full_name": "张三", "ground": "home"}, group="all", base="/hall/visit")
    assert typed.headers["location"] == f"/hall/visit/drafts/{KEY}/check"
    filed = submit(client, base="/hall/visit")
    assert filed.headers["location"] == "/hall/visit/cases/OH-1?submitted=1"
    actor = next(actor for name, _, actor in rpc.calls if name == "cases.submit_from_draft")
    assert actor is not None
    assert (actor.subject, actor.act, actor.channel) == ("sub-1", "clerk-1", "hall")


def test_nobody_rates_during_a_visit() -> None:
    _, client = visiting(**{"cases.get_case_file": CLOSED, "rating.list_encounters": {"items": [], "next": None}})
    assert "/rating" not in client.get("/hall/visit/cases/OH-1").text
    assert client.get("/hall/visit/cases/OH-1/rating").status_code == 404


def test_the_citizen_rates_on_their_own_phone_by_a_screen_that_ends_by_itself() -> None:
    case = CASE | {"progress_code": "abcd-efgh-jkmn"}
    rpc, client = visiting(**{"cases.get_case": case})
    page = client.get("/hall/visit/cases/OH-1/screen", headers=PAGE)
    assert "oh-qr__svg" in page.text
    # the page names neither the clerk nor the person whom they serve
    assert "张*" not in page.text
    assert "oh-account" not in page.text
    assert page.headers["refresh"].endswith("url=/rate/over")
    assert "oh-qr__svg" not in client.get("/rate/over").text
    rpc.answers["cases.get_case"] = CASE
    assert client.get("/hall/visit/cases/OH-1/screen", headers=PAGE).status_code == 409


def test_a_visit_ends() -> None:
    rpc, client = visiting(**{"identity.end_visit": None})
    client.get("/hall/visit/cases")
    ended = client.post("/hall/visit/end")
    assert (ended.headers["location"], deleted_cookies(ended)) == ("/hall/", {"onehall_visit", "onehall_messenger"})
    assert rpc.of("identity.end_visit") == [("s-1",)]


def test_ended_visit_redirects_to_the_counter() -> None:
    _, client = visiting(**{"identity.get_visit": SessionEnded()})
    assert client.get("/hall/visit/cases").headers["location"] == "/hall/"
    over = client.get("/hall/visit/")
    assert (over.headers["location"], deleted_cookies(over)) == ("/hall/", {"onehall_visit", "onehall_messenger"})


def test_counter_sign_out_ends_the_visit_and_clears_all_session_cookies() -> None:
    over = {"identity.end_visit": None, "identity.end_web_session": None, "identity.sign_out": None}
    rpc, client = at("onehall_hall", CLERK | over)
    for cookie in ("onehall_visit", "onehall_session"):
        client.cookies.set(cookie, "s-2")
    # the clerk may also have a session as a citizen in this browser, which a colleague uses next
    client.cookies.set("onehall_web", "s-3")
    left = client.post("/hall/logout")
    assert [rpc.of(name) for name in over] == [[("s-2",)], [("s-1",)], [("s-2",)]]
    assert deleted_cookies(left) == {"onehall_hall", "onehall_visit", "onehall_session", "onehall_web"}
