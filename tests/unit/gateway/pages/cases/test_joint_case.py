"""The page of a joint case: the state of each part, and what the applicant can do."""

from __future__ import annotations

import pytest

from gateway.pages.cases.case_lists import groups_of
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFiledHere
from tests.support.gateway.applicant_client import KEY, FakeDraft, submit
from tests.support.gateway.channels import visiting
from tests.support.gateway.fakes import ACCOUNT, CASE, ITEM, NAME, documents_of
from tests.support.gateway.joint_cases import HELD, JOINT, PART
from tests.support.gateway.sessions import signed_in

EN = {"Accept-Language": "en"}
FILLED = {"full_name": "张三", "ground": "home"}


def test_each_part_shows_its_state_and_why_it_has_not_begun() -> None:
    _, gateway = signed_in({"cases.get_joint_case": JOINT})
    page = gateway.get("/joint/OH-1", headers=EN).text
    assert "More information needed" in page
    assert "This did not start, because the following was not approved: Residence permit." in page
    assert 'href="/cases/OH-2"' in page
    assert "This part was corrected before it started" in page, (
        "the joint case shows what happened before the part began"
    )
    assert "The parts of your application do not match" in page


def test_system_actions_show_no_channel() -> None:
    began = {"event": "case.submitted", "item_name": NAME, "at": PART["updated_at"], "channel": "web", "note": None}
    began |= {"number": "OH-2", "sequence": 1}
    history = [began | {"actor": "citizen"}, began | {"actor": "system"}]
    _, gateway = signed_in({"cases.get_joint_case": JOINT | {"history": history}})
    page = gateway.get("/joint/OH-1", headers=EN).text
    # the reader is "you", as on the page of a single part
    assert page.count(">You applied</p>") == len(history)
    assert page.count(">online</span>") == 1


def test_history_names_the_actor_for_a_reader_who_is_not_the_applicant() -> None:
    entry = {"event": "case.submitted", "item_name": NAME, "at": PART["updated_at"], "channel": "web", "note": None}
    history = [entry | {"number": "OH-2", "sequence": 1, "actor": "citizen"}]
    _, gateway = signed_in({"cases.get_joint_case": JOINT | {"history": history, "applicant": "somebody-else"}})
    page = gateway.get("/joint/OH-1", headers=EN).text
    assert ">Submitted</p>" in page
    assert "<strong>applicant</strong>" in page
    assert ">online</span>" in page


def test_what_several_parts_ask_for_is_handed_in_on_its_page() -> None:
    parts = [{"item": "residence-permit", "item_name": NAME}, {"item": "card", "item_name": HELD["item_name"]}]
    described = {"code": "cards", "name": NAME, "required": True, "source": "applicant", "items": parts}
    asked = documents_of({"code": "cards", "types": ["pdf"]}, missing=["cards"], until_acceptance=["cards"])
    documents = {"documents": asked, "asked_documents": [described]}
    whole = JOINT | documents | {"parts": [PART | {"answer_by": None, "tasks": []}, HELD]}
    _, gateway = signed_in({"cases.get_joint_case": whole})
    page = gateway.get("/joint/OH-1", headers=EN).text
    assert "For: Residence permit, Card" in page
    assert "Some documents are still missing." in page
    assert "You do not need to do anything now." not in page
    assert 'action="/joint/OH-1/documents/cards"' in page


def test_staff_see_no_documents_of_the_whole() -> None:
    shown = {name: value for name, value in JOINT.items() if not name.endswith(("documents", "evidence"))}
    _, gateway = signed_in({"cases.get_joint_case": shown | {"applicant": "sub-2"}}, roles=["officer"])
    page = gateway.get("/joint/OH-1", headers=EN)
    assert page.status_code == 200
    assert "/joint/OH-1/documents" not in page.text


def test_refused_part_shows_its_reason_and_inaccessible_part_has_no_link() -> None:
    seen = {
        "state": "refused",
        "answer_by": None,
        "tasks": [],
        "reason": "insured already",
        "can_open": True,
        "has_result": True,
    }
    other = PART | {
        "item": "other",
        "number": "OH-3",
        "state": "approved",
        "answer_by": None,
        "tasks": [],
        "can_open": False,
    }
    _, gateway = signed_in({"cases.get_joint_case": JOINT | {"parts": [PART | seen, other, HELD]}})
    page = gateway.get("/joint/OH-1", headers=EN).text
    assert "insured already" in page
    assert 'href="/cases/OH-2/result"' in page
    assert "/cases/OH-3" not in page


def test_one_part_is_withdrawn_or_all() -> None:
    rpc, gateway = signed_in({"cases.get_joint_case": JOINT, "cases.act_on_joint_case": JOINT})
    gateway.post("/joint/OH-1/withdraw", data={"part": "card"})
    gateway.post("/joint/OH-1/withdraw", data={"part": ""})
    assert rpc.of("cases.act_on_joint_case") == [("OH-1", "withdraw", "card"), ("OH-1", "withdraw", None)]


def test_correcting_a_part_that_has_already_begun_returns_409() -> None:
    answers = {
        "cases.get_joint_case": JOINT,
        "cases.get_joint_part": {"item": ITEM, "form": {"full_name": "张三"}},
        "cases.act_on_joint_case": ActionNotAllowed("correct", "submitted"),
    }
    _, gateway = signed_in(answers)
    assert 'value="张三"' in gateway.get("/joint/OH-1/parts/residence-permit/correct").text
    page = gateway.post("/joint/OH-1/parts/residence-permit/correct", data={"full_name": "李四"}, headers=EN)
    assert page.status_code == 409
    assert "already begun work on this part" in page.text


def test_invalid_form_of_a_part_is_shown_with_its_errors() -> None:
    error = {"pointer": "/form/full_name", "rule": "required", "value": True}
    answers = {
        "cases.get_joint_part": {"item": ITEM, "form": {}},
        "cases.act_on_joint_case": InvalidInput([error]),
    }
    _, gateway = signed_in(answers)
    page = gateway.post("/joint/OH-1/parts/residence-permit/correct", data={"ground": "home"}, headers=EN)
    assert page.status_code == 422
    assert "Full name: Fill this in." in page.text


@pytest.mark.parametrize(("kind", "named"), [("unseen_evidence", "paper_name"), ("unsettled_evidence", "name")])
def test_unseen_or_unfetched_evidence_is_a_task_for_the_applicant(kind: str, named: str) -> None:
    quiet = JOINT | {"parts": [PART | {"answer_by": None, "tasks": []}, HELD]}
    _, gateway = signed_in(
        {"cases.get_joint_case": quiet | {kind: [{"number": "OH-2", "document": "permit", named: NAME}]}}
    )
    page = gateway.get("/joint/OH-1", headers=EN).text
    assert 'href="/cases/OH-2#evidence-permit"' in page
    assert "You do not need to do anything now" not in page
    assert "What you can do now" in page, "neither the part's page nor the list of applications demands it"


def test_a_consent_that_could_not_be_used_is_explained_until_its_reason_has_ended() -> None:
    described = {"code": "permit", "name": NAME, "required": False, "source": "department", "items": []}
    filed = {"number": "OH-2", "sequence": 1, "event": "case.submitted", "item_name": NAME, "at": PART["updated_at"]}
    filed |= {"channel": "web", "actor": "citizen", "note": None, "details": {"unused_consents": {"permit": "not-own"}}}
    unsettled = [{"number": "OH-2", "document": "permit", "name": NAME}]
    whole = JOINT | {
        "parts": [PART | {"answer_by": None, "tasks": []}, HELD],
        "asked_documents": [described],
        "history": [filed],
    }
    _, gateway = signed_in({"cases.get_joint_case": whole | {"unsettled_evidence": unsettled}})
    page = gateway.get("/joint/OH-1", headers=EN).text
    assert "or you have no citizen ID number." in page
    assert 'href="/cases/OH-2#document-permit"' in page
    assert "let us get it" not in page
    corrected = filed | {"sequence": 2, "event": "case.corrected", "details": None}
    _, gateway = signed_in({"cases.get_joint_case": whole | {"history": [filed, corrected]}})
    assert "You do not need to do anything now" in gateway.get("/joint/OH-1", headers=EN).text


def test_a_joint_form_is_filed_as_one() -> None:
    joint = ITEM | {"code": "birth", "parts": [{"item": "residence-permit", "fields": {"full_name": "full_name"}}]}
    rpc, gateway = signed_in(
        FakeDraft(joint, FILLED).answers | {"cases.submit_from_draft": {"is_joint": True, "case": JOINT}}
    )
    assert submit(gateway).headers["location"] == "/joint/OH-1?submitted=1"
    rpc.answers["identity.get_known_facts"] = ACCOUNT
    submit(gateway, {"_consent": "permit"})
    as_seen = {"revision": 3, "is_whole": True}
    assert rpc.of("cases.submit_from_draft") == [
        (KEY, as_seen | {"account": {}}),
        (KEY, as_seen | {"consents": ["permit"], "account": ACCOUNT}),
    ]


def test_a_clerk_notes_the_originals_for_all_parts() -> None:
    joint = ITEM | {"code": "birth", "parts": [{"item": "residence-permit", "fields": {"full_name": "full_name"}}]}
    rpc, gateway = visiting(
        **(FakeDraft(joint, FILLED).answers | {"cases.submit_from_draft": {"is_joint": True, "case": JOINT}})
    )
    submit(gateway, {"seen": "identity-card"}, base="/hall/visit")
    assert rpc.of("cases.submit_from_draft")[0][1]["seen"] == ["identity-card"]


def test_filing_at_the_wrong_counter_names_the_right_hall() -> None:
    name = {"zh-Hans": "广安区", "zh-Hant": "廣安區", "en": "Guang'an"}
    refusal = NotFiledHere(
        "residence-permit", "civil-affairs", "511602", name, [{"en": "Civic Centre", "zh-Hans": "市民"}]
    )
    _, gateway = signed_in(FakeDraft(form=FILLED).answers | {"cases.submit_from_draft": refusal})
    page = submit(gateway)
    assert page.status_code == 409
    assert "Civic Centre" in page.text


def test_parts_are_grouped_in_the_list() -> None:
    joint = {"number": "OH-1", "item_name": NAME}
    first, other, second = CASE | {"joint_case": joint}, CASE | {"joint_case": None}, CASE | {"joint_case": joint}
    groups = groups_of([first, other, second])
    assert [(group["joint"], len(group["cases"])) for group in groups] == [(joint, 2), (None, 1)]
