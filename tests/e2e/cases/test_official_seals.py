"""The electronic seal on a result, from the approval to whoever checks the document, on a whole platform."""

from __future__ import annotations

import hashlib
from base64 import b64decode
from contextlib import closing
from io import BytesIO

import httpx2
import psycopg2
import pytest
from PIL import Image
from playwright.sync_api import expect

from cli.local.fakes.certificate_authority import ROOT
from cli.local.platform import Platform
from gateway.i18n import CATALOGUES
from tests.support.browsers.kiosks import at_kiosk
from tests.support.checks.pdf_signatures import checked
from tests.support.e2e.pages import base, browser, follow, open_signed_in, visiting  # noqa: F401 - two are fixtures
from tests.support.factories.demo_users import People
from tests.support.servers.processes import Failpoint, running, wait_until

pytestmark = pytest.mark.slow


def approved(people: People) -> str:
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    return str(number)


def sealed(people: People, number: str) -> bytes:
    """Poll for the document with the official seal until there is one, and return it."""
    path = f"/api/v1/cases/{number}/result/sealed"

    def fetch() -> bytes | None:
        response = people.sign_in("citizen").get(path)
        if response.status_code == httpx2.codes.CONFLICT:
            assert response.json()["case_status"] == "unsealed"
            return None
        return response.raise_for_status().content

    return wait_until("the document is sealed", fetch)


def update(platform: Platform, statement: str) -> None:
    with (
        closing(psycopg2.connect(platform.environment["ONEHALL_CASES_DATABASE_URL"])) as cases,
        cases.cursor() as cursor,
    ):
        cursor.execute(statement)
        cases.commit()


def test_a_citizen_gets_a_document_with_a_verifiable_official_seal(
    browser,  # noqa: F811
    base,  # noqa: F811
    people: People,
    platform: Platform,
    tmp_path,
) -> None:
    number = approved(people)
    with visiting(browser, base, "zh-Hans") as page:
        open_signed_in(page, f"/login/start?next=/cases/{number}/result")
        expect(page.locator("main")).to_contain_text(CATALOGUES["zh-Hans"]("result.seal-awaited"))
        document = sealed(people, number)
        page.reload()
        expect(page.locator("main")).to_contain_text(CATALOGUES["zh-Hans"]("result.seal-sealed"))
        with page.expect_download() as started:
            page.locator('a[href$="language=zh-Hans"]').click()
        assert started.value.path().read_bytes() == document

    report = checked(document, platform.state.seals, tmp_path)
    assert (platform.state.seals / f"{ROOT}.pem").exists()
    assert "Certificate is Trusted" in report
    assert "Total document signed" in report
    code = people.sign_in("citizen").get(f"/api/v1/cases/{number}/result/details").json()["code"]
    digests = httpx2.get(f"{base}/api/v1/verify/{code}").json()["documents"]
    assert {"language": "zh-Hans", "sha256": hashlib.sha256(document).hexdigest()} in digests


def test_a_notice_of_acceptance_has_a_verifiable_official_seal(people: People, platform: Platform, tmp_path) -> None:
    number = people.file().raise_for_status().json()["number"]
    sequence = people.act("clerk", number, "accept").raise_for_status().json()["sequence"]
    citizen = people.sign_in("citizen")
    path = f"/api/v1/cases/{number}/notices/{sequence}/sealed"
    wait_until("the notice is sealed", lambda: citizen.get(path).status_code != httpx2.codes.CONFLICT)
    report = checked(citizen.get(path).raise_for_status().content, platform.state.seals, tmp_path)
    assert "Certificate is Trusted" in report
    assert "Total document signed" in report


def test_a_kiosk_prints_the_sealed_document_right_after_the_approval(browser, base, people: People) -> None:  # noqa: F811
    number = approved(people)
    with at_kiosk(browser, base, "citizen", "zh-Hans") as kiosk:
        kiosk.goto("/kiosk/print")
        follow(kiosk.locator(f"form[action='/kiosk/print/results/{number}'] button"))
        data_url = kiosk.locator("img[src^='data:image/jpeg']").first.get_attribute("src") or ""
    printed = Image.open(BytesIO(b64decode(data_url.partition(",")[2]))).convert("RGB")
    red = sum(
        count for count, (r, g, b) in printed.getcolors(printed.width * printed.height) if r > 150 and g + b < 100
    )
    assert red > 5_000, "the seal is on the paper"


@pytest.mark.no_retry
def test_a_process_that_is_killed_between_the_seal_and_its_record_loses_nothing(
    people: People, platform: Platform, tmp_path
) -> None:
    (program,) = [each for each in platform.programs if each.process == "seals-cases"]
    killed = Failpoint("seals.stored", tmp_path)
    platform.stop("seals-cases")
    number = approved(people)
    citizen = people.sign_in("citizen")
    citizen.get(f"/api/v1/cases/{number}/result").raise_for_status()
    # so that the process dies over the result, and not over the notice of its acceptance
    update(platform, "UPDATE proof_seals SET next_at = now() + interval '3 minutes' WHERE next_at IS NOT NULL")
    try:
        with running(["gateway.official_seals"], program.environment | killed.environment):
            killed.wait()
    finally:
        platform.start("seals-cases")
    # as after some minutes. Only what was begun gets due, or this seal would queue with the results of all tests
    update(platform, "UPDATE result_seals SET next_at = now() WHERE next_at IS NOT NULL AND asked_at IS NOT NULL")
    first = sealed(people, number)
    assert sealed(people, number) == first
