"""An officer who approves an older application is asked which certificate is to be valid."""

from __future__ import annotations

import re

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.cases.next_step import Shown, next_step
from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.fakes import CASE, FILE, ITEM
from tests.support.gateway.staff_case import ENGLISH, PAGE, SENT_TO, UNEDITED, staff

translate = CATALOGUES["en"]
PERMIT = {"name": ITEM["name"], "electronic": True, "replaces_by": ["id_number"]}
OFFERED = {"item": ITEM | {"documents": [], "result": PERMIT}, "case": CASE | {"status": "accepted"}}
ADDRESS = {"title": dict.fromkeys(LANGUAGES, "Address"), "format": None, "labels": {}}
NEWER = {
    "number": "OH-2",
    "submitted_at": "2026-03-05T02:00:00+00:00",
    "may_replace": True,
    "answers": [ADDRESS | {"here": "<Old Street>", "there": "New Street"}],
}


def test_page_asks_for_a_choice_and_shows_the_differences() -> None:
    conflict = InvalidInput([Fault(pointer="/newer", rule="choose", value="OH-2")])
    rpc, gateway = staff(file=OFFERED | {"actions": ["approve"]}, act_on_case=conflict, get_newer_certificate=NEWER)
    assert 'name="newer" value="ask"' in gateway.get(PAGE, headers=ENGLISH).text
    posted = {"next": "approve", "_version": "1", "newer": "ask", "note": "fine"}
    page = gateway.post(SENT_TO, data=posted, headers=ENGLISH)
    assert page.status_code == 422
    assert rpc.of("cases.act_on_case") == [("OH-1", "approve", "fine", None, UNEDITED | {"newer": "ask"}, [1])]
    for shown in (translate("newer.title"), "&lt;Old Street&gt;", "New Street", 'href="/cases/OH-2"'):
        assert shown in page.text
    assert 'name="next" value="approve"' in page.text
    assert 'name="newer" value="ask"' not in page.text.partition("<main")[2].partition("</main>")[0]


@pytest.mark.parametrize("rule", ["choose", "shorter"])
def test_another_language_asks_again(rule: str) -> None:
    conflict = InvalidInput([Fault(pointer="/newer", rule=rule, value="2031-12-27")])
    rpc, gateway = staff(file=OFFERED | {"actions": ["approve"]}, act_on_case=conflict, get_newer_certificate=NEWER)
    page = gateway.post(SENT_TO, data={"next": "approve", "_version": "1", "newer": "ask"}, headers=ENGLISH).text
    (form,) = [form for form in re.findall(r"<form.*?</form>", page, re.DOTALL) if '?lang=zh-Hant"' in form]
    gateway.post(f"{SENT_TO}?lang=zh-Hant", data=dict(re.findall(r'name="([^"]+)" value="([^"]*)"', form)))
    first, second = rpc.of("cases.act_on_case")
    assert second == (*first[:4], first[4] | {"dry_run": True}, *first[5:])


@pytest.mark.parametrize("may_replace", [True, False])
def test_who_has_reopened_the_case_alone_is_not_offered_to_replace(may_replace: bool) -> None:
    conflict = InvalidInput([Fault(pointer="/newer", rule="choose", value="OH-2")])
    newer = NEWER | {"may_replace": may_replace}
    _, gateway = staff(file=OFFERED | {"actions": ["approve"]}, act_on_case=conflict, get_newer_certificate=newer)
    page = gateway.post(SENT_TO, data={"next": "approve", "_version": "1", "newer": "ask"}, headers=ENGLISH).text
    assert ('value="replace"' in page, translate("rule.reopenedAlone") in page) == (may_replace, not may_replace)


def test_the_page_asks_before_a_certificate_is_shortened() -> None:
    conflict = InvalidInput([Fault(pointer="/newer", rule="shorter", value="2031-12-27")])
    _, gateway = staff(file=OFFERED | {"actions": ["approve"]}, act_on_case=conflict)
    page = gateway.post(SENT_TO, data={"next": "approve", "_version": "1", "newer": "ask"}, headers=ENGLISH).text
    for shown in (
        translate("shorter.title"),
        "27 December 2031",
        'name="newer" value="keep"',
        'name="next" value="approve"',
    ):
        assert shown in page


@pytest.mark.parametrize("choice", ["keep", "replace"])
def test_the_choice_goes_with_the_approval(choice: str) -> None:
    rpc, gateway = staff(file=OFFERED)
    assert gateway.post(SENT_TO, data={"next": "approve", "_version": "1", "newer": choice}).status_code == 303
    assert rpc.of("cases.act_on_case") == [("OH-1", "approve", None, None, UNEDITED | {"newer": choice}, [1])]


@pytest.mark.parametrize(("outcome", "text"), [("approved", "next.result-online"), ("replaced", "next.replaced")])
def test_the_applicant_reads_that_another_certificate_has_replaced_theirs(outcome: str, text: str) -> None:
    approved = CASE | {"status": "closed", "outcome": outcome, "decision": "approved"}
    result = {"form": "certificate", "decision": "approved"}
    step = next_step(
        Shown(FILE | OFFERED | {"case": approved, "result": result}, [], [], can_rate=False, translate=translate)
    )
    assert step is not None
    assert step.text == translate(text, name=ITEM["name"]["en"])


@pytest.mark.parametrize(("delivery", "text"), [("download", "next.result-online"), ("counter", "next.result-paper")])
def test_a_decision_that_can_be_downloaded_is_not_called_a_paper(delivery: str, text: str) -> None:
    file = FILE | {
        "case": CASE | {"status": "closed", "decision": "approved", "outcome": "approved"},
        "item": ITEM | {"result": {"name": ITEM["name"], "electronic": False, "delivery": [delivery]}},
        "result": {"form": "decision", "decision": "approved", "status": "valid", "granted": []},
    }
    step = next_step(Shown(file, [], [], can_rate=False, translate=translate))
    assert step is not None
    assert step.text == translate(text, name=ITEM["name"]["en"])


def test_staff_read_what_a_part_of_a_joint_case_has_lost() -> None:
    lost = {"item": "birth", "item_name": dict.fromkeys(LANGUAGES, "Registration of birth")}
    part = {
        "item": "card",
        "item_name": ITEM["name"],
        "state": "accepted",
        "outcome": None,
        "number": "OH-1",
        "department": "a",
    }
    joint = {"number": "OH-9", "item_name": ITEM["name"], "parts": [part | {"because": [lost]}]}
    _, gateway = staff(file=OFFERED | {"joint": joint, "actions": ["refuse"], "decisions": ["accept_and_approve"]})
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert translate("lost-basis.title", names="Registration of birth") in page
    assert 'value="accept_and_approve"' not in page
