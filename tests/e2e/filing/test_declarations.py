"""Declaring instead of proving, with the pages alone: the applicant declares, the officer checks it afterwards."""

import pytest
from playwright.sync_api import expect

from cli.demo.staff_actions import hand_in_photo
from cli.demo.stories import ITEM
from tests.harness.variants import also_in_full
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, follow, press, sign_in_unseen, translate, visiting  # noqa: F401 - fixtures
from tests.support.factories.fresh_accounts import CITIZENS, replace_citizens
from tests.support.factories.id_numbers import new_id_number

pytestmark = pytest.mark.slow


@also_in_full
def test_a_document_is_declared_and_checked_after_the_decision(browser, base, platform, people):  # noqa: F811
    # nobody can declare anything again after an untrue declaration, so each variant needs a new citizen
    people.forget(*CITIZENS)
    replace_citizens(platform.environment)
    client = people.sign_in("citizen2")
    # the officers of other tests would be warned of this revocation if it were the example's person
    form = people.example(ITEM) | {"id_number": new_id_number()}
    drafts = [
        client.post("/api/v1/drafts", json={"item": ITEM, "form": form}).raise_for_status().json()["id"]
        for _ in range(2)
    ]
    with visiting(browser, base, scripts=False) as citizen, visiting(browser, base) as officer:
        for page, username in ((citizen, "citizen2"), (officer, "supervisor")):
            sign_in_unseen(page, username)

        citizen.goto(f"/drafts/{drafts[0]}/check")
        box = citizen.locator('[name="_declare"]')
        expect(box).not_to_be_checked()
        box.check()
        press(citizen, "document.bring-later")
        number = citizen.locator(".oh-number").first.inner_text()
        expect(citizen.locator("#document-ground-proof .govuk-tag")).to_have_text(translate("declaration.declared"))

        # the second draft, whose document is declared only after the case was filed
        citizen.goto(f"/drafts/{drafts[1]}/check")
        press(citizen, "document.bring-later")
        expect(citizen.locator("#declared")).to_have_count(0)
        press(citizen, "declaration.send")
        expect(citizen.get_by_role("alert")).to_contain_text(translate("rule.declaration.nothing"))
        citizen.locator('[name="_declare"]').check()
        press(citizen, "declaration.send")
        expect(citizen.locator("#declared h3")).to_have_count(1)

        hand_in_photo(people.sign_in("citizen2"), number)
        people.close(number)
        officer.goto("/work")
        follow(officer.get_by_role("link", name=translate("work.shown-to-check")))
        require_for_everybody(officer, "en")
        follow(officer.locator("tr", has_text=number).get_by_role("link"))
        officer.get_by_text(translate("declaration.untrue"), exact=True).click()
        require_for_everybody(officer, "en")
        officer.locator("#check_note").fill("Nobody lives there")
        press(officer, "declaration.record-untrue")
        expect(officer.locator("blockquote")).to_have_text("Nobody lives there")
        require_for_everybody(officer, "en")
        press(officer, "declaration.record-untrue")
        expect(officer.locator("#declared")).to_contain_text(translate("declaration.outcome-untrue"))

        citizen.goto(f"/cases/{number}")
        expect(citizen.locator(".oh-timeline__event").first).to_have_text(translate("happened.case.result-revoked"))
        expect(citizen.locator(".oh-timeline").last).to_contain_text("Nobody lives there", use_inner_text=True)
