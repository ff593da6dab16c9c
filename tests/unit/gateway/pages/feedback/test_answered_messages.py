"""The pages of a message after its answer, and the question before its withdrawal."""

from __future__ import annotations

import pytest

from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput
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


def test_the_writer_can_say_why_the_answer_did_not_help():
    thread = THREAD | {"status": "answered", "actions": ["ask", "close"]}
    rpc, gateway = signed_in({"rating.get_message": thread, "rating.act_on_message": thread})
    assert 'name="comment"' in gateway.get(f"/messages/{ID}").text
    gateway.post(f"/messages/{ID}", data={"action": "close", "solved": "no", "score": "1", "comment": "Nobody came."})
    assert list(rpc.of("rating.act_on_message")[0][1:3]) == ["close", "Nobody came."]


@pytest.mark.parametrize(
    ("actions", "error"),
    [
        (["ask", "close"], InvalidInput([Fault(pointer="/score", rule="required", value=None)])),
        (["ask"], ActionNotAllowed("close", "closed", ["ask"])),
    ],
)
def test_a_refused_rating_keeps_its_comment(actions, error):
    _, gateway = signed_in({"rating.get_message": THREAD | {"actions": actions}, "rating.act_on_message": error})
    page = gateway.post(f"/messages/{ID}", data={"action": "close", "solved": "no", "comment": "Nobody came."})
    assert page.text.count("Nobody came.") == 1


@pytest.mark.parametrize(("status", "is_promised"), [("open", True), ("answered", False)])
def test_a_reload_promises_no_answer_that_is_there_already(status, is_promised):
    _, gateway = signed_in({"rating.get_message": THREAD | {"status": status}})
    page = gateway.get(f"/messages/{ID}?written=1", headers=ENGLISH)
    assert ("when there is an answer" in page.text) == is_promised


@pytest.mark.parametrize(("is_mine", "words"), [(True, "Assigned to me"), (False, "Assigned to a colleague")])
def test_staff_see_whether_a_message_is_assigned(is_mine, words):
    thread = SEEN_BY_OFFICER | {"is_assigned": True, "is_mine": is_mine, "actions": ["claim"]}
    _, gateway = signed_in({"rating.get_message": thread}, **OF_PARKS)
    page = gateway.get(f"/work/messages/{ID}", headers=ENGLISH).text
    assert words in page
    assert ('value="claim"' in page) != is_mine


def test_staff_read_to_which_office_the_writer_was_referred():
    thread = SEEN_BY_OFFICER | {"competent": "Transport Bureau", "actions": []}
    _, gateway = signed_in({"rating.get_message": thread}, **OF_PARKS)
    assert "Transport Bureau" in gateway.get(f"/work/messages/{ID}").text


@pytest.mark.parametrize(
    ("pointer", "value", "advice"),
    [("/checked", None, "such as a name or a phone number"), ("/action", "id-number", "remove the number")],
)
def test_a_refused_correction_says_what_to_look_for(pointer, value, advice):
    thread = SEEN_BY_OFFICER | {"publication": "published", "actions": ["correct"], "identifying": []}
    refused = InvalidInput([Fault(pointer=pointer, rule="identifying", value=value)])
    _, gateway = signed_in({"rating.get_message": thread, "rating.act_on_message": refused}, **OF_PARKS)
    page = gateway.post(f"/work/messages/{ID}", data={"action": "correct", "note": "Call us."}, headers=ENGLISH)
    assert advice in page.text


@pytest.mark.parametrize(("outcome", "may_be_published"), [("solved", True), ("withdrawn", False), ("referred", False)])
def test_a_message_without_an_answer_promises_no_publication(outcome, may_be_published):
    thread = THREAD | {"status": "closed", "outcome": outcome, "publication": "wished", "actions": ["keep_private"]}
    _, gateway = signed_in({"rating.get_message": thread})
    page = gateway.get(f"/messages/{ID}", headers=ENGLISH).text
    assert ("Others can read it after" in page) == may_be_published
    assert ('value="keep_private"' in page) == may_be_published


def test_passing_a_message_on_is_confirmed():
    listed = {"items": [], "next": None, "closed": {}}
    _, gateway = signed_in({"rating.act_on_message": THREAD, "rating.list_message_work": listed}, **OF_PARKS)
    passed = gateway.post(f"/work/messages/{ID}", data={"action": "hand_on", "note": "Theirs"})
    assert "You have passed the message on" in gateway.get(passed.headers["location"], headers=ENGLISH).text
    assert "You have passed the message on" not in gateway.get("/work/messages", headers=ENGLISH).text
