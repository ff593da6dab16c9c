"""What a citizen and an officer do in their browsers, in the last step of docs/operate/install/your-city.md."""

from __future__ import annotations

import hashlib
import io
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from playwright.sync_api import Page, expect
from pypdf import PdfReader

from tests.support.e2e.pages import answer, begin, follow, press, read_draft, send
from tests.support.servers.processes import SLOW

DOCUMENTS = ("identity-card", "photo", "ground-proof")
ADDRESS = "临江区江滨路2号"
_ANSWERS = {
    "ground": "home",
    "lived_here_since": "2020-01-01",
    "registered_address": "北京市朝阳区建国路1号",
    "current_address": ADDRESS,
}


@dataclass(frozen=True, slots=True)
class Contents:
    history: list[str]
    notes: list[str]
    upload_digests: list[str]
    certificate: str


def apply(citizen: Page, item: str, id_number: str, photo: Path) -> str:
    """Return the path of the new case."""
    begin(citizen, item)
    answer(citizen, _ANSWERS | {"id_number": id_number})
    for uploaded, document in enumerate(DOCUMENTS, 1):
        citizen.locator(f'[name="_file.{document}"]').last.set_input_files(photo)
        expect(citizen.get_by_text("已上传", exact=True)).to_have_count(uploaded, timeout=SLOW * 1000)
    send(citizen)
    return urlsplit(citizen.url).path


def add_note(officer: Page, case: str, text: str) -> None:
    officer.goto(case)
    officer.locator("#notes summary").click()
    officer.locator("#text").fill(text)
    press(officer, "work.note-add")
    officer.locator("#notes .oh-timeline__note", has_text=text).wait_for()


def approve(officer: Page, case: str) -> None:
    officer.goto(case)
    read_draft(officer)
    for button in ("受理并准予", "确认并批准"):
        follow(officer.get_by_role("button", name=button).first)


def read(citizen: Page, officer: Page, case: str) -> Contents:
    # this comes first, because the first download becomes part of the history
    certificate = PdfReader(io.BytesIO(_download(citizen, f"{case}/result.pdf")))
    officer.goto(case)
    assert ADDRESS in officer.content(), "the form can be read"
    links = officer.locator("#documents figcaption > span > a").evaluate_all("links => links.map(link => link.href)")
    return Contents(
        history=officer.locator("#history .oh-timeline > li").all_text_contents(),
        notes=officer.locator("#notes .oh-timeline__note").all_text_contents(),
        upload_digests=[hashlib.sha256(_download(officer, link)).hexdigest() for link in links],
        certificate="".join(page.extract_text() for page in certificate.pages).replace(" ", ""),
    )


def _download(page: Page, url: str) -> bytes:
    response = page.request.get(url, max_redirects=0)
    assert response.ok, f"{url}: {response.status}"
    return response.body()
