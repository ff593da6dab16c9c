"""The pages of the sign-in inside WeChat."""

from __future__ import annotations

import re

import pytest

from onehall.contracts.errors import SignInTooOld
from tests.support.gateway.external_login import ARRIVED, ASKED, EN, FORM, REQUEST, opened
from tests.support.gateway.fakes import CASE, FILE, FakeRpc, GatewayClient, bearer, make_gateway_client, web_session
from tests.support.gateway.wechat import SAFE_MODE, message, post_message, reply_text

IN_WECHAT = "Mozilla/5.0 (Linux; Android 14) Chrome/130.0 Mobile Safari/537.36 MicroMessenger/8.0.50"
BUTTON = {"name": "wechat", "label": {"en": "WeChat"}, "only_in_wechat": True}


class SilentRefused(FakeRpc):
    """Refuses a call as the services do, by its actor."""

    async def send(self, call):
        if call.actor is not None and call.actor.is_silent:
            raise SignInTooOld
        return await super().send(call)


def signed_in(rpc: FakeRpc, **settings) -> GatewayClient:
    gateway = make_gateway_client(rpc, **settings)
    for name in ("onehall_web", "onehall_session", "onehall_arrival"):
        gateway.cookies.set(name, "secret")
    return gateway


@pytest.mark.parametrize(
    ("agent", "is_shown"), [(IN_WECHAT, True), (f"{IN_WECHAT} wxwork/4.1", False), ("Firefox/140.0", False)]
)
def test_the_button_is_shown_only_inside_wechat_and_nobody_is_sent_there_unasked(agent, is_shown):
    gateway, process = opened(FakeRpc({"identity.answer_authorization": ASKED | {"upstreams": [BUTTON]}}))
    page = gateway.get(f"/login?next={REQUEST}", headers=EN | {"User-Agent": agent})
    assert (page.status_code, process.asked) == (200, [])
    assert ("Sign in with WeChat" in page.text) == is_shown
    assert 'name="password"' in page.text


def test_who_scans_the_code_of_a_kiosk_gets_the_button_too():
    gateway, _ = opened(FakeRpc({"identity.answer_device": {"page": "login", "upstreams": [BUTTON]}}))
    location = gateway.get("/device?user_code=BCDF-GHJK").headers["location"]
    page = gateway.get(location, headers=EN | {"User-Agent": IN_WECHAT})
    assert "/login/with/wechat?next=%2Fdevice%3Fuser_code%3DBCDF-GHJK" in page.text


def test_registering_leads_to_the_page_that_connects_the_login():
    gateway, _ = opened(FakeRpc({"identity.get_arrival": ARRIVED | {"why": "nameless"}}))
    assert 'href="/register?next=%2Faccount%2Fsecurity%2Fupstream"' in gateway.get("/login/arrived").text


@pytest.mark.no_retry
def test_a_page_that_needs_the_usual_sign_in_asks_for_it_and_leads_back():
    gateway = signed_in(SilentRefused({"identity.get_web_session": web_session(amr=["fed", "silent"])}))
    response = gateway.get("/items/medical-reimbursement/apply", headers={"Accept": "text/html"})
    assert response.headers["location"] == "/login/start?next=%2Fitems%2Fmedical-reimbursement%2Fapply&fresh=true"


@pytest.mark.no_retry
def test_the_api_tells_the_services_that_the_sign_in_was_silent():
    response = make_gateway_client(SilentRefused()).get("/api/v1/mandates", headers=bearer(amr=["fed", "silent"]))
    assert response.status_code == 403
    assert "prompt=login" in response.text


@pytest.mark.parametrize(
    ("app_id", "template", "is_offered"),
    [("wx1", "T subject=a", True), ("wx2", "T subject=a", False), ("wx1", "", False)],
)
def test_the_tick_is_offered_only_if_this_account_sends_notifications(app_id, template, is_offered):
    answers = {"identity.get_web_session": web_session(), "identity.get_arrival": ARRIVED | {"wechat_app_id": "wx1"}}
    rpc = FakeRpc(answers | {"identity.connect_arrival": {"next": "/cases"}})
    gateway = signed_in(rpc, wechat_app_id=app_id, wechat_template=template)
    page = gateway.get("/account/security/upstream", headers=EN).text
    assert ("Tell me about my applications in WeChat" in page) == is_offered
    assert " checked" not in page
    posted = {"seen": re.findall(r'name="seen" value="(\w+)"', page)[0], "notify": "1" if is_offered else ""}
    gateway.post("/account/security/upstream", data=posted, headers=FORM)
    assert rpc.of("identity.connect_arrival") == [("secret", "secret", is_offered)]


def test_removing_the_login_first_asks_about_its_notifications():
    rpc = FakeRpc({"identity.get_web_session": web_session(), "identity.remove_factor": None})
    posted = {"kind": "upstream", "which": "wechat", "chat": "ask"}
    page = signed_in(rpc).post("/account/security/remove", data=posted, headers=FORM)
    assert "Stop the news in WeChat too?" in page.text
    assert rpc.of("identity.remove_factor") == []


def test_notifications_can_be_stopped_without_the_callback():
    rpc = FakeRpc(
        {"identity.get_web_session": web_session(), "notify.open_inbox": {"items": [], "next": None, "unread": 0}}
    )
    assert 'href="/inbox/browsers"' in signed_in(rpc, wechat_template="T subject=a").get("/inbox").text


def test_the_link_from_the_chat_switches_on_notifications_once_it_is_confirmed():
    rpc = FakeRpc({"identity.get_web_session": web_session(), "identity.add_endpoint": "endpoint-1"})
    gateway = signed_in(rpc, **SAFE_MODE)
    reply = reply_text(post_message(gateway, message("绑定")))
    (link,) = re.findall(r"/account/wechat/[\w-]+", reply)
    assert gateway.get(link, headers=EN).status_code == 200
    assert gateway.post(f"{link}x", headers=FORM).status_code == 404
    assert rpc.of("identity.add_endpoint") == []
    assert gateway.post(link, headers=FORM).headers["location"] == "/inbox/browsers"
    assert rpc.of("identity.add_endpoint") == [("secret", "wechat", {"endpoint": "wang"}, "WeChat")]


@pytest.mark.parametrize("path", ["/offers", f"/cases/{CASE['number']}"])
@pytest.mark.parametrize("amr", [["pwd"], ["fed", "silent"]])
def test_a_notified_offer_or_answer_leads_to_the_usual_sign_in_before_a_counter(path, amr):
    answers = {
        "identity.get_web_session": web_session(amr=amr),
        "cases.get_offer_page": {"may_see": False, "offers": [], "form": None},
        "cases.get_case_file": FILE | {"result": {"form": "answer", "granted": [], "withheld": "level"}},
    }
    page = signed_in(FakeRpc(answers)).get(path, headers=EN)
    assert page.status_code == 200
    assert (f'href="/login/start?fresh=true&amp;next={path}"' in page.text) == ("silent" in amr)
