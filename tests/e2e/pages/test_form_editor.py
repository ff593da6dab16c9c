"""A blank becomes the questions of all its services, through the pages of editors and reviewers."""

import hashlib
import re
from types import SimpleNamespace

import pytest
from playwright.sync_api import expect

from tests.support.browsers.page_client import browsing, text_of
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.form_editor import FORM_NAME, FORMS, attach_blank, make_blank, services_with_form
from tests.support.e2e.pages import base, browser, open_signed_in, translate, visiting
from tests.support.factories.sample_files import PDF
from tests.support.gateway.item_editor import EditorPage
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser")

pytestmark = pytest.mark.slow

ITEMS = ("TEST-APIARY-1", "TEST-APIARY-2")


@pytest.fixture(scope="module")
def editor(onehall, platform, base):
    with services_with_form(onehall, platform, *ITEMS), browsing(base, "editor") as editor:
        yield editor


def review(client, file, action, **fields):
    page = text_of(client.get(f"{FORMS}/{file}/review"))
    assert f'value="{action}"' in page
    return client.post(re.findall(r'action="([^"]+revision=\d+)', page)[0], data={"do": action, **fields})


def is_asked(client, item, title):
    return title in str(client.get(f"/api/v1/items/{item}").json()["form"])


def test_one_check_and_one_review_serve_all_services_of_a_blank(editor, base):
    blank = make_blank()
    file = hashlib.sha256(blank).hexdigest()
    assert FORMS in text_of(editor.post("/department/blank-forms", files={"files": (f"{FORM_NAME}.docx", blank)}))
    assert translate("online-forms.make") in text_of(editor.get(f"/department/items/{ITEMS[0]}/forms"))
    assert text_of(editor.get(f"{FORMS}?state=unread")).count(file) == 1
    with browsing(base, "supervisor") as supervisor:
        assert file in text_of(supervisor.post(f"{FORMS}?state=draft")), "having it read makes nobody an author"
        page = EditorPage(SimpleNamespace(client=editor), editor.get(f"{FORMS}/{file}"))
        assert page.send(do="submit").status == 422, "nobody has said who signs"
        [signer] = (name for name in page.values if name.endswith(".signer"))
        page = page.send({signer: "applicant", "filing.statement": "所填蜂场情况属实。"})
        page = page.send({"filing.signed_on_paper": "on"}).send(do="undo")
        assert translate("online-forms.no-upload") in page.send(do="submit").html
        assert review(editor, file, "submit").status_code == 422, "no service is ticked"
        review(editor, file, "submit", items=ITEMS).raise_for_status()
        assert 'value="approve"' not in text_of(editor.get(f"{FORMS}/{file}"))

        assert file in text_of(supervisor.get("/department/items"))
        shown = text_of(supervisor.get(f"{FORMS}/{file}"))
        assert [
            text for text in (*ITEMS, "蜜源植物", "所填蜂场情况属实。", "data:image/png") if text not in shown
        ] == []
        assert supervisor.get(f"{FORMS}/{file}/sample").content.startswith(b"%PDF")
        assert review(supervisor, file, "return").status_code == 422
        review(supervisor, file, "return", reason="请再核对蜂种").raise_for_status()
        assert "请再核对蜂种" in text_of(editor.get(f"{FORMS}/{file}"))
        review(editor, file, "submit", items=ITEMS).raise_for_status()
        assert not is_asked(editor, ITEMS[0], "蜜源植物")
        review(supervisor, file, "approve").raise_for_status()
        wait_until("both services ask it", lambda: all(is_asked(editor, item, "蜜源植物") for item in ITEMS))

        page = EditorPage(SimpleNamespace(client=editor), editor.get(f"{FORMS}/{file}"))
        page = page.send(show=re.findall(r'id="(question-\w+)"', page.html)[0])
        [title] = (name for name in page.values if name.endswith(".title"))
        assert translate("online-forms.changed") in page.send({title: "蜂场全称"}, do="submit").html
        assert translate("online-forms.discard-ends") in text_of(review(editor, file, "discard"))
        review(editor, file, "discard", sure="yes").raise_for_status()
        assert "蜂场全称" not in text_of(editor.get(f"{FORMS}/{file}"))

        scan = attach_blank(editor, ITEMS[0], PDF, "scan.pdf")
        assert translate("online-forms.stays-upload") in text_of(editor.post(f"{FORMS}/{scan}/read"))
        for path in (FORMS, f"{FORMS}/{file}", f"/department/items/{ITEMS[0]}/forms"):
            assert translate("online-forms.replaced") in text_of(editor.get(path))
        review(supervisor, file, "unpublish", items=ITEMS[0]).raise_for_status()
        wait_until("it is an upload again", lambda: not is_asked(editor, ITEMS[0], "蜜源植物"))
        assert is_asked(editor, ITEMS[1], "蜜源植物")


def test_the_list_reads_new_files_and_a_blank_works_by_keyboard(editor, base, browser):
    file = attach_blank(editor, ITEMS[0], make_blank("蜂场迁移申请表"))
    with visiting(browser, base, "en") as page:
        open_signed_in(page, FORMS, "editor")
        page.locator(f'a[href$="{file}"]').click()
        page.get_by_role("button", name="Remove 3. 蜜源植物").click()
        gap = page.get_by_role("button", name=translate("online-forms.free-place", label="蜜源植物")).last
        expect(gap).to_have_attribute("data-kind", "gap")
        gap.press("ArrowLeft")
        expect(gap).not_to_be_focused()
        page.keyboard.press("ArrowRight")
        page.keyboard.press("Enter")
        expect(page.get_by_role("button", name=translate("online-forms.add-question"))).to_be_focused()
        page.keyboard.press("Enter")
        title = page.get_by_label(translate("editor.title"), exact=True)
        expect(title).to_be_focused()
        title.fill("主要蜜源")
        expect(page.locator("#blank").get_by_role("button", name="3. 主要蜜源")).to_be_visible()
        expect(title).to_be_focused()
        require_for_everybody(page, "en")
