"""The pages of a message after its answer, and the question before its withdrawal."""

from __future__ import annotations

import pytest

from tests.support.gateway.department_messages import MESSAGE, OF_PARKS, SEEN_BY_OFFICER, THREAD
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.staff_admin import POSTED

ID = MESSAGE["id"]
ENGLISH = {"Accept-Language": "en"}
UNSOLVED = {"status": "closed", "outcome": "unsolved", "score": 1, "due_on": None, "due_state": "none"}


@pytest.mark.parametrize("thread", [THREAD, SEEN_BY_OFFICER])
def test_writer_and_department_read_the_score(thread):
    _, gateway = signed_in({"rating.get_message": thread | UNSOLVED | {"actions": []}}, **OF_PARKS)
    assert "Rating of the answer: Very dissatisfied" in gateway.get(f"/messages/{ID}", headers=ENGLISH).text


@pytest.mark.parametrize("shown", ["to-publish", "dissatisfied", "closed"])
def test_the_lists_of_answered_messages_show_the_score(shown):
    listed = {"items": [MESSAGE | UNSOLVED], "next": None, "closed": {}}
    rpc, gateway = signed_in({"rating.list_message_work": listed}, **OF_PARKS)
    assert "Very dissatisfied" in gateway.get(f"/work/messages?shown={shown}", headers=ENGLISH).text
    assert rpc.of("rating.list_message_work")[0][0] == shown
    assert gateway.get(f"/work/messages.xlsx?shown={shown}").status_code == 200


@pytest.mark.parametrize(("number", "status"), [(ID, 303), (None, 422)])
def test_the_search_box_leads_to_a_message(number, status):
    answers = {"cases.list_cases_of": {"items": [], "is_whole": True}, "rating.get_message_number": number}
    _, gateway = signed_in(answers, **OF_PARKS)
    response = gateway.post("/work/person", data={"case_search": ID}, headers=POSTED)
    assert (response.status_code, response.headers.get("location")) == (status, number and f"/work/messages/{ID}")


def test_a_message_is_withdrawn_only_after_a_second_press():
    rpc, gateway = signed_in({"rating.get_message": THREAD, "rating.act_on_message": THREAD})
    posted = {"action": "withdraw", "_last_read": "1"}
    question = gateway.post(f"/messages/{ID}", data=posted, headers=ENGLISH)
    assert f"Withdraw your message {ID}?" in question.text
    assert not rpc.of("rating.act_on_message")
    assert gateway.post(f"/messages/{ID}", data=posted | {"sure": "yes"}).status_code == 303
    assert rpc.of("rating.act_on_message")[0][1] == "withdraw"


def test_a_published_answer_can_be_corrected_and_says_when():
    entry = {"is_answer": True, "on": "2026-11-02", "corrected_on": "2026-11-03", "text": "It is free."}
    published = MESSAGE | {"received_on": "2026-11-01", "answered_on": "2026-11-02", "entries": [entry]}
    thread = SEEN_BY_OFFICER | {"publication": "published", "actions": ["correct"], "identifying": []}
    _, gateway = signed_in({"rating.get_message": thread, "rating.get_published_message": published}, **OF_PARKS)
    assert "It replaces the published answer" in gateway.get(f"/work/messages/{ID}", headers=ENGLISH).text
    assert "Corrected " in gateway.get(f"/answers/{ID}", headers=ENGLISH).text
