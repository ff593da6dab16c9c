"""Parents report the birth of a child on a phone: they type one number, make two choices, and send it. The tests count
the pages."""

from __future__ import annotations

import secrets

import pytest
from playwright.sync_api import Browser, Page, expect

from cli.local.fakes.evidence_registries import BIRTHS
from tests.harness.variants import browser_variants, without_scripts
from tests.support.browsers.click_counter import InteractionCounter
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.pages import base, browser, follow, open_signed_in, press, visiting, words_of  # noqa: F401 (two are fixtures)
from tests.support.e2e.registration import begin, give_codes, give_details, new_number, skip_identity_check

pytestmark = pytest.mark.slow

NUMBER = "Z510000003"
"""The number of a birth certificate in the local register. The mother of this child is `citizen2`."""


@browser_variants
def test_a_birth_is_one_confirmation(browser: Browser, base: str, people, language: str, scripts: bool) -> None:  # noqa: F811
    with visiting(browser, base, language, scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        open_signed_in(page, "/login/start", "citizen2")
        number = report_birth(page, NUMBER)
        birth = BIRTHS[NUMBER]
    mother = people.sign_in("citizen2")
    joint = mother.get(f"/api/v1/joint-cases/{number}").raise_for_status().json()
    assert [part["state"] for part in joint["parts"]] == ["submitted", "submitted", "waiting"]
    assert joint["documents"]["missing"] == [], "both documents came from the police"
    case = mother.get(f"/api/v1/cases/{joint['parts'][0]['number']}").raise_for_status().json()
    assert case["form"]["child_name"] == birth["child_name"]
    assert case["form"]["household_address"], "the address comes from the household register"


@without_scripts
def test_a_newly_registered_person_can_report_a_birth(browser: Browser, base: str, platform, scripts: bool) -> None:  # noqa: F811
    with visiting(browser, base, "zh-Hans", scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        page.goto("/register")
        give_codes(page, platform, begin(page, "phone"))
        give_details(page, new_number(1891))
        press(page, "identity.check")
        follow(page.locator("main a[href='/']"))
        report_birth(page, new_certificate())


@pytest.mark.long
def test_the_identity_check_redirects_back_to_where_it_was_needed(browser: Browser, base: str, platform) -> None:  # noqa: F811
    with visiting(browser, base, scripts=False) as page:
        page.goto("/items/birth/apply")
        follow(page.get_by_role("link", name=words_of(page)("register.none-yet")))
        give_codes(page, platform, begin(page, "phone"))
        give_details(page, new_number(1891))
        skip_identity_check(page)
        page.wait_for_url("**/items/birth/apply")
        # registers answer only for people whose identity was checked
        expect(page.locator("#birth_certificate_number")).to_have_count(0)
        press(page, "identity.check")
        press(page, "identity.check")
        page.wait_for_url("**/items/birth/apply")
        expect(page.locator("#birth_certificate_number")).to_be_visible()


@pytest.mark.long
def test_data_from_registers_is_corrected_on_the_confirmation_page(browser: Browser, base: str, people) -> None:  # noqa: F811
    with visiting(browser, base, scripts=False) as page:
        open_signed_in(page, "/login/start?next=/items/birth/apply", "citizen2")
        page.locator("#birth_certificate_number").fill("Z999999999")
        follow(page.locator("form[action$='/confirmation'] button"))
        expect(page.get_by_role("alert")).to_contain_text(words_of(page)("confirmation.not-found"))
        page.locator("#birth_certificate_number").fill(NUMBER)
        follow(page.locator("form[action$='/confirmation'] button"))
        # nothing is chosen yet, and the page says so at each question
        press(page, "confirmation.send")
        expect(page.locator("#register_with-fault")).to_be_visible()
        page.locator("input[name=register_with][value=mother]").check()
        page.locator("input[name=card_delivery][value=counter]").check()
        page.locator("details:has(#household_address) summary").click()
        page.locator("#household_address").fill("四川省广安市广安区滨江路1号")
        press(page, "confirmation.send")
        number = page.url.rpartition("/")[2].partition("?")[0]
    mother = people.sign_in("citizen2")
    joint = mother.get(f"/api/v1/joint-cases/{number}").raise_for_status().json()
    case = mother.get(f"/api/v1/cases/{joint['parts'][0]['number']}").raise_for_status().json()
    assert case["form"]["household_address"] == "四川省广安市广安区滨江路1号"


def new_certificate() -> str:
    """Return the number of a birth certificate that no test has used. The local register says that the mother is
    whoever asks (`cli.local.fakes.evidence_registries`)."""
    return f"M{secrets.randbelow(10**9):09}"


def report_birth(page: Page, certificate: str) -> str:
    """Report a birth on the pages, from the first page to the filing, and check what this costs. Return the number of
    the joint case."""
    journey = InteractionCounter(page)
    journey.follow(page.locator("main a[href='/items/birth/apply']").first)
    journey.type(page.locator("#birth_certificate_number"), certificate)
    journey.follow(page.locator("form[action$='/confirmation'] button"))
    journey.click(page.locator("input[name=register_with][value=mother]"))
    journey.click(page.locator("input[name=card_delivery][value=post]"))
    journey.follow(page.locator("form[action$='/confirmation'] button"))
    translate = words_of(page)
    expect(page.get_by_role("status").first).to_contain_text(translate("joint.submitted-banner"))
    # the first page counts, too
    assert (journey.cost.pages + 1, journey.cost.clicks, journey.cost.fields) == (4, 5, 1)
    return page.url.rpartition("/")[2].partition("?")[0]
