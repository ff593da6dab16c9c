"""A service from a city's list of guides: it is imported and opened, filed in each channel, and approved with a
file."""

import hashlib

import pytest
from playwright.sync_api import expect

from tests.support.browsers.kiosks import at_kiosk
from tests.support.browsers.page_client import browsing, text_of
from tests.support.checks.accessibility import PHONE, require_for_everybody
from tests.support.e2e.catalogue import wait_for_item
from tests.support.e2e.counter import CARD, at_counter, history
from tests.support.e2e.kiosk import person
from tests.support.e2e.kiosk_filing import paper, scan
from tests.support.e2e.pages import (
    MYSELF,
    answer,
    base,
    browser,
    fill_in,
    follow,
    open_signed_in,
    press,
    read_draft,
    send,
    translate,
    visiting,
    words_of,
)
from tests.support.factories.id_numbers import new_id_number
from tests.support.factories.sample_files import PDF
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser", "paper", "person")

pytestmark = pytest.mark.slow

ITEM, NAME = "TEST-PIGEON-LOFT", "信鸽棚设置许可"
MATERIALS = ("鸽棚设置申请表", "鸽棚平面图")
SUBJECT = {"application_subject": "幸福路5号楼顶的鸽棚"}
LICENCE = PDF + b"%" + b"0" * 1_100_000 + b"\n" + PDF
"""It is larger than a form without files may be."""


@pytest.fixture(scope="module", autouse=True)
def open_service(onehall, platform, tmp_path_factory):
    """Import and open the service. It is withdrawn afterwards, because other modules share the catalogue."""
    header = "实施编码,事项名称,事项类型,实施主体,行政区划代码,服务对象,法定办结时限,承诺办结时限,办理地点,材料名称"
    guide = f"{ITEM},{NAME},行政许可,civil-affairs,511602,自然人,20个工作日,5个工作日,政务大厅二楼"
    file = tmp_path_factory.mktemp("guides") / "guides.csv"
    file.write_text("\n".join([header, *(f"{guide},{each}" for each in MATERIALS)]), encoding="utf-8")
    onehall("catalogue", "import", str(file))
    onehall("catalogue", "open", ITEM)
    wait_for_item(platform, ITEM)
    yield
    onehall("catalogue", "withdraw", ITEM)
    wait_for_item(platform, ITEM, online=False)


def file_with_materials(people):
    citizen = people.sign_in("citizen")
    documents = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["documents"]
    assert tuple(each["name"]["zh-Hans"] for each in documents) == MATERIALS
    draft = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": {}}).raise_for_status().json()["id"]
    uploads = [
        citizen.post(f"/api/v1/drafts/{draft}/documents?document={each['code']}", files={"file": ("scan.pdf", PDF)})
        for each in documents
    ]
    form = people.example(ITEM) | {"id_number": new_id_number()}
    filed = people.file(item=ITEM, form=form, documents=[each.raise_for_status().json()["id"] for each in uploads])
    return filed.raise_for_status().json()["number"]


def approve_with_file(people, number):
    sent = {"file": ("许可证.pdf", LICENCE)}
    people.sign_in("officer").post(f"/api/v1/cases/{number}/result/file", files=sent).raise_for_status()
    people.act("officer", number, "accept_and_approve").raise_for_status()


def download(page):
    with page.expect_download() as saved:
        page.get_by_role("button", name=words_of(page)("result-file.get")).click()
    assert saved.value.suggested_filename == "许可证.pdf"
    return saved.value.path().read_bytes()


def test_imported_service_goes_from_filing_to_rating(people, base):
    number, citizen = file_with_materials(people), people.sign_in("citizen")
    approve_with_file(people, number)

    assert citizen.get(f"/api/v1/cases/{number}/result/file").content == LICENCE
    result = citizen.get(f"/api/v1/cases/{number}/result/details").json()
    assert result["delivered_by"] == "download"
    with browsing(base) as anybody:
        assert hashlib.sha256(LICENCE).hexdigest() in text_of(anybody.get(f"/verify/{result['code']}"))

    def notified():
        return {each["event"] for each in citizen.get("/api/v1/inbox").json()["items"] if each["number"] == number}

    wait_until("the citizen is notified and asked to rate", lambda: {"case.approved", "rating.invited"} <= notified())
    people.rate(number).raise_for_status()
    wait_until("the history has the rating", lambda: "case.rated" in [each["event"] for each in people.history(number)])


def test_officer_corrects_a_wrong_file_and_keeps_the_note(people, base):
    number = file_with_materials(people)
    url, note = f"/cases/{number}/actions", {"note": "Keep the loft clean."}
    draft = people.sign_in("officer").get(f"/api/v1/cases/{number}/result/draft").raise_for_status().json()
    shown = {"_version": "1", "_result": draft["digest"], "_notes": " ".join(draft["notes"])}
    approval = note | shown | {"result.granted_line": "幸福路5号楼顶", "action": "accept_and_approve"}
    with browsing(base, "officer") as officer:
        refused = officer.post(url, data=approval, files={"result_file": ("empty.pdf", b"")})
        assert refused.status_code == 422
        assert translate("rule.file.empty") in refused.text
        assert note["note"] in refused.text

        uploaded = officer.post(url, data=note | {"action": ""}, files={"result_file": ("wrong.pdf", PDF)})
        assert "wrong.pdf" in text_of(uploaded)
        removed = text_of(officer.post(url, data=note | {"_remove_result_file": "1"}))
        assert "wrong.pdf" not in removed
        assert note["note"] in removed

        for _press in range(2):
            officer.post(url, data=approval, files={"result_file": ("right.pdf", LICENCE)}).raise_for_status()
    with browsing(base, "citizen", f"/app/cases/{number}") as app:
        assert app.get(f"/app/cases/{number}/result/file").content == LICENCE


def test_on_a_phone_and_approved_in_the_applicants_words(browser, base):
    with visiting(browser, base, "zh-Hans") as phone, visiting(browser, base, "zh-Hans") as officer:
        phone.set_viewport_size(PHONE)
        open_signed_in(phone, f"/items/{ITEM}/apply", "citizen2")
        answer(phone, SUBJECT)
        for name in MATERIALS:
            box = phone.locator("[data-document]").filter(has=phone.get_by_role("heading", name=name))
            box.locator("[id^=file-][type=file]").set_input_files(
                {"name": "scan.pdf", "mimeType": "application/pdf", "buffer": PDF}
            )
            expect(box.get_by_role("link", name="scan.pdf")).to_be_visible()
        send(phone)
        number = phone.locator(".oh-number").first.inner_text()

        open_signed_in(officer, f"/cases/{number}", "officer")
        require_for_everybody(officer, "zh-Hans")
        officer.locator("#result-file").set_input_files(
            {"name": "许可证.pdf", "mimeType": "application/pdf", "buffer": LICENCE}
        )
        officer.get_by_role("button", name=words_of(officer)("result-draft.use-words")).click()
        expect(officer.locator("[name='result.granted_line']")).to_have_value(SUBJECT["application_subject"])
        read_draft(officer)
        follow(officer.locator("button[value=accept_and_approve]"))

        phone.goto(f"/cases/{number}")
        assert download(phone) == LICENCE


@pytest.mark.long
def test_at_the_counter(browser, base, people):
    with at_counter(browser, base, "zh-Hans") as clerk:
        page = clerk.page
        clerk.read(CARD)
        page.locator("main [name=q]").fill(NAME)
        with page.expect_navigation():
            page.keyboard.press("Enter")
        follow(page.locator(".oh-counter-service", has_text=NAME))
        fill_in(page, SUBJECT)
        for name in MATERIALS:
            page.get_by_role("checkbox", name=name).check()
        clerk.press("counter.submit-and-accept")
        expect(page.locator(".oh-receipt li")).to_contain_text(list(MATERIALS))
        number = page.locator(".oh-receipt__number").first.inner_text()

        approve_with_file(people, number)
        page.goto(f"/hall/visit/cases/{number}")
        assert download(page) == LICENCE
    assert ("case.delivered", "hall", "clerk") in history(people, number)


@pytest.mark.long
def test_at_a_kiosk(browser, base, people, person, paper):
    with at_kiosk(browser, base, person.username, "zh-Hans") as kiosk:
        kiosk.goto(f"/kiosk/apply/{ITEM}")
        # the account answers all questions about the applicant
        follow(kiosk.locator(MYSELF))
        fill_in(kiosk, SUBJECT)
        press(kiosk, "kiosk-filing.next")
        phone = scan(browser, base, kiosk)
        for index in range(len(MATERIALS)):
            phone.locator("[id^=camera-]").nth(index).set_input_files(paper)
            expect(kiosk.locator("[id^=document-] img")).to_have_count(index + 1)
        phone.close()
        send(kiosk)
        number = kiosk.locator(".oh-number").inner_text()

        approve_with_file(people, number)
        kiosk.goto(f"/kiosk/cases/{number}")
        words = words_of(kiosk)
        follow(kiosk.get_by_role("button", name=words("result-file.get")))
        expect(kiosk.get_by_text(words("result-file.at-kiosk"))).to_be_visible()
    events = history(people, number, person.username)
    assert events[0] == ("case.submitted", "kiosk", "citizen")
    assert "case.delivered" not in [event for event, *_ in events]


def test_an_operator_uploads_a_list_and_its_blanks(base):
    guides = "实施编码,事项名称,行政区划代码\nTEST-BEEHIVE,蜂箱登记,511602\n".encode()
    with browsing(base, "operator") as operator:
        broken = operator.post("/operator/imports", files={"files": ("list.xlsx", b"PK\x03\x04")})
        assert translate("guide-import.unreadable") in broken.text
        sent = operator.post("/operator/imports", data={"department": "民政局"}, files={"files": ("list.csv", guides)})
        wait_until("the list is checked", lambda: "Refresh" not in operator.get(sent.url).headers)
        preview = text_of(operator.get(sent.url))
        assert "蜂箱登记" in preview
        assert NAME in preview, "the list lacks it"

        blank = {"files": (f"{MATERIALS[0]}.pdf", PDF)}
        assert f"added to: {NAME}" in text_of(operator.post("/department/blank-forms", files=blank))
        assert translate("bulk-blanks.kept") in text_of(operator.post("/department/blank-forms", files=blank))
