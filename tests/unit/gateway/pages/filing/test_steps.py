"""The multi-step form for filing an application: the first questions come at once, then one step after another, and the
last page files it. A long form has a list of what there is to do."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.filing import draft_context
from gateway.pages.forms import schema_form
from onehall.contracts.errors import DraftChanged, NotFound, TooManyDrafts
from services.cases.catalogue.yaml_loader import shipped
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, Filled, answer, submit
from tests.support.gateway.channels import at, session_of, visiting
from tests.support.gateway.fakes import EMPTY_START, ITEM, documents_of
from tests.support.gateway.sessions import acting, signed_in

translate = CATALOGUES["en"]
PERMIT = shipped().get("residence-permit").description
EXAMPLE = PERMIT["example"]
AT_HOME = {name: value for name, value in EXAMPLE.items() if name != "employer_or_school"} | {"ground": "home"}
"""Answers to the questions of a form. None of them leads to a further question."""
APPLICANT = {name: EXAMPLE[name] for name in ("full_name", "id_number", "telephone")}
TASKS, CHECK = f"/drafts/{KEY}", f"/drafts/{KEY}/check"


@pytest.fixture
def is_long(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the gateway treat every form as a long one. A long form has a list of its steps, and a page for each group of
    questions."""
    monkeypatch.setattr(schema_form, "MAX_ON_ONE_PAGE", 0)
    for limit in ("MAX_DOCUMENTS_ON_LAST_PAGE", "MAX_STEPS"):
        monkeypatch.setattr(draft_context, limit, 0)


def states_in(page: str) -> list[str]:
    return re.findall(r'id="task-\d+">([^<]+)<', page)


@pytest.mark.parametrize(
    ("form", "states", "leads_to"),
    [
        ({}, ["not-begun", "not-begun", "not-begun", "not-begun"], "questions/1"),
        (APPLICANT, ["done", "not-begun", "not-begun", "not-begun"], "questions/2"),
        (APPLICANT | {"ground": "home"}, ["done", "under-way", "not-begun", "not-begun"], "questions/2"),
        (EXAMPLE | {"telephone": "1"}, ["wrong", "done", "not-begun", "not-begun"], "questions/1"),
        (EXAMPLE, ["done", "done", "not-begun", "not-begun"], "documents"),
    ],
)
@pytest.mark.usefixtures("is_long")
def test_task_list_shows_the_progress_of_each_part_and_the_next_step(
    form: dict[str, Any], states: list[str], leads_to: str
) -> None:
    requirements = [{"code": each["code"], "types": ["pdf"]} for each in PERMIT["documents"]]
    draft = FakeDraft(PERMIT, form, documents=documents_of(*requirements, missing=["identity-card"]))
    _, gateway = signed_in(draft.answers)
    page = gateway.get(TASKS, headers=EN).text
    assert states_in(page) == [translate.word("task", state) for state in states]
    assert f" of {len(states)} steps done" in page, "the text counts the steps that are listed"
    assert f'<a class="govuk-button" href="{TASKS}/{leads_to}"' in page


def permit(form: dict[str, Any], missing: tuple[str, ...] = ("identity-card",), **more: Any) -> FakeDraft:
    requirements = [{"code": each["code"], "types": ["pdf"]} for each in PERMIT["documents"]]
    return FakeDraft(PERMIT, form, documents=documents_of(*requirements, missing=list(missing)), **more)


def test_a_short_form_goes_from_step_to_step() -> None:
    draft = permit(APPLICANT)
    _, gateway = signed_in(draft.answers)
    assert gateway.get(TASKS).headers["location"] == f"{TASKS}/questions/all", (
        "people come back to the page where they were"
    )
    page = gateway.get(f"{TASKS}/questions/all", headers=EN).text
    assert translate("site.step", number=1, total=2) in page
    assert answer(gateway, AT_HOME, group="all").headers["location"].startswith(CHECK)
    assert translate("site.step", number=2, total=2) in gateway.get(CHECK, headers=EN).text
    assert gateway.get(TASKS).headers["location"].startswith(CHECK)


def test_back_button_saves_the_input() -> None:
    draft = permit(EXAMPLE)
    _, gateway = signed_in(draft.answers)
    back = gateway.post(CHECK, data=Filled(gateway.get(CHECK).text).fields | {"telephone": "13800000002", "back": "1"})
    assert back.headers["location"] == f"{TASKS}/questions/all"
    back = answer(gateway, {"current_address": "思源大道3号"} | {"back": "1"}, group="all")
    assert back.headers["location"] == "/items/residence-permit"
    assert (draft.form["telephone"], draft.form["current_address"]) == ("13800000002", "思源大道3号")


START = "/items/residence-permit/apply"


def test_the_first_questions_come_at_once_and_leave_nothing_behind_before_they_are_answered() -> None:
    known = {"answers": APPLICANT, "sources": dict.fromkeys(APPLICANT, "account")}
    start = EMPTY_START | {"item": PERMIT, "known": known}
    draft = permit(APPLICANT)
    rpc, gateway = signed_in(draft.answers | {"cases.get_start": lambda *_: start})
    page = gateway.get(START, headers=EN).text
    assert translate("filing.known") in page
    assert len([call for call, *_ in rpc.calls if call.startswith(("cases.", "identity.get_known"))]) == 2
    on = gateway.post(START, data=Filled(page).fields | AT_HOME, headers=EN)
    assert on.headers["location"].startswith("/drafts/")
    ((begun, *_),) = rpc.of("cases.begin_draft")
    assert rpc.of("cases.save_draft")[0][0] == begun
    assert draft.form == AT_HOME | {"id_document": "id_number"}


def test_whoever_has_begun_goes_on_unless_they_want_another_one() -> None:
    listed = {"items": [permit(APPLICANT).draft], "next": None}
    _, gateway = signed_in(permit(APPLICANT).answers | {"cases.list_drafts": listed})
    page = gateway.get(START, headers=EN).text
    assert f'href="{TASKS}"' in page
    assert f'href="{START}?anew=1"' in page
    assert 'name="telephone"' in gateway.get(f"{START}?anew=1").text


def test_with_too_many_drafts_what_was_typed_stays_on_the_page() -> None:
    _, gateway = signed_in(permit({}).answers | {"cases.begin_draft": TooManyDrafts(20)})
    page = gateway.post(START, data=Filled(gateway.get(START).text).fields | {"full_name": "张三"}, headers=EN)
    assert (page.status_code, 'value="张三"' in page.text) == (409, True)
    assert translate("draft.too-many") in page.text


@pytest.mark.usefixtures("is_long")
def test_what_is_complete_is_passed_over() -> None:
    groups = [{"title": ITEM["name"], "fields": [name]} for name in ("full_name", "ground", "people")]
    draft = FakeDraft(ITEM | {"layout": groups}, {"ground": "home"})
    _, gateway = signed_in(draft.answers)
    assert answer(gateway, {"full_name": "张三"}).headers["location"] == f"{TASKS}/questions/3"
    # this group needs no answer
    assert answer(gateway, {}, group="3").headers["location"] == CHECK


def test_answer_is_edited_inline_on_the_check_page() -> None:
    draft = FakeDraft(PERMIT, EXAMPLE)
    rpc, gateway = signed_in(draft.answers)
    page = gateway.get(CHECK, headers=EN)
    changed = gateway.post(CHECK, data=Filled(page.text).fields | {"telephone": "13800000002"}, headers=EN)
    assert changed.status_code == 200
    assert "13800000002" in changed.text
    assert submit(gateway, {"telephone": "13800000003"}).status_code == 303
    assert draft.form["telephone"] == "13800000003", "the typed answer is filed, even if it was not saved before"
    assert rpc.of("cases.submit_from_draft")[0][1]["revision"] == draft.draft["revision"]


def test_an_answer_that_others_have_changed_is_read_before_it_is_filed() -> None:
    draft = FakeDraft(PERMIT, EXAMPLE)
    changed = draft.draft | {"revision": 4, "conflicts": [], "changed": {"telephone": "13800000009"}}
    rpc, gateway = signed_in(draft.answers | {"cases.save_draft": changed})
    page = submit(gateway)
    assert (page.status_code, rpc.of("cases.submit_from_draft")) == (409, [])
    assert translate("filing.changed-meanwhile") in page.text


@pytest.mark.parametrize("button", ["submit", "check"])
def test_an_answer_that_two_people_have_changed_is_not_lost_on_the_last_page(button: str) -> None:
    """Without scripts the page sends all answers, but only those that were typed there are in question."""
    saved = {"telephone": "13800000009", "full_name": "李四"}
    conflicts = [{"field": name, "stands": current, "channel": "app"} for name, current in saved.items()]
    draft = FakeDraft(PERMIT, EXAMPLE)
    rpc, gateway = signed_in(draft.answers)
    opened = gateway.get(CHECK, headers=EN)
    draft.form |= saved
    rpc.answers["cases.save_draft"] = draft.draft | {"revision": 4, "conflicts": conflicts, "changed": {}}
    typed = Filled(opened.text).fields | {"telephone": "13800000002"}
    page = gateway.post(f"{TASKS}/{button}", data=typed, headers=EN)
    assert rpc.of("cases.submit_from_draft") == []
    assert 'value="13800000002"' in page.text
    assert "“13800000009”, has been saved somewhere else (app)" in page.text
    assert Filled(page.text).fields["full_name"] == ["李四"], "nobody has typed another name here"
    assert page.text.count("has been saved somewhere else") == 2, "at the field, and at the top of the page"


def test_who_acts_for_a_parent_reads_that_and_who_learns_of_it() -> None:
    answers = permit(AT_HOME).answers
    _, gateway = acting(answers)
    page = gateway.get(CHECK, headers=EN).text
    assert translate("apply.for-another", name="陈晓明") in page
    assert "You are submitting this as" not in page
    _, gateway = signed_in(answers)
    assert translate("apply.signed-in-as", name="张三") in gateway.get(CHECK, headers=EN).text


def test_who_comes_too_early_reads_it_before_the_last_button() -> None:
    early = {
        "reason": "too-early",
        "field": "lived_here_since",
        "starts": "2027-06-24",
        "otherwise": ITEM["name"],
        "item": None,
        "certificate": None,
    }
    draft = FakeDraft(PERMIT, EXAMPLE)
    _, gateway = signed_in(draft.answers | {"cases.get_draft": lambda *_: draft.read() | {"hindrances": [early]}})
    page = gateway.get(CHECK, headers=EN).text
    assert translate("conditions.too-early", day=translate.day("2027-06-24")) in page
    assert f'action="{TASKS}/submit"' in page, "people can still file, because the department decides"


def test_future_date_is_no_error_when_follow_up_questions_appear() -> None:
    """Without scripts, the answer “employment” brings the question for the employer on a new page."""
    early = {"reason": "too-early", "field": "lived_here_since", "starts": "2199-06-24", "otherwise": ITEM["name"]}
    hindrance = early | {"item": None, "certificate": None}
    known = {name: EXAMPLE[name] for name in ("full_name", "id_document", "id_number") if name in EXAMPLE}
    draft = FakeDraft(PERMIT, known)
    _, gateway = signed_in(draft.answers | {"cases.get_draft": lambda *_: draft.read() | {"hindrances": [hindrance]}})
    typed = {name: EXAMPLE[name] for name in ("registered_address", "current_address")}
    page = answer(gateway, typed | {"lived_here_since": "2199-01-01", "ground": "employment"}, group="all")
    assert 'id="employer_or_school"' in page.text
    assert translate("conditions.too-early", day=translate.day("2199-06-24")) in page.text
    assert 'id="lived_here_since-fault"' not in page.text


def test_required_errors_appear_only_on_the_check_page_before_submitting() -> None:
    _, gateway = signed_in(FakeDraft(PERMIT, {"telephone": "1"}).answers)
    page = gateway.get(f"{TASKS}/questions/1").text
    assert ('id="telephone-fault"' in page, 'id="full_name-fault"' in page) == (True, False)
    assert 'id="full_name-fault"' in gateway.get(CHECK).text


def test_prefilled_answer_shows_its_source() -> None:
    draft = FakeDraft(PERMIT, EXAMPLE, sources={"full_name": "account"})
    _, gateway = signed_in(draft.answers)
    for page in (f"{TASKS}/questions/1", CHECK):
        assert gateway.get(page, headers=EN).text.count(translate("answer-source.account")) == 1


def test_answers_that_another_device_has_changed_are_checked_again() -> None:
    _, gateway = signed_in(FakeDraft(PERMIT, EXAMPLE).answers | {"cases.submit_from_draft": DraftChanged(KEY, 4)})
    page = submit(gateway)
    assert page.status_code == 409
    assert translate("filing.changed-meanwhile") in page.text


def test_a_file_is_removed_from_the_last_page_without_its_answers() -> None:
    rpc, gateway = signed_in(FakeDraft(PERMIT, EXAMPLE).answers | {"cases.delete_attachment": None})
    rpc.answers["cases.get_item"] = NotFound("item", "")
    response = gateway.post(f"{CHECK}/remove-document", data={"_remove": "file-1"}, headers=EN)
    assert response.status_code == 200
    assert rpc.of("cases.delete_attachment") == [("file-1",)]


def test_reusing_an_earlier_photo_is_idempotent() -> None:
    last = {"id": "f-1", "document": "photo", "name": "photo.jpg", "length": 9, "created_at": "2026-11-01T02:03:04Z"}
    coming = last | {"id": "f-2", "status": "uploading", "fault": None, "received": 0, "media_type": None}
    files = {"photo": [coming]}
    requirements = [
        {"code": each["code"], "types": ["jpeg"], "files": files.get(each["code"], [])} for each in PERMIT["documents"]
    ]
    documents = documents_of(*requirements)
    answers = FakeDraft(PERMIT, EXAMPLE, documents=documents).answers
    again = {"cases.list_earlier_files": {"photo": [last]}, "cases.list_documents": documents}
    rpc, gateway = signed_in(answers | again)
    page = gateway.post(f"{CHECK}/earlier/photo", data={"acting": "", "item": PERMIT["code"], "base": "3"}, headers=EN)
    assert page.status_code == 200
    assert rpc.of("cases.begin_attachment") == []


def test_double_submit_with_a_photo_redirects_to_the_case() -> None:
    filed = NotFound("draft", KEY, "case", "1")
    gone = dict.fromkeys(("cases.begin_attachment", "cases.save_draft", "cases.get_draft"), filed)
    _, gateway = signed_in(FakeDraft(PERMIT, EXAMPLE).answers | gone)
    photo = {"_file.photo": ("photo.jpg", b"photo", "image/jpeg")}
    response = gateway.post(f"{TASKS}/submit", data={"acting": "", "item": PERMIT["code"], "base": "3"}, files=photo)
    assert response.headers["location"].startswith("/cases/")


def test_whoever_comes_back_to_the_first_page_begins_another_draft() -> None:
    begun = iter([NotFound("draft", KEY), {"id": "d-2"}])

    def begin(*_: Any) -> dict[str, Any]:
        result = next(begun)
        if isinstance(result, Exception):
            raise result
        return result

    rpc, gateway = signed_in(FakeDraft().answers | {"cases.begin_draft": begin})
    on = gateway.post("/items/residence-permit/apply", data={"idempotency_key": KEY})
    assert on.headers["location"] == "/drafts/d-2"
    first, second = (args[0] for args in rpc.of("cases.begin_draft"))
    assert (first, second != KEY) == (KEY, True)


@pytest.mark.parametrize("group", ["0", "3", "x", "1000"])
def test_unknown_question_group_returns_404(group: str) -> None:
    _, gateway = signed_in(FakeDraft(PERMIT).answers)
    assert gateway.get(f"{TASKS}/questions/{group}", headers=EN).status_code == 404


def attributes_of(page: str, name: str) -> str:
    return page.partition(f'name="{name}"')[2].partition(">")[0]


@pytest.mark.parametrize(
    ("pattern", "keyboard"),
    [
        ("^(0|[1-9][0-9]{0,6})([.][0-9]{1,2})?$", "decimal"),
        (r"^\d{1,4}\.\d{3}$", "decimal"),
        ("^[0-9.]{1,12}$", "decimal"),
        ("^[1-9][0-9]*$", "numeric"),
        # phones have no minus, no hyphen and no letters on these keyboards
        ("^-?[0-9]+([.][0-9]+)?$", None),
        ("^[0-9-]{8,13}$", None),
        ("^[0-9]{17}[0-9X]$", None),
    ],
)
def test_amounts_open_the_keyboard_of_digits_though_they_are_texts(pattern: str, keyboard: str | None) -> None:
    fields = PERMIT["form"]["properties"]
    paid = {"x-title": ITEM["name"], "type": "string", "pattern": pattern}
    item = PERMIT | {
        "form": PERMIT["form"] | {"properties": fields | {"paid": paid}},
        "layout": [{"title": ITEM["name"], "fields": [*fields, "paid"]}],
    }
    shown = attributes_of(signed_in(FakeDraft(item).answers)[1].get(f"{TASKS}/questions/all").text, "paid")
    assert (f'inputmode="{keyboard}"' in shown) == (keyboard is not None)
    assert ("inputmode" in shown) == (keyboard is not None)


def test_fields_set_inputmode_and_autocomplete_only_for_their_owner() -> None:
    answers, path = FakeDraft(PERMIT).answers, f"{TASKS}/questions/all"
    page = signed_in(answers)[1].get(path).text
    assert 'autocomplete="name"' in attributes_of(page, "full_name")
    assert 'autocomplete="tel" inputmode="tel"' in attributes_of(page, "telephone")
    assert 'autocomplete="street-address"' in attributes_of(page, "current_address")
    # no keyboard for digits, because an ID number may end with an X
    assert "inputmode" not in attributes_of(page, "id_number")
    kiosk = at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), **answers})[1]
    shared = [
        visiting(**answers)[1].get(f"/hall/visit{path}"),
        acting(answers)[1].get(path),
    ]
    for shown in shared:
        for name in ("full_name", "telephone", "current_address"):
            assert 'autocomplete="off"' in attributes_of(shown.text, name)
            kiosk_page = kiosk.get(f"/kiosk{TASKS}/questions/{name.replace('_', '-')}").text
            assert 'autocomplete="off"' in attributes_of(kiosk_page, name)


def test_adding_a_missing_document_is_a_main_button() -> None:
    requirements = [{"code": document["code"], "types": ["jpeg"]} for document in PERMIT["documents"]]
    draft = FakeDraft(PERMIT, EXAMPLE, documents=documents_of(*requirements, missing=["identity-card"]))
    page = signed_in(draft.answers)[1].get(CHECK).text
    for control in ("file", "camera"):
        assert f'<label class="govuk-button oh-choose__label" for="{control}-identity-card"' in page


def test_a_clerk_notes_the_originals_on_the_last_page() -> None:
    requirements = [{"code": each["code"], "types": ["pdf"]} for each in PERMIT["documents"]]
    draft = FakeDraft(PERMIT, EXAMPLE, documents=documents_of(*requirements, missing=["identity-card"]))
    rpc, gateway = visiting(**draft.answers)
    page = gateway.get(f"/hall/visit{CHECK}").text
    # the page also asks for documents that may follow later, because the case is accepted at once only if somebody has
    # seen them
    assert re.findall(r'name="seen" type="checkbox" value="([^"]+)"', page) == [
        "identity-card",
        "photo",
        "ground-proof",
    ]
    submit(gateway, {"seen": "identity-card"}, base="/hall/visit")
    assert rpc.of("cases.submit_from_draft")[0][1]["seen"] == ["identity-card"]
    assert 'name="seen"' not in signed_in(draft.answers)[1].get(CHECK).text
