"""The demo has a guide whose Word form is filled in online, and a blank that waits for its editor."""

import io

import pytest
from pypdf import PdfReader

from cli.demo.guides import ONLINE_FORM_CODE
from tests.journeys.browser import Page
from tests.support.browsers.page_client import browsing, text_of
from tests.support.e2e.form_editor import FORMS
from tests.support.e2e.pages import base

__all__ = ("base",)

pytestmark = pytest.mark.slow

MAX_PAGES = 10


def test_a_citizen_files_the_demos_form_without_an_upload(base):
    with browsing(base, "citizen2") as citizen:
        item = citizen.get(f"/api/v1/items/{ONLINE_FORM_CODE}").json()
        (document,) = (document for document in item["documents"] if document.get("filled_online"))
        page = Page(citizen.get(f"/items/{ONLINE_FORM_CODE}/apply"))
        for _ in range(MAX_PAGES):
            if page.path.startswith("/cases/"):
                break
            form = next(form for form in page.forms if form.path.startswith(("/drafts/", "/items/")))
            # the first box of each question, and that of the statement
            boxes = {name: offered[0] for name, offered in form.fields.items() if name not in form.values}
            url = next((url for _, _, url in form.buttons if url.endswith("/submit")), form.action)
            page = Page(citizen.post(url, data=form.values | form.fill_gaps(item["example"]) | boxes)).require_ok()
        pdf = citizen.get(next(link for link in page.links if link.endswith("/print"))).content
        blank = citizen.get(f"/items/{ONLINE_FORM_CODE}/forms/{document['code']}/blank").content
    (sheet,) = PdfReader(io.BytesIO(pdf)).pages
    assert "申请人签名：在线确认：林雨桐" in "".join(sheet.extract_text().split())
    assert blank.startswith(b"PK")
    with browsing(base, "editor") as editor:
        assert "Application form for temporary assistance" in text_of(editor.get(FORMS))
