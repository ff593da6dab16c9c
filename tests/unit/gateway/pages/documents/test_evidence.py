"""Pages of evidence: what applicants may do, what staff see, what a source sees, and how it answers."""

from __future__ import annotations

from typing import Any

import pytest
from markupsafe import escape

from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.i18n import CATALOGUES
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound, NotPermitted
from services.cases.documents.evidence import domain
from services.cases.documents.evidence.unusable_consents import REASONS
from tests.support.gateway.applicant_client import KEY, FakeDraft, submit
from tests.support.gateway.channels import at, session_of, visiting
from tests.support.gateway.evidence import ASKED_FILES, ENGLISH, FETCHING, FETCHING_FILE, PERMIT, case_page
from tests.support.gateway.fakes import (
    ACCOUNT,
    CASE,
    EVIDENCE,
    FILE,
    ID_NUMBER,
    NAME,
    FakeRpc,
    GatewayClient,
    bearer,
    documents_of,
    make_gateway_client,
)
from tests.support.gateway.sessions import acting, signed_in

LABELS = {
    "full_name": {"title": {"zh-Hans": "姓名", "zh-Hant": "姓名", "en": "Full name"}, "values": {}},
    "ground": {"title": NAME, "values": {"home": {"zh-Hans": "住所", "zh-Hant": "住所", "en": "A home"}}},
}
REQUEST = {
    "id": "e-1",
    "number": "OH-1",
    "item": "sole-trader",
    "item_name": NAME,
    "paper": "permit-card",
    "paper_name": PERMIT,
    "status": "asked",
    "asked_at": "2026-11-01T02:03:04+00:00",
    # the end of 4 November in China
    "due_at": "2026-11-04T16:00:00+00:00",
    "keys": {"full_name": "张三", "id_number": "110101189001010011"},
    "labels": LABELS,
    "form": {
        "properties": {
            "full_name": {"type": "string", "x-title": NAME},
            "ground": {"type": "string", "enum": ["home"], "x-labels": LABELS["ground"]["values"], "x-title": NAME},
            "rooms": {"type": "integer", "minimum": 0, "x-title": NAME},
            "rent": {"type": "number", "x-title": NAME},
            "is_let": {"type": "boolean", "x-title": NAME},
            "since": {"type": "string", "format": "date", "x-title": NAME},
            "uses": {"type": "array", "items": {"enum": ["a", "b"]}, "x-title": NAME},
        },
        "required": ["full_name"],
    },
}
HANDED_IN = {
    "id": "f-1",
    "name": "a.pdf",
    "length": 1,
    "received": 1,
    "status": "clean",
    "fault": None,
    "media_type": "application/pdf",
}
translate = CATALOGUES["en"]
OFFICER: dict[str, Any] = {"roles": ["officer"], "department": "civil-affairs"}


@pytest.mark.parametrize("status", domain.STATUSES)
def test_an_applicant_is_offered_what_the_service_lets_them_do(status: str) -> None:
    may = [act for act in domain.APPLICANTS if status in domain.MAY[act]]
    page = case_page(status, may=may)
    assert [act for act in domain.APPLICANTS if f'name="act" value="{act}"' in page] == may


def test_the_consent_names_the_source_and_the_answers_that_are_given_before_it_is_asked_for() -> None:
    page = case_page("wanted", may=["consent"])
    words = page.index("is asked for “Permit card” and, to find it, is given these answers from my form: Full name.")
    assert words < page.index('value="consent"')
    # no reason was given, so the page shows none
    assert "Since." not in page


@pytest.mark.parametrize("reason", REASONS)
def test_a_consent_of_the_filing_that_cannot_be_used_is_explained_until_the_document_is_there(reason: str) -> None:
    filed = FILE["history"][0] | {"details": {"unused_consents": {"permit": reason}}}
    words, question = str(escape(translate(f"unused-consent.{reason}"))), "May we get it for you?"
    shown = case_page("wanted", may=["consent"], history=[filed])
    is_over = reason == "no-agreement"
    # if only the answers have changed, the document can be fetched by the new ones
    assert (words in shown, question in shown) == (not is_over, is_over or reason == "answers-changed")
    assert is_over or shown.index(words) < shown.index('href="#document-permit"')
    # the document is no longer offered
    not_offered = case_page("wanted", document="other", history=[filed])
    assert not_offered.index(words) < not_offered.index('href="#document-permit"')
    handed_in = documents_of(ASKED_FILES | {"files": [HANDED_IN]})
    assert words not in case_page("wanted", history=[filed], documents=handed_in)
    assert words not in case_page("asked", history=[filed])
    assert words not in case_page("wanted", case={"status": "withdrawn", "outcome": "withdrawn"}, history=[filed])


@pytest.mark.parametrize(
    ("event", "reason", "is_over"),
    [
        ("case.form-corrected", "not-own", True),
        ("case.corrected", "answers-changed", True),
        ("case.corrected", "asked-too-often", False),
        ("case.evidence-requested", "asked-too-often", True),
        ("case.accepted", "not-own", False),
    ],
)
def test_unused_consent_notice_ends_with_a_correction_or_a_later_consent(
    event: str, reason: str, is_over: bool
) -> None:
    filed = FILE["history"][0] | {"details": {"unused_consents": {"permit": reason}}}
    later = filed | {"sequence": 2, "event": event, "details": {"document": "permit"}}
    page = case_page("wanted", may=["consent"], history=[filed, later])
    assert (str(escape(translate(f"unused-consent.{reason}"))) not in page) == is_over
    assert (translate("next.consent-button") in page) == is_over


def test_correction_that_ends_a_consent_explains_it_and_offers_a_new_one() -> None:
    ended = {"unused_consents": {"permit": "answers-changed"}}
    corrected = FILE["history"][0] | {"sequence": 2, "event": "case.corrected", "details": ended}
    page = case_page("wanted", may=["consent"], history=[FILE["history"][0], corrected])
    assert str(escape(translate("unused-consent.answers-changed"))) in page
    assert translate("next.consent-button") in page
    assert "govuk-error-message" not in page, "nobody has made a mistake"


def test_the_next_step_does_not_offer_to_get_a_document_that_was_handed_in() -> None:
    handed_in = documents_of(ASKED_FILES | {"files": [HANDED_IN]})
    page = case_page("wanted", may=["consent"], documents=handed_in)
    assert "a.pdf" in page
    assert translate("next.consent-button") not in page


def test_the_next_step_names_a_document_that_its_source_has_not_found() -> None:
    words = "“Permit card” was not found"
    assert words in case_page("not-found", may=["consent"])
    handed_in = documents_of(ASKED_FILES | {"files": [HANDED_IN]})
    assert words not in case_page("not-found", documents=handed_in)
    assert words not in case_page("not-found", case={"status": "withdrawn", "outcome": "withdrawn"})


def test_api_lists_the_possible_actions_for_expired_evidence() -> None:
    rpc = FakeRpc({"cases.decide_on_evidence": ActionNotAllowed("use", "expired", ["decline", "withdraw"])})
    response = make_gateway_client(rpc).post(
        "/api/v1/cases/OH-1/evidence/permit", json={"action": "use"}, headers=bearer()
    )
    assert (response.status_code, response.json()["actions"]) == (409, ["decline", "withdraw"])


def test_provided_evidence_is_shown_with_labels_and_expiry_date() -> None:
    values = {"ground": "home", "full_name": "张三", "since": "2026-02-03", "until": "2026-02-30"}
    page = case_page("provided", fields=values, labels=LABELS, valid_until="2027-03-01", origin="evidence")
    shown = page.partition('id="evidence-permit"')[2]
    assert shown.index("Full name") < shown.index("张三") < shown.index("A home")
    assert f"Valid until {translate.day('2027-03-01')}" in page
    assert translate.day("2026-02-03") in shown
    assert "2026-02-30" in shown, "a value that is not a valid date is shown as it came"
    assert "earlier application" in page


@pytest.mark.parametrize(("is_taken_back", "is_good"), [(False, True), (True, False)])
def test_revoked_certificate_is_not_shown_as_valid(is_taken_back: bool, is_good: bool) -> None:
    page = case_page("used", origin="certificate", is_taken_back=is_taken_back)
    assert (translate("evidence.from-certificate") in page, translate("evidence.taken-back") in page) == (
        is_good,
        is_taken_back,
    )


@pytest.mark.parametrize("status", ["wanted", "declined", "not-found", "needs-citizen", "overdue"])
def test_what_does_not_come_can_be_handed_in(status: str) -> None:
    assert 'action="/cases/OH-1/documents/permit"' in case_page(status)


@pytest.mark.parametrize("status", ["asked", "provided", "used"])
def test_what_is_fetched_is_not_asked_of_the_applicant(status: str) -> None:
    assert 'action="/cases/OH-1/documents/permit"' not in case_page(status)


def test_the_applicant_reads_why_the_source_needs_them() -> None:
    assert "this document: Come with a photograph" in case_page("needs-citizen", reason="Come with a photograph")


@pytest.mark.parametrize("status", ["asked", "used", "not-found"])
def test_staff_see_the_status_and_have_no_actions(status: str) -> None:
    page = case_page(status, case={"applicant": "sub-2"}, roles=("officer",), fields={"full_name": "张三"})
    assert "evidence-permit" in page
    assert 'name="act"' not in page
    assert "documents/permit" not in page


def test_staff_are_not_shown_what_nobody_has_asked_for() -> None:
    assert "evidence-permit" not in case_page("wanted", case={"applicant": "sub-2"}, roles=("officer",))


def test_a_case_that_ended_shows_what_was_used_and_asks_nothing() -> None:
    closed = {"status": "withdrawn", "outcome": "withdrawn"}
    assert "evidence-permit" not in case_page("ended", case=closed)
    page = case_page("used", case=closed, fields={"full_name": "张三"})
    assert "evidence-permit" in page
    assert 'name="act"' not in page


def test_what_is_fetched_is_not_offered_to_be_asked_for() -> None:
    file = FETCHING_FILE | {
        "actions": ["request_correction"],
        "choices": {"request_correction": ["permit", "other"]},
        "evidence": [EVIDENCE | {"status": "asked"}],
    }
    _, gateway = signed_in({"cases.get_case_file": file}, **OFFICER)
    page = gateway.get("/cases/OH-1").text
    assert 'name="missing" value="other"' in page
    assert 'name="missing" value="permit"' not in page


def of_applicant(subject: str = "sub-1") -> dict[str, Any]:
    file = FETCHING_FILE | {"case": CASE | {"applicant": subject}}
    return {"cases.get_case_file": file | {"evidence": [EVIDENCE]}, "cases.consent_to_evidence": {}}


@pytest.mark.parametrize("place", ["kiosk", "visit"])
def test_evidence_is_acted_on_wherever_cases_are(place: str) -> None:
    if place == "visit":
        rpc, gateway = visiting(**of_applicant())
    else:
        rpc, gateway = at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), **of_applicant()})
    url = f"{KIOSK_CHANNEL.base if place == 'kiosk' else VISIT_CHANNEL.base}/cases/OH-1"
    page = gateway.get(url, headers=ENGLISH).text
    assert f'action="{url}/evidence/permit"' in page
    assert ("Read the consent text to the applicant" in page) == (place == "visit")
    assert gateway.post(f"{url}/evidence/permit", data={"act": "consent"}).headers["location"] == (
        f"{url}#evidence-permit"
    )
    assert gateway.get(f"{url}/evidence/permit").headers["location"] == f"{url}#evidence-permit"
    assert rpc.of("cases.consent_to_evidence") == [("OH-1", "permit", ID_NUMBER)]


def test_who_acts_for_somebody_consents_for_them_and_nobody_else_by_mistake() -> None:
    rpc, gateway = acting(of_applicant("principal") | {"cases.list_own_evidence": {"items": [], "next": None}})
    assert 'value="consent"' in gateway.get("/cases/OH-1").text
    for mandate, times in (("", 0), ("m-1", 1)):
        gateway.post("/cases/OH-1/evidence/permit", data={"act": "consent", "acting": mandate})
        assert len(rpc.of("cases.consent_to_evidence")) == times
    assert gateway.get("/account/evidence").status_code == 200
    by = {name: actor.subject for name, _, actor in rpc.calls if actor is not None}
    assert (by["cases.consent_to_evidence"], by["cases.list_own_evidence"]) == ("principal", "sub-1")
    assert by["identity.get_id_number"] == "principal", "the documents of the principal are fetched"


def test_each_act_leads_back_to_the_document() -> None:
    rpc, gateway = signed_in({"cases.consent_to_evidence": {}, "cases.decide_on_evidence": {}})
    for act in ("consent", "use", "decline", "withdraw"):
        response = gateway.post("/cases/OH-1/evidence/permit", data={"act": act})
        assert (response.status_code, response.headers["location"]) == (303, "/cases/OH-1#evidence-permit")
    assert rpc.of("cases.consent_to_evidence") == [("OH-1", "permit", ID_NUMBER)]
    assert rpc.of("cases.decide_on_evidence") == [
        ("OH-1", "permit", act, None) for act in ("use", "decline", "withdraw")
    ]


@pytest.mark.parametrize(
    ("error", "error_code", "expected"),
    [
        (ActionNotAllowed("use", "wanted"), "too-late", "We have not changed anything"),
        (ActionNotAllowed("use", "expired"), "expired", "has expired"),
        (InvalidInput([{"pointer": "/consent", "rule": "evidence.asks", "value": 3}]), "asks", "limit of 3 requests"),
        (InvalidInput([{"pointer": "/consent", "rule": "evidence.own", "value": True}]), "own", "confirmed for this"),
    ],
)
def test_rejected_action_shows_an_error_at_its_document(error: Exception, error_code: str, expected: str) -> None:
    _, gateway = signed_in({"cases.consent_to_evidence": error})
    url = gateway.post("/cases/OH-1/evidence/permit", data={"act": "consent"}).headers["location"]
    assert url == f"/cases/OH-1?evidence=permit&fault={error_code}#evidence-permit"
    file = FETCHING_FILE | {"case": CASE | {"applicant": "sub-1"}}
    _, gateway = signed_in({"cases.get_case_file": file | {"evidence": [EVIDENCE]}})
    assert expected in gateway.get(url.partition("#")[0], headers=ENGLISH).text


def test_a_forged_act_or_document_is_a_clear_error() -> None:
    error = {"pointer": "/action", "rule": "enum", "value": ["use"]}
    _, gateway = signed_in({"cases.decide_on_evidence": InvalidInput([error])})
    assert gateway.post("/cases/OH-1/evidence/permit", data={"act": "x" * 100}).status_code == 422
    _, gateway = signed_in({"cases.consent_to_evidence": NotFound("case", "OH-1")})
    assert gateway.post("/cases/OH-1/evidence/permit", data={"act": "consent"}).status_code == 404


def test_form_lists_the_documents_that_need_not_be_brought() -> None:
    _, gateway = signed_in({"cases.get_item": FETCHING})
    page = gateway.get("/items/residence-permit/apply", headers=ENGLISH).text
    assert page.index("You do not need to prepare") < page.index("Permit card") < page.index(">Start now</button>")
    _, gateway = signed_in({})
    assert "You do not need to prepare" not in gateway.get("/items/residence-permit/apply", headers=ENGLISH).text


FILLED = {"full_name": "张三", "ground": "home"}
BOX = 'name="_consent" type="checkbox" value="permit"'
LAST = f"/drafts/{KEY}/check"


@pytest.mark.parametrize("place", ["web", "kiosk", "visit", "acting"])
def test_the_form_asks_for_each_consent_in_words_before_its_button_and_ticks_none(place: str) -> None:
    answers = FakeDraft(FETCHING, FILLED).answers
    base = {"kiosk": KIOSK_CHANNEL.base, "visit": VISIT_CHANNEL.base}.get(place, "")
    if place == "kiosk":
        gateway = at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), **answers})[1]
    else:
        gateway = (
            {"web": signed_in, "acting": acting}[place](answers)[1] if place != "visit" else visiting(**answers)[1]
        )
    page = gateway.get(f"{base}{LAST}", headers=ENGLISH).text
    words = page.index("is asked for “Permit card” and, to find it, is given these answers from my form: Full name.")
    box = page.partition(BOX)[2].partition(">")[0]
    assert "checked" not in box
    assert page.index(BOX) < words < page.index('id="send"' if place == "kiosk" else ">Submit application</button>")
    assert ("Read each consent text" in page) == (place == "visit")


def test_what_is_ticked_goes_with_the_filing_and_nothing_else() -> None:
    rpc, gateway = signed_in(FakeDraft(FETCHING, FILLED).answers)
    rpc.answers["identity.get_known_facts"] = ACCOUNT
    assert submit(gateway, {"_consent": ["permit", "permit"]}).status_code == 303
    assert submit(gateway).status_code == 303
    with_consent, without = rpc.of("cases.submit_from_draft")
    as_seen = {"revision": 3, "is_whole": True}
    assert with_consent == (KEY, as_seen | {"consents": ["permit"], "account": ACCOUNT})
    assert without == (KEY, as_seen | {"account": ACCOUNT})


def test_a_page_that_is_shown_again_keeps_what_was_ticked_on_it() -> None:
    wrong = InvalidInput([{"pointer": "/form/full_name", "rule": "required", "value": True}])
    _, gateway = signed_in(FakeDraft(FETCHING).answers | {"cases.submit_from_draft": wrong})
    page = submit(gateway, {"_consent": "permit"}).text
    assert "checked" in page.partition(BOX)[2].partition(">")[0]


@pytest.mark.parametrize("page", ["/account/evidence", "/work/evidence", "/work/evidence/e-1"])
def test_anonymous_user_is_redirected_to_sign_in(page: str) -> None:
    assert make_gateway_client(FakeRpc()).get(page).headers["location"].startswith("/login/start?next=")


def test_own_consents_are_paginated_and_can_be_withdrawn() -> None:
    row = EVIDENCE | {
        "id": "e-1",
        "status": "asked",
        "number": "OH-1",
        "item": "residence-permit",
        "item_name": NAME,
        "paper_name": PERMIT,
        "consented_at": "2026-11-01T02:03:04Z",
        "consented_until": "2027-04-30T02:03:04Z",
        "may": ["withdraw"],
    }
    rpc, gateway = signed_in(
        {
            "cases.list_own_evidence": {"items": [row, row | {"status": "used", "may": []}], "next": "c2"},
            "cases.decide_on_evidence": {},
        }
    )
    page = gateway.get("/account/evidence?cursor=c1", headers=ENGLISH).text
    assert rpc.of("cases.list_own_evidence") == [("c1", 20, True)]
    assert 'href="/account/evidence?cursor=c2"' in page
    assert page.count('action="/account/evidence/OH-1/permit"') == 1
    response = gateway.post("/account/evidence/OH-1/permit")
    assert (response.status_code, response.headers["location"]) == (303, "/account/evidence?told=withdrawn")
    assert rpc.of("cases.decide_on_evidence") == [("OH-1", "permit", "withdraw")]
    rpc.answers["cases.decide_on_evidence"] = ActionNotAllowed("withdraw", "used")
    assert gateway.post("/account/evidence/OH-1/permit").headers["location"] == "/account/evidence?told=too-late"


def test_the_account_and_the_worklist_lead_there() -> None:
    _, gateway = signed_in({"cases.list_work": {"items": [], "next": None}, "rating.get_work_counts": {}}, **OFFICER)
    assert 'href="/account/evidence"' in gateway.get("/account/").text
    assert 'href="/work/evidence"' in gateway.get("/work").text


def source(answers: dict[str, Any]) -> tuple[FakeRpc, GatewayClient]:
    return signed_in({"cases.get_evidence_request": REQUEST} | answers, **OFFICER)


def test_source_worklist_links_to_each_request_and_shows_its_deadline() -> None:
    listed = {name: value for name, value in REQUEST.items() if name not in ("keys", "labels")}
    rpc, gateway = source({"cases.list_evidence_requests": {"items": [listed], "next": "c2"}})
    page = gateway.get("/work/evidence?told=answered", headers=ENGLISH).text
    assert 'href="/work/evidence/e-1"' in page
    assert f"Answer due by {translate.day('2026-11-04')}" in page
    assert 'href="/work/evidence?cursor=c2"' in page
    assert rpc.of("cases.list_evidence_requests") == [(None, 20)]
    assert "We have sent your answer" in page


def test_who_is_no_source_is_refused() -> None:
    _, gateway = signed_in({"cases.list_evidence_requests": NotPermitted("answer_evidence")})
    assert gateway.get("/work/evidence").status_code == 403


def test_request_page_shows_the_lookup_keys_and_is_not_cached() -> None:
    rpc, gateway = source({})
    response = gateway.get("/work/evidence/e-1", headers=ENGLISH)
    assert response.headers["cache-control"] == "no-store"
    assert "110101189001010011" in response.text
    assert 'name="field-full_name"' in response.text
    assert 'name="field-ground"' in response.text
    assert len(rpc.of("cases.get_evidence_request")) == 1


def test_answer_form_has_a_typed_control_for_each_field_of_the_document() -> None:
    rpc, gateway = source({"cases.answer_evidence": {}})
    page = gateway.get("/work/evidence/e-1", headers=ENGLISH).text
    for markup in (
        'name="field-rooms" type="text" value="" inputmode="numeric"',
        'name="field-is_let" type="radio" value="true"',
        'name="field-since" type="date"',
        'name="field-uses" type="checkbox" value="b"',
        'name="field-ground" type="radio" value="home"',
    ):
        assert markup in page
    typed = {"rooms": "3", "rent": "12.5", "is_let": "false", "since": "2026-02-03", "uses": ["a", "b"]}
    form = {f"field-{name}": value for name, value in typed.items()} | {"number": "OH-1", "result": "provided"}
    assert gateway.post("/work/evidence/e-1", data=form).status_code == 303
    gateway.post("/work/evidence/e-1", data=form | {"field-rooms": "three", "field-rent": "a lot"})
    expected = {"rooms": 3, "rent": 12.5, "is_let": False, "since": "2026-02-03", "uses": ["a", "b"]}
    wrong = expected | {"rooms": "three", "rent": "a lot"}
    assert [call[1]["fields"] for call in rpc.of("cases.answer_evidence")] == [expected, wrong]


def test_answer_sends_only_the_fields_that_were_filled_in() -> None:
    rpc, gateway = source({"cases.answer_evidence": {}})
    typed = {"number": "OH-1", "result": "provided", "field-full_name": " 张三 ", "field-ground": "", "reason": ""}
    response = gateway.post("/work/evidence/e-1", data=typed | {"valid_until": "2027-03-01", "other": "x"})
    assert (response.status_code, response.headers["location"]) == (303, "/work/evidence?told=answered")
    expected = {"number": "OH-1", "result": "provided", "valid_until": "2027-03-01", "fields": {"full_name": "张三"}}
    assert rpc.of("cases.answer_evidence") == [("e-1", expected)]


@pytest.mark.parametrize(
    ("pointer", "rule", "field"),
    [
        ("/result", "enum", "result"),
        ("/fields", "minProperties", "field-full_name"),
        ("/fields", "evidence.not-provided", "result"),
        ("/fields/ground", "enum", "field-ground"),
        ("/valid_until", "future", "valid_until"),
        ("/reason", "required", "reason"),
        ("/asked_at", "evidence.asked-anew", "result"),
    ],
)
def test_validation_error_is_shown_at_its_field_and_input_is_kept(pointer: str, rule: str, field: str) -> None:
    rpc, gateway = source({"cases.answer_evidence": InvalidInput([{"pointer": pointer, "rule": rule, "value": 1}])})
    typed = {"number": "OH-1", "field-full_name": "李四", "reason": "Come by", "valid_until": "2020-01-01"}
    response = gateway.post("/work/evidence/e-1", data=typed)
    assert response.status_code == 422
    assert f'href="#{field}"' in response.text
    assert f'id="{field}-fault"' in response.text
    assert 'value="李四"' in response.text
    assert "Come by" in response.text
    assert [name for name, _, _ in rpc.calls if name.startswith("cases.")] == [
        "cases.get_evidence_request",
        "cases.answer_evidence",
    ]


@pytest.mark.parametrize("error", [ActionNotAllowed("answer", "wanted"), NotPermitted("answer")])
def test_late_answer_returns_409(error: Exception) -> None:
    over = REQUEST | {"status": "wanted", "keys": {}, "due_at": None}
    _, gateway = source({"cases.answer_evidence": error, "cases.get_evidence_request": over})
    response = gateway.post("/work/evidence/e-1", data={"number": "OH-1", "result": "not-found"}, headers=ENGLISH)
    assert response.status_code == 409
    assert "answered or withdrawn" in response.text
    assert "<form" not in response.text.partition("<main")[2]


def test_document_without_a_field_schema_is_provided_over_the_api() -> None:
    _, gateway = source({"cases.get_evidence_request": REQUEST | {"labels": {}, "form": None}})
    page = gateway.get("/work/evidence/e-1", headers=ENGLISH).text
    assert "through the API" in page
    assert 'value="not-found"' in page
    assert 'value="provided"' not in page
    assert "Citizen ID number" in page


CHECK = {
    "fields": [
        {"field": "full_name", "title": NAME, "values": {}, "outcome": "differs", "said": "李四", "found": "张三"},
        {"field": "since", "title": NAME, "values": {}, "outcome": "same", "said": "2026", "found": "2026"},
    ],
    "differs": True,
    "reason": None,
}


def test_differing_field_is_corrected_from_the_preview_with_optimistic_locking() -> None:
    shown = {"fields": {"full_name": "张三"}, "labels": LABELS, "check": CHECK}
    page = case_page("provided", may=["use", "correct"], **shown)
    assert 'form="evidence-form-permit" name="correct" value="full_name"' in page
    assert 'name="correct" value="since"' not in page
    assert f'name="_version" value="{CASE["sequence"]}"' in page
    assert 'name="correct"' not in case_page("provided", may=["use"], **shown)
    rpc, gateway = signed_in({"cases.correct_by_evidence": {}})
    response = gateway.post("/cases/OH-1/evidence/permit", data={"correct": "full_name", "_version": "7"})
    url = "/cases/OH-1?evidence=permit&told=corrected"
    assert response.headers["location"] == f"{url}#evidence-permit"
    file = FETCHING_FILE | {"case": CASE | {"applicant": "sub-1"}}
    rpc.answers["cases.get_case_file"] = file | {"evidence": [EVIDENCE | {"status": "provided", "may": ["use"]}]}
    assert "We corrected your form to match the document" in gateway.get(url, headers=ENGLISH).text
    assert rpc.of("cases.correct_by_evidence") == [("OH-1", "permit", ["full_name"], [7], {"account": {}})]


@pytest.mark.parametrize(
    ("error", "error_code"),
    [
        (CaseChanged("OH-1", 8), "changed"),
        (ActionNotAllowed("correct", "closed"), "too-late"),
        (InvalidInput([{"pointer": "/form/full_name", "rule": "maxLength", "value": 60}]), "unfit"),
    ],
)
def test_failed_correction_redirects_with_its_error_code(error: Exception, error_code: str) -> None:
    _, gateway = signed_in({"cases.correct_by_evidence": error})
    response = gateway.post("/cases/OH-1/evidence/permit", data={"correct": "full_name", "_version": "7"})
    assert response.headers["location"] == f"/cases/OH-1?evidence=permit&fault={error_code}#evidence-permit"
