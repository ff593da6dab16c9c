"""People come with 浙里办 and 企业微信, which local platforms have on this machine: from the button, and out of an app.
They press, and type nothing."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import httpx2
import pytest
import yaml
from playwright.sync_api import Browser, Page, expect

from cli.local.platform import Platform
from services.identity.demo_external_logins import WECHAT, WECOM, ZHELIBAN, logins
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import QUICK, base, browser, speak
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser")

pytestmark = pytest.mark.slow

IN_APP = f"{QUICK} dtdreamweb/7.8"


@pytest.fixture(scope="module", autouse=True)
def _connected(platform: Platform, onehall: Callable[..., str], tmp_path_factory: Any) -> Iterator[None]:
    for name, login in logins(platform.environment["ONEHALL_DEMO_LOGINS_URL"]).items():
        labels = [part for tag, text in login.label.items() for part in ("--label", f"{tag}={text}")]
        settings = [part for field, value in login.settings.items() for part in ("--set", f"{field}={value}")]
        onehall("upstream", "add", name, "--kind", login.kind, *labels, *settings)
        onehall("upstream", "open", name)
    file: Path = tmp_path_factory.mktemp("staff") / "staff.yaml"
    file.write_text(yaml.safe_dump({"groups": {2: {"roles": ["officer"], "department": "civil-affairs"}}}))
    onehall("upstream", "staff", WECOM, str(file), "--apply")
    yield
    for name in (ZHELIBAN, WECOM, WECHAT):
        onehall("upstream", "remove", name, "--yes")


@pytest.fixture
def phone(browser: Browser, issuer: str, request: Any) -> Iterator[Page]:
    agent = getattr(request, "param", QUICK)
    context = browser.new_context(base_url=issuer, viewport=PHONE, is_mobile=True, locale="en", user_agent=agent)
    speak(context, issuer, "en")
    yield context.new_page()
    context.close()


def open_sign_in(phone: Page, target: str, button: str) -> None:
    def is_there() -> bool:
        phone.goto(f"/login/start?next={target}")
        return phone.get_by_role("button", name=button).count() > 0

    wait_until("the button", is_there)


def count_what_people_do(phone: Page, issuer: str) -> Counter[str]:
    """Count from now on what the person presses and types on our pages, as the browser reports it."""
    done = Counter[str]()

    def note(_: Any, what: str, where: str) -> None:
        done[what] += where == issuer

    phone.context.expose_binding("noteDone", note)
    phone.add_init_script("""
        for (const [event, what] of Object.entries({ click: "presses", input: "fields" }))
            addEventListener(event, (made) => made.isTrusted && noteDone(what, location.origin), true);
    """)
    return done


def test_a_citizen_presses_twice_and_types_nothing(phone, issuer):
    done = count_what_people_do(phone, issuer)
    for presses in (2, 3):
        open_sign_in(phone, "/account/", "Sign in with Zheliban")
        phone.get_by_role("button", name="Sign in with Zheliban").click()
        phone.get_by_role("link", name="周思远").click()
        if presses == 2:
            expect(phone.get_by_text("周*远")).to_be_visible()
            phone.get_by_role("button", name="Continue").click()
        expect(phone).to_have_url(re.compile("/account/$"))
        assert done == {"presses": presses}, "later, the button alone is enough"
        phone.context.clear_cookies()


def test_a_new_officer_signs_in_with_wecom(phone):
    open_sign_in(phone, "/department/", "Sign in with WeCom")
    phone.get_by_role("button", name="Sign in with WeCom").click()
    phone.get_by_role("link", name="钱伟").click()
    phone.get_by_role("button", name="Continue").click()
    phone.goto("/department/")
    expect(phone).to_have_url(re.compile("/department/$"))


@pytest.mark.parametrize(
    ("chosen", "message"),
    [("取消", None), ("外单位人员", "not one of its members"), ("故障：本机地址不在白名单", "can’t sign in")],
)
def test_a_cancelled_or_failed_wecom_sign_in_falls_back_to_the_password_form(phone, chosen, message):
    open_sign_in(phone, "/account/", "Sign in with WeCom")
    phone.get_by_role("button", name="Sign in with WeCom").click()
    phone.get_by_role("link", name=chosen).click()
    expect(phone.get_by_label("Password", exact=True)).to_be_visible()
    alert = phone.get_by_role("alert")
    expect(alert).to_contain_text(message) if message else expect(alert).to_have_count(0)


@pytest.mark.parametrize("phone", [IN_APP], indirect=True)
def test_in_the_app_of_the_province_one_press_is_enough(phone):
    open_sign_in(phone, "/account/", "Sign in with Zheliban")
    phone.get_by_role("button", name="Sign in with Zheliban").click()
    # the demo's citizen has an account with this ID number already
    expect(phone.get_by_role("heading", name="You already have an account")).to_be_visible()
    expect(phone).not_to_have_url(re.compile("ticketId"))


def test_the_csp_allows_a_third_party_script_only_on_the_entrance_page(issuer):
    def allowed(response: httpx2.Response) -> list[str]:
        found = re.search("script-src ([^;]+);", response.headers["content-security-policy"])
        return found[1].split() if found else []

    with httpx2.Client(base_url=issuer, headers={"user-agent": IN_APP}) as browser:
        entrance = browser.get(f"/login/with/{ZHELIBAN}")
        assert allowed(browser.get("/")) == ["'self'"]
    own, theirs = allowed(entrance)
    assert own == "'self'"
    assert theirs in entrance.text
