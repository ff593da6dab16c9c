"""Evidence on the pages alone: consent, the source's answer, preview and use, the decision, and who accessed it."""

import pytest
from playwright.sync_api import expect

from gateway.i18n import CATALOGUES
from services.identity.demo import PARTICULARS
from tests.harness.variants import also_in_full, languages
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, follow, open_signed_in, press, sign_in_unseen, translate, visiting  # noqa: F401 - fixtures
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

ADDRESS = "思源大道 1 号"


@also_in_full
def test_evidence_is_fetched_seen_and_used(browser, base, people):  # noqa: F811
    form = people.example("sole-trader") | {"id_number": PARTICULARS["citizen"].id_number}
    number = people.file("citizen", "sole-trader", form=form).json()["number"]
    with (
        visiting(browser, base, scripts=False) as citizen,
        visiting(browser, base) as source,
        visiting(browser, base) as handler,
    ):
        for page, username in ((citizen, "citizen"), (source, "officer"), (handler, "officer2")):
            sign_in_unseen(page, username)

        citizen.goto(f"/cases/{number}")
        press(citizen, "evidence.consent")
        expect(citizen.locator("#evidence .govuk-tag")).to_have_text(translate("evidence-status.asked"))

        source.goto("/work")
        follow(source.get_by_role("link", name=translate("workplace.evidence")))
        follow(source.get_by_role("link", name=number))
        require_for_everybody(source, "en")
        press(source, "evidence.answer-send")
        require_for_everybody(source, "en")
        source.get_by_label(translate("evidence.answer-provided"), exact=True).check()
        source.locator("#field-current_address").fill(ADDRESS)
        press(source, "evidence.answer-send")
        expect(source.get_by_role("status")).to_have_text(translate("evidence.answered"))

        handler.goto(f"/cases/{number}")
        assert ADDRESS not in handler.content()
        citizen.goto(f"/cases/{number}")
        expect(citizen.locator("#evidence")).to_contain_text(ADDRESS, use_inner_text=True)
        press(citizen, "evidence.use")
        # the second tag says that the document's holder is the person in the form
        tags = [translate("evidence-status.used"), translate("check-outcome.same")]
        expect(citizen.locator("#evidence .govuk-tag")).to_have_text(tags)
        handler.goto(f"/cases/{number}")
        expect(handler.locator("#evidence")).to_contain_text(ADDRESS, use_inner_text=True)
        require_for_everybody(handler, "en")

        def count_accesses() -> int:
            citizen.goto(f"/account/access-log?number={number}")
            return citizen.get_by_text(translate("looked-at.evidence")).count()

        wait_until("both who looked are in the log", lambda: count_accesses() > 1)
        citizen.goto("/account/evidence")
        expect(citizen.locator("li", has_text=number).get_by_text(translate("evidence-status.used"))).not_to_have_count(
            0
        )


@languages
def test_a_consent_that_cannot_be_used_says_why_and_what_to_do(browser, base, people, language):  # noqa: F811
    number = people.file(item="sole-trader", consents=["residence-permit"]).json()["number"]
    with visiting(browser, base, language) as citizen:
        open_signed_in(citizen, f"/cases/{number}")
        notice = citizen.locator("#evidence-residence-permit")
        expect(notice).to_contain_text(CATALOGUES[language]("unused-consent.not-own"))
        require_for_everybody(citizen, language)
        notice.get_by_role("link").first.click()
        expect(citizen.locator("#file-residence-permit")).to_be_in_viewport()
