"""A family reports a birth without scripts, and types nothing that the hospital's register knows."""

import httpx2
import pytest
from playwright.sync_api import expect

from cli.local.fakes.evidence_registries import BIRTHS
from gateway.i18n import CATALOGUES
from tests.harness.variants import languages
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, follow, open_signed_in, press, visiting  # noqa: F401 - fixtures

pytestmark = pytest.mark.slow

NUMBER = "Z510000001"
BIRTH = BIRTHS[NUMBER]
KEYS = {"birth_certificate_number": NUMBER, "mother_id_number": BIRTH["mother_id_number"]}
ANSWERED = ("child_name", "child_sex", "child_birth_date", "mother_name", "father_name", "father_id_number")
ONLY_THEY_KNOW = ("register_with", "household_address", "telephone", "with_card", "card_delivery")


@languages
def test_a_birth_is_reported_without_typing_what_the_register_says(browser, base, people, language):  # noqa: F811
    translate = CATALOGUES[language]
    father = people.sign_in("citizen")
    draft = father.post("/api/v1/drafts", json={"item": "birth"}).raise_for_status().json()["id"]
    at = f"/drafts/{draft}/registers"
    # axe is a script, so it checks the page in a second browser
    with visiting(browser, base, language, scripts=False) as page, visiting(browser, base, language) as scripted_page:
        for each in (page, scripted_page):
            open_signed_in(each, f"/login/start?next={at}")
        require_for_everybody(scripted_page, language)
        press(page, "fetching.consent")
        # the register finds the birth by these two answers
        expect(page.get_by_role("alert").get_by_role("link")).to_have_count(len(KEYS))
        for name, value in KEYS.items():
            page.locator(f"#{name}").fill(value)
        press(page, "fetching.consent")
        # the page loads itself again until the answer is there
        expect(page.get_by_role("button", name=translate("fetching.use"))).to_be_visible()
        expect(page.locator("main")).to_contain_text(BIRTH["child_name"], use_inner_text=True)
        scripted_page.goto(f"{at}?document=birth-certificate")
        require_for_everybody(scripted_page, language)
        press(page, "fetching.use")
        scripted_page.goto(f"{at}?document=birth-certificate")
        expect(scripted_page.get_by_role("status")).to_have_text(translate("fetching.filled"))
        require_for_everybody(scripted_page, language)

    found = father.get(f"/api/v1/drafts/{draft}").raise_for_status().json()
    assert {name: found["form"][name] for name in ANSWERED} == {name: BIRTH[name] for name in ANSWERED}
    assert {found["sources"][name] for name in ANSWERED} == {"register"}

    example = people.example("birth")
    form = found["form"] | {name: example[name] for name in ONLY_THEY_KNOW}
    body, key = {"item": "birth", "form": form}, {"Idempotency-Key": draft}
    filed = father.post("/api/v1/joint-cases", json=body, headers=key)
    assert filed.status_code == httpx2.codes.CREATED, filed.text
    for part in filed.json()["parts"]:
        if part["number"]:
            there = father.get(f"/api/v1/cases/{part['number']}/evidence").raise_for_status().json()["items"]
            found = {each["document"]: (each["status"], each["check"]) for each in there}
            assert found["birth-certificate"][0] == "used", (part, found)
            assert not found["birth-certificate"][1]["differs"]
