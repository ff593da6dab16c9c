"""Somebody who came with 浙里办 and has no password does everything on the account pages."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Iterable, Iterator

import httpx2
import pyotp
import pytest

from cli.local.platform import Platform
from services.identity.demo_external_logins import ZHELIBAN, logins
from tests.support.e2e.sent_messages import sent_subjects as subjects_of_mails
from tests.support.e2e.sent_messages import sent_texts as texts_to
from tests.support.e2e.visitor import Visitor
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.replicated("identity")]

NAME, PHONE = "王小明", "+8613900001001"
BUTTON = "Sign in with Zheliban"
PASSWORD = "blauer Regenschirm am Montag"
SECURITY = "/account/security"


@pytest.fixture
def visitor(platform: Platform, issuer: str, onehall: Callable[..., str]) -> Iterator[Visitor]:
    login = logins(platform.environment["ONEHALL_DEMO_LOGINS_URL"])[ZHELIBAN]
    labels = [part for tag, text in login.label.items() for part in ("--label", f"{tag}={text}")]
    settings = [part for field, value in login.settings.items() for part in ("--set", f"{field}={value}")]
    onehall("upstream", "add", ZHELIBAN, "--kind", login.kind, *labels, *settings)
    onehall("upstream", "open", ZHELIBAN)
    with httpx2.Client(base_url=issuer, headers={"accept-language": "en"}, follow_redirects=True) as client:
        # each replica of `identity` learns of the login by itself. They respond in turn, so poll a page with one RPC
        page = client.get("/login/start").url
        wait_until("the button", lambda: all(BUTTON in client.get(page).text for _ in range(6)))
        yield Visitor(client)
    onehall("upstream", "remove", ZHELIBAN, "--yes")


def code_in(messages: Callable[[], Iterable[str]]) -> str:
    return str(wait_until("a code", lambda: re.findall(r"(?<!\d)\d{6}(?!\d)", " ".join(messages())))[0])


def test_an_account_without_a_password_does_everything(visitor, platform):
    state, mail, phone = platform.state, f"{secrets.token_hex(6)}@example.org", f"+86137{secrets.randbelow(10**8):08}"
    visitor.open("/account/")
    visitor.follow(BUTTON)
    visitor.follow(NAME)
    assert visitor.send("/login/arrived") == "/account/"
    for address in set(re.findall(r'href="(/account/[\w-]+)"', visitor.page.text)):
        assert visitor.open(address) == address
    visitor.open("/account/close")
    assert visitor.send("/account/close", sure="yes") == "/login", "being signed in at the login is not enough"

    assert visitor.open(f"{SECURITY}/app") == "/login"
    assert 'name="password"' not in visitor.page.text
    visitor.follow(BUTTON)
    assert visitor.follow(NAME) == "/login/second"
    earlier = set(texts_to(state, PHONE))
    visitor.send("/login/second/send")
    assert (
        visitor.send("/login/second", code=code_in(lambda: set(texts_to(state, PHONE)) - earlier)) == f"{SECURITY}/app"
    )

    for kind, address, messages in (("mail", mail, subjects_of_mails), ("sms", phone, texts_to)):
        visitor.open(f"{SECURITY}/address/{kind}")
        visitor.send(f"{SECURITY}/address/{kind}", address=address)
        code = code_in(lambda: messages(state, address))  # noqa: B023 (it is called at once)
        assert visitor.send(f"{SECURITY}/address/{kind}/code", code=code) == SECURITY
    assert phone[-4:] in visitor.page.text
    assert f"{SECURITY}/remove" not in visitor.page.text, "the login is the only way in"

    visitor.open(f"{SECURITY}/password")
    assert visitor.send(f"{SECURITY}/password", new=PASSWORD, again=PASSWORD) == SECURITY
    assert visitor.send(f"{SECURITY}/remove") == SECURITY
    assert "Zheliban" not in visitor.page.text

    visitor.open(f"{SECURITY}/app")
    (secret,) = re.findall(r'class="oh-secret">([^<]+)<', visitor.page.text)
    visitor.send(f"{SECURITY}/app", code=pyotp.TOTP(secret.replace(" ", "")).now())
    visitor.open(SECURITY)
    assert f"{SECURITY}/recovery-codes" in visitor.page.text
    visitor.open("/account/close")
    assert visitor.send("/account/close", sure="yes", password=PASSWORD) == "/account-closed"
