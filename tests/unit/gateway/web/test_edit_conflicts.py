"""Optimistic locking: two people change the same text. The second one is notified, sees both texts, and loses nothing
that they have typed."""

from __future__ import annotations

import re
from html import unescape
from typing import Any

import pytest
from starlette.datastructures import FormData

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.web.edit_conflicts import CHECKSUMS_FIELD, checksums_of, merge
from onehall.contracts.errors import (
    ActionNotAllowed,
    BulletinActionNotAllowed,
    BulletinChanged,
    CaseChanged,
    Fault,
    InvalidInput,
    NotFound,
    NotPermitted,
    TextChanged,
)
from tests.support.gateway.department_messages import FOUND, OF_PARKS, SEEN_BY_OFFICER
from tests.support.gateway.fakes import FILE, FakeRpc, GatewayClient
from tests.support.gateway.ratings import FOUND as RECTIFICATION
from tests.support.gateway.sessions import signed_in

translate = CATALOGUES["zh-Hans"]
ID = "6f1c2a52-7c0e-4d3a-9f43-0b6f0d1f5a11"
EDIT = f"/department/bulletins/{ID}/edit"
TEXTS = "/operator/texts/case.accepted?channel="
THREAD = f"/work/messages/{SEEN_BY_OFFICER['id']}"


def bulletin(revision: int, title: str, text: str, *topics: str) -> dict[str, Any]:
    texts = {"en": {"title": title, "text": text}}
    plain = {"kind": "news", "region": None, "items": [], "links": [], "files": [], "post_to": [], "publish_at": None}
    return plain | {
        "id": ID,
        "revision": revision,
        "texts": texts,
        "topics": list(topics),
        "actions": ["save", "submit"],
        "sites": [],
    }


def form_of(page: str) -> dict[str, str]:
    """Return what a browser posts for a form if the person changes nothing. This is the first form on the page that
    says which texts it showed (`CHECKSUMS_FIELD`)."""
    form = next(form for form in re.findall(r"<form.*?</form>", page, re.DOTALL) if CHECKSUMS_FIELD in form)
    inputs = {
        name[1]: value[1]
        for tag in re.findall(r"<input [^>]*>", form)
        if (name := re.search(r' name="([^"]*)"', tag))
        and (value := re.search(r' value="([^"]*)"', tag))
        and "checkbox" not in tag
    }
    areas = dict(re.findall(r'<textarea[^>]* name="([^"]*)"[^>]*>\n?(.*?)</textarea>', form, re.DOTALL))
    chosen = dict(re.findall(r'<select[^>]* name="([^"]*)".*?<option value="([^"]*)" selected', form, re.DOTALL))
    return {name: unescape(value) for name, value in (inputs | areas | chosen).items()}


def test_conflicting_fields_are_reported_and_the_rest_is_merged() -> None:
    read = {"title": "Hours", "text": "From 9\r\nto 5", "topics": "", "region": "51"}
    typed = {"title": "Hours", "text": "From 8\nto 5", "topics": "hall", "region": "51"}
    now = {"title": "Opening hours", "text": "From 9\nto 6", "topics": "", "region": "51"}
    merged = merge(typed, now, FormData({CHECKSUMS_FIELD: checksums_of(read)}))
    assert merged.typed == typed | {"title": "Opening hours"}
    assert (merged.theirs, merged.taken) == ({"text": "From 9\nto 6"}, {"title"})
    # without checksums, we cannot know what was typed, and change nothing
    assert merge(typed, now, FormData({})).typed == typed


def officer(answers: dict[str, Any]) -> tuple[FakeRpc, GatewayClient]:
    return signed_in(
        {"notify.list_department_bulletins": {"items": [], "next": None, "sites": []}} | answers, **OF_PARKS
    )


@pytest.mark.bad_input("two people edit the same notification template, bulletin or answer at once")
def test_bulletin_conflict_shows_both_texts_and_can_then_be_saved() -> None:
    rpc, gateway = officer({"notify.get_department_bulletin": bulletin(3, "Hours", "From 9 to 5")})
    typed = form_of(gateway.get(EDIT).text) | {"text-en": "From 8 to 5 <at last>"}
    rpc.answers["notify.get_department_bulletin"] = bulletin(4, "Opening hours", "From 9 to 6", "hall")
    rpc.answers["notify.save_bulletin"] = BulletinChanged(ID, 4)
    response = gateway.post(EDIT, data=typed)
    assert response.status_code == 412
    assert translate("meanwhile.title") in response.text
    assert "From 9 to 6" in response.text
    assert 'href="#text-en"' in response.text
    again = form_of(response.text)
    assert (again["revision"], again["title-en"], again["topics"]) == ("4", "Opening hours", "hall")
    assert again["text-en"] == "From 8 to 5 <at last>"
    rpc.answers["notify.save_bulletin"] = 5
    assert gateway.post(EDIT, data=again).status_code == 303
    assert rpc.of("notify.save_bulletin")[-1][1] == 4


def test_what_a_colleague_has_saved_outlives_a_change_of_language() -> None:
    rpc, gateway = officer({"notify.get_department_bulletin": bulletin(3, "Hours", "From 9 to 5", "hall")})
    typed = form_of(gateway.get(EDIT).text) | {"text-en": "From 8 to 5"}
    rpc.answers["notify.get_department_bulletin"] = bulletin(4, "Opening hours", "From 9 to 6", "hall")
    rpc.answers["notify.save_bulletin"] = BulletinChanged(ID, 4)
    page = gateway.post(f"{EDIT}?lang=en&unsent=back", data=typed | {"_sent_to": EDIT})
    again = form_of(page.text)
    assert (again["revision"], again["text-en"]) == ("3", "From 8 to 5")
    response = gateway.post(EDIT, data=again)
    assert response.status_code == 412
    assert "From 9 to 6" in response.text
    assert form_of(response.text)["title-en"] == "Opening hours"
    assert len(rpc.of("notify.save_bulletin")) == 1, "the colleague's text is not overwritten"


def test_new_bulletin_with_a_validation_error_survives_a_language_switch() -> None:
    error = Fault(pointer="/texts/en/title", rule="minLength", value=1)
    _, gateway = officer(
        {"notify.save_bulletin": InvalidInput([error]), "notify.get_department_bulletin": NotFound("bulletin", ID)}
    )
    refused = gateway.post(EDIT, data={"revision": "0", "text-en": "From 8 to 5", "kind": "news"})
    assert refused.status_code == 422
    page = gateway.post(f"{EDIT}?lang=en&unsent=back", data=form_of(refused.text) | {"_sent_to": EDIT})
    assert page.status_code == 200
    again = form_of(page.text)
    assert (again["revision"], again["text-en"], again["kind"]) == ("0", "From 8 to 5", "news")
    assert f'action="{EDIT}"' in page.text
    assert gateway.get(EDIT).status_code == 404, "nothing was saved, so there is nothing to show"


def test_revision_without_text_changes_causes_no_conflict() -> None:
    rpc, gateway = officer({"notify.get_department_bulletin": bulletin(3, "Hours", "From 9 to 5")})
    typed = form_of(gateway.get(EDIT).text) | {"text-en": "From 8 to 5"}
    rpc.answers["notify.get_department_bulletin"] = bulletin(4, "Hours", "From 9 to 5")
    saves = iter([BulletinChanged(ID, 4), 5])

    def save(*_: Any) -> Any:
        found = next(saves)
        if isinstance(found, Exception):
            raise found
        return found

    rpc.answers["notify.save_bulletin"] = save
    assert gateway.post(EDIT, data=typed).status_code == 303
    assert [args[1] for args in rpc.of("notify.save_bulletin")] == [3, 4]


@pytest.mark.parametrize("error", [BulletinActionNotAllowed("save", "submitted"), NotFound("bulletin", ID)])
def test_a_draft_that_is_submitted_or_gone_gives_back_what_was_typed(error: Exception) -> None:
    _, gateway = officer({"notify.save_bulletin": error})
    response = gateway.post(EDIT, data={"revision": "3", "text-en": "From 8 to 5 <at last>"})
    assert response.status_code in (404, 409)
    assert "From 8 to 5 &lt;at last&gt;" in response.text
    assert translate("meanwhile.draft-gone") in response.text


def test_approving_a_stale_bulletin_returns_412_with_the_latest_text() -> None:
    shown = bulletin(4, "Opening hours", "From 9 to 6") | {
        "status": "submitted",
        "actions": ["approve", "return"],
        "is_public": False,
        "is_own": False,
        "posts": [],
        "return_reason": None,
        "is_sole_author": False,
        "reason": None,
    }
    _, gateway = officer({"notify.get_department_bulletin": shown, "notify.act_on_bulletin": BulletinChanged(ID, 4)})
    response = gateway.post(EDIT.removesuffix("/edit"), data={"action": "approve", "revision": "3"})
    assert response.status_code == 412
    assert "From 9 to 6" in response.text
    assert translate("problem.bulletin-changed.detail") in response.text
    assert 'name="revision" value="4"' in response.text


def text_of_messages(version: int, body: str) -> dict[str, Any]:
    return {
        "texts": {language: {"subject": "Accepted", "body": body} for language in LANGUAGES},
        "channels": ["", "inbox", "mail"],
        "approved": {},
        "fields": ["number"],
        "in_use": version or None,
        "shared": None,
        "overriding": [],
        "versions": [{"version": version, "saved_at": "2026-11-01T02:03:04Z", "is_in_use": True}] if version else [],
    }


def test_a_text_is_offered_only_for_the_channels_that_use_it() -> None:
    known = text_of_messages(0, "It is late.") | {"channels": ["inbox"]}
    rpc, gateway = signed_in({"notify.get_text": known}, roles=["operator"])
    shown = gateway.get("/operator/texts/case.escalated").text
    assert rpc.of("notify.get_text") == [("case.escalated", ""), ("case.escalated", "inbox")]
    assert "?channel=inbox" in shown
    assert "?channel=mail" not in shown


def test_the_second_operator_reads_what_the_first_one_has_saved() -> None:
    rpc, gateway = signed_in({"notify.get_text": text_of_messages(0, "We go on.")}, roles=["operator"])
    typed = form_of(gateway.get(TEXTS).text) | {"texts-en-body": "Thank you.", "do": "save"}
    rpc.answers |= {
        "notify.get_text": text_of_messages(1, "Bring your card."),
        "notify.save_text": TextChanged("text", "", 1),
    }
    response = gateway.post(TEXTS, data=typed)
    assert response.status_code == 412
    again = form_of(response.text)
    assert (again["version"], again["texts-en-body"]) == ("1", "Thank you.")
    # the other languages are as the first person has left them
    assert again["texts-zh-Hans-body"] == "Bring your card."
    assert response.text.count("Bring your card.") == len(LANGUAGES)
    rpc.answers["notify.save_text"] = {"version": 2, "is_converted": False, "unchanged": []}
    assert gateway.post(TEXTS, data=again | {"do": "save"}).status_code == 303
    assert [args[-1] for args in rpc.of("notify.save_text")] == [0, 1]


def test_language_switch_keeps_the_base_version_of_an_edit() -> None:
    rpc, gateway = signed_in({"notify.get_text": text_of_messages(1, "We go on.")}, roles=["operator"])
    typed = form_of(gateway.get(TEXTS).text) | {"texts-en-body": "Thank you."}
    rpc.answers |= {
        "notify.get_text": text_of_messages(2, "Bring your card."),
        "notify.save_text": TextChanged("text", "", 2),
    }
    sent_to = TEXTS.partition("?")[0]
    again = form_of(gateway.post(f"{TEXTS}&lang=en&unsent=back", data=typed | {"_sent_to": sent_to}).text)
    response = gateway.post(TEXTS, data=again | {"do": "save"})
    assert rpc.of("notify.save_text")[0][-1] == 1
    assert response.status_code == 412
    merged = form_of(response.text)
    assert (merged["texts-en-body"], merged["texts-zh-Hans-body"]) == ("Thank you.", "Bring your card.")


def test_publishing_over_a_newer_version_returns_412() -> None:
    known = text_of_messages(3, "We go on.")
    rpc, gateway = signed_in(
        {"notify.get_text": known, "notify.publish_text": TextChanged("text", "case.accepted", 3)}, roles=["operator"]
    )
    response = gateway.post(TEXTS, data={"do": "publish", "version": "1", "instead_of": "2"})
    assert response.status_code == 412
    assert translate("meanwhile.published") in response.text
    assert rpc.of("notify.publish_text") == [("case.accepted", "", 1, 2)]


@pytest.mark.parametrize(
    ("error", "thread", "status"),
    [
        (TextChanged("message", SEEN_BY_OFFICER["id"], 2), SEEN_BY_OFFICER, 412),
        (ActionNotAllowed("answer", "answered"), SEEN_BY_OFFICER | {"actions": []}, 409),
        (NotPermitted("read_message"), NotPermitted("read_message"), 403),
    ],
    ids=["written", "answered", "handed on"],
)
def test_late_answer_to_a_message_keeps_its_text(error: Exception, thread: Any, status: int) -> None:
    rpc, gateway = signed_in(
        {"rating.act_on_message": error, "rating.get_message": thread, "cases.list_items": FOUND}, **OF_PARKS
    )
    response = gateway.post(THREAD, data={"action": "answer", "note": "From 8 <to> 5", "revision": "1"})
    assert response.status_code == status
    assert "From 8 &lt;to&gt; 5" in response.text
    assert rpc.of("rating.act_on_message")[0][3]["revision"] == 1


@pytest.mark.parametrize("actions", [["answer"], []], ids=["open", "answered"])
def test_late_answer_to_a_rating_keeps_its_text(actions: list[str]) -> None:
    error = TextChanged("rectification", "", 2) if actions else ActionNotAllowed("answer", "answered")
    found = RECTIFICATION | {"actions": actions, "decisions": []}
    rpc, gateway = signed_in({"rating.act_on_rectification": error, "rating.get_rectification": found}, **OF_PARKS)
    path = f"/work/rectifications/{found['id']}"
    response = gateway.post(path, data={"action": "answer", "note": "From 8 <to> 5", "revision": "1"})
    assert response.status_code == (412 if actions else 409)
    assert "From 8 &lt;to&gt; 5" in response.text
    assert rpc.of("rating.act_on_rectification")[0][-1] == 1


def test_refusal_reason_is_kept_after_a_version_conflict() -> None:
    closed = {
        "case": FILE["case"] | {"applicant": "sub-2", "sequence": 4},
        "actions": [],
    }
    rpc, gateway = signed_in(
        {"cases.get_case_file": FILE | closed, "cases.act_on_case": CaseChanged("OH-1", 4)}, **OF_PARKS
    )
    typed = {"action": "refuse", "refuse.reason": "The lease <ended> in May.", "_version": "3", "sure": "yes"}
    response = gateway.post("/cases/OH-1/actions", data=typed)
    assert response.status_code == 412
    assert "The lease &lt;ended&gt; in May.</textarea>" in response.text
    assert rpc.of("cases.act_on_case")
