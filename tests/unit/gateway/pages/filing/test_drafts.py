"""Pages and API of drafts: what they send to `cases`, and how they show the results."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.pages.filing.draft_context import MAX_DOCUMENTS_ON_LAST_PAGE
from onehall.contracts.errors import (
    DraftChanged,
    InvalidInput,
    ItemNotOnline,
    ItemVersionOutdated,
    NotFound,
    TooManyDrafts,
)
from onehall.contracts.files import MAX_BYTES
from tests.support.factories.sample_files import PDF
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, answer, submit
from tests.support.gateway.fakes import (
    BASE,
    CASE,
    ITEM,
    NAME,
    FakeRpc,
    GatewayClient,
    bearer,
    documents_of,
    make_gateway_client,
    web_session,
)

VERSIONED = ITEM | {"version": 1}
FORM = {"full_name": "张三", "alone": True}
SAVED = FakeDraft(VERSIONED, FORM).read()["draft"] | {"conflicts": [], "changed": {}}
POSTED = {"item": "residence-permit", "item_version": "1", "base": "3", "full_name": "李四", "ground": ""}
CONFLICT = {"field": "full_name", "stands": "张三", "refused": "李四", "channel": "app"}
QUESTIONS = f"/drafts/{KEY}/questions/1"


def signed_in(answers: dict[str, Any], draft: FakeDraft | None = None) -> tuple[FakeRpc, GatewayClient]:
    fake_draft = draft or FakeDraft(VERSIONED, FORM)
    rpc = FakeRpc({"identity.get_web_session": web_session(), **fake_draft.answers, **answers})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


def test_a_draft_is_shown_as_typed() -> None:
    _, gateway = signed_in({})
    page = gateway.get(QUESTIONS).text
    assert 'value="张三"' in page
    assert 'name="base" value="3"' in page
    assert f'action="{QUESTIONS}"' in page


def test_a_colleagues_draft_gets_the_members_own_facts_once() -> None:
    def read(*_: Any) -> Any:
        has_joined = bool(rpc.of("cases.join_draft"))
        return FakeDraft(VERSIONED, FORM if has_joined else {}).read() | {"is_new_to_member": not has_joined}

    rpc, gateway = signed_in({"cases.get_draft": read, "cases.join_draft": None})
    for _ in range(2):
        assert 'value="张三"' in gateway.get(QUESTIONS).text
    assert len(rpc.of("cases.join_draft")) == 1


def test_a_page_saves_all_that_it_asks_and_nothing_else() -> None:
    rpc, gateway = signed_in({})
    left = answer(gateway, {"full_name": "李四", "leave": "1", "odd": "1"})
    assert (left.status_code, left.headers["location"]) == (303, f"/drafts/{KEY}?saved=1")
    ((draft, item, changes, base, _),) = rpc.of("cases.save_draft")
    assert (draft, item, base) == (KEY, "residence-permit", 3)
    assert changes == {"full_name": "李四", "ground": None, "people": None, "alone": True, "since": None}
    assert "Your draft is saved" in gateway.get(left.headers["location"], headers=EN).text


def test_the_script_saves_what_was_changed() -> None:
    rpc, gateway = signed_in({"cases.save_draft": SAVED | {"changed": {"full_name": "李四", "alone": True}}})
    posted = POSTED | {"changed": ["full_name", "ground", "odd"]}
    response = gateway.post(f"/drafts/{KEY}", data=posted, headers={"Accept": "application/json"})
    assert rpc.of("cases.save_draft")[0][2] == {"full_name": "李四", "ground": None}
    assert response.json()["revision"] == 3
    assert response.json()["changed"] == {"alone": "true"}


@pytest.mark.parametrize("button", [{}, {"leave": "1"}], ids=["continue", "leave"])
def test_edit_conflict_is_shown_and_input_is_kept(button: dict[str, str]) -> None:
    draft = FakeDraft(VERSIONED, FORM, revision=4)
    _, gateway = signed_in({"cases.save_draft": SAVED | {"revision": 4, "conflicts": [CONFLICT]}}, draft)
    page = answer(gateway, {"full_name": "李四", **button})
    assert page.status_code == 409
    assert 'value="李四"' in page.text
    assert "“张三”, has been saved somewhere else (app)" in page.text
    assert 'name="base" value="4"' in page.text
    response = gateway.post(
        f"/drafts/{KEY}", data=POSTED | {"changed": "full_name"}, headers={"Accept": "application/json"}
    )
    assert response.json()["conflicts"][0]["value"] == "张三"


def test_draft_filed_on_another_device_returns_404_and_input_is_kept() -> None:
    rpc, gateway = signed_in({"cases.save_draft": NotFound("draft", KEY)})
    saved = answer(gateway, {"full_name": "李四"})
    assert (saved.status_code, "no longer exists" in saved.text, 'value="李四"' in saved.text) == (404, True, True)
    rpc.answers["cases.get_draft"] = NotFound("draft", KEY)
    opened = gateway.get(f"/drafts/{KEY}", headers=EN)
    assert (opened.status_code, 'href="/cases">My applications' in opened.text) == (404, True)
    by_script = gateway.post(f"/drafts/{KEY}", data=POSTED, headers=EN | {"Accept": "application/json"})
    assert (by_script.status_code, by_script.json()["page"]["address"]) == (404, "/cases")


@pytest.mark.parametrize(("became", "page"), [("case", "/cases/OH-1"), ("joint case", "/joint/OH-1")])
def test_who_goes_back_after_filing_comes_to_what_was_filed(became: str, page: str) -> None:
    gone = NotFound("draft", KEY, became, "OH-1")
    _, gateway = signed_in({"cases.get_draft": gone})
    for path in ("", "/check", "/questions/1", "/documents"):
        assert gateway.get(f"/drafts/{KEY}{path}", headers=EN).headers["location"] == page


def test_autosave_without_a_session_returns_401() -> None:
    response = make_gateway_client(FakeRpc()).post(
        f"/drafts/{KEY}", data=POSTED, headers={"Accept": "application/json"}
    )
    assert (response.status_code, response.json()["page"]) == (401, None)


def test_a_form_of_an_older_version_goes_on_as_its_draft() -> None:
    rpc, gateway = signed_in({"cases.submit_from_draft": ItemVersionOutdated("residence-permit", 2)})
    refused = submit(gateway)
    assert refused.headers["location"] == f"/drafts/{KEY}?outdated=1"
    assert rpc.of("cases.submit_from_draft") == [(KEY, {"revision": 3, "is_whole": True, "account": {}})]


def test_page_lists_the_answers_that_a_newer_version_drops() -> None:
    newer = {"version": 2, "fits": [], "left_over": ["full_name"]}
    rpc, gateway = signed_in({}, FakeDraft(VERSIONED, FORM, newer=newer))
    assert gateway.get(f"/drafts/{KEY}/check").headers["location"] == f"/drafts/{KEY}?outdated=1"
    page = gateway.get(f"/drafts/{KEY}", headers=EN).text
    assert f'action="/drafts/{KEY}/renew"' in page
    assert "<li>Full name</li>" in page
    rpc.answers["cases.renew_draft"] = SAVED
    assert gateway.post(f"/drafts/{KEY}/renew", data={}).headers["location"] == f"/drafts/{KEY}?renewed=1"


IDENTITY = {"code": "identity", "name": NAME, "required": True, "source": "applicant"}
FILE = {
    "id": "7cbd99da-2301-4e79-a897-a6d64ac0bb1f",
    "document": "identity",
    "name": "<身份证>.pdf",
    "length": 3_000_000,
    "received": 3_000_000,
    "status": "clean",
    "fault": None,
    "media_type": "application/pdf",
}
WITH_DOCUMENTS = VERSIONED | {"documents": [IDENTITY, IDENTITY | {"code": "register", "source": "department"}]}
COMPLETE = {"full_name": "李四", "ground": "home"}
DOCUMENTS, CHECK = f"/drafts/{KEY}/documents", f"/drafts/{KEY}/check"
MANY = MAX_DOCUMENTS_ON_LAST_PAGE + 1
"""How many documents an application needs so that there is a page for them."""


def documents(*files: dict[str, Any]) -> dict[str, Any]:
    requirements = {"code": "identity", "types": ["pdf", "jpeg"], "files": list(files)}
    return documents_of(requirements, {"code": "register", "types": ["pdf"]}, missing=[] if files else ["identity"])


def with_documents(**more: Any) -> FakeDraft:
    return FakeDraft(WITH_DOCUMENTS, COMPLETE, **{"documents": documents()} | more)


def with_many_documents() -> FakeDraft:
    item = VERSIONED | {"documents": [IDENTITY, *(IDENTITY | {"code": f"paper-{n}"} for n in range(1, MANY))]}
    requirements = [{"code": each["code"], "types": ["pdf"]} for each in item["documents"]]
    return FakeDraft(item, COMPLETE, documents=documents_of(*requirements, missing=["identity"]))


def test_the_last_page_shows_few_documents_and_takes_files() -> None:
    _, gateway = signed_in({}, with_documents(documents=documents(FILE)))
    assert gateway.get(DOCUMENTS).headers["location"] == f"{CHECK}#documents"
    page = gateway.get(CHECK, headers=EN).text
    assert f'action="{CHECK}/documents/identity"' in page
    assert "documents/register" not in page
    assert 'accept=".pdf,.jpg,.jpeg,.jpe,.jfif,' in page
    assert "&lt;身份证&gt;.pdf" in page
    assert "2.9 MB" in page


def test_an_item_without_documents_has_no_page_for_them() -> None:
    _, gateway = signed_in({})
    assert gateway.get(DOCUMENTS).headers["location"] == f"/drafts/{KEY}"


def test_missing_document_error_names_it_and_links_to_its_field() -> None:
    lacking = InvalidInput([{"pointer": "/documents/identity", "rule": "document", "value": "identity"}])
    rpc, gateway = signed_in({"cases.submit_from_draft": lacking}, with_documents())
    page = submit(gateway)
    assert page.status_code == 422
    assert '<a href="#document-identity">Residence permit: This document is missing' in page.text
    assert rpc.of("cases.submit_from_draft") == [(KEY, {"revision": 3, "is_whole": True, "account": {}})]


def test_the_questions_lead_to_many_documents_and_these_to_the_last_page() -> None:
    _, gateway = signed_in({}, with_many_documents())
    assert answer(gateway, {}).headers["location"] == DOCUMENTS
    assert gateway.post(DOCUMENTS, data={"acting": ""}).headers["location"] == f"/drafts/{KEY}/check"
    assert gateway.post(DOCUMENTS, data={"acting": "", "leave": "1"}).headers["location"] == f"/drafts/{KEY}?saved=1"


@pytest.mark.parametrize("later", [["identity"], []], ids=["may be brought later", "may not"])
def test_documents_that_may_follow_later_are_noted_at_the_button(later: list[str]) -> None:
    rpc, gateway = signed_in({}, with_documents(documents=documents() | {"until_acceptance": later}))
    page = gateway.get(f"/drafts/{KEY}/check", headers=EN).text
    assert ("You can submit now and add these documents later" in page) == bool(later)
    assert submit(gateway).status_code == 303
    assert rpc.of("cases.submit_from_draft") == [
        (KEY, {"revision": 3, "account": {}} | ({} if later else {"is_whole": True}))
    ]


def test_upload_takes_two_rpcs_and_reports_file_errors() -> None:
    begun = FILE | {"parts": [], "extension": "pdf", "types": ["pdf"], "most_bytes": MAX_BYTES, "status": "uploading"}
    rpc, gateway = signed_in(
        {"cases.begin_attachment": begun, "cases.delete_attachment": None, "cases.receive_part": begun}
    )
    gateway.get(f"/drafts/{KEY}")
    before, path = len(rpc.calls), f"{DOCUMENTS}/identity"

    def hand_in(content: bytes, name: str = "a.pdf", acting: str = "") -> str:
        response = gateway.post(path, data={"acting": acting}, files={"file": (name, content)})
        assert response.status_code == 303
        return str(response.headers["location"])

    assert hand_in(b"MZ") == f"{DOCUMENTS}?document=identity&fault=type#document-identity"
    assert len(rpc.calls) - before == 2
    # there is no scanner here, so the file is accepted but cannot be read yet
    assert hand_in(PDF) == f"{DOCUMENTS}?attached=1#document-identity"
    assert hand_in(PDF, acting="m-1").startswith("/account/mandates?told=changed")


def test_files_that_were_chosen_come_with_whatever_button_is_pressed() -> None:
    """Browsers without scripts send a file for every document on the page."""
    begun = FILE | {"parts": [], "extension": "pdf", "types": ["pdf"], "most_bytes": MAX_BYTES, "status": "uploading"}
    taken = {"cases.begin_attachment": begun, "cases.delete_attachment": None, "cases.receive_part": begun}
    rpc, gateway = signed_in(taken, with_many_documents())
    chosen = [("_file.identity", ("a.pdf", PDF)), ("_file.paper-1", ("b.pdf", b"MZ"))]
    for path in (DOCUMENTS, f"{DOCUMENTS}/identity", f"/drafts/{KEY}/remove-document"):
        rpc.calls.clear()
        on = gateway.post(path, files=[("acting", (None, "")), *chosen])
        assert on.status_code == 303
        assert [args[1:3] for args in rpc.of("cases.begin_attachment")] == [("identity", "a.pdf"), ("paper-1", "b.pdf")]
        page = gateway.get(on.headers["location"]).text
        assert 'id="file-paper-1-fault"' in page
        assert 'id="file-identity-fault"' not in page
    refused = [(name, ("a.pdf", b"MZ")) for name, _ in chosen]
    page = gateway.get(gateway.post(DOCUMENTS, files=refused).headers["location"]).text
    assert all(f'id="file-{code}-fault"' in page for code in ("identity", "paper-1")), (
        "each document shows its own fault"
    )


def test_upload_without_a_file_reports_an_error() -> None:
    _, gateway = signed_in({})
    form = b'--x\r\nContent-Disposition: form-data; name="file"; filename=""\r\n\r\n\r\n--x--\r\n'
    headers = {"Content-Type": "multipart/form-data; boundary=x"}
    response = gateway.post(f"{DOCUMENTS}/identity", content=form, headers=headers)
    assert response.headers["location"] == f"{DOCUMENTS}?document=identity&fault=nothing#document-identity"


def test_a_form_that_a_browser_has_emptied_changes_nothing_and_leads_back() -> None:
    """Safari sometimes sends a form for files without any content. It looks as if somebody had deleted every answer."""
    rpc, gateway = signed_in({}, with_documents())
    headers = EN | {"Content-Type": "multipart/form-data; boundary=x", "Referer": f"{BASE}{CHECK}"}
    before = len(rpc.calls)
    for path in (CHECK, f"{DOCUMENTS}/identity", "/messages/new"):
        for content in (b"", b"--x--\r\n"):
            response = gateway.post(path, content=content, headers=headers)
            assert response.status_code == 400
            assert "Your browser sent an empty form" in response.text
            assert f'href="{CHECK}" role="button" data-go-back' in response.text
    assert {name for name, _, _ in rpc.calls[before:]} <= {"identity.get_web_session", "identity.answer_protocol"}


def test_only_known_file_error_codes_are_displayed() -> None:
    _, gateway = signed_in({}, with_many_documents())
    for error_code, expected in (("virus", "We found a virus"), ("count&of=3", "Number of files allowed: 3")):
        assert expected in gateway.get(f"{DOCUMENTS}?document=identity&fault={error_code}", headers=EN).text
    page = gateway.get(f"{DOCUMENTS}?document=identity&fault=evil&of=evil", headers=EN).text
    assert "file-identity-fault" not in page


def test_draft_limit_is_reported_before_anything_is_typed() -> None:
    _, gateway = signed_in({"cases.begin_draft": TooManyDrafts(20)})
    page = gateway.post("/items/residence-permit/apply", data={"begin": "1", "idempotency_key": KEY}, headers=EN)
    assert page.status_code == 409
    assert "You have reached the limit for drafts" in page.text


def test_a_qr_code_leads_to_signing_in_and_is_used_by_the_button_only() -> None:
    offered = {"token": "t-1", "expires_at": "2026-11-01T02:13:04Z"}
    rpc, gateway = signed_in(
        {
            "cases.hand_over_draft": offered,
            "cases.get_handover": {"item": "residence-permit"},
            "cases.take_over_draft": {"draft": KEY},
        }
    )
    assert "<svg" in gateway.post(f"/drafts/{KEY}/qr", data={}).text
    link = "/drafts/go-on?token=t-1"
    assert make_gateway_client(FakeRpc()).get(link).headers["location"] == (
        "/login/start?next=%2Fdrafts%2Fgo-on%3Ftoken%3Dt-1"
    )
    assert gateway.get(link).status_code == 200
    assert not rpc.of("cases.take_over_draft")
    assert gateway.post("/drafts/go-on", data={"token": "t-1"}).headers["location"] == f"/drafts/{KEY}"
    rpc.answers["cases.get_handover"] = NotFound("handover")
    assert gateway.get(link).status_code == 404


def test_patch_requires_a_base_revision_or_if_match() -> None:
    rpc = FakeRpc({"cases.save_draft": SAVED})
    gateway = make_gateway_client(rpc)
    path, change = f"/api/v1/drafts/{KEY}", {"changes": {"full_name": "李四"}}
    assert gateway.request("PATCH", path, json=change, headers=bearer()).status_code == 428
    merged = gateway.request("PATCH", path, json=change | {"base": 2}, headers=bearer())
    assert (merged.status_code, merged.headers["etag"]) == (200, '"3"')
    gateway.request("PATCH", path, json=change, headers=bearer() | {"If-Match": '"3"'})
    assert rpc.of("cases.save_draft") == [
        (KEY, None, {"full_name": "李四"}, 2, False),
        (KEY, None, {"full_name": "李四"}, 3, True),
    ]
    rpc.answers["cases.save_draft"] = DraftChanged(KEY, 4)
    refused = gateway.request("PATCH", path, json=change, headers=bearer() | {"If-Match": '"3"'})
    assert (refused.status_code, refused.json()["revision"]) == (412, 4)


@pytest.mark.parametrize(("sent", "base"), [({}, None), ({"base": 2}, 2)], ids=["without a base", "with its base"])
def test_if_match_wildcard_matches_any_version(sent: dict[str, int], base: int | None) -> None:
    """RFC 9110, section 13.1.1: `*` matches any existing version."""
    rpc = FakeRpc({"cases.save_draft": SAVED})
    change, headers = {"changes": {"full_name": "李四"}} | sent, bearer() | {"If-Match": "*"}
    response = make_gateway_client(rpc).request("PATCH", f"/api/v1/drafts/{KEY}", json=change, headers=headers)
    assert (response.status_code, response.headers["etag"]) == (200, '"3"')
    assert rpc.of("cases.save_draft") == [(KEY, None, {"full_name": "李四"}, base, False)]


@pytest.mark.parametrize("etag", ["3", '"03"', '"*"', '"3-old"', '"3", "4"'])
def test_unknown_etag_returns_412(etag: str) -> None:
    rpc = FakeRpc({"cases.save_draft": SAVED})
    headers = bearer() | {"If-Match": etag}
    response = make_gateway_client(rpc).request("PATCH", f"/api/v1/drafts/{KEY}", json={"changes": {}}, headers=headers)
    assert response.status_code == 412
    assert not rpc.of("cases.save_draft")


def test_the_api_begins_and_files_drafts() -> None:
    rpc = FakeRpc({"cases.save_draft": SAVED, "cases.submit_from_draft": {"is_joint": False, "case": CASE}})
    gateway = make_gateway_client(rpc)
    begun = gateway.post("/api/v1/drafts", json={"item": "residence-permit"}, headers=bearer())
    assert (begun.status_code, begun.headers["location"]) == (201, f"/api/v1/drafts/{KEY}")
    filed = gateway.post(f"/api/v1/drafts/{KEY}/submission", headers=bearer())
    assert (filed.status_code, filed.headers["location"]) == (201, "/api/v1/cases/OH-1")


def test_an_older_form_over_the_api_is_a_conflict_that_names_the_version() -> None:
    rpc = FakeRpc({"cases.submit_application": ItemVersionOutdated("residence-permit", 2)})
    filing = {"item": "residence-permit", "form": {}, "item_version": 1}
    response = make_gateway_client(rpc).post("/api/v1/cases", json=filing, headers=bearer())
    assert (response.status_code, response.json()["item_version"]) == (409, 2)


@pytest.mark.parametrize(
    "path", ["/items/residence-permit", "/items/residence-permit/apply", f"/drafts/{KEY}", QUESTIONS]
)
def test_the_pages_of_a_withdrawn_item_lead_to_its_successor(path: str) -> None:
    successor = {"item": "permit-330106", "item_name": {"en": "New permit"}}
    answers = {
        "cases.get_item": VERSIONED | {"online": False, "withdrawn": {"successor": successor}},
        "cases.get_start": ItemNotOnline("residence-permit"),
        "identity.get_known_facts": {},
    }
    _, gateway = signed_in(answers, FakeDraft(VERSIONED, FORM, is_withdrawn=True))
    page = gateway.get(path, headers=EN).text
    assert "This service has closed" in page
    assert 'href="/items/permit-330106"' in page
    assert (f'href="/drafts/{KEY}/delete"' in page) == path.startswith("/drafts")
