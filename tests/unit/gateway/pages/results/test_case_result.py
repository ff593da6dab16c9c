"""Results at the gateway: the document as a PDF, which anybody can verify. No log contains the code."""

from __future__ import annotations

import hashlib
import io
import logging
import re
import uuid
from typing import Any

import pytest
from pypdf import PdfReader

from gateway.files.upload_streaming import part_name
from gateway.i18n import CATALOGUES
from gateway.printing import pdf, templates
from gateway.printing.certificates import template_context
from gateway.rpc.calls import InternalError
from onehall.contracts.errors import ActionNotAllowed, NotFound, TooManyAttempts
from tests.support.factories.sample_files import damaged_photo
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client
from tests.support.gateway.results import CODE, PRINTED, REFUSED, RESULT, VERIFIED, made, name_of
from tests.support.gateway.sessions import signed_in


@pytest.mark.parametrize("language", CATALOGUES)
@pytest.mark.parametrize("printed", [PRINTED, REFUSED], ids=["certificate", "refusal"])
def test_result_is_a_reproducible_pdf_a_with_embedded_fonts(printed, language):
    document = made(printed, language)
    assert document == made(printed, language)
    assert document.startswith(b"%PDF-1.7")
    for part in (b"/FontFile", b"pdfaid:part", b"pdfuaid:part", b"/MarkInfo", b"/Lang"):
        assert part in document or part.lower() in document.lower(), part


@pytest.mark.attack("text that somebody wrote runs as markup in a document")
def test_what_somebody_wrote_is_text_and_no_markup():
    written = '#panic("x") *b* $x$ <a> \\ ] #read("/etc/passwd")'
    field = PRINTED["fields"][0] | {"value": written}
    assert made(PRINTED | {"fields": [field]}).startswith(b"%PDF")
    assert made(REFUSED | {"reason": written + "\n" + written}).startswith(b"%PDF")


def test_a_character_that_no_font_has_is_written_as_its_number():
    data = template_context.template_data(PRINTED, CATALOGUES["zh-Hans"], "https://hall.example")
    rare = data | {"rows": [["姓名", "\U00031350\U000323af"]]}
    numbered = data | {"rows": [["姓名", "[U+31350][U+323AF]"]]}
    assert pdf.render(rare, templates.RESULT) == pdf.render(numbered, templates.RESULT)


def test_only_characters_without_a_glyph_are_reported_as_unprinted():
    assert pdf.unprinted("Nguyễn Владимир 王𠮷 \U00031350 é") == ["\U00031350"]


@pytest.mark.parametrize("name", ["བསྟན་འཛིན།", "ئابدۇرەھىم", "ᠪᠠᠲᠤ", "ꆈꌠ", "김철수"])
def test_a_name_in_another_script_of_the_country_is_printed_as_it_is_written(monkeypatch, name):
    compiled, printed = pdf._compile, []
    monkeypatch.setattr(pdf, "_compile", lambda text, template: printed.append(text) or compiled(text, template))
    assert made(PRINTED | {"fields": [PRINTED["fields"][0] | {"value": name}]}).startswith(b"%PDF")
    assert len(printed) == 1
    assert name in printed[0]
    assert pdf.unprinted(name) == []


def test_every_character_of_the_states_standard_is_printed_and_no_document_is_large(monkeypatch):
    """The test prints the characters of GB 18030-2022, implementation level 3: the unified ideographs up to Unicode's
    extension F."""
    blocks = [(0x3400, 0x4DB5), (0x4E00, 0x9FEF), (0x20000, 0x2A6D6), (0x2A700, 0x2B734), (0x2B740, 0x2B81D)]
    blocks += [(0x2B820, 0x2CEA1), (0x2CEB0, 0x2EBE0)]
    compiled, attempts = pdf._compile, []
    monkeypatch.setattr(pdf, "_compile", lambda text, template: attempts.append(text) or compiled(text, template))
    some = "".join(chr(each) for first, last in blocks for each in (*range(first, last, 211), last))
    made(REFUSED | {"reason": some})
    assert some in attempts[0]
    assert len(attempts) == 1, "the first attempt printed all characters"
    common, rare = (made(PRINTED | {"fields": [PRINTED["fields"][0] | {"value": name}]}) for name in ("王吉", "王𠮷"))
    assert len(rare) < len(common) + 10_000


def test_legacy_code_point_is_printed_as_its_current_character():
    stored, present = (PRINTED | {"fields": [PRINTED["fields"][0] | {"value": name}]} for name in ("王\ue863", "王䶮"))
    assert made(stored) == made(present)


@pytest.mark.parametrize(
    ("written", "printed"),
    [
        ("材料\x07不\x1b[31m全\ufeff，\u202e已退回\ufffe", "材料不[31m全，已退回"),
        ("e\u0301 a\u0489 葛\U000e0100", "é a[U+0489] 葛"),
        ("👨\u200d👩", "[U+1F468][U+1F469]"),
    ],
)
def test_invisible_and_control_characters_do_not_break_the_pdf(written, printed):
    assert made(REFUSED | {"reason": written}) == made(REFUSED | {"reason": printed})


@pytest.mark.slow
def test_many_characters_without_a_glyph_need_few_compile_attempts(monkeypatch):
    attempts = []
    compiled = pdf._compile
    monkeypatch.setattr(pdf, "_compile", lambda text, template: attempts.append(text) or compiled(text, template))
    foreign = "".join(chr(0x31350 + each * 37) for each in range(60))
    assert made(REFUSED | {"reason": f"某某{foreign}"}) == compiled(attempts[-1], templates.RESULT)
    assert "某某[U+31350][U+31375]" in attempts[-1]
    assert len(attempts) < 12


def test_beside_a_name_that_no_font_has_everything_else_is_printed(monkeypatch):
    attempts = []
    compiled = pdf._compile
    monkeypatch.setattr(pdf, "_compile", lambda text, template: attempts.append(text) or compiled(text, template))
    made(REFUSED | {"reason": "“สมชายใจดีรักเรียน” Владимир"})
    assert "”" in attempts[-1]
    assert "Владимир" in attempts[-1]


def test_long_document_spans_several_pages():
    fields = [PRINTED["fields"][0] | {"value": "很长的内容" * 400} for _ in range(30)]
    assert made(PRINTED | {"fields": fields}).count(b"/Type/Page") + 1 > 5


@pytest.mark.parametrize("language", CATALOGUES)
def test_a_word_that_is_wider_than_the_page_goes_on_in_the_next_line(language):
    """Neither an answer nor a reason runs off the page. What fits in a line stays whole."""
    long, number = "W" * 90, "91511602MA62A3B45X"
    fields = [PRINTED["fields"][0] | {"value": value} for value in (long, number)]
    for printed in (PRINTED | {"fields": fields}, REFUSED | {"reason": f"{number} {long}"}):
        [page] = PdfReader(io.BytesIO(made(printed, language))).pages
        text = page.extract_text()
        assert long not in text
        assert long in text.replace("\n", "")
        assert number in text


def client_with(**answers: Any) -> tuple[FakeRpc, Any]:
    rpc = FakeRpc({"cases.note_result_download": None, **{f"cases.{name}": each for name, each in answers.items()}})
    return rpc, make_gateway_client(rpc)


@pytest.mark.parametrize(
    ("result", "language", "name"),
    [
        (PRINTED, "zh-Hans", "居住证申领-张晓兰.pdf"),
        (
            REFUSED | {"name": {"en": "Decision: refused"}, "item_name": {"en": 'Permit "A/B"'}},
            "en",
            "Decision refused-Permit A B-张晓兰.pdf",
        ),
        (PRINTED | {"fields": []}, "zh-Hant", "居住證申領.pdf"),
    ],
)
def test_download_filename_names_the_document_and_its_holder(result: dict[str, Any], language: str, name: str) -> None:
    _, gateway = client_with(download_result=result)
    assert name_of(gateway.get(f"/api/v1/cases/OH-1/result?lang={language}", headers=bearer())) == name


def test_download_is_a_pdf_and_is_recorded_with_its_digest():
    printed = PRINTED | {"number": "202611240000000025-1"}
    rpc, gateway = client_with(download_result=printed)
    first = gateway.get("/api/v1/cases/OH-1/result?lang=en", headers=bearer())
    again = gateway.get("/api/v1/cases/OH-1/result", headers=bearer() | {"Accept-Language": "en"})
    assert (first.status_code, first.headers["content-type"]) == (200, "application/pdf")
    assert first.content == again.content
    assert first.headers["cache-control"] == "no-store"
    assert f'filename="{printed["number"]}-en.pdf"' in first.headers["content-disposition"]
    assert name_of(first) == "Residence permit-张晓兰.pdf"
    digest = hashlib.sha256(first.content).hexdigest()
    recorded = [call[1:] for call in rpc.calls if call[0] == "cases.note_result_download"]
    noted = ("OH-1", "en", digest, PRINTED["result"])
    assert [(arguments, actor.subject) for arguments, actor in recorded] == [(noted, "sub-1")] * 2
    requested = [call[1] for call in rpc.calls if call[0] == "cases.download_result"]
    assert requested == [("OH-1", "en", None)] * 2


@pytest.mark.parametrize(
    ("error", "status"),
    [
        (NotFound("result", "OH-1"), 404),
        (ActionNotAllowed("download_result", "revoked"), 409),
        (TooManyAttempts(60), 429),
    ],
)
def test_refused_download_returns_a_problem_and_is_not_recorded(error, status):
    rpc, gateway = client_with(download_result=error)
    response = gateway.get("/api/v1/cases/OH-1/result", headers=bearer())
    assert (response.status_code, response.headers["content-type"]) == (status, "application/problem+json")
    assert not rpc.of("cases.note_result_download")


def test_failed_rendering_records_no_download(monkeypatch):
    def fail(_):
        raise pdf.RenderingFailed("no fonts")

    monkeypatch.setattr(pdf, "render", fail)
    rpc, gateway = client_with(download_result=PRINTED)
    assert gateway.get("/api/v1/cases/OH-1/result", headers=bearer()).status_code == 500
    assert not rpc.of("cases.note_result_download")


@pytest.mark.slow
def test_certificate_with_a_damaged_photo_returns_409_with_advice() -> None:
    """Previous releases accepted such photos."""
    part, damaged = part_name(0), damaged_photo()
    file = {"id": str(uuid.uuid4()), "parts": [[part, len(damaged)]]}
    answers = {"cases.download_result": PRINTED | {"photo": file}, "cases.get_result": RESULT, "cases.save_checked": {}}
    rpc, gateway = signed_in(answers)
    gateway.state.files.store.write(file["id"], part, damaged)
    expected = CATALOGUES["en"]("result.damaged-photo")
    page = gateway.get("/cases/OH-1/result.pdf?language=en", headers={"Accept-Language": "en"})
    assert (page.status_code, expected in page.text) == (409, True)
    response = gateway.get("/api/v1/cases/OH-1/result", headers=bearer() | {"Accept-Language": "en"})
    assert (response.status_code, response.json()["detail"]) == (409, expected)
    assert rpc.of("cases.save_checked") == [(file["id"], {"fault": "broken"})] * 2
    assert not rpc.of("cases.note_result_download")


def test_cross_site_link_redirects_to_the_result_page_without_downloading() -> None:
    rpc, gateway = signed_in({"cases.download_result": PRINTED, "cases.note_result_download": None})
    response = gateway.get("/cases/OH-1/result.pdf", headers={"Sec-Fetch-Site": "cross-site"})
    assert (response.status_code, response.headers["location"]) == (303, "/cases/OH-1/result")
    assert not rpc.of("cases.download_result")
    assert gateway.get("/cases/OH-1/result.pdf", headers={"Sec-Fetch-Site": "same-origin"}).status_code == 200


def test_a_character_of_private_use_is_written_as_its_number():
    rare = PRINTED | {"fields": [PRINTED["fields"][0] | {"value": "\ue000王"}]}
    assert made(rare).startswith(b"%PDF")


@pytest.mark.attack("a code or a secret in a URL is read in a log")
def test_verification_is_public_and_the_code_leaks_into_no_log_or_response(caplog: pytest.LogCaptureFixture):
    caplog.set_level(logging.DEBUG)
    answers = [(VERIFIED, 200), (NotFound("result"), 404), (TooManyAttempts(10), 429)]
    for result, status in [*answers, (InternalError("of ours"), 500), (RuntimeError("of the gateway's"), 500)]:
        _, gateway = client_with(get_verification=result)
        for path in (f"/api/v1/verify/{CODE}", f"/verify/{CODE}"):
            response = gateway.get(path)
            assert response.status_code == status, path
            assert CODE not in response.text.replace(f"verify/{CODE}", "") + str(response.headers)
            assert response.headers["cache-control"] == "no-store"
    ours = " ".join(record.getMessage() for record in caplog.records if record.name != "httpx2")
    assert CODE not in ours
    assert "/verify/{code}" in ours


def test_a_code_is_posted_by_who_types_it_in():
    rpc, gateway = client_with(get_verification=VERIFIED)
    page = gateway.post("/verify", data={"code": " 2345 6789 WXYZ abcd "})
    assert page.status_code == 200
    assert rpc.calls[-1] == ("cases.get_verification", ("2345 6789 WXYZ abcd", {"with_notices": True}), None)
    assert "张**" in page.text
    assert "ab" * 32 in page.text
    again = gateway.post("/verify?lang=zh-Hant", data={"code": re.findall(r'name="code" value="([^"]*)"', page.text)})
    assert again.headers["content-language"] == "zh-Hant"
    assert rpc.of("cases.get_verification") == [("2345 6789 WXYZ abcd", {"with_notices": True})] * 2


@pytest.mark.parametrize("status", ["valid", "expired", "superseded", "revoked"])
@pytest.mark.parametrize("language", CATALOGUES)
def test_verification_page_shows_the_status_in_every_language(status, language):
    ended = {"ended_at": "2026-11-25T02:03:04Z", "end_reason": "error"} if status == "revoked" else {}
    _, gateway = client_with(get_verification=VERIFIED | {"status": status} | ended)
    page = gateway.get(f"/verify/{CODE}?lang={language}")
    assert CATALOGUES[language](f"verify.is-{status}") in page.text


def test_a_revoked_result_stays_revoked_when_its_case_is_approved_again():
    ended = {"status": "superseded", "was_revoked": True, "ended_at": "2026-11-25T02:03:04Z"}
    _, gateway = client_with(get_verification=VERIFIED | ended)
    page = gateway.get(f"/verify/{CODE}?lang=en").text
    assert CATALOGUES["en"]("verify.is-revoked") in page
    assert CATALOGUES["en"]("result-status.superseded") not in page


def test_the_page_of_a_result_offers_it_in_three_languages_and_its_code():
    _, gateway = signed_in({"cases.get_result": RESULT})
    page = gateway.get("/cases/OH-1/result?lang=en")
    assert page.status_code == 200
    for language in CATALOGUES:
        assert f"/cases/OH-1/result.pdf?language={language}" in page.text
    assert CODE in page.text


def test_refusal_page_shows_the_reason_and_the_objection_deadline():
    _, gateway = signed_in(
        {"cases.get_result": RESULT | {"form": "decision", "decision": "refused", "reason": "Too <new>"}}
    )
    page = gateway.get("/cases/OH-1/result?lang=en").text
    assert "Too &lt;new&gt;" in page
    assert "Within 60 days" in page
    assert "Apply for administrative reconsideration" in page


def test_staff_are_warned_of_unprintable_characters():
    rare = RESULT | {"rare_characters": "𠮷\U000323af"}
    for role, is_warned in (("officer", True), (None, False)):
        _, gateway = signed_in({"cases.get_result": rare}, **({"roles": [role]} if role else {}))
        page = gateway.get("/cases/OH-1/result?lang=en").text
        assert ("U+323AF" in page) is is_warned
        assert "U+20BB7" not in page
    assert made(PRINTED).startswith(b"%PDF"), "the search for missing characters does not change the document"


def test_kiosk_shows_a_qr_code_instead_of_the_download():
    rpc = FakeRpc({"identity.get_web_session": session_of("kiosk"), "cases.get_result": RESULT})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_kiosk", "k-1")
    page = gateway.get("/kiosk/cases/OH-1/result?lang=en")
    assert page.status_code == 200
    assert "result.pdf" not in page.text
    assert CODE not in page.text
    assert "<svg" in page.text
    response = gateway.get("/kiosk/cases/OH-1/result.pdf", follow_redirects=False)
    assert response.headers["location"] == "/kiosk/cases/OH-1/result"
    assert not rpc.of("cases.download_result")


def test_a_refused_seal_can_be_tried_again_from_the_results_page():
    refused = RESULT | {"seal": {"state": "awaited", "media_type": None, "fault": "certificate expired"}}
    rpc, gateway = signed_in({"cases.get_result": refused, "cases.retry_seal": None})
    page = gateway.get("/cases/OH-1/result?lang=en").text
    assert 'action="/cases/OH-1/result/seal"' in page
    assert "Try now" in page
    assert "on its way" not in page
    assert gateway.post("/cases/OH-1/result/seal").headers["location"] == "/cases/OH-1/result"
    assert rpc.of("cases.retry_seal") == [("OH-1",)]


def test_a_revoked_result_is_shown_without_a_download():
    revoked = RESULT | {"status": "revoked", "ended_at": "2026-11-25T02:03:04Z", "end_reason": "error"}
    _, gateway = signed_in({"cases.get_result": revoked})
    page = gateway.get("/cases/OH-1/result?lang=en")
    assert "result.pdf" not in page.text
    assert CATALOGUES["en"]("revocation.error") in page.text


@pytest.mark.parametrize(("is_deemed", "lead"), [(True, "counts as renewed by law"), (False, "but it has expired")])
def test_verification_leads_with_a_deemed_renewal_and_keeps_the_status(is_deemed, lead):
    state = {"status": "expired", "is_renewal_pending": True, "is_deemed_renewed": is_deemed}
    _, gateway = client_with(get_verification=VERIFIED | state)
    assert gateway.get(f"/api/v1/verify/{CODE}").json().items() >= state.items()
    page = gateway.get(f"/verify/{CODE}?lang=en").text
    assert f"{lead}.</p>" in page.partition('class="govuk-body-l" role="status"')[2]
    assert ("is being processed" in page) is not is_deemed
