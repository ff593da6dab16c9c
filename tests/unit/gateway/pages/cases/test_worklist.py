"""The worklist has two orders, and says what was decided last."""

from __future__ import annotations

import re
from typing import Any

from gateway.i18n import CATALOGUES
from gateway.rpc.calls import InternalError
from tests.support.gateway.fakes import CASE
from tests.support.gateway.staff_case import ENGLISH, SENT_TO, with_worklist


def sorted_by(html: str) -> list[str]:
    return re.findall(r"aria-sort=[^>]*><a [^>]*>([^<]+)", html)


def test_the_chosen_order_lasts_through_pages_cases_and_assignments() -> None:
    rpc, gateway = with_worklist([CASE], next="abc")
    assert sorted_by(gateway.get("/work?sort=unknown", headers=ENGLISH).text) == ["Time left"]
    page = gateway.get("/work?shown=mine&sort=filed", headers=ENGLISH).text
    assert sorted_by(page) == ["Filed"]
    assert [call[6:] for call in rpc.of("cases.list_work")] == [("limit",), ("filed",)]
    assert 'href="/work?shown=mine&amp;sort=filed&amp;cursor=abc"' in page
    assert 'href="/cases/OH-1?shown=mine&amp;sort=filed"' in page
    rpc.answers["cases.assign_cases"] = {"given": {"erin": 1}, "left": [], "next": None}
    response = gateway.post("/work/assignments", data={"to": "erin", "all": "1", "sort": "filed"})
    assert rpc.of("cases.assign_cases")[0][2]["sort"] == "filed"
    assert "sort=filed" in response.headers["location"]


def test_a_failure_of_the_chosen_order_is_not_hidden_by_another_order() -> None:
    def list_work(*args: Any) -> dict[str, Any]:
        if "filed" in args:
            raise InternalError("sqlalchemy.exc.DBAPIError")
        return {"items": [CASE], "next": None}

    rpc, gateway = with_worklist([])
    rpc.answers["cases.list_work"] = list_work
    assert gateway.get("/work?sort=filed").status_code == 500


def test_after_the_last_decision_the_worklist_says_what_was_decided() -> None:
    rpc, gateway = with_worklist([])
    rpc.answers["cases.take_next_work"] = None
    url = gateway.post(SENT_TO, data={"_version": "1", "next": "accept"}).headers["location"]
    accepted = CATALOGUES["en"].office_word("event", "case.accepted")
    assert re.search(f'role="status">{accepted} · <a [^>]*href="/cases/OH-1"', gateway.get(url, headers=ENGLISH).text)


def test_the_worklist_names_applicants_and_says_which_are_unknown() -> None:
    _, gateway = with_worklist([CASE | {"applicant_label": "<陈>**"}, CASE | {"applicant_label": None}, CASE])
    page = gateway.get("/work", headers=ENGLISH).text
    assert re.findall(r'"oh-work__applicant"[^>]*>([^<]+)', page) == ["&lt;陈&gt;**", "Not recorded", "Not recorded"]


def test_the_last_decision_says_whose_case_it_was_without_a_name_in_the_url() -> None:
    rpc, gateway = with_worklist([])
    file: dict[str, Any] = rpc.answers["cases.get_case_file"]
    rpc.answers["cases.get_case_file"] = file | {"applicant_label": "陈**"}
    [label] = re.findall(r'name="_applicant" value="([^"]+)"', gateway.get("/cases/OH-1").text)
    there = gateway.post(SENT_TO, data={"next": "accept", "_version": "1", "_applicant": label}).headers["location"]
    assert there == "/cases/OH-2?did=accept&before=OH-1"
    for url in (there, "/work?did=accept&before=OH-1"):
        assert "Accepted · <strong>陈**</strong> · <a" in gateway.get(url, headers=ENGLISH).text
    assert "Accepted · <a" in gateway.get("/work?did=accept&before=OH-7", headers=ENGLISH).text


def test_a_helping_department_returns_to_its_worklist_after_its_step() -> None:
    rpc, gateway = with_worklist([])
    posted = {"action": "finish_step", "_version": "1"}
    rpc.answers["cases.act_on_case"] = CASE | {"department": "housing", "handled_by": "civil-affairs"}
    assert gateway.post(SENT_TO, data=posted).headers["location"] == "/cases/OH-1?acted=1"
    rpc.answers["cases.act_on_case"] = CASE | {"department": "housing", "handled_by": "housing"}
    there = gateway.post(SENT_TO, data=posted).headers["location"]
    assert there.startswith("/work?")
    assert ' · <span class="oh-number">OH-1</span>' in gateway.get(there).text


def test_a_case_that_was_given_away_is_confirmed_on_the_worklist_without_a_link() -> None:
    _, gateway = with_worklist([])
    for action in ("transfer", "hand_back"):
        there = gateway.post(SENT_TO, data={"action": action, "_version": "1", "note": "-"}).headers["location"]
        assert there == f"/work?did={action}&before=OH-1"
        assert ' · <span class="oh-number">OH-1</span>' in gateway.get(there).text


def test_only_a_case_that_has_come_back_is_peach() -> None:
    changes: list[dict[str, Any]] = [
        {"has_new_correction": True},
        {"question": "answered"},
        {"status": "correction_requested"},
        {"status": "accepted", "awaits_applicant": True},
        {"status": "accepted"},
    ]
    page = with_worklist([CASE | change for change in changes])[1].get("/work", headers=ENGLISH).text
    assert re.findall(r"govuk-tag--(\w+)", page) == ["orange", "orange", "grey", "grey", "teal"]
    assert page.count("oh-work__row--back") == 2
    assert page.count("Correction received") == 1


TO_SIGN = {"action": "approve", "waits_for": "signer", "proposed_by": "<Dan>"}


def test_a_signer_is_led_from_the_first_page_to_each_proposal() -> None:
    counts = {"mine": 1, "to-confirm": 2}
    rpc, gateway = with_worklist([], counts=counts, proposals={"signer": 2})
    home = gateway.get("/work", headers=ENGLISH).text
    assert 'href="/work?shown=to-confirm">To review or sign: 2</a>' in home
    late = CASE | {"proposal": TO_SIGN, "working_days_left": -2, "due": CASE["due"] | {"state": "overdue"}}
    rpc.answers["cases.list_work"] |= {"items": [late]}
    page = gateway.get("/work?shown=to-confirm", headers=ENGLISH).text
    assert 'href="/cases/OH-1/proposal"' in page
    assert "Approval proposed · &lt;Dan&gt;" in page
    assert '<strong class="oh-work__late">2 working days' in page
    assert 'href="/work/signing"' in page


def test_a_reviewer_is_not_offered_to_sign_several() -> None:
    row = CASE | {"proposal": TO_SIGN | {"waits_for": "reviewer"}}
    _, gateway = with_worklist([row], counts={"to-confirm": 2}, proposals={"reviewer": 2})
    page = gateway.get("/work?shown=to-confirm", headers=ENGLISH).text
    assert "To review" in page
    assert "/work/signing" not in page


def test_an_officer_sees_which_case_awaits_a_signature() -> None:
    _, gateway = with_worklist([CASE | {"is_proposed": True}])
    page = gateway.get("/work", headers=ENGLISH).text
    assert "Awaiting signature" in page
    assert "shown=to-confirm" not in page


def test_a_row_says_that_its_proposal_has_come_back() -> None:
    _, gateway = with_worklist([CASE | {"has_returned_proposal": True}])
    assert "Proposal came back" in gateway.get("/work", headers=ENGLISH).text
