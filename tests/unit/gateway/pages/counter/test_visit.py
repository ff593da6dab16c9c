"""A visit at the counter: cards as readers type them, a form that is filed and accepted, and in whose name each call is
made."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.cases.action_forms import DeliveryForm, Layout
from gateway.pages.counter.card_reader import number_in
from onehall.contracts.errors import (
    ActionNotAllowed,
    Fault,
    InvalidInput,
    NotFound,
    ServiceUnavailable,
    SessionEnded,
    TooManyAttempts,
)
from onehall.contracts.identity_documents import recognized
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, Filled
from tests.support.gateway.channels import visit_of
from tests.support.gateway.counter import ANOTHER, ANSWERS, FORM, filing, serving
from tests.support.gateway.fakes import (
    CASE,
    FILE,
    ITEM,
    SHOWN,
    UNRATED,
    FakeRpc,
    GatewayClient,
    documents_of,
    listed,
    make_token,
)

NUMBER = "11010519491231002X"
COUNTER_ENTRY = {"item": ITEM["code"], "item_name": ITEM["name"], "number": "OH-1", "on": None, "status": "submitted"}
DOCUMENTS = [{"code": "lease", "name": {"en": "Lease"}}]
NAMELESS = Fault(pointer="/name", rule="required", value=None)


def in_whose_name(rpc: FakeRpc, method: str) -> list[tuple[str, str | None]]:
    return [(actor.subject, actor.act) for name, _, actor in rpc.calls if name == method and actor]


def test_case_number_opens_the_case_without_ending_the_visit() -> None:
    rpc, gateway = serving()
    there = gateway.post("/hall/visits", data={"id_number": " 2026 1202 0000 0000 00 "}, headers=EN)
    assert (there.status_code, there.headers["location"]) == (303, "/cases/202612020000000000")
    assert not rpc.of("identity.end_visit")
    assert not rpc.of("identity.prove_presence")


@pytest.mark.parametrize(
    "reading",
    [
        NUMBER,
        NUMBER.lower(),
        f";ID={NUMBER}?",
        f"%{NUMBER}",
        "１１０１０５１９４９１２３１００２Ｘ",
        f"张晓兰 女 汉 19491231 {NUMBER} 20200101",
    ],
)
def test_a_reader_may_put_something_around_the_number(reading: str) -> None:
    assert recognized(number_in(reading)) == ("id_number", NUMBER)


@pytest.mark.parametrize("typed", ["DEU C01X00T47", "H12345678", "110105194912310021", f"{NUMBER} {ANOTHER}"])
def test_other_documents_and_what_is_unclear_stay_as_they_are(typed: str) -> None:
    assert number_in(typed) == typed


def test_whoever_has_no_account_is_asked_for_the_name_only() -> None:
    registered = {"presence_token": "p-1"}
    answers = {"identity.prove_presence": NotFound("person"), "identity.open_visit": "v-2"}
    rpc, gateway = serving(**answers, **{"identity.register_at_counter": registered})
    page = gateway.post("/hall/visits", data={"id_number": NUMBER}, headers=EN)
    assert page.status_code == 404
    assert NUMBER not in page.text
    assert rpc.of("identity.end_visit") == [("v-1",)], "the visit of the person before has ended"
    card = page.text.partition('name="sealed_card" value="')[2].partition('"')[0]
    begun = gateway.post("/hall/visits", data={"sealed_card": card, "name": "张晓兰"}, headers=EN)
    assert begun.headers["location"] == "/hall/visit/"
    assert rpc.of("identity.register_at_counter") == [(NUMBER, "张晓兰", {})]


@pytest.mark.parametrize(
    ("address", "typed", "method", "refusal"),
    [
        ("/hall/visits", {"id_number": "1"}, "prove_presence", InvalidInput([])),
        ("/hall/visits", {"id_number": NUMBER}, "prove_presence", TooManyAttempts(60)),
        ("/hall/visits", {"id_number": NUMBER}, "prove_presence", NotFound("person")),
        ("/hall/visits", {"id_number": NUMBER}, "prove_presence", ServiceUnavailable("identity")),
        ("/hall/visits", {"id_number": NUMBER, "name": ""}, "register_at_counter", InvalidInput([NAMELESS])),
        ("/hall/visits", {"challenge": "c", "code": "1"}, "prove_presence_by_code", InvalidInput([])),
        ("/hall/codes", {"phone": "1"}, "send_presence_code", InvalidInput([])),
        ("/hall/recovery", {"id_number": NUMBER}, "recover_at_counter", NotFound("account")),
    ],
)
@pytest.mark.parametrize("is_identity_down", [False, True])
def test_next_card_ends_the_previous_visit_even_if_it_fails(
    address: str, typed: dict[str, str], method: str, refusal: Exception, *, is_identity_down: bool
) -> None:
    rpc, gateway = serving(**{f"identity.{method}": refusal})
    if is_identity_down:
        rpc.answers["identity.end_visit"] = ServiceUnavailable("identity")
    refused = gateway.post(address, data=typed, headers=EN)
    assert refused.status_code >= 400
    assert rpc.of("identity.end_visit") == [("v-1",)]
    assert 'onehall_visit=""' in refused.headers["set-cookie"], "the browser cannot open the former visit any more"


def ask_about_unsent(gateway: GatewayClient) -> Filled:
    """Read another card while a form is open that was not sent. Return the form of the page that asks about it."""
    page = gateway.post("/hall/visits", data={"id_number": NUMBER, "unsent_at": FORM}, headers=EN)
    assert NUMBER not in page.text
    lives = re.search("onehall_visit=v-1;.* Max-Age=([0-9]+);", page.headers["set-cookie"])
    assert lives
    assert int(lives[1]) <= 10, "after the last save of the draft, only the page itself can open the visit again"
    del gateway.cookies["onehall_visit"]
    return Filled(page.text, "unsent")


def test_the_next_card_ends_the_visit_after_a_question_if_something_is_unsent() -> None:
    rpc, gateway = serving(**{"identity.prove_presence": {"presence_token": "p-1"}, "identity.open_visit": "v-2"})
    question = ask_about_unsent(gateway)
    assert rpc.of("identity.prove_presence") == []
    assert gateway.get("/hall/visit/", headers=EN).headers["location"] == "/hall/"
    begun = gateway.post("/hall/visits", data=question.fields, headers=EN)
    assert begun.headers["location"] == "/hall/visit/"
    assert begun.cookies["onehall_visit"] == "v-2"
    assert rpc.of("identity.prove_presence") == [(NUMBER,)]
    assert rpc.of("identity.end_visit") == [("v-1",)]


def test_a_visit_that_ends_at_once_does_not_look_for_its_unsent_form() -> None:
    rpc, gateway = serving(**{"identity.prove_presence": {"presence_token": "p-1"}, "identity.open_visit": "v-2"})
    rpc.answers["identity.get_visit"] = SessionEnded()
    begun = gateway.post("/hall/visits", data={"id_number": NUMBER, "awaited": "f-1"}, headers=EN)
    assert (begun.status_code, begun.headers["location"]) == (303, "/hall/visit/")
    assert not rpc.of("identity.get_unsent_form")


def test_the_clerk_can_go_back_to_what_is_unsent() -> None:
    rpc, gateway = serving()
    back = gateway.post("/hall/visits/former", data=ask_about_unsent(gateway).fields, headers=EN)
    assert (back.headers["location"], back.cookies["onehall_visit"]) == (FORM, "v-1")
    assert rpc.of("identity.end_visit") == []
    # nobody else's page opens a visit
    for card in ("", "forged"):
        response = gateway.post("/hall/visits/former", data={"sealed_card": card, "left": FORM}, headers=EN)
        assert (response.headers["location"], response.cookies.get("onehall_visit")) == ("/hall/", None)


def test_a_visit_shows_cases_with_their_next_act_and_services_with_two_calls() -> None:
    entry = COUNTER_ENTRY | {"next": "accept", "papers": DOCUMENTS, "due": {"on": None}}
    services = [{"code": "residence-permit", "name": {"en": "Residence permit"}, "online": True}]
    offered = {"popular": services, "themes": [], "total": 1}
    rpc, gateway = serving(**{"cases.get_counter": [entry], "cases.get_offered_at": offered})
    page = gateway.get("/hall/visit/", headers=EN).text
    assert [name for name, _, _ in rpc.calls if name.startswith("cases.")] == [
        "cases.get_counter",
        "cases.get_offered_at",
    ]
    assert "Look at the originals: Lease" in page
    assert 'formaction="/hall/visit/items/residence-permit/form"' in page


def test_a_visit_offers_the_booked_service_with_two_calls() -> None:
    rpc, gateway = serving(**{"cases.get_offered_at": {"popular": [], "themes": [], "total": 0}})
    page = gateway.get("/hall/visit/?booked=residence-permit", headers=EN).text
    assert 'formaction="/hall/visit/items/residence-permit/form"' in page
    assert "Back to the most used services" in page
    assert [name for name, _, _ in rpc.calls if name.startswith("cases.")] == ["cases.get_counter", "cases.get_item"]
    rpc.answers["cases.get_item"] = NotFound("item", "gone")
    assert gateway.get("/hall/visit/?booked=gone").status_code == 200


@pytest.mark.parametrize(
    ("action", "name", "details"),
    [
        ("accept", ("clerk-1", None), {"seen": ["lease"]}),
        ("deliver", ("clerk-1", None), {"way": "counter"}),
        ("correct", ("sub-1", "clerk-1"), {"seen": ["lease"]}),
    ],
)
def test_the_clerk_accepts_and_hands_over_in_their_own_name(action: str, name: Any, details: dict[str, Any]) -> None:
    rpc, gateway = serving()
    done = gateway.post("/hall/visit/cases/OH-1/next", data={"action": action, "seen": "lease"}, headers=EN)
    assert done.status_code == 303
    assert rpc.of("cases.act_on_case") == [("OH-1", action, None, None, details)]
    assert in_whose_name(rpc, "cases.act_on_case") == [name]


def test_action_on_a_changed_case_returns_409() -> None:
    _, gateway = serving(**{"cases.act_on_case": ActionNotAllowed("accept", "closed")})
    page = gateway.post("/hall/visit/cases/OH-1/next", data={"action": "accept"}, headers=EN)
    assert page.status_code == 409
    assert "This application has changed, so nothing was done." in page.text


def test_a_form_is_filed_for_the_person_and_accepted_by_the_clerk() -> None:
    rpc, gateway = serving(**FakeDraft().answers)
    done = filing(rpc, gateway, wish="accept", _every_paper="1")
    assert done.headers["location"] == "/hall/visit/cases/OH-1/receipt"
    assert in_whose_name(rpc, "cases.submit_application") == [("sub-1", "clerk-1")]
    assert in_whose_name(rpc, "cases.act_on_case") == [("clerk-1", None)]


def test_a_clerk_passes_on_the_wish_for_an_officer() -> None:
    draft = FakeDraft()
    rpc, gateway = serving(**draft.answers | {"cases.get_draft": lambda *_: draft.read() | {"is_instant": True}})
    assert 'name="wish" value="officer"' in gateway.get(FORM, headers=EN).text
    filing(rpc, gateway, wish="officer")
    [(*_, options)] = rpc.of("cases.submit_application")
    assert options["wants_officer"]


def test_a_case_that_cannot_be_accepted_here_is_filed_all_the_same() -> None:
    rpc, gateway = serving(**FakeDraft().answers, **{"cases.act_on_case": ActionNotAllowed("accept", "submitted")})
    done = filing(rpc, gateway, wish="accept", _every_paper="1")
    assert done.headers["location"] == "/hall/visit/cases/OH-1/receipt"


@pytest.mark.parametrize(
    ("sent", "is_offered"), [({"may_accept": True}, True), ({"may_accept": False}, False), ({}, True)]
)
def test_acceptance_is_offered_only_if_the_clerk_may_accept(sent: dict[str, bool], is_offered: bool) -> None:
    draft = FakeDraft()
    _, gateway = serving(**draft.answers | {"cases.get_draft": lambda *_: draft.read() | sent})
    page = gateway.get(FORM, headers=EN).text
    assert ('name="wish" value="accept"' in page) == is_offered
    assert f'"govuk-button{" govuk-button--secondary" if is_offered else ""}" name="wish" value="submit"' in page


CHANGED = {"revision": 5, "conflicts": [], "changed": {"full_name": "张三丰"}}
TWICE = CHANGED | {
    "conflicts": [{"field": "full_name", "stands": "张三丰", "refused": "张三", "channel": "app"}],
    "changed": {},
}


@pytest.mark.parametrize(("saved", "expected"), [(CHANGED, "answers have just been changed"), (TWICE, "“张三丰”")])
def test_a_clerk_files_no_older_answer_over_a_newer_one(saved: dict[str, Any], expected: str) -> None:
    draft = FakeDraft()
    rpc, gateway = serving(**draft.answers)
    rpc.answers["cases.save_draft"] = saved
    page = filing(rpc, gateway, wish="accept", _every_paper="1")
    assert page.status_code == 409
    assert expected in page.text
    assert rpc.of("cases.submit_application") == []
    rpc.answers["cases.save_draft"] = draft.save
    done = gateway.post(FORM, data=Filled(page.text).fields | ANSWERS | {"wish": "submit"}, headers=EN)
    assert done.headers["location"] == "/hall/visit/cases/OH-1/receipt"
    [(*_, options)] = rpc.of("cases.submit_application")
    assert options["revision"] == draft.draft["revision"]


def test_a_form_whose_draft_is_gone_is_filed_all_the_same() -> None:
    rpc, gateway = serving(**FakeDraft().answers | {"cases.save_draft": NotFound("draft", KEY)})
    assert filing(rpc, gateway, wish="submit").headers["location"] == "/hall/visit/cases/OH-1/receipt"


def test_scanning_documents_saves_the_form_first() -> None:
    draft = FakeDraft()
    rpc, gateway = serving(**draft.answers)
    assert filing(rpc, gateway, wish="scan").headers["location"].endswith(f"/drafts/{KEY}/documents")
    assert draft.form["full_name"] == ANSWERS["full_name"]
    assert rpc.of("cases.submit_application") == []


def test_enter_in_a_field_files_nothing() -> None:
    rpc, gateway = serving(**FakeDraft().answers)
    page = filing(rpc, gateway)
    assert page.status_code == 200
    assert 'value="张三"' in page.text
    assert rpc.of("cases.submit_application") == []


def test_validation_error_is_shown_at_its_field_and_nothing_is_accepted() -> None:
    error = {"pointer": "/form/full_name", "rule": "required", "value": True}
    rpc, gateway = serving(**FakeDraft().answers, **{"cases.submit_application": InvalidInput([error])})
    page = filing(rpc, gateway, wish="accept", _every_paper="1")
    assert page.status_code == 422
    assert 'href="#full_name"' in page.text
    assert rpc.of("cases.act_on_case") == []


def test_unseen_documents_prevent_acceptance() -> None:
    document = {"code": "lease", "name": {"en": "Lease"}, "required": True, "source": "applicant"}
    item = ITEM | {"documents": [document]}
    draft = FakeDraft(item, documents=documents_of({"code": "lease", "types": ["pdf"]}, missing=["lease"]))
    rpc, gateway = serving(**draft.answers)
    page = filing(rpc, gateway, wish="accept")
    assert page.status_code == 422
    assert 'href="#file-lease"' in page.text
    assert rpc.of("cases.submit_application") == []
    assert filing(rpc, gateway, wish="submit").status_code == 303
    assert rpc.of("cases.act_on_case") == []


def test_nothing_is_done_in_the_name_of_a_clerk_whose_session_is_over() -> None:
    rpc, gateway = serving(**FakeDraft().answers)
    page = gateway.get(FORM, headers=EN)
    rpc.answers |= {"identity.get_web_session": SessionEnded(), "identity.keep_unsent_form": "u-1"}
    typed = Filled(page.text).fields | ANSWERS | {"wish": "accept", "_every_paper": "1"}
    # the clerk signs in again, and the person's form is filled in as before
    assert gateway.post(FORM, data=typed, headers=EN).headers["location"] == "/hall/?unsent=u-1"
    assert rpc.of("cases.submit_application") == []


def test_rating_screen_requires_the_person_to_be_present() -> None:
    case = CASE | {"progress_code": "abcde-fghjk"}
    rpc, gateway = serving(**{"cases.get_case": case, "cases.get_case_file": FILE | {"case": case}})
    receipt, screen = "/hall/visit/cases/OH-1/receipt", "/hall/visit/cases/OH-1/screen"
    for acr, status in (("3", 200), ("2", 409)):
        token = make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"}, acr=acr)
        rpc.answers["identity.get_visit"] |= {"access_token": token}
        gateway.cookies.set("onehall_visit", f"v-{acr}")
        assert (screen in gateway.get(receipt, headers=EN).text) == (status == 200)
        assert gateway.get(screen, headers=EN).status_code == status


@pytest.mark.parametrize(("papers", "is_due"), [("at-hall", True), ("under-way", False), (None, False)])
def test_the_receipt_reminds_the_clerk_of_documents_for_another_region(papers: str | None, is_due: bool) -> None:
    _, gateway = serving(**{"cases.get_case_file": FILE | {"case": CASE | {"papers": papers}}})
    page = gateway.get("/hall/visit/cases/OH-1/receipt", headers=EN).text
    assert ("Send documents on" in page, 'href="/cases/OH-1"' in page) == (is_due, is_due)
    assert "will start when" not in page


def at_visit_step(is_awaited):
    item = FILE["item"] | {"steps": [{"code": "visit", "name": {"en": "Visit"}, "in_person": True}]}
    steps = {"current": "visit", "is_awaited": is_awaited}
    file = FILE | {"case": CASE | {"status": "accepted", "step": "visit"}, "item": item, "steps": steps}
    return {"cases.get_case_file": file}


def test_a_messenger_does_not_make_the_applicants_visit() -> None:
    absent = visit_of(make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"}, acr="2"))
    rpc, gateway = serving(**at_visit_step(True), **{"identity.get_visit": absent})
    page = gateway.get("/hall/visit/cases/OH-1/receipt", headers=EN).text
    assert "Next applicant" in page
    assert 'value="record_visit"' not in page
    assert gateway.post("/hall/visit/cases/OH-1/next", data={"action": "record_visit"}).status_code == 403
    assert rpc.of("cases.act_on_case") == []


@pytest.mark.parametrize("is_awaited", [True, False])
def test_an_awaited_visit_is_recorded_on_the_receipt_before_it_is_printed(is_awaited: bool) -> None:
    rpc, gateway = serving(**at_visit_step(is_awaited))
    receipt = "/hall/visit/cases/OH-1/receipt"
    page = gateway.get(receipt, headers=EN).text
    assert ('value="record_visit"' in page) == is_awaited
    if is_awaited:
        fields = Filled(page, "visit").fields | {"action": "record_visit"}
        assert gateway.post("/hall/visit/cases/OH-1/next", data=fields).headers["location"] == receipt
        assert [call[:2] for call in rpc.of("cases.act_on_case")] == [("OH-1", "finish_step")]


def test_the_receipt_has_number_code_and_office_on_one_page() -> None:
    case = CASE | {"progress_code": "abcd-efgh-jkmn", "status": "accepted"}
    _, gateway = serving(**{"cases.get_case_file": FILE | {"case": case}})
    page = gateway.get("/hall/visit/cases/OH-1/receipt", headers=EN).text
    assert "abcd-efgh-jkmn" in page
    assert "oh-qr__svg" in page
    assert "Submitted and accepted" in page


@pytest.mark.parametrize(
    ("status", "events", "title"),
    [
        ("not_accepted", ["not-accepted"], "Not accepted"),
        ("withdrawn", ["withdrawn"], "Application withdrawn"),
        ("lapsed", ["correction-requested", "lapsed"], "Application ended without an answer"),
        ("correction_requested", ["correction-requested"], "Application submitted"),
        ("correction_requested", ["accepted", "correction-requested"], "Submitted and accepted"),
        ("provisionally_accepted", ["provisionally-accepted"], "Accepted, with documents to follow"),
    ],
)
def test_a_receipt_can_be_printed_again_with_its_true_title(status: str, events: list[str], title: str) -> None:
    history = [FILE["history"][0] | {"event": f"case.{event}"} for event in events]
    case = CASE | {"progress_code": "abcd-efgh-jkmn", "status": status}
    _, gateway = serving(**{"cases.get_case_file": FILE | {"case": case, "history": history}})
    receipt = "/hall/visit/cases/OH-1/receipt"
    assert f'href="{receipt}"' in gateway.get("/hall/visit/cases/OH-1").text
    assert f'id="receipt">{title}</h1>' in gateway.get(receipt, headers=EN).text


@pytest.mark.parametrize(
    ("changes", "stages", "is_unaccepted"),
    [
        ({"status": "submitted"}, ["Submitted"], True),
        ({"status": "accepted"}, ["Submitted", "Accepted"], False),
        (
            {"status": "closed", "decision": "approved", "outcome": "approved"},
            ["Submitted", "Accepted", "Decided"],
            False,
        ),
        ({"status": "closed", "decision": "refused", "outcome": "refused"}, [], False),
        ({"status": "not_accepted", "outcome": "not_accepted"}, [], False),
    ],
)
def test_the_receipt_looks_like_success_only_as_far_as_the_case_has_come(
    changes: dict[str, str], stages: list[str], is_unaccepted: bool
) -> None:
    _, gateway = serving(**{"cases.get_case_file": FILE | {"case": CASE | changes}})
    page = gateway.get("/hall/visit/cases/OH-1/receipt", headers=EN).text
    assert re.findall(r'"oh-stages__done">.*</span>(.*)</li>', page) == stages
    assert ("oh-filed__outcome--success" in page) == bool(stages)
    assert ("Submitted, not yet accepted" in page.partition("<article")[2]) == is_unaccepted
    assert "oh-warning" not in page


@pytest.mark.parametrize("path", ["/hall/visit/", FORM, "/hall/visit/cases/OH-1", "/hall/visit/cases/OH-1/receipt"])
def test_the_clerk_keeps_their_frame_during_a_visit(path: str) -> None:
    rpc, gateway = serving(**FakeDraft().answers)
    rpc.answers["identity.get_visit"]["clerk"] = {"name": "王芳", "roles": ["clerk", "officer"]}
    frame = gateway.get(path).raise_for_status().text.partition("<main")[0]
    assert re.findall(r'<li><a href="([^"]+)" aria-current', frame) == ["/hall/"]
    assert 'href="/work"' in frame
    assert 'action="/hall/logout"' in frame
    assert "王芳" in frame
    assert "张*" in frame


def test_the_screen_that_is_turned_to_the_citizen_shows_nothing_of_the_clerk() -> None:
    rpc, gateway = serving(**{"cases.get_case": CASE | {"progress_code": "abcde-fghjk"}})
    rpc.answers["identity.get_visit"]["clerk"] = {"name": "王芳", "roles": ["clerk"]}
    page = gateway.get("/hall/visit/cases/OH-1/screen").raise_for_status().text
    assert "王芳" not in page
    assert "oh-sidebar" not in page


def test_a_clerk_confirms_a_step_for_the_person() -> None:
    entry = {"next": "wait", "number": "OH-1", "item_name": CASE["item_name"], "step": {"en": "Pay"}, "sequence": 4}
    rpc, gateway = serving(**{"cases.get_counter": [entry], "cases.act_on_case": CASE})
    page = gateway.get("/hall/visit/", headers=EN).text
    assert "Waiting for the applicant: Pay" in page
    assert 'href="/hall/visit/cases/OH-1/receipt"' in page
    done = gateway.post("/hall/visit/cases/OH-1/next", data={"action": "finish_step", "_version": "4"})
    assert done.headers["location"] == "/hall/visit/?done=finish_step"
    assert rpc.of("cases.act_on_case") == [("OH-1", "finish_step", None, None, None, [4])]
    assert in_whose_name(rpc, "cases.act_on_case") == [("sub-1", "clerk-1")]


def test_an_optional_original_can_be_ticked_but_is_not_demanded() -> None:
    draft = FakeDraft()
    item = draft.read()["item"] | {"documents": [DOCUMENTS[0] | {"required": False, "source": "applicant"}]}
    found = {"item": item, "documents": documents_of({"code": "lease", "types": ["pdf"], "files": []})}
    rpc, gateway = serving(**draft.answers | {"cases.get_draft": lambda *_: draft.read() | found})
    page = gateway.get(FORM, headers=EN).text
    assert 'name="seen" type="checkbox" value="lease"' in page
    assert 'name="_paper"' not in page
    filing(rpc, gateway, wish="accept", _every_paper="1", seen="lease")
    [(*_, options)] = rpc.of("cases.submit_application")
    assert "lease" in options["seen"]


def company_visit() -> dict:
    token = make_token(sub="company:1", client_id="hall", channel="hall", act={"sub": "clerk-1"})
    return visit_of(token, "好味餐饮")


def test_a_companys_receipt_does_not_ask_for_a_progress_code() -> None:
    _, gateway = serving(**{"identity.get_visit": company_visit()})
    page = gateway.get("/hall/visit/cases/OH-1/receipt").text
    receipt = page.partition("<article")[2].partition("</article>")[0]
    assert "OH-1" in receipt
    assert "/progress" not in receipt
    assert "oh-qr__svg" not in receipt


def test_a_company_is_offered_services_for_companies() -> None:
    found = {"items": [{"code": "food", "name": {"zh-Hans": "食品许可"}}], "next": None}
    rpc, gateway = serving(**{"identity.get_visit": company_visit(), "cases.list_items": found})
    assert "/hall/visit/items/food/form" in gateway.get("/hall/visit/").text
    assert "organisation" in rpc.of("cases.list_items")[0]


def show_visit(*entries: dict[str, Any], query: str = "") -> str:
    offered = {"popular": [], "themes": [], "total": 0}
    _, gateway = serving(**{"cases.get_counter": list(entries), "cases.get_offered_at": offered})
    return gateway.get(f"/hall/visit/{query}", headers=EN).raise_for_status().text


@pytest.mark.parametrize("next_step", ["take", "correct"])
def test_a_correction_says_what_was_wrong_and_leads_to_the_upload(next_step: str) -> None:
    papers = [DOCUMENTS[0] | {"reason": "expired", "text": "Page 2, too."}]
    request = {"next": next_step, "status": "correction_requested", "papers": papers, "note": "Bring <the new> one."}
    page = show_visit(COUNTER_ENTRY | request)
    assert "Lease (it has expired) — Page 2, too." in page
    assert "Bring &lt;the new&gt; one." in page
    assert 'href="/hall/visit/cases/OH-1/correct"' in page


def test_the_counters_camera_works_in_a_correction() -> None:
    file = FILE | {"case": CASE | {"status": "correction_requested"}, "actions": ["correct"]}
    _, gateway = serving(**{"cases.get_case_file": file, "cases.list_earlier_files": {}})
    page = gateway.get("/hall/visit/cases/OH-1/correct").raise_for_status()
    assert "camera=(self)" in page.headers["permissions-policy"]


def test_the_form_shows_the_files_that_its_draft_has() -> None:
    file = {"id": "file-1", "status": "clean", "name": "lease.pdf", "fault": None, "length": 9, "received": 9}
    item = ITEM | {"documents": [DOCUMENTS[0] | {"required": True, "source": "applicant"}]}
    documents = documents_of({"code": "lease", "types": ["pdf"], "files": [file | {"media_type": "application/pdf"}]})
    _, gateway = serving(**FakeDraft(item, documents=documents).answers)
    assert re.search('href="/hall/visit/documents/file-1"[^>]*>lease.pdf', gateway.get(FORM).text)


@pytest.mark.parametrize("done", ["deliver", "correct", "supply"])
def test_the_clerk_can_ask_for_a_rating_after_each_service(done: str) -> None:
    assert 'href="/hall/visit/cases/OH-1/screen"' in show_visit(query=f"?done={done}&case=OH-1&entry=5")


def test_somebody_without_a_smartphone_rates_on_the_counters_screen() -> None:
    answers = {"cases.get_encounters_by_code": SHOWN, "rating.list_encounters": listed(UNRATED)}
    rpc, gateway = serving(**answers, **{"cases.get_case": CASE | {"progress_code": "abcde-fghjk"}})
    screen = gateway.get("/hall/visit/cases/OH-1/screen", headers=EN).text
    form = gateway.post("/rate", data=Filled(screen, "rate-here").fields, headers=EN).text
    typed = Filled(form, "rating").fields
    assert "anonymous" in typed, "clerks can read the ratings that have a name"
    assert 'autocomplete="off"' in form.partition('id="rating"')[2].partition(">")[0]
    pages = set()
    for score, answer_by in ((5, None), (1, "2026-03-09")):
        rpc.answers["rating.rate_encounter"] = {"score": score, "answer_by": answer_by, "code": "wxyz-2345-6789"}
        thanks = gateway.post("/rate", data=typed | {"score": str(score)}, headers=EN)
        assert thanks.headers["refresh"].endswith("url=/rate/over")
        pages.add(thanks.text.partition("<main")[2].partition("</main>")[0])
    [page] = pages
    assert "wxyz-2345-6789" in page
    assert [origin["is_clerks"] for *_, origin in rpc.of("rating.rate_encounter")] == [True, True]


def print_receipt(**changes: Any) -> str:
    item = ITEM | {"documents": [{"code": "lease", "name": {"en": "Lease"}, "source": "applicant", "required": True}]}
    _, gateway = serving(**{"cases.get_case_file": FILE | {"item": item} | changes})
    page = gateway.get("/hall/visit/cases/OH-1/receipt", headers=EN).raise_for_status().text
    return page.partition("<article")[2].partition("</article>")[0]


@pytest.mark.parametrize(("status", "is_named"), [("submitted", True), ("withdrawn", False)])
def test_the_receipt_names_the_documents_that_are_still_missing(status: str, is_named: bool) -> None:
    receipt = print_receipt(case=CASE | {"status": status}, documents=documents_of(missing=["lease"]))
    assert ("Lease" in receipt.partition("Still needed")[2]) == is_named


def test_the_receipt_names_what_the_department_has_asked_for() -> None:
    details = {"missing": [{"document": "lease"}, {"text": "Bank account"}]}
    request = FILE["history"][0] | {"event": "case.correction-requested", "details": details}
    case = CASE | {"status": "correction_requested", "answer_by": "2026-12-20"}
    needed = print_receipt(case=case, history=[request]).partition("Still needed")[2]
    assert "Lease" in needed
    assert "Bank account" in needed


def test_a_clerk_who_finds_nothing_is_told_where_else_an_application_can_be() -> None:
    _, gateway = serving(**{"identity.prove_presence": NotFound("person", "")})
    unknown = gateway.post("/hall/visits", data={"id_number": NUMBER}, headers=EN).text
    assert "registered online" in unknown
    assert "registered online" in show_visit()
    assert "closed an account" in show_visit()
    assert "registered online" not in show_visit(COUNTER_ENTRY | {"next": "print"})


def test_a_moved_certificate_can_be_printed_and_handed_over() -> None:
    answers = {
        "identity.get_known_facts": {"name": "张三"},
        "cases.find_earlier_certificates": [],
        "cases.transfer_certificate": None,
    }
    _, gateway = serving(**answers)
    moved = gateway.post("/hall/visit/earlier-certificates", data={"case": "OH-1", "seen": "1"})
    page = gateway.get(moved.headers["location"]).raise_for_status().text
    assert 'href="/cases/OH-1/result"' in page
    assert 'href="/cases/OH-1"' in page


@pytest.mark.parametrize(("paper", "first"), [({"state": "ready"}, "counter"), (None, "download")])
def test_a_paper_that_waits_at_the_hall_is_delivered_at_the_counter_by_default(paper: Any, first: str) -> None:
    file: Any = FILE | {"choices": {"deliver": ["download", "counter", "post"]}, "result_paper": paper}
    form = DeliveryForm("deliver", Layout.FIELDS, words="delivered-by")
    assert form.list_answers(file, CATALOGUES["en"])[0][0] == first
