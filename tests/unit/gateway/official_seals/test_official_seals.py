"""How the gateway gives out documents with an electronic seal, and what pages say of the seal."""

from __future__ import annotations

import asyncio
import hashlib
import uuid
from base64 import b64encode
from typing import Any

import pypdfium2
import pytest
import typst

from gateway.files.upload_streaming import part_with
from gateway.i18n import CATALOGUES
from gateway.official_seals import documents
from gateway.official_seals.service import Place
from gateway.printing import pdf
from gateway.printing.certificates import download
from onehall.contracts.actors import Actor
from onehall.contracts.errors import UNSEALED, ActionNotAllowed, NotFound
from tests.harness.variants import long
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client
from tests.support.gateway.kiosk import PAGE as KIOSK_HEADERS
from tests.support.gateway.kiosk import signed_in as signed_in_at_kiosk
from tests.support.gateway.results import PRINTED, REFUSED, RESULT, made, name_of
from tests.support.gateway.sessions import signed_in

SEALED = b"%PDF-1.7 with a seal"
PDF = "application/pdf"


def stored(gateway: Any, content: bytes = SEALED, media_type: str = PDF) -> dict[str, Any]:
    """Put a sealed document into the store, and return what `cases` says of it."""
    digest = hashlib.sha256(content).hexdigest()
    file = {"id": str(uuid.uuid4()), "length": len(content), "sha256": digest, "media_type": media_type}
    gateway.state.files.store.write(file["id"], part_with(digest), content)
    return file


def test_whoever_may_download_the_result_gets_the_sealed_bytes() -> None:
    rpc = FakeRpc({"cases.note_result_download": None})
    gateway = make_gateway_client(rpc)
    sealed = stored(gateway)
    rpc.answers["cases.download_result"] = PRINTED | {"sealed": sealed, "has_seal": True}
    rpc.answers["cases.download_sealed_result"] = PRINTED | {"number": "1-1", "sealed": sealed}
    for path in ("result?lang=zh-Hans", "result/sealed"):
        response = gateway.get(f"/api/v1/cases/OH-1/{path}", headers=bearer())
        assert (response.content, response.headers["content-type"]) == (SEALED, PDF)
    noted = ("OH-1", "zh-Hans", sealed["sha256"], PRINTED["result"])
    assert rpc.of("cases.note_result_download") == [noted] * 2


def test_a_sealed_file_of_another_kind_is_given_out_as_it_is() -> None:
    rpc = FakeRpc({"cases.note_result_download": None})
    gateway = make_gateway_client(rpc)
    sealed = stored(gateway, b"PK", "application/ofd")
    rpc.answers["cases.download_result"] = PRINTED | {"sealed": sealed}
    rpc.answers["cases.download_sealed_result"] = PRINTED | {"number": "1-1", "sealed": sealed}
    assert gateway.get("/api/v1/cases/OH-1/result?lang=zh-Hans", headers=bearer()).content.startswith(b"%PDF")
    response = gateway.get("/api/v1/cases/OH-1/result/sealed", headers=bearer())
    assert (response.content, response.headers["content-type"]) == (b"PK", "application/ofd")
    assert 'filename="1-1-zh-Hans.ofd"' in response.headers["content-disposition"]
    assert name_of(response) == "居住证申领-张晓兰.ofd"


@pytest.mark.parametrize(
    ("error", "status"),
    [(NotFound("sealed", "OH-1"), 404), (ActionNotAllowed("download_result", UNSEALED), 409)],
)
def test_missing_seal_returns_an_error_with_advice(error: Exception, status: int) -> None:
    rpc = FakeRpc({"cases.download_sealed_result": error})
    headers = bearer() | {"Accept-Language": "en"}
    response = make_gateway_client(rpc).get("/api/v1/cases/OH-1/result/sealed", headers=headers)
    assert response.status_code == status
    if status == 409:
        assert response.json()["detail"] == CATALOGUES["en"]("result.unsealed")


@pytest.mark.parametrize("language", CATALOGUES)
def test_other_languages_are_marked_as_translations(language: str) -> None:
    is_translation = language != "zh-Hans"
    assert (made(PRINTED | {"has_seal": True}, language) != made(PRINTED, language)) is is_translation


@pytest.mark.parametrize("language", CATALOGUES)
@pytest.mark.parametrize("state", ["sealed", "awaited", "on-request"])
def test_result_page_shows_the_state_of_the_seal(state: str, language: str) -> None:
    seal = {"state": state, "media_type": None, "fault": None}
    page = signed_in({"cases.get_result": RESULT | {"seal": seal}})[1].get(f"/cases/OH-1/result?lang={language}")
    assert CATALOGUES[language](f"result.seal-{state}") in page.text


def test_officers_read_why_the_seal_service_refuses() -> None:
    seal = {"state": "awaited", "media_type": None, "fault": "the <certificate> has expired"}
    _, gateway = signed_in({"cases.get_result": RESULT | {"seal": seal}}, roles=["officer"])
    assert "the &lt;certificate&gt; has expired" in gateway.get("/cases/OH-1/result?lang=en").text


def test_a_document_that_is_no_pdf_has_a_link_of_its_own() -> None:
    path = "/cases/OH-1/result/sealed"
    for media_type, is_linked in (("application/ofd", True), (PDF, False), (None, False)):
        seal = {"state": "sealed", "media_type": media_type, "fault": None}
        _, gateway = signed_in({"cases.get_result": RESULT | {"seal": seal}})
        assert (path in gateway.get("/cases/OH-1/result?lang=en").text) is is_linked


def test_page_does_not_mention_a_seal_without_a_seal_service() -> None:
    _, gateway = signed_in({"cases.get_result": RESULT | {"seal": None}})
    assert "electronic seal" not in gateway.get("/cases/OH-1/result?lang=en").text


# Where the seal is


def seal_position_on(document: bytes) -> Place:
    issuer = {"name": PRINTED["department_name"], "official_code": None, "seal": None}
    printed = PRINTED | {"issuer": issuer, "paper": "card", "holder": None}
    return documents.of({"id": "1", "identifier": None, "printed": printed}, document).place


def assert_seal_is_over_issuer_and_date(printed: dict[str, Any], end_of_text: str) -> int:
    """Check the position of the seal on the document of this result, and return the number of its page."""
    document = made(printed)
    position, pages = seal_position_on(document), pypdfium2.PdfDocument(document)
    assert position.page == len(pages)
    page = pages[position.page - 1]
    text = page.get_textpage()
    assert page.get_width() / 2 < position.left < position.right < page.get_width()
    band = "".join(
        text.get_text_bounded(position.left - 40, position.bottom, position.right + 40, position.top).split()
    )
    assert band == "签发机关：民政局签发日期：2026年11月24日"
    assert "11月" in "".join(
        text.get_text_bounded(position.left, position.bottom, position.right, position.top).split()
    )
    assert end_of_text in "".join(text.get_text_bounded(bottom=position.top).split()), "no seal is on an empty page"
    return position.page


@pytest.mark.parametrize("counts", [(1, 17, 20, 23, 26), long(range(1, 70))], ids=["some", "all"])
def test_the_seal_is_over_issuer_and_date_wherever_they_fall(counts: Any) -> None:
    (name,) = PRINTED["fields"]
    pages = set()
    for count in counts:
        # a reason may quote the date of another document
        refusal = REFUSED | {"reason": "签发日期：2026年11月24日\n" * count}
        certificate = PRINTED | {"fields": [*[name] * (count - 1), name | {"value": "最后一行"}]}
        pages.add(assert_seal_is_over_issuer_and_date(refusal, "如不服本决定"))
        pages.add(assert_seal_is_over_issuer_and_date(certificate, "最后一行"))
    assert pages >= {1, 2}


@pytest.mark.parametrize(("from_top", "is_moved"), [(660, False), (100, True)])
def test_document_of_the_previous_release_keeps_its_seal_position_if_it_is_at_the_date(
    from_top: int, is_moved: bool, tmp_path: Any
) -> None:
    template = tmp_path / "previous.typ"
    template.write_text(
        f'#set page(margin: (x: 68pt, top: {from_top}pt))\n#set text(font: "Noto Sans SC")\n签发日期：2026年11月24日',
        encoding="utf-8",
    )
    position = seal_position_on(typst.compile(str(template), font_paths=pdf._fonts()))
    assert (position != Place(1, 200, 124, 313, 237)) is is_moved
    assert position.bottom < 842 - from_top < position.top


@pytest.mark.parametrize("has_validity", [True, False])
def test_only_what_has_a_validity_is_valid_indefinitely(has_validity: bool) -> None:
    endless = {"valid_until": None, "has_validity": has_validity}
    text = pypdfium2.PdfDocument(made(PRINTED | endless))[0].get_textpage().get_text_bounded()
    assert ("长期" in text) is has_validity
    listed = {"items": [RESULT | endless], "next": None, "to_fetch": []}
    _, gateway = signed_in({"cases.get_result": RESULT | endless, "cases.list_certificates": listed})
    for path in ("/cases/OH-1/result", "/certificates"):
        assert ("长期" in gateway.get(f"{path}?lang=zh-Hans").text) is has_validity


# Printing

PRINT = "/kiosk/print/results/OH-1"
NOT_YET = ActionNotAllowed("download_result", UNSEALED)


@pytest.fixture
def unsealed(monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """The RPC results of `cases` for a result whose seal is awaited. The gateway polls three times, without a pause."""

    async def sheets(document: bytes) -> list[bytes]:
        return [document]

    monkeypatch.setattr(download, "SEAL_POLL_SECONDS", 2**-10)
    monkeypatch.setattr(download, "SEAL_WAIT_SECONDS", 3 * 2**-10)
    monkeypatch.setattr(download.pdf_page_images, "sheets", sheets)
    return {
        "cases.download_result": PRINTED | {"has_seal": True, "sealed": None},
        "cases.download_sealed_result": NOT_YET,
        "cases.note_result_download": None,
    }


def test_a_kiosk_waits_for_the_seal_and_prints_the_sealed_document_in_every_language(unsealed: dict[str, Any]) -> None:
    rpc, gateway = signed_in_at_kiosk(**unsealed)
    sealed = stored(gateway)
    rpc.answers["cases.download_sealed_result"] = {"sealed": sealed}
    page = gateway.post(PRINT, data={"acting": ""}, headers=KIOSK_HEADERS).text
    assert b64encode(SEALED).decode() in page
    assert CATALOGUES["en"]("kiosk-print.sealed-language") in page
    assert rpc.of("cases.download_result") == [("OH-1", "zh-Hans", None)]
    assert rpc.of("cases.note_result_download") == [("OH-1", "zh-Hans", sealed["sha256"], PRINTED["result"])]


@pytest.mark.parametrize(("is_ofd", "title", "polls"), [(False, "no-seal", 3), (True, "seal-unprintable", 0)])
def test_kiosk_reports_a_missing_seal_and_prints_nothing(
    unsealed: dict[str, Any], is_ofd: bool, title: str, polls: int
) -> None:
    rpc, gateway = signed_in_at_kiosk(**unsealed)
    if is_ofd:
        rpc.answers["cases.download_result"] |= {"sealed": stored(gateway, b"PK", "application/ofd")}
    page = gateway.post(PRINT, data={"acting": ""}, headers=KIOSK_HEADERS).text
    assert CATALOGUES["en"](f"kiosk-print.{title}") in page
    assert 'name="despite" value="no-seal"' in page
    assert "oh-sheet" not in page
    assert len(rpc.of("cases.download_sealed_result")) == polls
    assert not rpc.of("cases.note_result_download")


def test_requested_unsealed_copy_is_marked_as_such(unsealed: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pdf, "render_with_page_images", lambda data, _template: (b"", [data["lines"][0].encode()]))
    rpc, gateway = signed_in_at_kiosk(**unsealed)
    page = gateway.post(PRINT, data={"acting": "", "despite": "no-seal"}, headers=KIOSK_HEADERS).text
    assert b64encode(b"This copy has no seal.").decode() in page
    assert not rpc.of("cases.download_sealed_result")


@pytest.mark.parametrize(("channel", "waits"), [("hall", True), ("web", False)])
def test_a_download_at_a_counter_waits_for_the_seal(unsealed: dict[str, Any], channel: str, waits: bool) -> None:
    rpc = FakeRpc(unsealed)
    gateway = make_gateway_client(rpc)
    rpc.answers["cases.download_sealed_result"] = {"sealed": stored(gateway)}
    store, actor = gateway.state.files.store, Actor("carol", channel, channel)
    response = asyncio.run(download.download(rpc, store, actor, "OH-1", "zh-Hans", "https://hall.example"))
    assert (response.body == SEALED) is waits


@pytest.mark.parametrize("has_seal", [True, False])
def test_a_download_before_the_seal_says_that_it_has_none(unsealed: dict[str, Any], has_seal: bool) -> None:
    rpc = FakeRpc(unsealed)
    rpc.answers["cases.download_result"] |= {"has_seal": has_seal}
    store, actor = make_gateway_client(rpc).state.files.store, Actor("carol", "web", "web")
    response = asyncio.run(download.download(rpc, store, actor, "OH-1", "zh-Hans", "https://hall.example"))
    text = pypdfium2.PdfDocument(response.body)[0].get_textpage().get_text_bounded()
    assert ("本件未加盖电子印章" in text) is has_seal
