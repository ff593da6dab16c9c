"""Questions with the names of a page's own controls and ids are answered like any other, without scripts."""

from __future__ import annotations

import html
import re
from collections import Counter
from typing import Any

import pytest
from starlette.datastructures import FormData

from gateway.pages.forms.field_names import CONTROLS, IDS, USED_BY_SCRIPTS, posted_answers
from gateway.web.form_recovery import typed_in
from onehall.contracts.errors import InvalidInput
from tests.support.cases.company_item import company_item, field, text
from tests.support.gateway import counter, kiosk
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, Filled
from tests.support.gateway.fakes import CASE, FILE, GatewayClient
from tests.support.gateway.sessions import signed_in

NAMES = sorted({*CONTROLS, *IDS, *USED_BY_SCRIPTS, "code", "secretary", "goods"})
DRAFT, CORRECT = f"/drafts/{KEY}", f"/cases/{kiosk.NUMBER}/correct"


def item_with(fields: dict[str, Any]) -> dict[str, Any]:
    form = {"type": "object", "additionalProperties": False, "required": list(fields), "properties": fields}
    layout = [{"title": text("情况", "Details"), "fields": list(fields)}]
    return company_item(documents=[], form=form, layout=layout, example={})


def item_asking(*names: str) -> dict[str, Any]:
    return item_with({name: field(name, f"Question {name}") for name in names})


def answers_to(*names: str) -> dict[str, str]:
    return {name: f"my {name}" for name in names}


def send(client: GatewayClient, page: Any, typed: dict[str, str], to: str = "", **pressed: str) -> Any:
    """Type each answer into the field that its label names, and send the form."""
    assert [name for name, count in Counter(re.findall(r'\sid="([^"]+)"', page.text)).items() if count > 1] == []
    form, action = re.findall('<form[^>]* id="(application|correction|question)"[^>]* action="([^"]+)"', page.text)[0]
    fields = Filled(page.text, form).fields
    for name, value in typed.items():
        [control] = re.findall(rf'for="([^"]+)">\s*Question {name}\b', page.text)
        assert len(fields[control]) == 1
        fields[control] = [value]
    return client.post(to or html.unescape(action), data=fields | pressed, headers=EN)


@pytest.mark.parametrize("url", [f"{DRAFT}/questions/1", f"{DRAFT}/check", counter.FORM])
def test_every_taken_name_is_saved_in_a_draft(url: str) -> None:
    draft = FakeDraft(item_asking(*NAMES), dict.fromkeys(NAMES, "before"))
    rpc, client = counter.serving(**draft.answers) if url == counter.FORM else signed_in(draft.answers)
    response = send(client, client.get(url, headers=EN), answers_to(*NAMES), wish="submit")
    assert draft.form == answers_to(*NAMES)
    assert rpc.of("cases.save_draft")[0][1::2] == ("company", 3)
    assert "saved=1" not in response.headers.get("location", "")


def test_a_button_is_no_answer_and_an_error_links_to_its_field() -> None:
    draft = FakeDraft(item_with({"leave": field("假", "Question leave", {"enum": ["1", "2"]})}))
    missing = InvalidInput([{"pointer": "/form/leave", "rule": "required", "value": None}])
    client = signed_in(draft.answers | {"cases.submit_from_draft": missing})[1]
    page = client.get(f"{DRAFT}/questions/1", headers=EN)
    assert send(client, page, {}, leave="1").headers["location"].endswith("saved=1")
    assert draft.form == {}
    for refused in (send(client, page, {}), client.post(f"{DRAFT}/submit", data={"base": "3"}, headers=EN)):
        assert 'href="#answer.leave"' in refused.text
        assert 'id="answer.leave"' in refused.text


def test_autosave_names_fields_as_the_page_does() -> None:
    draft = FakeDraft(item_asking("item", "base", "leave"))
    conflict = {"field": "base", "stands": "theirs", "refused": "mine", "channel": "app"}
    elsewhere = {"changed": {"leave": "158"}, "conflicts": [conflict]}
    client = signed_in(draft.answers | {"cases.save_draft": lambda *args: draft.save(*args) | elsewhere})[1]
    posted = {"item": "company", "item_version": "1", "base": "3", "changed": "answer.item", "answer.item": "chair"}
    saved = client.post(DRAFT, data=posted, headers=EN | {"Accept": "application/json"}).json()
    assert draft.form == {"item": "chair"}
    assert saved["changed"] == {"answer.leave": "158"}
    assert saved["conflicts"][0]["field"] == "answer.base"


def test_kiosk_asks_questions_with_taken_names() -> None:
    names = ("item", "base", "acting", "question", "action")
    draft = FakeDraft(item_asking(*names))
    client = kiosk.signed_in(**draft.answers)[1]
    for name in names:
        send(client, client.get(f"/kiosk{DRAFT}", headers=EN), answers_to(name))
    assert draft.form == answers_to(*names)


@pytest.mark.parametrize("base", ["", "/kiosk"])
def test_correction_changes_one_answer_and_keeps_the_others(base: str) -> None:
    case = {**CASE, **kiosk.OWN, "form": answers_to(*NAMES), "status": "correction_requested"}
    file = {**FILE, "item": item_asking(*NAMES), "case": case, "actions": ["correct"]}
    responses = {"cases.get_case_file": file, "cases.act_on_case": CASE}
    rpc, client = kiosk.signed_in(**responses) if base else signed_in(responses)
    page = client.get(base + CORRECT, headers=EN)
    if base:
        page = send(client, page, {}, f"{base}{CORRECT}/questions", _change="acting")
        send(client, send(client, page, {"acting": "new"}), {})
    else:
        send(client, page, {"acting": "new"})
    assert [call[3] for call in rpc.of("cases.act_on_case")] == [answers_to(*NAMES) | {"acting": "new"}]


def test_answers_from_pages_and_phones_of_the_previous_release_are_read() -> None:
    page = FormData([("item", "company"), ("method", "cash"), ("secretary", "赵敏")])
    assert dict(posted_answers(page)) == {"method": "cash", "secretary": "赵敏"}
    assert posted_answers(FormData([("changed", "wish"), ("wish", "peace")]))["wish"] == "peace"


def test_form_recovery_keeps_an_answer_that_is_named_like_a_secret() -> None:
    answers = [("answer.secretary", "赵敏"), ("answer.code", "7"), ("granted.tokens", "3")]
    assert typed_in(FormData([*answers, ("new_password", "x"), ("code", "123456")])) == answers
