"""Pages of declarations: what applicants read before they declare, what is sent with the filing, and what staff do."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.i18n import CATALOGUES
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from services.cases.documents.declarations.domain import DECLARATION_TEXTS
from tests.support.gateway.applicant_client import KEY, FakeDraft, submit
from tests.support.gateway.channels import at, session_of, visiting
from tests.support.gateway.fakes import (
    CASE,
    FILE,
    HISTORY,
    ITEM,
    NAME,
    FakeRpc,
    bearer,
    documents_of,
    make_gateway_client,
)
from tests.support.gateway.joint_cases import JOINT
from tests.support.gateway.sessions import acting, signed_in

translate = CATALOGUES["en"]
ENGLISH = {"Accept-Language": "en"}
PROOF = {
    "code": "proof",
    "name": {"zh-Hans": "证明", "zh-Hant": "證明", "en": "Proof of address"},
    "required": False,
    "source": "applicant",
    "may_be_declared": True,
}
OPEN = ITEM | {"documents": [PROOF], "declaration": DECLARATION_TEXTS[-1]}
FILES = {"code": "proof", "types": ["pdf"]}
FILLED = {"full_name": "张三", "ground": "home"}
CHECK = f"/drafts/{KEY}/check"
BOX = 'name="_declare" type="checkbox" value="proof"'
DECLARED = {
    "document": "proof",
    "words": DECLARATION_TEXTS[0],
    "at": "2026-11-01T02:03:04Z",
    "actor": "clerk",
    "channel": "hall",
    "hall": None,
    "is_demanded": False,
    "is_handed_in": False,
}


def draft_of(item: dict[str, Any]) -> FakeDraft:
    return FakeDraft(item, FILLED, documents=documents_of(FILES, declarable=["proof"]))


def file(applicant: str = "sub-1", *, declared: bool = False, **more: Any) -> dict[str, Any]:
    declarations = {"declared": [DECLARED]} if declared else {"declarable": ["proof"]}
    about = {"case": CASE | {"applicant": applicant}, "item": OPEN, "documents": documents_of(FILES, **declarations)}
    return FILE | about | {"actions": []} | more


@pytest.mark.parametrize("place", ["web", "kiosk", "visit", "acting"])
@pytest.mark.parametrize("page", ["form", "case"])
def test_declaration_text_precedes_the_button_and_nothing_is_preticked(place: str, page: str) -> None:
    answers = {
        **draft_of(OPEN).answers,
        "cases.get_case_file": file("principal" if place == "acting" else "sub-1"),
    }
    base = {"kiosk": KIOSK_CHANNEL.base, "visit": VISIT_CHANNEL.base}.get(place, "")
    if place == "kiosk":
        gateway = at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), **answers})[1]
    else:
        gateway = (
            {"web": signed_in, "acting": acting}[place](answers)[1] if place != "visit" else visiting(**answers)[1]
        )
    shown = gateway.get(f"{base}{CHECK if page == 'form' else '/cases/OH-1'}", headers=ENGLISH).text
    assert "checked" not in shown.partition(BOX)[2].partition(">")[0]
    submit = 'id="send"' if place == "kiosk" else ">Submit application</button>"
    button = submit if page == "form" else f">{translate('declaration.send')}</button>"
    assert shown.index(BOX) < shown.index(DECLARATION_TEXTS[-1]["en"]) < shown.index(button)
    assert (translate("declaration.read-out") in shown) == (place == "visit")


def test_what_is_ticked_on_a_case_stays_so_when_a_file_is_handed_in_or_it_is_refused() -> None:
    refused = InvalidInput([{"pointer": "/declarations/proof", "rule": "declaration.handed-in", "value": "proof"}])
    full = InvalidInput([{"pointer": "/file", "rule": "file.count", "value": 3}])
    answers = {"cases.declare_documents": refused, "cases.begin_attachment": full}
    _, gateway = signed_in({"cases.get_case_file": file(), **answers})
    chosen = {"_file.proof": ("a.pdf", b"%PDF"), "_declare": (None, "proof")}
    for response in (
        gateway.post("/cases/OH-1/documents/proof", files=chosen),
        gateway.post("/cases/OH-1/declarations", data={"_declare": "proof"}),
    ):
        assert " checked" in response.text.partition(BOX)[2].partition(">")[0]


def test_what_is_ticked_goes_with_the_filing_and_stays_ticked_if_the_form_is_shown_again() -> None:
    rpc, gateway = signed_in(draft_of(OPEN).answers)
    ticked = {"_declare": ["proof", "proof"]}
    assert submit(gateway, ticked).status_code == 303
    assert rpc.of("cases.submit_from_draft") == [
        (KEY, {"declarations": ["proof"], "revision": 3, "is_whole": True, "account": {}})
    ]
    refused = InvalidInput([{"pointer": "/declarations/proof", "rule": "declaration.handed-in", "value": "proof"}])
    _, gateway = signed_in(draft_of(OPEN).answers | {"cases.submit_from_draft": refused})
    page = submit(gateway, ticked).text
    assert "checked" in page.partition(BOX)[2].partition(">")[0]
    assert "Proof of address" in page.partition("govuk-error-summary")[2].partition("</div>")[0]


def test_the_applicant_declares_on_the_page_of_their_case() -> None:
    rpc, gateway = signed_in({"cases.declare_documents": None, "cases.get_case_file": file()})
    response = gateway.post("/cases/OH-1/declarations", data={"_declare": "proof"})
    assert (response.status_code, response.headers["location"]) == (303, "/cases/OH-1#declared")
    assert rpc.of("cases.declare_documents") == [("OH-1", ["proof"])]
    for rule in ("nothing", "handed-in", "demanded", "barred", "closed"):
        error = {"pointer": "/declarations", "rule": f"declaration.{rule}", "value": True}
        rpc.answers["cases.declare_documents"] = InvalidInput([error])
        refused = gateway.post("/cases/OH-1/declarations", headers=ENGLISH)
        assert refused.status_code == 422, "a redirect would leave the fault in the browser's history"
        assert translate(f"rule.declaration.{rule}") in refused.text.partition("govuk-error-summary")[2]
    # the browser opens this URL if somebody then chooses another language
    assert gateway.get("/cases/OH-1/declarations").headers["location"] == "/cases/OH-1#declared"


def test_the_page_of_a_correction_leads_to_where_something_is_declared() -> None:
    correction = {"actions": ["correct"], "history": [HISTORY[0] | {"event": "case.correction-requested", "note": "?"}]}
    _, gateway = signed_in({"cases.get_case_file": file(**correction)})
    assert 'href="/cases/OH-1#declarations"' in gateway.get("/cases/OH-1/correct", headers=ENGLISH).text
    page = gateway.get("/cases/OH-1", headers=ENGLISH).text
    assert 'href="#declarations"' in page
    assert 'id="declarations"' in page


def test_staff_read_what_was_declared_and_record_what_they_find() -> None:
    check = {"due_on": "2026-12-01", "outcome": None, "may_record": True}
    answers = {
        "cases.get_case_file": file("sub-2", declared=True, declaration_check=check),
        "cases.record_declaration_check": None,
    }
    rpc, gateway = signed_in(answers, roles=["officer"], department="civil-affairs")
    page = gateway.get("/cases/OH-1", headers=ENGLISH).text.partition('id="declared"')[2]
    for words in (
        "Proof of address",
        DECLARATION_TEXTS[0]["en"],
        translate.word("actor", "clerk"),
        translate.day("2026-12-01"),
    ):
        assert words in page
    path = "/cases/OH-1/declarations/check"
    assert page.count(f'action="{path}"') == 2
    gateway.post(path, data={"outcome": "confirmed"})
    untrue = {"outcome": "untrue", "check_note": "nobody lives there"}
    confirmation = gateway.post(path, data=untrue, headers=ENGLISH).text
    assert ">nobody lives there</blockquote>" in confirmation
    assert translate("sure.untrue-ends") in confirmation
    assert ">nobody lives there</textarea>" in gateway.post(path, data=untrue | {"sure": "no"}).text
    assert len(rpc.of("cases.record_declaration_check")) == 1
    gateway.post(path, data=untrue | {"sure": "yes"})
    assert rpc.of("cases.record_declaration_check") == [
        ("OH-1", "confirmed", None),
        ("OH-1", "untrue", "nobody lives there"),
    ]
    again = gateway.post(path, data={"outcome": "untrue"}, headers=ENGLISH)
    assert (again.status_code, 'href="#check_note"' in again.text) == (422, True)
    assert translate("refusal.reason-needed") in again.text
    rpc.answers["cases.record_declaration_check"] = ActionNotAllowed("check_declarations", "untrue")
    assert gateway.post(path, data=untrue | {"sure": "yes"}).headers["location"] == "/cases/OH-1#declared"
    # a colleague has already recorded another result
    rpc.answers["cases.record_declaration_check"] = ActionNotAllowed("check_declarations", "confirmed")
    rpc.answers["cases.get_case_file"] = file("sub-2", declared=True, declaration_check=check | {"may_record": False})
    late = gateway.post(path, data=untrue | {"sure": "yes"}, headers=ENGLISH)
    assert (late.status_code, ">nobody lives there</textarea>" in late.text) == (409, True)


def test_who_asks_for_a_declared_document_sees_that_it_was_declared() -> None:
    correctable = {"actions": ["request_correction"], "choices": {"request_correction": ["proof"]}}
    answers = {"cases.get_case_file": file("sub-2", declared=True, **correctable)}
    _, gateway = signed_in(answers, roles=["officer"], department="civil-affairs")
    page = gateway.get("/cases/OH-1", headers=ENGLISH).text
    assert translate("declaration.named", document="Proof of address") in page


def test_the_worklist_shows_what_is_to_be_checked_and_what_is_late() -> None:
    row = CASE | {
        "item_name": NAME,
        "status": "closed",
        "decision": "approved",
        "outcome": "approved",
        "check_by": "2026-12-01",
    }
    cases = {"items": [row | {"is_late": True}, row | {"is_late": False}], "next": None}
    rpc, gateway = signed_in(
        {"cases.list_work": cases, "rating.get_work_counts": {}}, roles=["officer"], department="civil-affairs"
    )
    page = gateway.get("/work?shown=to-check", headers=ENGLISH).text
    assert rpc.of("cases.list_work")[0][0] == "to-check"
    assert page.count(translate("declaration.late")) == 1
    assert page.count(translate("declaration.check-by", day=translate.day("2026-12-01"))) == 2


def test_api_accepts_declarations_with_the_filing_with_a_draft_and_later() -> None:
    named = ("cases.submit_application", "cases.declare_documents", "cases.record_declaration_check")
    rpc = FakeRpc(dict.fromkeys(named, CASE) | {"cases.submit_from_draft": {"is_joint": False, "case": CASE}})
    gateway = make_gateway_client(rpc)
    filing = {"item": "residence-permit", "form": {}, "declarations": ["proof"]}
    for path, body in (
        ("cases", filing),
        ("cases", filing | {"documents": []}),
        ("drafts/d-1/submission", {"declarations": ["proof"]}),
        ("drafts/d-1/submission", {"consents": ["permit"]}),
        ("drafts/d-1/submission", None),
        ("cases/OH-1/declarations", {"declarations": ["proof"]}),
        ("cases/OH-1/declarations/check", {"outcome": "untrue", "note": "nobody lives there"}),
    ):
        assert gateway.post(f"/api/v1/{path}", json=body, headers=bearer()).is_success, path
    assert [args[3:] for args in rpc.of("cases.submit_application")] == [
        ({"declarations": ["proof"], "account": {}},),
        ({"documents": [], "declarations": ["proof"], "account": {}},),
    ]
    assert rpc.of("cases.submit_from_draft") == [
        ("d-1", {"declarations": ["proof"], "account": {}}),
        ("d-1", {"consents": ["permit"], "account": {}}),
        ("d-1", {"account": {}}),
    ]
    assert rpc.of("cases.declare_documents") == [("OH-1", ["proof"])]
    assert rpc.of("cases.record_declaration_check") == [("OH-1", "untrue", "nobody lives there")]


def test_the_form_of_a_joint_case_takes_declarations_as_that_of_one_item() -> None:
    filed = {"cases.submit_from_draft": {"is_joint": True, "case": JOINT}, "cases.submit_joint_application": JOINT}
    rpc = FakeRpc(filed)
    gateway = make_gateway_client(rpc)
    for declared in (["proof"], []):
        body = {"declarations": declared}
        response = gateway.post("/api/v1/drafts/d-1/submission", json=body, headers=bearer())
        assert (response.status_code, response.headers["location"]) == (201, "/api/v1/joint-cases/OH-1")
    assert rpc.of("cases.submit_from_draft") == [
        ("d-1", {"declarations": ["proof"], "account": {}}),
        ("d-1", {"declarations": [], "account": {}}),
    ]
    filing = {"item": "birth", "form": {}, "declarations": ["proof"]}
    assert gateway.post("/api/v1/joint-cases", json=filing, headers=bearer()).status_code == 201
    assert rpc.of("cases.submit_joint_application")[0][3:] == ({"declarations": ["proof"], "account": {}},)

    joint = OPEN | {"parts": [{"item": "residence-permit", "fields": {"full_name": "full_name"}}]}
    rpc, gateway = signed_in(draft_of(joint).answers | {"cases.submit_from_draft": {"is_joint": True, "case": JOINT}})
    assert BOX in gateway.get(CHECK).text
    assert submit(gateway, {"_declare": "proof"}).headers["location"] == "/joint/OH-1?submitted=1"
    assert rpc.of("cases.submit_from_draft")[0][1]["declarations"] == ["proof"]


def test_the_page_of_a_joint_case_shows_what_was_declared() -> None:
    found = documents_of(FILES, declared=[DECLARED])
    _, gateway = signed_in({"cases.get_joint_case": JOINT | {"documents": found, "asked_documents": [PROOF]}})
    page = gateway.get("/joint/OH-1", headers=ENGLISH).text
    box, _, declared = page.partition('id="document-proof"')[2].partition('id="declared"')
    assert translate("declaration.declared") in box.partition("</div>")[0]
    for words in ("Proof of address", DECLARATION_TEXTS[0]["en"], translate.word("actor", "clerk")):
        assert words in declared
