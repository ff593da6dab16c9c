"""Second factors in Chromium: passkeys of its virtual authenticator, an app, and the accessibility of the pages."""

import pyotp
import pytest
from playwright.sync_api import expect

from gateway.i18n import CATALOGUES
from tests.e2e.conftest import accessibility_check  # noqa: F401
from tests.harness.variants import languages
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import browser, press, sign_in, translate, visiting  # noqa: F401
from tests.support.identity.in_process_gateway import running_gateway
from tests.support.identity.oauth_driver import PASSWORD
from tests.support.identity.two_factor import Owner

pytestmark = [pytest.mark.slow, pytest.mark.long]

HERE = "/account/security"
PASSKEY_BUTTON = "form[data-passkey=get] button"
WITHOUT_JSON = ("parseCreationOptionsFromJSON", "parseRequestOptionsFromJSON", "prototype.toJSON")
UNLOCKED = {
    "protocol": "ctap2",
    "transport": "internal",
    "hasResidentKey": True,
    "hasUserVerification": True,
    "isUserVerified": True,
}


@pytest.fixture(scope="module")
def base(seeded):
    with running_gateway(seeded) as url:
        yield url


class Key:
    """The browser's virtual authenticator, which acts like the device on which a person keeps their passkeys (WebAuthn,
    section 11: user agent automation)."""

    def __init__(self, page):
        self._session = page.context.new_cdp_session(page)
        self._session.send("WebAuthn.enable")
        added = self._session.send("WebAuthn.addVirtualAuthenticator", {"options": UNLOCKED})
        self._id = {"authenticatorId": added["authenticatorId"]}

    def count_back(self):
        """Set the signature counter of the passkey back to 0. This is how a copy looks that somebody has made
        earlier."""
        [credential] = self._session.send("WebAuthn.getCredentials", self._id)["credentials"]
        name = {"credentialId": credential["credentialId"]}
        self._session.send("WebAuthn.removeCredential", self._id | name)
        self._session.send("WebAuthn.addCredential", self._id | {"credential": credential | {"signCount": 0}})


def come_as(page, account):
    page.goto(HERE)
    sign_in(page, account.username, PASSWORD)


def sign_out(page):
    page.context.clear_cookies(name="onehall_session")
    page.context.clear_cookies(name="onehall_web")


def expect_security(page):
    expect(page.locator("h1")).to_have_text(translate("security.title"))


@pytest.mark.parametrize("lacking", [(), WITHOUT_JSON], ids=["today", "Safari before 18.4"])
def test_a_passkey_is_added_signs_in_alone_and_after_the_password(browser, base, driver, lacking):  # noqa: F811
    account = driver.register()
    with visiting(browser, base) as page:
        page.add_init_script("".join(f"delete PublicKeyCredential.{name};" for name in lacking))
        refused_by_policy = []
        page.on("console", lambda message: refused_by_policy.append(message.text) if message.type == "error" else None)
        key = Key(page)
        come_as(page, account)
        expect(page.locator("[data-failed]")).to_be_hidden()
        page.locator("#passkey-name").fill("My laptop")
        press(page, "factor.add-passkey")
        expect(page.locator(".oh-codes li")).to_have_count(10)
        page.goto(HERE)
        expect(page.get_by_role("heading", name="My laptop")).to_be_visible()

        sign_out(page)
        page.goto(HERE)
        page.locator(PASSKEY_BUTTON).click()
        expect_security(page)

        sign_out(page)
        come_as(page, account)
        expect(page.locator("h1")).to_have_text(translate("second.title"))
        page.locator(PASSKEY_BUTTON).click()
        expect_security(page)
        assert not refused_by_policy

        sign_out(page)
        page.goto(HERE)
        key.count_back()
        page.locator(PASSKEY_BUTTON).click()
        expect(page.locator("h1")).to_have_text(translate("sign-in-failed.title"))


def test_everything_but_passkeys_works_without_scripts(browser, base, driver):  # noqa: F811
    account = driver.register()
    with visiting(browser, base, scripts=False) as page:
        come_as(page, account)
        expect(page.locator("form[data-passkey]")).to_be_hidden()
        page.get_by_role("link", name=translate("factor.set-up-app")).click()
        page.locator("#code").fill("000000")
        press(page, "form-post.button")
        expect(page.get_by_role("alert")).to_contain_text(translate("rule.code"))
        page.locator("#code").fill(pyotp.TOTP(page.locator(".oh-secret").inner_text()).now())
        press(page, "form-post.button")
        code = page.locator(".oh-codes li").first.inner_text()

        sign_out(page)
        come_as(page, account)
        page.get_by_role("link", name=translate("second.by.recovery")).click()
        page.locator("#code").fill("wrong")
        press(page, "form-post.button")
        expect(page.get_by_role("alert")).to_contain_text(translate("second.wrong"))
        page.locator("#code").fill(code)
        press(page, "form-post.button")
        expect_security(page)
        press(page, "factor.recovery-renew")
        expect(page.locator(".oh-codes li")).to_have_count(10)
        page.goto(HERE)
        page.locator("form[action$='/remove'] button").first.click()
        expect(page.get_by_role("status")).to_contain_text(translate("security.done"))


def test_staff_set_up_a_second_factor_before_they_come_in_and_keep_it(browser, seeded, driver):  # noqa: F811
    officer = driver.register(roles=("officer",), department="civil-affairs")
    with running_gateway(seeded, "production") as gateway_url, visiting(browser, gateway_url) as page:
        come_as(page, officer)
        expect(page.get_by_text(translate("factor.required-choice"))).to_be_visible()
        require_for_everybody(page, "en")
        page.goto(HERE)
        expect(page.locator("#password")).to_be_visible()
        sign_in(page, officer.username, PASSWORD)
        page.locator("#code").fill(pyotp.TOTP(page.locator(".oh-secret").inner_text()).now())
        press(page, "form-post.button")
        page.get_by_role("button", name=translate("factor.recovery-kept")).click()
        expect_security(page)
        expect(page.get_by_text(translate("rule.lastFactor"))).to_be_visible()
        expect(page.locator("form[action$='/remove']")).to_have_count(0)


def test_staff_set_up_a_passkey_before_they_come_in(browser, seeded, driver):  # noqa: F811
    officer = driver.register(roles=("officer",), department="civil-affairs")
    with running_gateway(seeded, "production") as gateway_url, visiting(browser, gateway_url) as page:
        _ = Key(page)
        come_as(page, officer)
        press(page, "factor.add-passkey")
        expect(page.locator(".oh-codes li")).to_have_count(10)
        page.get_by_role("button", name=translate("factor.recovery-kept")).click()
        expect_security(page)


@languages
def test_the_pages_are_accessible(browser, base, signed_in, language):  # noqa: F811
    owner = Owner(signed_in)
    with visiting(browser, base, language) as page:
        come_as(page, signed_in.account)
        page.locator("#code").wait_for()
        require_for_everybody(page, language)
        page.get_by_role("link", name=CATALOGUES[language]("second.by.recovery")).click()
        page.locator("#code").fill(owner.recovery_codes[0])
        page.locator("form:has(#code) button").click()
        page.wait_for_url(f"**{HERE}")
        require_for_everybody(page, language)
        for url in (f"{HERE}/app", f"{HERE}/password"):
            page.goto(url)
            require_for_everybody(page, language)
