"""What citizens do most also works in browsers with other engines than Chromium's."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from cli.demo.stories import ITEM
from cli.local.platform import Platform
from tests.support.browsers.firefox_and_webkit import BROWSERS, Window, translate
from tests.support.factories.demo_users import People
from tests.support.factories.sample_files import PDF

pytestmark = pytest.mark.long

CITIZEN = "citizen2"
ADDRESS = "建安北路8号"


@pytest.fixture(scope="module", params=BROWSERS)
def window(request: pytest.FixtureRequest, platform: Platform) -> Iterator[Window]:
    with BROWSERS[request.param]() as driver:
        window = Window(driver, platform.environment["ONEHALL_BASE_URL"])
        window.open("/cases")
        window.sign_in(CITIZEN)
        yield window


@pytest.fixture
def scan(tmp_path: Path) -> Path:
    file = tmp_path / "scan.pdf"
    file.write_bytes(PDF)
    return file


def test_applying(window: Window, people: People, scan: Path) -> None:
    draft = {"item": ITEM, "form": people.example(ITEM)}
    made = people.sign_in(CITIZEN).post("/api/v1/drafts", json=draft).raise_for_status().json()["id"]
    window.open(f"/drafts/{made}/questions/all")
    window.type("#current_address", ADDRESS)
    window.press("filing.continue")
    window.expect(ADDRESS)
    window.attach("#document-ground-proof input[type=file]:not([capture])", scan)
    window.expect(scan.name, "#document-ground-proof a[download]")
    window.follow("#send button")
    window.expect(translate("case.submitted-banner"))


def test_handing_in_what_is_missing(window: Window, people: People, scan: Path) -> None:
    number = people.file(CITIZEN).json()["number"]
    correction = {"note": "blurred", "missing": [{"document": "identity-card"}]}
    people.act("officer", number, "request_correction", **correction).raise_for_status()
    window.open(f"/cases/{number}/correct")
    window.attach("#document-identity-card input[type=file]:not([capture])", scan)
    window.expect(scan.name, "#document-identity-card a[download]")
    window.press("correct.submit")
    window.expect(translate.word("happened", "case.corrected"))


def test_seeing_how_far_an_application_is(window: Window, people: People) -> None:
    number = people.file(CITIZEN).json()["number"]
    window.open("/cases")
    window.follow(f'a[href="/cases/{number}"]')
    people.act("clerk", number, "accept").raise_for_status()
    window.expect(translate("one-case.changed"), "#news")
    window.press("one-case.show")
    window.expect(translate.word("happened", "case.accepted"))


def test_rating(window: Window, people: People) -> None:
    number = people.file(CITIZEN).json()["number"]
    people.close(number)
    window.open(f"/cases/{number}/rating")
    window.click('label[for="score-5"]')
    window.follow("main form button.govuk-button")
    window.expect(translate("rating.thanks"))
