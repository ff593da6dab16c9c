"""HEAD gets the same response as GET, and has no side effects. URLs are found in whatever way people type them."""

from __future__ import annotations

import re

import pytest

from contracts.errors import NotFound
from gateway.app import ADDRESSES
from gateway.auth.sessions import KIOSK, WEB
from tests.support.gateway.fakes import BASE, FakeRpc, bearer, make_door, web_session
from tests.support.gateway.oauth import answer_token, sign_in

PAGE = {"Accept": "text/html"}
VARYING = ("x-request-id", "traceparent", "set-cookie")


def _headers(answer):
    return {name: value for name, value in answer.headers.items() if name not in VARYING}


@pytest.mark.parametrize(
    "path", ["/", "/items", "/login", "/login/start", "/api/v1/items", "/healthz", "/readyz", "/nothing"]
)
def test_head_says_what_get_says_without_the_body(path):
    door = make_door(FakeRpc())
    asked, opened = (door.request(method, path, headers=PAGE) for method in ("HEAD", "GET"))
    assert asked.status_code == opened.status_code
    assert asked.content == b""
    same = {name for name in _headers(opened) if name != "location"}
    assert {name: asked.headers[name] for name in same} == {name: opened.headers[name] for name in same}
    assert "set-cookie" not in asked.headers


def test_no_address_that_can_be_opened_refuses_head():
    door = make_door(FakeRpc())
    for route in ADDRESSES.routes:
        if "GET" in route.methods:
            address = re.sub(r"{\w+:uuid}", "0b9d4c0e-6f43-4f6c-8f43-3f0b6a1c2d3e", route.path)
            address = re.sub(r"{\w+:?\w*}", "1", address)
            assert door.request("HEAD", address, headers=PAGE).status_code != 405, address


def test_what_uses_something_up_is_not_done_for_a_head():
    letters = "/department/letters/batches/0b9d4c0e-6f43-4f6c-8f43-3f0b6a1c2d3e/letters.pdf"
    rpc = FakeRpc(
        {
            "cases.download_result": {},
            "cases.get_result": {},
            "notify.print_letter_batch": {"items": []},
            "identity.get_web_session": web_session(roles=["officer"]),
        }
    )
    door = make_door(rpc)
    door.cookies.set(WEB, "w-1")
    for path in ("/cases/OH-1/result.pdf", letters):
        answer = door.request("HEAD", path, headers=PAGE)
        assert (answer.status_code, answer.headers.get("content-length")) == (200, None)
    assert rpc.of("cases.download_result") == rpc.of("notify.print_letter_batch") == []
    rpc.answers["cases.get_result"] = NotFound("result", "OH-1")
    assert door.request("HEAD", "/cases/OH-1/result.pdf", headers=PAGE).status_code == 404


def test_a_sign_in_goes_on_after_a_scanner_has_looked_at_its_address():
    rpc = FakeRpc({"identity.answer_protocol": answer_token, "identity.save_web_session": "w-1"})
    door = make_door(rpc)
    asked = sign_in(rpc, door)
    back = f"/callback?code=c-1&state={asked['state']}&iss={BASE}"
    looked = door.request("HEAD", back)
    assert rpc.of("identity.answer_protocol") == []
    done = door.get(back)
    assert (looked.status_code, looked.headers["location"]) == (done.status_code, done.headers["location"])
    assert rpc.of("identity.save_web_session")


def test_a_kiosk_signs_nobody_out_by_a_head():
    rpc = FakeRpc({"identity.end_web_session": None})
    door = make_door(rpc)
    door.cookies.set(KIOSK, "w-1")
    answer = door.request("HEAD", "/kiosk/timeout")
    assert (answer.status_code, answer.headers["location"]) == (303, "/kiosk/")
    assert rpc.of("identity.end_web_session") == []
    door.get("/kiosk/timeout")
    assert rpc.of("identity.end_web_session") == [("w-1",)]


def test_nobody_listens_to_news_after_a_head():
    """The response to a GET would end only with the session."""
    rpc = FakeRpc({"identity.get_web_session": web_session(), "cases.get_version": 3})
    door = make_door(rpc)
    door.cookies.set(WEB, "w-1")
    answer = door.request("HEAD", "/cases/OH-1/news")
    assert (answer.status_code, answer.content) == (200, b"")
    assert answer.headers["content-type"].startswith("text/event-stream")
    assert len(door.app.state.listeners) == 0


def test_an_upload_keeps_its_own_head():
    upload = {"received": 3, "length": 9, "expires_at": "2026-11-01T02:03:04+00:00", "metadata": ""}
    rpc = FakeRpc({"cases.get_upload": upload})
    answer = make_door(rpc).request("HEAD", "/api/v1/uploads/u-1", headers=bearer() | {"Tus-Resumable": "1.0.0"})
    assert (answer.status_code, answer.headers.get("upload-offset")) == (200, "3")


@pytest.mark.bad_input("a page's URL in capitals, or with a slash at its end")
@pytest.mark.parametrize("method", ["GET", "HEAD"])
@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("/PROGRESS?number=OH-1&lang=en", "/progress?number=OH-1&lang=en"),
        ("/progress/", "/progress"),
        ("/Verify/AbC-1/", "/verify/AbC-1"),
        ("/UNSUBSCRIBE/tOKEN", "/unsubscribe/tOKEN"),
        ("/bulletins", "/bulletins/"),
        ("/API/V1/Items/", "/api/v1/items"),
        ("/verify/%0D%0Ax-y:1/", "/verify/%0D%0Ax-y%3A1"),
    ],
)
def test_an_address_leads_to_the_page_that_is_meant(method, typed, meant):
    answer = make_door(FakeRpc()).request(method, typed, headers=PAGE)
    assert answer.status_code in (301, 303)
    assert answer.headers["location"] == meant


@pytest.mark.bad_input("a page's URL with the full stop of its sentence, or with two slashes")
def test_the_punctuation_of_a_sentence_is_no_part_of_an_address():
    door = make_door(FakeRpc())
    meant = dict.fromkeys(("/progress.", "/progress。", "/Progress/).", "//progress", "/progress，"), "/progress")
    meant |= {"/bulletins.": "/bulletins", "/items/elderly-card.": "/items/elderly-card"}
    assert {typed: door.get(f"{BASE}{typed}", headers=PAGE).headers.get("location") for typed in meant} == meant


@pytest.mark.bad_input("two slashes in a URL of the API")
def test_two_slashes_in_an_address_of_the_api_are_one():
    rpc = FakeRpc({"cases.list_cases": {"items": [], "next": None}, "cases.add_reference": {"items": [], "next": None}})
    door = make_door(rpc)
    for path in ("//api/v1/cases", "/api/v1//cases"):
        assert door.get(f"{BASE}{path}", headers=bearer()).status_code == 200
        assert door.get(f"{BASE}{path}").status_code == 401
        posted = door.post(f"{BASE}{path}/OH-1/references", json={"reference": "x"}, headers=bearer())
        assert posted.status_code == 200


@pytest.mark.attack("open redirect by an address that is typed, such as `//evil.example`")
@pytest.mark.parametrize(
    "typed", ["//evil.example/", "//EVIL.example/progress", "//evil.example/%2e%2e/", "/\\evil.example/"]
)
def test_no_address_leads_to_another_site(typed):
    answer = make_door(FakeRpc()).get(f"http://127.0.0.1:8000{typed}", headers=PAGE)
    assert answer.status_code == 404
    assert "location" not in answer.headers


def test_a_post_is_not_led_on():
    assert make_door(FakeRpc()).post("/PROGRESS", data={"number": "1"}).status_code == 404


@pytest.mark.attack("the code of a result is in a log")
def test_a_code_in_capitals_stands_in_no_log(caplog):
    caplog.set_level("INFO")
    door = make_door(FakeRpc())
    for method in ("GET", "HEAD"):
        door.request(method, "/VERIFY/QRST-1234-ABCD", headers=PAGE)
    ours = [record.getMessage() for record in caplog.records if record.name.startswith("gateway")]
    assert ours
    assert "QRST" not in str(ours)
    assert "QRST" not in door.get("/metrics").text


def test_password_managers_find_where_a_password_is_changed():
    door = make_door(FakeRpc())
    answer = door.get("/.well-known/change-password")
    assert (answer.status_code, answer.headers["location"]) == (303, "/account/security/password")
    nothing = "/.well-known/resource-that-should-not-exist-whose-status-code-should-not-be-200"
    assert {door.request(method, nothing).status_code for method in ("GET", "HEAD")} == {404}
