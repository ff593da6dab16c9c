"""The page of a case for staff: after each action the next step is shown, and each document is beside the answers that
it proves."""

from __future__ import annotations

import copy
import re
from collections.abc import Awaitable, Callable
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.cases import move_or_delete_file
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, ServiceUnavailable
from tests.support.cases.subsidy_item import subsidy_item
from tests.support.gateway.fakes import CASE, HISTORY, ITEM, NAME, bearer, documents_of
from tests.support.gateway.staff_case import ENGLISH, PAGE, SENT_TO, UNEDITED, WAITING, staff

translate = CATALOGUES["en"]
AT_ONCE = ["accept_and_approve", "accept_and_refuse"]


def test_action_redirects_to_the_next_case_and_keeps_the_list_filter() -> None:
    rpc, gateway = staff()
    posted = {"next": "accept_and_approve", "_version": "1", "shown": "unassigned"}
    there = gateway.post(SENT_TO, data=posted).headers["location"]
    assert there == "/cases/OH-2?shown=unassigned&did=accept_and_approve&before=OH-1"
    assert rpc.of("cases.act_on_case") == [("OH-1", "accept_and_approve", None, None, UNEDITED, [1])]
    assert rpc.of("cases.take_next_work") == [("OH-1", True)]
    page = gateway.get(there, headers=ENGLISH).text
    assert f"{translate('office.event.case.approved')} · <a" in page
    assert 'href="/work?shown=unassigned"' in page


@pytest.mark.parametrize(
    ("following", "leads_to"),
    [(None, "/work?shown=mine&did=accept&before=OH-1"), (ServiceUnavailable("cases"), "/cases/OH-1?acted=1")],
)
def test_without_a_next_case_there_is_the_list_or_the_case_itself(following: Any, leads_to: str) -> None:
    _, gateway = staff(take_next_work=following)
    assert gateway.post(SENT_TO, data={"next": "accept", "shown": "mine"}).headers["location"] == leads_to


def test_double_submit_still_redirects_to_the_next_case() -> None:
    approved = HISTORY[0] | {"sequence": 3, "event": "case.approved"}
    file = {"case": CASE | {"sequence": 4}, "history": [*HISTORY, approved]}
    _, gateway = staff(file=file, act_on_case=ActionNotAllowed("accept_and_approve", "closed"))
    response = gateway.post(SENT_TO, data={"next": "accept_and_approve", "_version": "1"})
    assert response.headers["location"].startswith("/cases/OH-2?")


@pytest.mark.parametrize(
    ("actions", "senders"),
    [([], []), (["deliver"], ["deliver"]), (["deliver", "announce_collection"], ["announce_collection"])],
)
def test_a_closed_case_has_a_note_box_only_with_a_button_that_sends_it(actions: list[str], senders: list[str]) -> None:
    rpc, gateway = staff(
        file={
            "case": CASE | {"status": "closed", "decision": "approved", "outcome": "approved"},
            "actions": [*actions, "reopen"],
        }
    )
    rpc.answers["rating.list_encounters"] = {"items": []}
    page = gateway.get(PAGE).text
    assert 'value="reopen"' in page
    assert "oh-desk__bar" not in page
    assert re.findall('id="note".*?name="action" value="(.*?)"', page, re.DOTALL) == senders


def test_a_note_stays_in_view_if_a_colleague_has_closed_the_case() -> None:
    closed = {"case": CASE | {"status": "closed", "decision": "approved", "outcome": "approved"}, "actions": ["reopen"]}
    rpc, gateway = staff(file=closed, act_on_case=CaseChanged("OH-1", 2))
    rpc.answers["rating.list_encounters"] = {"items": []}
    page = gateway.post(SENT_TO, data={"next": "accept", "note": "Good day.", "_version": "1"})
    assert ">Good day.</textarea>" in page.text


def test_a_standard_text_that_was_chosen_without_scripts_comes_back_with_the_note() -> None:
    _, gateway = staff(act_on_case=CaseChanged("OH-1", 2))
    posted = {"next": "accept", "note": "Good day.", "standard_text": "Bring the lease.", "_version": "1"}
    page = gateway.post(SENT_TO, data=posted)
    assert page.status_code == 412
    assert ">Good day.\nBring the lease.</textarea>" in page.text


def test_a_clerk_has_no_list_to_go_on_with() -> None:
    rpc, gateway = staff("clerk")
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert 'name="next"' not in page
    assert '<button class="govuk-button" name="action" value="accept"' in page
    assert gateway.post(SENT_TO, data={"next": "accept"}).headers["location"] == PAGE
    assert not rpc.of("cases.take_next_work")


@pytest.mark.parametrize("role", ["officer", "clerk"])
def test_staff_read_on_the_page_what_to_tell_a_caller(role: str) -> None:
    _, gateway = staff(role)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert re.search('id="callers">[^<]+ is checking the application.<', page)


def test_a_clerk_goes_back_to_the_list_of_cases() -> None:
    _, gateway = staff("clerk")
    link = gateway.get(PAGE, headers=ENGLISH).text.partition('href="/cases" class="govuk-back-link">')[2]
    assert translate("cases-filter.of-department") in link.partition("</a>")[0]


@pytest.mark.parametrize(("status", "decision", "is_shown"), [("submitted", None, True), ("closed", "approved", False)])
def test_only_an_open_case_is_unassigned(status: str, decision: str | None, *, is_shown: bool) -> None:
    rated = {"rating.list_encounters": {"items": [], "next": None}}
    rpc, gateway = staff(
        file={"case": CASE | {"status": status, "decision": decision, "outcome": decision or status}, "actions": []}
    )
    rpc.answers |= rated
    assert (translate("work.assigned-nobody") in gateway.get(PAGE, headers=ENGLISH).text) == is_shown


@pytest.mark.parametrize(
    ("file", "buttons"),
    [
        (
            {"decisions": ["accept_and_approve", "accept_and_refuse"]},
            "accept_and_approve request_correction accept_and_refuse",
        ),
        ({"actions": ["approve", "refuse"], "decisions": ["accept_and_approve"]}, "accept_and_approve refuse"),
        ({"actions": ["resume", "claim"]}, "resume"),
        ({"actions": ["claim"]}, ""),
    ],
)
def test_only_what_is_possible_has_a_button(file: dict[str, Any], buttons: str) -> None:
    _, gateway = staff(file=file)
    assert re.findall(r'name="next" value="(\w+)"', gateway.get(PAGE).text) == buttons.split()


def document_entry(code: str, *files: str) -> dict[str, Any]:
    metadata = {"length": 9, "received": 9, "status": "clean", "fault": None, "media_type": "image/png"}
    return {"code": code, "types": ["png"], "files": [metadata | {"id": name, "name": name} for name in files]}


def test_document_is_shown_beside_the_answers_that_it_proves() -> None:
    described = [{"code": code, "name": NAME, "required": True, "source": "applicant"} for code in ("card", "lease")]
    form: dict[str, Any] = copy.deepcopy(ITEM["form"])  # type: ignore[arg-type]
    form["properties"]["full_name"]["x-shown-by"] = "card"
    file = {
        "item": ITEM | {"documents": described, "form": form},
        "documents": documents_of(document_entry("card", "c-1"), document_entry("lease"), missing=["lease"]),
        "choices": {"request_correction": ["card", "lease"]},
    }
    _, gateway = staff(file=file)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert "/documents/c-1/pages/1" in page.partition('data-document="card"')[2].partition("</figure>")[0]
    [proved] = re.findall('data-documents="card".*?</dd>', page, re.DOTALL)
    assert "张三" in proved
    ticked = re.findall(r'name="missing" value="(\w+)" form="acts"( checked)?', page)
    assert ticked == [("card", ""), ("lease", " checked")]


def corrected_case() -> dict[str, Any]:
    """The applicant has sent the lease again, and changed their name."""
    described = [{"code": code, "name": NAME, "required": True, "source": "applicant"} for code in ("card", "lease")]
    card = document_entry("card", "card-1")
    lease = document_entry("lease", "lease-1", "lease-2")
    for file, day in zip(card["files"] + lease["files"], (1, 1, 3), strict=True):
        file["created_at"] = f"2026-11-0{day}T08:00:00+00:00"
    request = {"sequence": 2, "event": "case.correction-requested", "at": "2026-11-02T08:00:00+00:00"}
    request["details"] = {"missing": [{"document": "lease"}]}
    answer = {"sequence": 3, "event": "case.corrected", "at": "2026-11-03T09:00:00+00:00"}
    forms = {"before": CASE["form"] | {"full_name": "张山"}, "after": CASE["form"]}
    return {
        "item": ITEM | {"documents": described},
        "documents": documents_of(card, lease),
        "history": [HISTORY[0], HISTORY[0] | request, HISTORY[0] | answer],
        "answer_changes": [answer | forms | {"changed": ["full_name"], "unrequested": []}],
    }


def test_what_a_correction_changed_comes_first_with_the_old_value() -> None:
    _, gateway = staff(file=corrected_case())
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert "Correction received" in page
    assert re.findall('<label for="sheet-(.*?)"', page) == ["lease-2", "lease-1", "card-1"]
    assert page.count(">Corrected<") == 1
    assert "张山</del>" in page.partition("oh-desk__answers")[2].partition("</dd>")[0]


def test_a_file_that_failed_its_check_is_not_shown_as_the_correction() -> None:
    file = corrected_case()
    leases = file["documents"]["asked"][1]["files"]
    leases.insert(1, leases[1] | {"id": "tiny", "status": "refused", "fault": "small-photo"})
    _, gateway = staff(file=file)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert re.findall('<label for="sheet-(.*?)"', page) == ["lease-2", "lease-1", "tiny", "card-1"]
    assert page.count(">Corrected<") == 1


def test_a_decided_case_opens_with_the_corrected_file() -> None:
    decided = CASE | {"status": "closed", "decision": "approved", "outcome": "approved"}
    rpc, gateway = staff(file=corrected_case() | {"case": decided, "actions": []})
    rpc.answers["rating.list_encounters"] = {"items": []}
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert re.findall('<label for="sheet-(.*?)"', page) == ["lease-2", "lease-1", "card-1"]
    assert 'id="answered"' not in page


@pytest.mark.parametrize("seen", [["lease"], []])
def test_a_sent_back_scan_says_that_the_counter_has_a_new_one_on_paper(seen: list[str]) -> None:
    file = corrected_case()
    lease = document_entry("lease", "lease-1")
    lease["files"][0] |= {"is_rejected": True, "created_at": "2026-11-01T08:00:00+00:00"}
    file["history"][-1]["details"] = {"seen": seen}
    _, gateway = staff(file=file | {"documents": documents_of(document_entry("card"), lease)})
    assert ("received a new one on paper" in gateway.get(PAGE, headers=ENGLISH).text) == bool(seen)


def test_the_thumbnail_of_a_copied_file_is_marked() -> None:
    file = corrected_case()
    card = document_entry("card", "card-1")
    card["files"][0] |= {"is_reused": True, "created_at": "2026-11-01T08:00:00+00:00"}
    _, gateway = staff(file=file | {"documents": documents_of(card, document_entry("lease"))})
    assert gateway.get(PAGE, headers=ENGLISH).text.count(">Used again<") == 1


@pytest.mark.parametrize(("posted", "shown"), [("card-1", "card-1"), ("deleted", "lease-2")])
def test_an_error_keeps_the_chosen_document_in_view(posted: str, shown: str) -> None:
    _, gateway = staff(file=corrected_case(), act_on_case=CaseChanged("OH-1", 2))
    page = gateway.post(SENT_TO, data={"next": "accept", "_version": "1", "_sheet": posted}).text
    assert re.findall(r'name="_sheet" value="([\w-]+)" form="acts" checked', page) == [shown]


def moving(*moved: str) -> Callable[..., Awaitable[None]]:
    async def move(*arguments: Any) -> None:
        assert arguments[-2:] == moved

    return move


@pytest.mark.parametrize("typed", [{"reason.card": "unreadable"}, {"text": "Ask Li."}, {"note": "Good day."}])
def test_moving_a_file_loses_nothing_that_was_typed(typed: dict[str, str], monkeypatch: pytest.MonkeyPatch) -> None:
    """The document that has got the file is not asked for any more."""
    monkeypatch.setattr(move_or_delete_file, "move", moving("f-1", "lease"))
    codes = ("lease", "card")
    described = [{"code": code, "name": NAME, "required": True, "source": "applicant"} for code in codes]
    documents = documents_of(document_entry("lease", "f-1"), document_entry("card", "f-2"))
    file = {"item": ITEM | {"documents": described}, "documents": documents, "assigned": "me"}
    _, gateway = staff(file=file | {"choices": {"request_correction": [*codes]}})
    posted = {"_move": "f-1 lease", "_version": "1", "missing": [*codes]} | typed
    page = gateway.post("/cases/OH-1/move-document", data=posted)
    assert page.status_code == 200
    assert re.findall(r'name="missing" value="(\w+)" form="acts"( checked)?', page.text) == [
        ("lease", ""),
        ("card", " checked"),
    ]
    (value,) = typed.values()
    assert re.search(f'value="{value}" form="acts" checked|>{value}</textarea>', page.text)


def test_api_takes_the_next_case() -> None:
    rpc, gateway = staff()
    officer = bearer(roles=["officer"])
    assert gateway.post("/api/v1/cases/next", headers=officer).json() == {"number": "OH-2"}
    gateway.post("/api/v1/cases/next?after=OH-1", headers=officer)
    assert rpc.of("cases.take_next_work") == [("", True), ("OH-1", False)]


def test_colleagues_read_in_which_system_somebody_acted() -> None:
    there = HISTORY[0] | {"sequence": 2, "event": "case.accepted", "actor": "officer", "actor_name": "欧阳明"}
    _, gateway = staff(file={"history": [*HISTORY, there | {"program_name": "民政业务系统"}]})
    page = re.sub(r"\s+", " ", re.sub(r"<[^>]+>", "", gateway.get(PAGE, headers=ENGLISH).text))
    assert "欧阳明 · 民政业务系统" in page


@pytest.mark.parametrize(("event", "status"), [("case.overdue", 200), ("case.accepted", 412)])
def test_deadline_event_causes_no_version_conflict(event: str, status: int) -> None:
    since = HISTORY[0] | {"sequence": CASE["sequence"] + 1, "event": event, "actor": "system"}
    shown = {"case": CASE | {"sequence": since["sequence"]}, "history": [*HISTORY, since], "actions": ["not_accept"]}
    _, gateway = staff(file=shown)
    response = gateway.post(SENT_TO, data={"action": "not_accept", "_version": str(CASE["sequence"])})
    assert response.status_code == status


STEPS = [
    {"code": code, "name": {"en": code.title()}, "role": role, "next": following}
    for code, role, following in (
        ("apply", "applicant", ["visit"]),
        ("visit", "officer", ["pay"]),
        ("pay", "applicant", ["issue"]),
        ("issue", "platform", []),
    )
]
VISITED = {"sequence": 2, "event": "case.step-finished", "actor": "officer", "note": "Pay at window 3."}


def in_step(step: str) -> dict[str, Any]:
    return {
        "item": WAITING["item"] | {"steps": STEPS},
        "case": CASE | {"status": "accepted", "step": step, "sequence": 2},
        "history": [*HISTORY, HISTORY[0] | VISITED | {"details": {"step": "visit", "next_step": "pay"}}],
        "steps": {"current": step, "is_awaited": step == "pay", "of_applicant": ["pay"]},
        "actions": ["finish_step"],
    }


@pytest.mark.parametrize(
    ("step", "heading", "button"),
    [
        ("visit", "Current step: Visit", "Finish “Visit”"),
        ("pay", "Waiting for the applicant: Pay", "Confirm “Pay” for the applicant"),
    ],
)
def test_heading_button_and_history_name_the_step(step: str, heading: str, button: str) -> None:
    _, gateway = staff(file=in_step(step))
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert f'id="step">{heading}<' in page
    assert f'data-key="a">{button}' in page
    assert "Step finished: Visit" in page


def test_the_applicant_confirms_their_step_on_the_page_of_the_case() -> None:
    file = in_step("pay")
    file["case"] |= {"applicant": "sub-1", "awaits_applicant": True}
    rpc, gateway = staff(file=file)
    page = gateway.get(PAGE, headers=ENGLISH).text
    for words in ("Pay at window 3.", 'value="finish_step">I have done “Pay”', "Done: Visit"):
        assert words in page
    assert "is waiting for you to do “Pay”" in page
    assert gateway.post(SENT_TO, data={"action": "finish_step", "_version": "2"}).status_code == 303
    assert rpc.of("cases.act_on_case") == [("OH-1", "finish_step", None, None, None, [2])]


UNREACHED = {"reach": "unreached", "phone": "0826-2222222", "postal_address": "<b>1 Long Road</b>"}


def test_a_call_about_a_decision_is_recorded_as_such():
    rpc, gateway = staff(file={"call": UNREACHED | {"about": "decision"}}, record_call=None)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert "Tell them the decision" in page
    assert 'name="about" value="decision"' in page
    gateway.post("/cases/OH-1/call", data={"outcome": "informed", "about": "decision"}, headers=ENGLISH)
    assert rpc.of("cases.record_call") == [
        ("OH-1", "informed", "The applicant was told the decision.", None, "decision")
    ]


def test_the_card_for_a_call_about_a_step_says_what_to_tell():
    _, gateway = staff(file=in_step("pay") | {"call": UNREACHED | {"about": "step"}})
    page = gateway.get(PAGE, headers=ENGLISH).text
    card = page.partition('id="call"')[2].partition("</form>")[0]
    assert "Waiting for the applicant: Pay" in card
    assert "Pay at window 3." in card


def test_the_officer_is_asked_to_call_and_records_it() -> None:
    waiting = CASE | {"status": "correction_requested", "answer_by": "2027-01-11"}
    rpc, gateway = staff(file={"call": UNREACHED, "case": waiting}, record_call=None)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert translate("case.lapses-then") not in page
    assert "0826-2222222" in page
    assert "&lt;b&gt;1 Long Road" in page
    assert gateway.post("/cases/OH-1/call", data={"outcome": "informed"}, headers=ENGLISH).status_code == 303
    assert rpc.of("cases.record_call") == [("OH-1", "informed", "The applicant was told what is missing.", None, None)]
    _, gateway = staff(file={"call": UNREACHED}, record_call=InvalidInput([{"pointer": "/note", "rule": "required"}]))
    refused = gateway.post("/cases/OH-1/call", data={"outcome": "attempted"}, headers=ENGLISH)
    assert refused.status_code == 422
    assert "Write when and how you tried" in refused.text


def test_officer_first_names_what_an_imported_case_lacks() -> None:
    rpc, gateway = staff(file={"call": UNREACHED | {"reach": "unnamed"}}, name_missing=None)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert 'action="/cases/OH-1/missing"' in page
    assert 'value="informed"' not in page
    assert gateway.post("/cases/OH-1/missing", data={"call_note": "a lease"}).status_code == 303
    assert rpc.of("cases.name_missing") == [("OH-1", "a lease")]


def test_correction_request_from_a_previous_system_is_shown_once() -> None:
    details = {"missing": [{"text": "page two of the lease"}]}
    correction = HISTORY[0] | {
        "event": "case.correction-requested",
        "note": "page two of the lease",
        "details": details,
    }
    waiting = CASE | {"status": "correction_requested", "answer_by": "2027-01-11"}
    page = staff(file={"case": waiting, "history": [correction]})[1].get(PAGE).text
    assert page.partition('id="missing-title"')[2].partition("</section>")[0].count("page two of the lease") == 1


def test_staff_read_what_is_unknown_and_can_ask_for_what_was_left_out() -> None:
    form = {"cost": "0.8", "has_refund": False, "own": "8000.00"}
    item = subsidy_item() | {"documents": []}
    _, gateway = staff(file={"item": item, "case": CASE | {"form": form}})
    page = gateway.get(PAGE, headers=ENGLISH).text
    words = " ".join(re.sub("<[^>]*>", " ", page).split())
    assert f"申请补助 {translate('staff-case.unknown')}" in words
    assert "报销的一半" not in words, "nobody was asked for what it is computed from"
    boxes = re.findall(r'name="missing_field" value="(\w+)"', page)
    assert sorted(boxes) == ["cost", "has_refund", "rate"]


@pytest.mark.parametrize("is_member", [True, False, None])
def test_a_member_who_has_left_since_the_filing_is_marked(is_member: bool | None) -> None:
    agent = {"name": "黄经办", "verification": None}
    filer = {"identity": "unverified", "route": "agent", "person": None, "company": "青竹", "agent": agent}
    company = {"name": "青竹", "credit_code": None, "former_names": [], "state": "registered"}
    parties = [
        {"role": "applicant", "kind": "company", **company},
        {"role": "agent", "kind": "person", "name": "黄经办", "is_member": is_member},
    ]
    _, gateway = staff(file={"filed_by": filer | {"comparisons": {}}, "parties": parties})
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert "黄经办" in page
    assert ("Account is no longer a member" in page) is (is_member is False)


@pytest.mark.parametrize(("account", "is_warned"), [("陈未核", True), ("王 别人", False)])
def test_a_name_other_than_that_of_an_unverified_account_stands_out(account: str, is_warned: bool) -> None:
    item = subsidy_item(full_name={"title": "姓名", "known": "name"}) | {"documents": []}
    filer = {"identity": "unverified", "route": "self", "agent": None, "company": None}
    filer |= {"person": {"name": account, "verification": None}, "comparisons": {"full_name": "not-compared"}}
    _, gateway = staff(file={"item": item, "case": CASE | {"form": {"full_name": "王别人"}}, "filed_by": filer})
    warning = translate("filed-by.other-name", name=account)
    assert (warning in gateway.get(PAGE, headers=ENGLISH).text) is is_warned
