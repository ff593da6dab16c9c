"""The Platform page on a running platform: it reads what the processes really report."""

import re

import pytest
from playwright.sync_api import expect

from chassis.diagnostics import process_status
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, open_signed_in, visiting

__all__ = ("base", "browser")

pytestmark = pytest.mark.slow


def test_operators_begin_at_a_live_diagram_of_every_process(browser, base, people):
    with visiting(browser, base, news=True) as page:
        open_signed_in(page, "/operator/", "operator")
        expect(page).to_have_url(f"{base}/operator/platform")
        for part in ("broker", "database-cases", *(process.name for process in process_status.expected())):
            expect(page.locator(f'[data-part="{part}"]')).to_have_attribute("data-health", "well")
        expect(page.locator('[data-part="broker"]')).to_contain_text(re.compile(r"\d+\.\d+\.\d+"))
        expect(page.locator('[data-backlog="unknown"]')).to_have_count(0)
        page.get_by_text("All checks").first.click()

        people.file()

        for connection in ("requests-api", "calls-cases", "published-cases", "consumed-notify"):
            expect(page.locator(f'.oh-wire--busy[data-connection="{connection}"]')).to_be_visible()
        expect(page.locator("#snapshot details[open]")).to_contain_text("All checks")
        require_for_everybody(page, "en")
