"""The pages and the API of rectifications: which calls of `rating` they make, and what each reader sees."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.web.input_limits import MAX_TEXT
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from services.rating.feedback_tickets import domain
from tests.support.gateway.fakes import ITEM, FakeRpc, bearer, make_gateway_client
from tests.support.gateway.ratings import FOUND, ROW
from tests.support.gateway.sessions import signed_in

OWN = {key: FOUND[key] for key in ("id", "department", "item", "case", "score", "due_on", "outcome", "history")}
ASKED = OWN | {"status": "asked", "closed_at": None, "actions": ["satisfied", "dissatisfied"]}
PAGE = f"/work/rectifications/{ROW['id']}"


def officer(**answers: Any) -> tuple[FakeRpc, Any]:
    known = {"cases.get_item": ITEM, "cases.get_names": {"items": {ITEM["code"]: ITEM["name"]}}}
    named = {f"rating.{name}": result for name, result in answers.items()}
    return signed_in(known | named, roles=["officer"], department="civil-affairs")


@pytest.mark.parametrize(
    ("case", "own"), [("OH-1", f"/cases/OH-1/rectification?id={ROW['id']}"), (None, "/rate/answer")], ids=str
)
def test_an_officer_who_has_rated_is_led_to_what_raters_read(case: str | None, own: str) -> None:
    _, gateway = officer(get_rectification=ASKED | {"case": case}, act_on_rectification=NotPermitted("verify"))
    assert gateway.get(PAGE).headers["location"] == own
    assert gateway.post(PAGE, data={"action": "verify"}).headers["location"] == own


def test_the_worklist_has_each_rating_with_its_item_by_two_calls() -> None:
    anonymous = ROW | {"id": "b", "case": None, "is_anonymous": True, "created_at": None, "hall": "civic-centre"}
    rpc, gateway = officer(list_rectifications={"items": [ROW, anonymous], "next": "more"})
    page = gateway.get("/work/rectifications?show=mine", headers={"Accept-Language": "en"}).text
    assert page.count(ITEM["name"]["en"]) == 2
    assert "Anonymous, March 2026" in page
    assert "show=mine&amp;cursor=more" in page
    assert rpc.of("rating.list_rectifications") == [("mine", None, 20, "张三")]
    assert [name for name, _, _ in rpc.calls if not name.startswith("identity.")] == [
        "rating.list_rectifications",
        "cases.get_names",
    ]


def test_only_supervisors_are_offered_what_is_to_be_reviewed() -> None:
    answers = {"rating.list_rectifications": {"items": [], "next": None}}
    for roles, is_offered in (["officer"], False), (["officer", "supervisor"], True):
        _, gateway = signed_in(answers, roles=roles, department="civil-affairs")
        assert ("show=to-review" in gateway.get("/work/rectifications").text) is is_offered


def test_one_shows_what_was_written_as_text_and_a_button_for_each_step() -> None:
    _, gateway = officer(get_rectification=FOUND)
    page = gateway.get(PAGE).text
    assert "&lt;b&gt;Nobody" in page
    assert [f'value="{action}"' in page for action in ("answer", "appeal", "settle")] == [True, True, False]


@pytest.mark.parametrize("actions", [["answer"], ["answer", "appeal"]])
def test_an_appeal_is_mentioned_only_with_its_button(actions: list[str]) -> None:
    _, gateway = officer(get_rectification=FOUND | {"actions": actions})
    assert ("you can appeal" in gateway.get(f"{PAGE}?lang=en").text) is ("appeal" in actions)


def test_a_decision_is_sent_as_a_review() -> None:
    rpc, gateway = officer(get_rectification=FOUND, act_on_rectification=FOUND)
    assert gateway.post(PAGE, data={"action": "uphold", "note": "Why."}).headers["location"].endswith("?show=to-review")
    assert gateway.post(PAGE, data={"action": "answer", "note": "Here."}).headers["location"].endswith(PAGE)
    assert rpc.of("rating.act_on_rectification") == [
        (ROW["id"], "review", "Why.", "uphold", 0),
        (ROW["id"], "answer", "Here.", None, 0),
    ]


@pytest.mark.parametrize(
    ("error", "status", "words"),
    [
        (InvalidInput([{"pointer": "/note", "rule": "required", "value": None}]), 422, "Write an explanation."),
        (InvalidInput([{"pointer": "/note", "rule": "maxLength", "value": MAX_TEXT}]), 422, "4000"),
        (ActionNotAllowed("answer", "asked"), 409, "this step is no longer possible"),
        (NotPermitted("answer"), 403, "Somebody else has to"),
    ],
)
def test_rejected_step_shows_why_and_keeps_the_text(error: Exception, status: int, words: str) -> None:
    _, gateway = officer(get_rectification=FOUND, act_on_rectification=error)
    page = gateway.post(PAGE, data={"action": "answer", "note": "What I typed"}, headers={"Accept-Language": "en"})
    assert page.status_code == status
    assert words in page.text
    assert "What I typed</textarea>" in page.text


def test_the_citizen_is_asked_again_with_two_buttons_and_a_text() -> None:
    answers = {"rating.get_rectification_of_case": ASKED, "rating.act_on_rectification": ASKED, "cases.get_item": ITEM}
    rpc, gateway = signed_in(answers)
    page = gateway.get("/cases/OH-1/rectification").text
    assert page.count('name="action"') == 2
    assert f'maxlength="{MAX_TEXT}"' in page
    form = {"rectification": ROW["id"], "action": "dissatisfied", "note": ""}
    this_one = f"/cases/OH-1/rectification?id={ROW['id']}"
    assert gateway.post("/cases/OH-1/rectification", data=form).headers["location"] == this_one
    # a case may have several rectifications, one for each rating
    rpc.answers["rating.get_rectification"] = ASKED
    assert gateway.get(this_one).status_code == 200
    assert rpc.of("rating.get_rectification") == [(ROW["id"],)]
    assert rpc.of("rating.act_on_rectification") == [(ROW["id"], "dissatisfied", None, None)]


@pytest.mark.parametrize("status", ["open", "verified", "to_answer"])
def test_who_has_rated_badly_reads_that_an_answer_follows(status: str) -> None:
    own = OWN | {"status": status, "closed_at": None, "actions": []}
    _, gateway = signed_in({"rating.get_rectification_of_case": own, "cases.get_item": ITEM})
    assert "answer" in gateway.get("/cases/OH-1/rectification?lang=en").text.partition("<h1")[2].partition("<ol")[0]


def test_an_officer_who_follows_a_citizens_link_comes_to_their_own_page() -> None:
    _, gateway = officer(get_rectification_of_case=FOUND)
    assert gateway.get("/cases/OH-1/rectification").headers["location"] == PAGE


def test_api_forwards_the_action_and_validates_its_input() -> None:
    rpc = FakeRpc({"rating.act_on_rectification": FOUND, "rating.list_rectifications": {"items": [ROW], "next": None}})
    gateway = make_gateway_client(rpc)
    url = f"/api/v1/rectifications/{ROW['id']}/actions"
    assert gateway.post(url, json={"action": "verify"}, headers=bearer()).json()["score"] == 1
    assert gateway.post(url, json={"action": "answer", "note": "a" * 4_001}, headers=bearer()).status_code == 422
    assert rpc.of("rating.act_on_rectification") == [(ROW["id"], "verify", None, None)]
    assert gateway.get("/api/v1/rectifications?show=to-review", headers=bearer()).status_code == 200
    assert gateway.get("/api/v1/rectifications?show=everything", headers=bearer()).status_code == 422


def test_pages_and_the_service_have_the_same_limit() -> None:
    assert domain.MAX_TEXT == MAX_TEXT
