"""An officer refuses a case with the pages: the applicant reads the reason that the officer has written for it."""

import pytest
from playwright.sync_api import expect

from tests.harness.variants import browser_variants
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, follow, press, read_draft, sign_in_unseen, visiting, words_of  # noqa: F401 - fixtures
from tests.support.factories.id_numbers import new_id_number

pytestmark = pytest.mark.slow

REASON = "The lease ended in March.\nRenew it, then apply again."


@browser_variants
def test_an_approvals_note_never_refuses_a_case(browser, base, people, language, scripts):  # noqa: F811
    number = people.file().json()["number"]
    people.act("clerk", number, "accept").raise_for_status()
    with visiting(browser, base, language, scripts=scripts) as officer:
        sign_in_unseen(officer, "officer")
        officer.goto(f"/cases/{number}")
        officer.locator("#note").fill("同意")
        refuse = officer.locator("button[name=next][value=refuse]")
        follow(refuse)
        expect(officer.locator("#reason")).to_have_value("")
        press(officer, "refusal.yes-refuse")
        expect(officer.locator("#reason-fault")).to_contain_text(words_of(officer)("refusal.reason-needed"))
        if scripts:
            require_for_everybody(officer, language)

        officer.locator("#reason").fill(REASON)
        press(officer, "sure.go-back")
        expect(officer.locator("#note")).to_have_value("同意")
        assert people.history(number)[-1]["event"] == "case.accepted"

        follow(refuse)
        expect(officer.locator("#reason")).to_have_value(REASON)
        # loading the page again only shows the question again
        with officer.expect_navigation():
            officer.reload()
        press(officer, "refusal.yes-refuse")
    result = people.sign_in("citizen").get(f"/api/v1/cases/{number}/history").json()["items"]
    assert [(each["event"], each["note"]) for each in result if each["note"]] == [("case.refused", REASON)]


def test_approving_takes_one_press(browser, base, people):  # noqa: F811
    number = people.file_with_photo(id_number=new_id_number())
    people.act("clerk", number, "accept").raise_for_status()
    with visiting(browser, base) as officer:
        sign_in_unseen(officer, "officer")
        officer.goto(f"/cases/{number}")
        read_draft(officer)
        follow(officer.locator("button[name=next][value=accept_and_approve]"))
    assert people.history(number)[-1]["event"] == "case.closed"
