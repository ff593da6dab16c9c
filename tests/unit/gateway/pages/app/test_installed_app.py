"""The progressive web app (PWA): its OAuth client, its manifest, and what its service worker caches."""

from __future__ import annotations

import json
import struct
from typing import Any

import pytest

from gateway.auth.channels import APP_CHANNEL, HALL_CHANNEL, KIOSK_CHANNEL, VISIT_CHANNEL, WEB_CHANNEL
from gateway.i18n import LANGUAGES
from gateway.web.templates import STATIC
from onehall.contracts.actors import OWN_CLIENTS
from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.applicant_client import FakeDraft, submit
from tests.support.gateway.channels import EMPTY, PAGE, at, deleted_cookies, session_of
from tests.support.gateway.fakes import BASE, FILE, ITEM, FakeRpc, GatewayClient, make_gateway_client, make_token

JSON = {"Accept": "application/json"}
SESSION = {"identity.get_web_session": session_of("app") | {"client": "app-pages"}}


def signed_in(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    return at("onehall_app", SESSION | {"notify.open_inbox": EMPTY, "cases.list_drafts": EMPTY} | answers)


def size_of(url: str) -> str:
    """Return the size in the header of a PNG file (section 11.2.2)."""
    width, height = struct.unpack(">II", (STATIC / url.removeprefix("/static/")).read_bytes()[16:24])
    return f"{width}x{height}"


def test_the_app_signs_in_with_a_client_of_its_own() -> None:
    _, gateway = at(None, {})
    begun = gateway.get("/app/login?next=/app/cases").headers["location"]
    assert "client_id=app-pages" in begun
    state = begun.partition("state=")[2].partition("&")[0]
    assert gateway.get(f"/callback?code=c&state={state}&iss={BASE}").status_code == 400


def test_each_channel_uses_a_first_party_client() -> None:
    channels = (WEB_CHANNEL, APP_CHANNEL, KIOSK_CHANNEL, HALL_CHANNEL, VISIT_CHANNEL)
    assert {channel.client for channel in channels} <= set(OWN_CLIENTS)


def test_case_filed_in_the_app_has_the_app_channel() -> None:
    rpc, gateway = signed_in(**FakeDraft(form={"full_name": "张三", "ground": "home"}).answers)
    assert submit(gateway, base="/app").headers["location"] == "/app/cases/OH-1?submitted=1"
    actor = next(actor for name, _, actor in rpc.calls if name == "cases.submit_from_draft")
    assert actor is not None
    assert actor.channel == "app"


def test_sessions_of_other_channels_do_not_open_the_app() -> None:
    web = {"identity.get_web_session": session_of("web")}
    for cookie in ("onehall_web", "onehall_app"):
        _, gateway = at(cookie, web)
        assert gateway.get("/app/cases").headers["location"] == "/app/login?next=%2Fapp%2Fcases"


def test_pages_of_the_app_stay_in_the_app() -> None:
    _, gateway = signed_in(**{"cases.get_case_file": FILE})
    for page in ("/app/", "/app/cases", "/app/inbox", "/app/cases/OH-1"):
        shown = gateway.get(page, headers=PAGE).text
        assert 'href="/app/certificates"' in shown, page
        assert 'href="/cases' not in shown, page


def test_sign_out_ends_both_sessions_and_clears_their_cookies() -> None:
    over = {"identity.end_web_session": None, "identity.sign_out": None}
    rpc, gateway = signed_in(**over)
    gateway.cookies.set("onehall_session", "s-2")
    left = gateway.post("/app/logout")
    assert [rpc.of(name) for name in over] == [[("s-1",)], [("s-2",)]]
    assert (left.headers["location"], deleted_cookies(left)) == ("/app/signed-out", {"onehall_app", "onehall_session"})


@pytest.mark.parametrize("path", ["/app/cases", "/account/", "/oauth/authorize?client_id=web"])
def test_a_sign_out_without_a_network_is_finished_before_any_page(path: str) -> None:
    over = {"identity.end_web_session": None, "identity.sign_out": None}
    rpc, gateway = signed_in(**over)
    gateway.cookies.set("onehall_session", "s-2")
    gateway.cookies.set("onehall_signing_out", "1")
    left = gateway.get(path, headers=PAGE)
    assert [(name, arguments) for name, arguments, _ in rpc.calls] == list(zip(over, [("s-1",), ("s-2",)], strict=True))
    assert left.headers["location"] == BASE + path
    assert deleted_cookies(left) == {"onehall_app", "onehall_session", "onehall_signing_out"}


def test_a_sign_out_that_cannot_be_finished_shows_no_account_and_is_tried_again() -> None:
    _, gateway = signed_in(**{"identity.end_web_session": ServiceUnavailable("identity")})
    gateway.cookies.set("onehall_signing_out", "1")
    shown = gateway.get("/app/me", headers=PAGE)
    assert (shown.status_code, "张三" in shown.text, deleted_cookies(shown)) == (503, False, set())


def test_a_late_sign_out_also_leads_to_that_of_the_external_login() -> None:
    _, gateway = signed_in(**{"identity.end_web_session": None})
    gateway.cookies.set("onehall_signing_out", "1")
    gateway.cookies.set("onehall_upstream", "province.")
    assert gateway.get("/app/cases", headers=PAGE).headers["location"] == f"{BASE}/app/signed-out"


def test_an_outage_outside_the_app_leads_to_the_saved_certificates() -> None:
    """The app's sign-in passes this URL, for which its service worker is not asked."""
    _, gateway = at(None, {"identity.answer_authorization": ServiceUnavailable("identity")})
    shown = gateway.get("/oauth/authorize?client_id=app-pages", headers=PAGE)
    assert (shown.status_code, 'href="/app/offline"' in shown.text) == (503, True)


def test_an_app_without_a_secret_of_its_own_is_closed_in_production() -> None:
    gateway = make_gateway_client(
        FakeRpc(), environment="production", base_url="https://hall.example", web_client_secret="own"
    )
    assert [gateway.get(page).status_code for page in ("/app/", "/app/login")] == [404, 404]


@pytest.mark.parametrize("language", LANGUAGES)
def test_manifest_makes_the_app_installable(language: str) -> None:
    _, gateway = at(None, {})
    assert f'href="/app/manifest/{language}"' in gateway.get("/app/", headers={"Accept-Language": language}).text
    response = gateway.get(f"/app/manifest/{language}")
    manifest = response.json()
    assert response.headers["content-type"] == "application/manifest+json"
    assert manifest["lang"] == language
    assert manifest["start_url"].startswith(manifest["scope"])
    assert {icon["sizes"] for icon in manifest["icons"]} == {"192x192", "512x512"}
    assert all(size_of(icon["src"]) == icon["sizes"] for icon in manifest["icons"])


def test_manifest_in_an_unsupported_language_returns_404() -> None:
    assert at(None, {})[1].get("/app/manifest/fr").status_code == 404


def test_service_worker_caches_existing_files_and_an_anonymous_offline_page() -> None:
    rpc, gateway = signed_in()
    worker = gateway.get("/app/worker.js")
    cached = json.loads(worker.text.partition("\n")[0].removeprefix("const KEPT = ").removesuffix(";"))
    assert worker.headers["content-type"].startswith("text/javascript")
    assert [gateway.get(file).status_code for file in cached["files"]] == [200] * len(cached["files"])
    shown = gateway.get(cached["offline"], headers=PAGE)
    assert (shown.status_code, "张三" in shown.text, rpc.calls) == (200, False, [])


def test_offline_form_is_anonymous_and_omits_prefilled_fields() -> None:
    form = {"properties": {name: dict(field) for name, field in ITEM["form"]["properties"].items()}}
    form["properties"]["full_name"]["x-known"] = "name"
    rpc, gateway = signed_in(**{"cases.get_item": ITEM | {"form": ITEM["form"] | form}})
    shown = gateway.get("/app/offline/items/residence-permit", headers=PAGE)
    assert [name for name, _, actor in rpc.calls if actor or name != "cases.get_item"] == []
    assert 'name="people"' in shown.text
    assert 'name="full_name"' not in shown.text
    assert "_opener" not in shown.text


def test_offline_form_returns_404_for_an_item_that_is_not_online() -> None:
    _, gateway = signed_in(**{"cases.get_item": ITEM | {"online": False}})
    assert gateway.get("/app/offline/items/residence-permit").status_code == 404


@pytest.mark.attack("the next user of a device reads what the previous user typed")
def test_offline_draft_is_accepted_only_from_its_own_account() -> None:
    saved = {"revision": 1, "conflicts": [], "changed": {}, "updated_at": "2026-11-01T02:03:04+00:00"}
    saved |= {"id": "d-1", "form": {"people": 2}}
    rpc, gateway = signed_in(**{"identity.get_known_facts": {"name": "张三"}, "cases.begin_draft": saved})
    opener = gateway.get("/app/who", headers=JSON).json()["opener"]
    typed = {"_opener": opener, "item": "residence-permit", "begun_offline": "1", "changed": "people", "people": "2"}
    typed["_save"] = "page.1"
    assert gateway.post("/app/drafts/d-1", data=typed, headers=JSON).json()["revision"] == 1
    begun = ("d-1", "residence-permit", {"name": "张三"}, {"people": 2}, {"save": "page.1"})
    assert rpc.of("cases.begin_draft") == [begun], "the draft is completed with known facts"
    # somebody else has signed in in another tab
    other = make_token(client_id="app-pages", channel="app", sub="sub-2")
    rpc.answers["identity.get_web_session"] = SESSION["identity.get_web_session"] | {"access_token": other}
    gateway.cookies.set("onehall_app", "s-2")
    assert gateway.post("/app/drafts/d-1", data=typed, headers=JSON).status_code == 409
    assert rpc.of("cases.begin_draft") == [begun]


def test_only_the_app_gets_a_copy_of_a_draft_and_without_what_the_account_knows() -> None:
    form = {"properties": {name: dict(field) for name, field in ITEM["form"]["properties"].items()}}
    form["properties"]["full_name"]["x-known"] = "name"
    saved = {"id": "d-1", "revision": 2, "conflicts": [], "changed": {}, "updated_at": "2026-11-01T02:03:04+00:00"}
    saved["form"] = {"people": 2, "full_name": "张三"}
    answers = {"cases.get_item": ITEM | {"form": ITEM["form"] | form}, "cases.save_draft": saved}
    typed = {"item": "residence-permit", "base": "1", "changed": "people", "people": "2"}
    copy = signed_in(**answers)[1].post("/app/drafts/d-1", data=typed, headers=JSON).json()["copy"]
    assert (copy["id"], copy["base"], copy["fields"]) == ("d-1", 2, {"people": ["2"]})
    _, web = at("onehall_web", answers | {"identity.get_web_session": session_of("web")})
    assert set(web.post("/drafts/d-1", data=typed, headers=JSON).json()) == {"revision", "said", "conflicts", "changed"}


def test_who_endpoint_returns_401_without_a_session() -> None:
    assert at(None, {})[1].get("/app/who", headers=JSON).status_code == 401


def test_only_the_page_that_scans_codes_may_use_the_camera() -> None:
    _, gateway = signed_in()
    allowed = {page: gateway.get(page).headers["permissions-policy"] for page in ("/app/scan", "/app/me")}
    assert ["camera=(self)" in policy for policy in allowed.values()] == [True, False]
