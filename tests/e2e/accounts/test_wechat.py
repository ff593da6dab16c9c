"""The sign-in inside WeChat, through the real pages and the fake WeChat."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Iterator

import httpx2
import pytest

from cli.local.platform import Platform
from services.identity.demo_external_logins import WECHAT, logins
from tests.support.e2e.registration import new_number
from tests.support.e2e.sent_messages import sent_texts
from tests.support.e2e.visitor import Visitor
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

BUTTON = "Sign in with WeChat"
PASSWORD = "blauer Regenschirm am Montag"
CONNECT, ADDRESS = "/account/security/upstream", "/account/postal-address"


@pytest.fixture
def visitor(platform: Platform, issuer: str, onehall: Callable[..., str]) -> Iterator[Visitor]:
    login = logins(platform.environment["ONEHALL_DEMO_LOGINS_URL"])[WECHAT]
    labels = [part for tag, text in login.label.items() for part in ("--label", f"{tag}={text}")]
    settings = [part for field, value in login.settings.items() for part in ("--set", f"{field}={value}")]
    onehall("upstream", "add", WECHAT, "--kind", login.kind, *labels, *settings)
    onehall("upstream", "open", WECHAT)
    headers = {"accept": "text/html", "accept-language": "en", "user-agent": "Mobile MicroMessenger/8.0.50"}
    with httpx2.Client(base_url=issuer, headers=headers, follow_redirects=True) as client:
        # each replica of `identity` learns of the login by itself
        page = client.get("/login/start").url
        wait_until("the button", lambda: all(BUTTON in client.get(page).text for _ in range(6)))
        yield Visitor(client)
    onehall("upstream", "remove", WECHAT, "--yes")


def test_a_new_person_connects_once_and_then_signs_in_with_one_press(visitor, platform):
    phone = f"137{secrets.randbelow(10**8):08}"
    visitor.open("/cases")
    visitor.follow(BUTTON)
    assert visitor.follow("第一部手机") == "/login/arrived"
    visitor.follow("No account yet[^<]*")
    visitor.send("/register", phone=phone)
    (text,) = wait_until("the code", lambda: sent_texts(platform.state, f"+86{phone}"))
    visitor.send("/register/codes", phone=re.findall("[0-9]{6}", text)[0])
    visitor.send("/register/details", name="周小兰", id_number=new_number(1892), password=PASSWORD)
    assert visitor.follow("Not now") == CONNECT
    assert visitor.send(CONNECT) == "/cases"

    visitor.send("/logout")
    assert visitor.open("/cases") == "/login", "signing out stays signed out"
    assert visitor.follow(BUTTON) == "/cases"

    # WeChat may open the callback twice
    (callback,) = (str(step.url) for step in visitor.page.history if step.url.path.startswith("/login/from/"))
    assert visitor.open(callback) == "/cases"
    with httpx2.Client(headers={"accept": "text/html"}, follow_redirects=True) as other_browser:
        other_browser.get(callback)
        assert "onehall_session" not in other_browser.cookies

    assert visitor.open(ADDRESS) == "/login"
    assert "You signed in with WeChat" in visitor.page.text
    assert BUTTON not in visitor.page.text
    assert visitor.send("/login", username=phone, password=PASSWORD) == ADDRESS
