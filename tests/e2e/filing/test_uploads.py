"""Resumable uploads (tus): files are handed in on the page of a draft, in chunks and over a connection that breaks,
with the real browser."""

from __future__ import annotations

import uuid
from contextlib import contextmanager

import pytest
from playwright.sync_api import Page, Route, expect

from tests.harness.variants import languages, long, with_scripts
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.filing import ITEM, draft
from tests.support.e2e.pages import base, browser, expect_history, follow, open_signed_in, press, translate, visiting  # noqa: F401 - fixtures
from tests.support.factories.sample_files import PDF
from tests.support.servers.processes import wait_until

__all__ = ("draft",)

LARGE = PDF[:-6] + b" " * (5 * 2**20) + PDF[-6:]
"""The content of a PDF that is so large that the browser sends it in three pieces."""
BOX = "#document-ground-proof"
CHOOSE = "input[type=file]:not([capture])"
"""The selector of the field for choosing a file. The field for the phone's camera does not match."""


@contextmanager
def on_the_page(browser, base, draft, language="en"):  # noqa: F811
    with visiting(browser, base, language) as page:
        open_signed_in(page, f"{draft}/check")
        page.locator(BOX).wait_for()
        yield page


def choose(page: Page, content: bytes = LARGE, name: str = "scan.pdf") -> None:
    """Choose a file in the browser. The time of its last change is always the same, as for a file that stays on a
    device. So the page recognises the file if it is chosen again."""
    page.locator(f"{BOX} input[type=file]:not([capture])").evaluate(
        """(input, [size, name, head, tail]) => {
            const bytes = new Uint8Array(size).fill(32);
            bytes.set(new TextEncoder().encode(head));
            bytes.set(new TextEncoder().encode(tail), size - tail.length);
            const all = new DataTransfer();
            all.items.add(new File([bytes], name, { type: "application/pdf", lastModified: 1700000000000 }));
            input.files = all.files;
            input.dispatchEvent(new Event("change"));
        }""",
        [len(content), name, content[: len(PDF) - 6].decode(), content[-6:].decode()],
    )


def parts_of(page: Page, fails) -> list[str]:
    """Watch the pieces of an upload. Return a list that grows with the offset of each piece. The function `fails`
    decides for each piece whether the connection breaks."""
    offsets: list[str] = []

    def pass_on(route: Route) -> None:
        if route.request.method != "PATCH":
            route.continue_()
            return
        offsets.append(route.request.headers["upload-offset"])
        if fails(offsets):
            route.abort("connectionreset")
        else:
            route.continue_()

    page.route("**/uploads/*", pass_on)
    return offsets


def expect_uploaded(page: Page) -> None:
    expect(page.locator(f"{BOX} a[download]")).to_have_text("scan.pdf")
    expect(page.locator(f"{BOX} .govuk-tag--green")).to_have_text(translate("document.there"))


@pytest.mark.slow
def test_an_upload_resumes_when_the_connection_is_back(browser, base, draft):  # noqa: F811
    with on_the_page(browser, base, draft) as page:
        offsets = parts_of(page, lambda seen: len(seen) == 2)
        choose(page)
        expect_uploaded(page)
        # the pieces that had arrived were not sent again
        assert offsets[:3] == ["0", "2097152", "2097152"]
        assert "0" not in offsets[1:]


@pytest.mark.slow
def test_an_interrupted_upload_is_shown_and_resumes_after_a_reload(browser, base, draft):  # noqa: F811
    with on_the_page(browser, base, draft) as page:
        offsets = parts_of(page, lambda seen: len(seen) > 1)
        choose(page)
        expect(page.locator(f"{BOX} .oh-upload [role=status]")).to_have_text(translate("upload.interrupted"))
        # reload first, because the old page continues to try until the new one is there
        page.reload()
        page.unroute_all(behavior="ignoreErrors")
        expect(page.locator(f"{BOX} [data-upload]")).to_contain_text("choose the same file again")
        offsets = parts_of(page, lambda seen: False)
        choose(page)
        expect_uploaded(page)
        assert offsets[0] == "2097152"


@pytest.mark.slow
def test_a_cancelled_upload_is_not_retried_when_the_gateway_does_not_respond(browser, base, draft):  # noqa: F811
    with on_the_page(browser, base, draft) as page:
        page.clock.install()
        page.reload()
        methods: list[str] = []
        page.route("**/uploads/*", lambda route: methods.append(route.request.method))
        choose(page)
        wait_until("the file is on its way", lambda: page.evaluate("1") and methods)
        page.get_by_role("button", name=translate("upload.stop")).click()
        wait_until("the gateway is told", lambda: page.evaluate("1") and methods[-1] == "DELETE")
        page.clock.run_for(60_000)
        page.evaluate("fetch('/health/live')")
        assert methods == ["PATCH", "DELETE"]


@pytest.mark.slow
def test_a_file_error_is_shown_at_its_document(browser, base, draft):  # noqa: F811
    with on_the_page(browser, base, draft, "en") as page:
        choose(page, b"{\\rtf1" + LARGE[6:], "scan.pdf")
        expect(page.locator(f"{BOX} [role=alert]")).to_contain_text("We cannot accept this type of file")
        # the file is accepted, even if its name is too long to be kept
        choose(page, LARGE, f"{'x' * 300}.pdf")
        expect(page.locator(f"{BOX} .govuk-tag--green")).to_have_text(translate("document.there"))


@pytest.mark.slow
def test_a_file_for_a_case_that_has_just_ended_is_refused_at_once(browser, base, people):  # noqa: F811
    number = people.file().json()["number"]
    with visiting(browser, base) as page:
        open_signed_in(page, f"/cases/{number}")
        page.locator(BOX).wait_for()
        people.act("citizen", number, "withdraw").raise_for_status()
        choose(page)
        notice = page.locator(f"{BOX} .oh-upload [role=status]")
        expect(notice).to_have_text(translate("problem.action-not-allowed.detail"))


@pytest.mark.slow
def test_a_joint_cases_missing_documents_notice_goes_when_all_are_uploaded(browser, base, people):  # noqa: F811
    body = {"item": "birth", "form": people.example("birth")}
    filed = people.sign_in("citizen").post("/api/v1/joint-cases", json=body).raise_for_status().json()
    with visiting(browser, base) as page:
        open_signed_in(page, f"/joint/{filed['number']}")
        notice, missing = (
            page.get_by_text(translate("document.still-missing")),
            page.locator("#documents .govuk-tag--orange"),
        )
        expect(notice).to_be_visible()
        while left := missing.count():
            box = page.locator("[data-document]").filter(has=page.locator(".govuk-tag--orange")).first
            box.locator(CHOOSE).set_input_files({"name": "scan.pdf", "mimeType": "", "buffer": PDF})
            expect(missing).to_have_count(left - 1)
        expect(notice).to_be_hidden()


@pytest.mark.slow
@languages
def test_an_upload_in_progress_is_accessible(browser, base, draft, language):  # noqa: F811
    with on_the_page(browser, base, draft, language) as page:
        parts_of(page, lambda seen: len(seen) > 1)
        choose(page)
        expect(page.locator(f"{BOX} progress")).to_have_attribute("value", "39")
        require_for_everybody(page, language)


def test_the_upload_endpoint_of_pages_refuses_an_access_token_with_401(base, people):  # noqa: F811
    """The endpoint for the scripts of our pages only accepts people who are signed in on these pages. An access token
    is not enough."""
    response = people.sign_in("citizen").head(f"{base}/uploads/{uuid.uuid4()}", headers={"Tus-Resumable": "1.0.0"})
    assert response.status_code == 401


def test_a_requested_document_is_uploaded_on_the_correction_page(browser, base, people):  # noqa: F811
    number = people.file().json()["number"]
    correction = {"note": "blurred", "missing": [{"document": "identity-card"}]}
    people.act("officer", number, "request_correction", **correction).raise_for_status()
    with visiting(browser, base, scripts=False) as page:
        open_signed_in(page, f"/cases/{number}/correct")
        expect(page.locator("[data-document]")).to_have_count(1)
        box = page.locator("#document-identity-card")
        page.get_by_text(translate("correct.answers")).click()
        page.locator("#full_name").fill("张晓兰")
        box.locator(CHOOSE).set_input_files({"name": "card.pdf", "mimeType": "", "buffer": PDF})
        follow(box.locator("form[enctype] button"))
        expect(box.locator("a[download]")).to_have_text("card.pdf")
        expect(page.locator("#full_name")).to_have_value("张晓兰")
        press(page, "correct.submit")
        expect_history(page, "case.corrected", "case.correction-requested", "case.submitted")


@pytest.mark.slow
@pytest.mark.parametrize("item", [ITEM, long("sole-trader"), long("birth")])
def test_without_scripts_files_are_handed_in_and_taken_back(browser, base, people, item):  # noqa: F811
    citizen = people.sign_in("citizen")
    made = citizen.post("/api/v1/drafts", json={"item": item, "form": people.example(item)}).raise_for_status().json()
    with visiting(browser, base, scripts=False) as page:
        open_signed_in(page, f"/drafts/{made['id']}/check")
        first = page.locator("[data-document]").first
        first.locator(CHOOSE).set_input_files({"name": "scan.pdf", "mimeType": "", "buffer": PDF})
        follow(first.locator("form[enctype] button"))
        expect(first.locator("a[download]")).to_have_text("scan.pdf")
        follow(first.get_by_role("button", name=translate("document.remove")))
        expect(first.locator("a[download]")).to_have_count(0)
        ticks = page.locator("[name=_consent], [name=_declare]")
        expect(ticks).not_to_have_count(0)
    citizen.delete(f"/api/v1/drafts/{made['id']}")


@with_scripts
def test_what_is_ticked_on_the_last_page_stays_so_while_an_answer_is_changed(browser, base, people, scripts):  # noqa: F811
    citizen = people.sign_in("citizen")
    made = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": people.example(ITEM)}).raise_for_status().json()
    with visiting(browser, base, scripts=scripts) as page:
        open_signed_in(page, f"/drafts/{made['id']}/check")
        ticks = page.locator("[name=_consent], [name=_declare]")
        expect(ticks).not_to_have_count(0)
        for tick in ticks.all():
            tick.check()
        page.locator(".oh-answer summary").first.click()
        page.locator("#full_name").fill("张小兰")
        if scripts:
            press(page, "filing.back")
            press(page, "filing.continue")
        else:
            follow(page.locator(".oh-answer[open] button"))
        expect(page.locator(".oh-answer").first).to_contain_text("张小兰")
        for tick in ticks.all():
            expect(tick).to_be_checked()
    citizen.delete(f"/api/v1/drafts/{made['id']}")
