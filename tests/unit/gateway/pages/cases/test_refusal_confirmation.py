"""Decisions that cannot be undone, and of which the applicant is notified at once. They need a reason and a
confirmation."""

from __future__ import annotations

import re
from html import escape, unescape
from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.cases.action_forms import REASONED
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput
from tests.support.gateway.fakes import (
    CASE,
    FILE,
    HISTORY,
    NAME,
    FakeRpc,
    GatewayClient,
    make_gateway_client,
    web_session,
)
from tests.support.gateway.staff_case import UNEDITED

PAGE, SENT_TO = "/cases/OH-1", "/cases/OH-1/actions"
REASON = "The lease ended in March.\nRenew it <first>."
ENGLISH = {"Accept-Language": "en"}
translate = CATALOGUES["en"]


def officer(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    named = {f"cases.{name}": result for name, result in answers.items()}
    file = FILE | {"actions": ["approve", *REASONED], "assigned": "me"}
    session = {"identity.get_web_session": web_session(roles=["officer"], department="civil-affairs")}
    rpc = FakeRpc({"cases.get_case_file": file, "cases.act_on_case": CASE, "cases.add_note": None} | session | named)
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


def typed(action: str = "refuse", reason: str = REASON, **more: str) -> dict[str, str]:
    return {"action": action, f"{action}.reason": reason, "note": "同意", "_version": "1"} | more


def field(text: str) -> str:
    """Return the HTML with which a text field ends if it contains this text."""
    return f">{escape(text)}</textarea>"


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("action", REASONED)
def test_confirmation_page_asks_for_the_reason_and_states_the_consequences(action: str, language: str) -> None:
    rpc, gateway = officer()
    confirmation = gateway.post(
        SENT_TO, data={"action": action, "_version": "1"}, headers={"Accept-Language": language}
    )
    words, key_suffix = CATALOGUES[language], action.removeprefix("accept_and_")
    assert confirmation.status_code == 200
    assert f'name="{action}.reason"' in confirmation.text
    for key in ("told", "ends", "yes"):
        assert words(f"refusal.{key}-{key_suffix}") in confirmation.text
    assert words(f"refusal.sure-{key_suffix}", name=NAME[language]) in confirmation.text
    assert not rpc.of("cases.act_on_case")
    done = gateway.post(SENT_TO, data=typed(action, sure="yes"))
    assert (done.status_code, done.headers["location"]) == (303, f"{PAGE}?acted=1")
    assert rpc.of("cases.act_on_case") == [("OH-1", action, REASON, None, None, [1])]


@pytest.mark.parametrize("is_deemed", [True, False])
def test_refusing_a_renewal_confirms_only_what_the_page_says(is_deemed: bool) -> None:
    renewal = {"last_day": "2027-03-01", "is_deemed_granted": is_deemed}
    rpc, gateway = officer(get_case_file=FILE | {"actions": ["refuse"], "assigned": "me", "renewal": renewal})
    day = translate.day("2027-03-01")
    notice = translate("renewal.staff-deemed" if is_deemed else "renewal.staff-due", day=day)
    assert notice in unescape(gateway.get(PAGE, headers=ENGLISH).text)
    asked = gateway.post(SENT_TO, data=typed(), headers=ENGLISH).text
    assert (translate("renewal.refusal", day=day) in asked) is is_deemed
    confirmed = sorted(set(re.findall(r'name="_confirmed" value="([^"]*)"', asked)))
    assert confirmed == (["deemed-renewed"] if is_deemed else [])
    gateway.post(SENT_TO, data=typed(sure="yes") | {"_confirmed": confirmed})
    assert rpc.of("cases.act_on_case")[0][4] == ({"confirmed": confirmed} if is_deemed else None)


@pytest.mark.parametrize(("note", "is_prefilled"), [("The lease has ended.", True), ("同意", False)])
def test_note_prefills_the_reason_unless_it_is_an_approval(note: str, is_prefilled: bool) -> None:
    _, gateway = officer()
    confirmation = gateway.post(SENT_TO, data={"action": "refuse", "_version": "1", "note": note}).text
    assert (field(note) in confirmation) is is_prefilled
    chosen = gateway.post(SENT_TO, data={"action": "refuse", "_version": "1", "note": "", "standard_text": note}).text
    assert (field(note) in chosen) is is_prefilled


def test_only_texts_for_refusals_are_offered_as_its_reason() -> None:
    uses = ("refusal", None, "approval", "correction")
    texts = [{"id": str(use), "used_for": use, "title": f"for {use}", "text": "…"} for use in uses]
    file = FILE | {"actions": ["approve", *REASONED], "assigned": "me", "texts": texts}
    _, gateway = officer(get_case_file=file)
    for action, offered in (("refuse", ["for refusal", "for None"]), ("reopen", ["for None"])):
        page = gateway.post(SENT_TO, data={"action": action, "_version": "1"}).text
        assert re.findall(r">(for \w+)</option>", page) == offered


def test_an_approval_waits_until_each_warning_is_confirmed() -> None:
    warnings = ["not-recorded", "other-person", "unknown-value:aid", "unknown-limit:pay", "repeat:202603020000017"]

    def act(_number, _action, _note, _form, details, _version):
        if unconfirmed := [warning for warning in warnings if warning not in details["confirmed"]]:
            raise InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": value} for value in unconfirmed])

    rpc, gateway = officer()
    rpc.answers["cases.act_on_case"] = act
    question = gateway.post(SENT_TO, data=typed(action="approve"), headers={"Accept-Language": "en"}).text
    for sentence in ("it is not known whether", "was not checked against it", "Case 202603020000017 has the same"):
        assert sentence in question
    assert "its ID number or bank account is not" in question
    assert "will be issued without it" in question
    shown = re.findall(r'name="_confirmed" value="([^"]+)"', question)
    assert gateway.post(SENT_TO, data=typed(action="approve") | {"_confirmed": shown}).status_code == 303


@pytest.mark.parametrize("query", ["lang=zh-Hant", "text-size=large"])
def test_another_language_or_text_size_confirms_no_warning(query: str) -> None:
    warning = "granted-before:202603020000017"

    def act(_number, _action, _note, _form, details, _version):
        if warning not in details["confirmed"]:
            raise InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": warning}])

    rpc, gateway = officer()
    rpc.answers["cases.act_on_case"] = act
    question = gateway.post(SENT_TO, data=typed(action="approve"), headers=ENGLISH).text
    (form,) = [form for form in re.findall(r"<form.*?</form>", question, re.DOTALL) if f'?{query}"' in form]
    hidden = {name: unescape(value) for name, value in re.findall(r'name="([^"]+)" value="([^"]*)"', form)}
    response = gateway.post(f"{SENT_TO}?{query}", data=hidden)
    assert response.status_code == 200
    assert f'name="_confirmed" value="{warning}"' in response.text


@pytest.mark.parametrize(
    ("warning", "title"),
    [("employee", "Approve for this employee?"), ("other-person", "Approve for another person or payee?")],
)
def test_a_question_about_the_person_in_the_form_does_not_call_the_account_unverified(warning: str, title: str) -> None:
    _, gateway = officer(act_on_case=InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": warning}]))
    question = gateway.post(SENT_TO, data=typed(action="approve"), headers=ENGLISH).text
    assert title in question
    assert translate("filed-by.confirm-title") not in question


def test_a_warning_about_a_company_is_asked_again_until_it_has_a_reason() -> None:
    def act(_number, _action, _note, _form, details, _version):
        if not details["confirmed"]:
            raise InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": "deregistered"}])
        if "confirmed_reason" not in details:
            raise InvalidInput([{"pointer": "/confirmed_reason", "rule": "required", "value": True}])

    rpc, gateway = officer()
    rpc.answers["cases.act_on_case"] = act
    confirmed = typed(action="approve") | {"_confirmed": "deregistered", "confirmed_reason": ""}
    for posted, status in ((typed(action="approve"), 200), (confirmed, 422)):
        page = gateway.post(SENT_TO, data=posted, headers={"Accept-Language": "en"})
        assert page.status_code == status
        assert "The company is deregistered" in page.text
        assert re.search(r'<textarea[^>]*name="confirmed_reason"', page.text)
    assert "Enter why you approve" in page.text
    assert gateway.post(SENT_TO, data=confirmed | {"confirmed_reason": "It cancels the licence."}).status_code == 303


def test_approving_is_one_press() -> None:
    rpc, gateway = officer()
    assert gateway.post(SENT_TO, data=typed(action="approve")).status_code == 303
    assert rpc.of("cases.act_on_case") == [("OH-1", "approve", "同意", None, UNEDITED, [1])]


@pytest.mark.parametrize(
    ("action", "rule", "message"),
    [
        ("refuse", "required", translate("refusal.reason-needed")),
        ("refuse", "readsAsApproval", translate("refusal.is-approval", reason="OK")),
        ("extend_limit", "readsAsApproval", translate("extension.no-reason", reason="OK")),
    ],
)
def test_a_refused_reason_is_explained_at_its_field(action: str, rule: str, message: str) -> None:
    _, gateway = officer(act_on_case=InvalidInput([{"pointer": "/note", "rule": rule, "value": "OK"}]))
    page = gateway.post(SENT_TO, data=typed(action, reason="OK", sure="yes"), headers=ENGLISH)
    assert page.status_code == 422
    assert 'href="#reason"' in page.text
    assert message in unescape(page.text)


def test_cancelling_the_confirmation_keeps_all_input() -> None:
    rpc, gateway = officer()
    page = gateway.post(SENT_TO, data=typed(sure="no", text="for colleagues"), headers=ENGLISH)
    for value in ("同意", "for colleagues"):
        assert field(value) in page.text
    assert f'name="refuse.reason" value="{escape(REASON)}"' in page.text
    assert not rpc.of("cases.act_on_case")
    assert not rpc.of("cases.add_note")


def test_switching_language_on_the_confirmation_keeps_all_input() -> None:
    _, gateway = officer()
    page = gateway.post(SENT_TO, data=typed() | {"missing": ["one", "two"]}, headers=ENGLISH).text
    languages = page.partition("<nav")[2].partition("</nav>")[0]
    for name, value in (("refuse.reason", escape(REASON)), ("note", "同意"), ("missing", "one"), ("missing", "two")):
        assert f'name="{name}" value="{value}"' in languages


@pytest.mark.parametrize("sure", [{}, {"sure": "yes"}])
def test_concurrently_changed_case_returns_412_and_keeps_the_reason(sure: dict[str, str]) -> None:
    file = FILE | {"case": CASE | {"sequence": 2}, "actions": list(REASONED)}
    rpc, gateway = officer(get_case_file=file, act_on_case=CaseChanged("OH-1", 2))
    page = gateway.post(SENT_TO, data=typed() | sure, headers=ENGLISH)
    assert page.status_code == 412
    assert translate("case.changed-meanwhile") in page.text
    assert f'name="refuse.reason" value="{escape(REASON)}"' in page.text
    assert 'name="_version" value="2"' in page.text
    assert len(rpc.of("cases.get_case_file")) == 1


def test_case_that_can_no_longer_be_refused_returns_409() -> None:
    _, gateway = officer(get_case_file=FILE | {"actions": ["claim"]})
    assert gateway.post(SENT_TO, data=typed(), headers=ENGLISH).status_code == 409


@pytest.mark.parametrize("sure", [{}, {"sure": "yes"}])
@pytest.mark.parametrize("error", [CaseChanged("OH-1", 3), ActionNotAllowed("refuse", "closed")])
def test_double_submit_redirects_to_the_result_of_the_first(error: Exception, sure: dict[str, str]) -> None:
    refused = HISTORY[0] | {"sequence": 2, "event": "case.refused", "note": REASON}
    file = FILE | {"case": CASE | {"sequence": 3}, "history": [*HISTORY, refused], "actions": ["reopen"]}
    _, gateway = officer(get_case_file=file, act_on_case=error)
    assert gateway.post(SENT_TO, data=typed() | sure).headers["location"] == f"{PAGE}?acted=1"
    assert gateway.post(SENT_TO, data=typed(reason="Another reason") | sure).status_code in (409, 412)


def test_validation_error_of_the_service_is_shown_at_the_reason() -> None:
    error = InvalidInput([{"pointer": "/note", "rule": "maxLength", "value": 2_000}])
    _, gateway = officer(act_on_case=error)
    page = gateway.post(SENT_TO, data=typed(sure="yes"), headers=ENGLISH)
    assert page.status_code == 422
    assert 'href="#reason"' in page.text


def test_an_internal_note_does_not_lose_the_reason() -> None:
    _, gateway = officer()
    page = gateway.post(f"{PAGE}/notes", data={"text": "for colleagues", "refuse.reason": REASON}, headers=ENGLISH)
    assert f'name="refuse.reason" value="{escape(REASON)}"' in page.text
