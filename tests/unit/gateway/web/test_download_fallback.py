"""WeChat on Android cannot save files. What somebody wants to save there can be saved in another browser for some
minutes, and nothing else can be seen with that link."""

from __future__ import annotations

from typing import Any

import pytest

from chassis.util import clock
from gateway.files.upload_streaming import part_name
from gateway.web.download_fallback import MINUTES
from onehall.contracts.errors import ActionNotAllowed, SessionEnded
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session
from tests.support.gateway.results import PRINTED, RESULT

ANDROID = "Mozilla/5.0 (Linux; Android 15; PJZ110) AppleWebKit/537.36 Chrome/130.0 Mobile Safari/537.36"
WECHAT = f"{ANDROID} MMWEBID/72 MicroMessenger/8.0.55.2780(0x28003731) WeChat/arm64 NetType/WIFI"
IPHONE = "Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X) Mobile/15E148 MicroMessenger/8.0.60(0x18003c2d)"
FILE = "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71"
PART = part_name(0)
PDF = "/cases/OH-1/result.pdf?language=en"


def browser(agent: str) -> dict[str, str]:
    return {"User-Agent": agent, "Accept": "text/html", "Accept-Language": "en"}


def in_wechat() -> tuple[FakeRpc, GatewayClient]:
    file = {"id": FILE, "name": "户口簿.pdf", "media_type": "application/pdf", "length": 4, "sha256": "5ea1"}
    known: dict[str, Any] = {
        "identity.get_web_session": web_session(),
        "cases.download_result": PRINTED,
        "cases.note_result_download": None,
        "cases.get_result": RESULT,
        "cases.get_attachment": file | {"parts": [[PART, 4]]},
    }
    rpc = FakeRpc(known)
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


def link_of(gateway: GatewayClient, url: str) -> str:
    """Press a download in WeChat, and return the URL to which it redirects."""
    response = gateway.get(url, headers=browser(WECHAT))
    assert response.status_code == 303
    link: str = response.headers["location"]
    assert link.startswith("/download?ticket=")
    return link


def saved(gateway: GatewayClient, link: str) -> Any:
    """Open the link in the phone's browser, which has no cookie of ours, and press the button there."""
    gateway.cookies.clear()
    page = gateway.get(link, headers=browser(ANDROID))
    assert (page.status_code, "张三" in page.text) == (200, False)
    ticket = link.partition("=")[2]
    assert f'value="{ticket}"' in page.text
    response = gateway.post("/download", data={"sealed": ticket}, headers=browser(ANDROID))
    assert "set-cookie" not in response.headers
    assert not gateway.cookies
    return response


@pytest.mark.attack("a download link for WeChat users is passed on")
def test_the_document_is_saved_in_the_other_browser_and_nobody_is_signed_in_there() -> None:
    rpc, gateway = in_wechat()
    link = link_of(gateway, PDF)
    assert rpc.of("cases.download_result") == []
    page = gateway.get(link, headers=browser(WECHAT)).text
    assert "Open in Browser" in page
    assert "<form" not in page.partition("<main")[2]
    response = saved(gateway, link)
    assert (response.status_code, response.headers["content-type"]) == (200, "application/pdf")
    assert response.content.startswith(b"%PDF")
    assert rpc.of("cases.download_result") == [("OH-1", "en", None)]
    assert gateway.get("/cases/OH-1/result", headers=browser(ANDROID)).status_code == 303


def test_a_file_that_was_handed_in_can_be_saved_like_this_too() -> None:
    _, gateway = in_wechat()
    gateway.state.files.store.write(FILE, PART, b"%PDF")
    response = saved(gateway, link_of(gateway, f"/documents/{FILE}"))
    assert (response.status_code, response.content) == (200, b"%PDF")


@pytest.mark.attack("a download link for WeChat users is passed on")
def test_link_expires_after_some_minutes_and_with_the_session(monkeypatch: pytest.MonkeyPatch) -> None:
    rpc, gateway = in_wechat()
    link = link_of(gateway, PDF)
    rpc.answers["identity.get_web_session"] = SessionEnded()
    gateway.state.web_sessions.forget("w-1")
    assert saved(gateway, link).status_code == 410
    later = clock.timestamp() + 60 * MINUTES + 1
    monkeypatch.setattr(clock, "timestamp", lambda: later)
    assert gateway.get(link, headers=browser(ANDROID)).status_code == 410
    assert rpc.of("cases.download_result") == []


@pytest.mark.attack("a download link for WeChat users is passed on")
def test_the_other_browser_sees_no_page_of_the_visitor() -> None:
    rpc, gateway = in_wechat()
    link = link_of(gateway, PDF)
    rpc.answers["cases.download_result"] = ActionNotAllowed("download_result", "revoked")
    response = saved(gateway, link)
    assert response.status_code == 410
    assert "张晓兰" not in response.text


@pytest.mark.parametrize("ticket", ["", "x", "A" * 400])
def test_invalid_ticket_returns_410(ticket: str) -> None:
    rpc, gateway = in_wechat()
    assert gateway.get(f"/download?ticket={ticket}", headers=browser(ANDROID)).status_code == 410
    assert gateway.post("/download", data={"sealed": ticket}, headers=browser(ANDROID)).status_code == 410
    assert rpc.of("cases.download_result") == []


@pytest.mark.parametrize("agent", [ANDROID, IPHONE, "Mozilla/5.0 (Windows NT 10.0) Chrome/130.0 MicroMessenger/7.0"])
def test_who_can_save_files_gets_them_at_once(agent: str) -> None:
    _, gateway = in_wechat()
    assert gateway.get(PDF, headers=browser(agent)).content.startswith(b"%PDF")


def test_who_has_to_sign_in_does_so_first() -> None:
    _, gateway = in_wechat()
    gateway.cookies.clear()
    assert gateway.get(PDF, headers=browser(WECHAT)).headers["location"].startswith("/login/start?next=")
