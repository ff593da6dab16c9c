"""A form that is sent after the session has ended comes back filled in, but only for the same person."""

from __future__ import annotations

import re
from typing import Any
from urllib.parse import quote

import httpx2
import pytest

from gateway.rpc.calls import InternalError
from onehall.contracts.errors import (
    CaseChanged,
    ServiceUnavailable,
    StepUpRequired,
    TooManyAttempts,
)
from tests.support.gateway.applicant_client import KEY, FakeDraft
from tests.support.gateway.fakes import BASE, FILE, ITEM, NAME, documents_of, make_gateway_client
from tests.support.gateway.form_recovery import HTML, Browser, Identity, filled_form

QUESTIONS = f"/drafts/{KEY}/questions/1"
AT_KIOSK = f"/kiosk/drafts/{KEY}/questions/full-name"
"""The URL of a question at a kiosk, which shows one question on each page."""
WORDS = "Haus am Ende der Straße <b>二十分钟</b>"


@pytest.fixture
def browser() -> Browser:
    return Browser(Identity())


def send_late(browser: Browser, page: str, sent_to: str, opener: str = "anna", **typed: str) -> httpx2.Response:
    """Open a page as the person `opener`, sign out in another window, and then send the form on the page. Return the
    response to this."""
    browser.use("onehall_web", f"web {opener}")
    form = filled_form(browser.gateway.get(page, headers=HTML), sent_to, **typed)
    browser.use("", None)
    return browser.gateway.post(sent_to, data=form, headers=HTML | {"Referer": f"{BASE}{page}"})


def test_a_form_comes_back_as_it_was_typed_and_nothing_is_sent(browser: Browser) -> None:
    login = send_late(browser, QUESTIONS, QUESTIONS, full_name=WORDS, ground="study", people="3")
    back = browser.sign_in(login, "anna")
    page = browser.gateway.get(back.headers["location"], headers=HTML)
    assert page.url.path == QUESTIONS
    assert "&lt;b&gt;二十分钟&lt;/b&gt;" in page.text
    assert re.search(r'value="study"[^>]* checked', page.text)
    assert "We have kept what you typed" in page.text
    assert not browser.rpc.of("cases.save_draft")
    # after the form was sent, it is stored nowhere
    browser.gateway.post(QUESTIONS, data=filled_form(page, QUESTIONS, full_name=WORDS), headers=HTML)
    assert browser.rpc.of("cases.save_draft")
    assert browser.rpc.kept == {}


@pytest.mark.attack("the next user of a device reads what the previous user typed")
def test_somebody_else_gets_neither_the_text_nor_a_hint(browser: Browser) -> None:
    login = send_late(browser, "/cases/OH-1", "/cases/OH-1/actions", "officer", note=WORDS, action="refuse")
    back = browser.sign_in(login, "berta")
    assert back.headers["location"] == "/"
    (unsent_id,) = browser.rpc.kept
    page = browser.gateway.get(f"{QUESTIONS}?unsent={unsent_id}", headers=HTML)
    assert "二十分钟" not in page.text
    assert "We have kept what you typed" not in page.text


@pytest.mark.attack("a form that one person opened is submitted in another person's session")
def test_unsent_form_belongs_to_its_author_and_not_to_the_current_user(browser: Browser) -> None:
    browser.use("onehall_web", "web anna")
    form = filled_form(browser.gateway.get(QUESTIONS, headers=HTML), QUESTIONS, full_name=WORDS)
    browser.use("onehall_web", "web berta")
    page = browser.gateway.post(QUESTIONS, data=form, headers=HTML | {"Referer": f"{BASE}{QUESTIONS}"})
    assert page.status_code == 409, "nothing is filed in Berta's name"
    assert not browser.rpc.of("cases.save_draft")
    assert "二十分钟" not in page.text
    assert [opener for opener, _ in browser.rpc.kept.values()] == [["anna", None]]


def test_secrets_and_forms_without_input_are_not_stored(browser: Browser) -> None:
    secrets = {"password": "p-1", "new_password": "p-2", "code": "123456", "credential": "{}"}
    page, sent_to = "/cases/OH-1", "/cases/OH-1/actions"
    login = send_late(browser, page, sent_to, "officer", action="accept", note="", **secrets)
    assert login.headers["location"] == f"/login/start?next={quote(page, safe='')}"
    send_late(browser, page, sent_to, "officer", next="accept", shown="overdue", assigned="officer2")
    send_late(browser, page, sent_to, "officer", action="accept", note="text", **secrets)
    ((_, form),) = browser.rpc.kept.values()
    assert not set(secrets.values()) & {value for _, value in form["typed"]}


@pytest.mark.attack("unsent forms fill the database")
def test_form_with_a_missing_or_forged_opener_is_not_stored(browser: Browser) -> None:
    for opener in ("", "forged", "eyJvZiI6WyJhbm5hIl19"):
        browser.gateway.post(QUESTIONS, data={"full_name": WORDS, "_opener": opener}, headers=HTML)
    assert browser.rpc.kept == {}


def test_a_file_has_to_be_chosen_again_but_not_the_text_typed_beside_it(browser: Browser) -> None:
    page, identity = "/cases/OH-1/correct", {"code": "identity", "name": NAME, "required": True, "source": "applicant"}
    about = {
        "item": ITEM | {"documents": [identity]},
        "documents": documents_of({"code": "identity", "types": ["pdf"]}),
    }
    browser.rpc.answers["cases.get_case_file"] = FILE | about | {"actions": ["correct"]}
    browser.use("onehall_web", "web anna")
    form = filled_form(browser.gateway.get(page, headers=HTML), page, full_name=WORDS)
    browser.use("", None)
    files = {"_file.identity": ("a.pdf", b"%PDF-1.7" * 50_000)}
    sent = f"{page}/documents/identity"
    login = browser.gateway.post(sent, data=form, files=files, headers=HTML | {"Referer": f"{BASE}{page}"})
    page = browser.gateway.get(browser.sign_in(login, "anna").headers["location"], headers=HTML)
    assert "二十分钟" in page.text
    assert "Choose them again" in page.text


def test_step_up_authentication_keeps_the_input(browser: Browser) -> None:
    browser.use("onehall_web", "web anna")
    form = filled_form(browser.gateway.get(QUESTIONS, headers=HTML), QUESTIONS, full_name=WORDS, ground="home")
    browser.rpc.answers["cases.save_draft"] = StepUpRequired(2)
    response = browser.gateway.post(QUESTIONS, data=form, headers=HTML | {"Referer": f"{BASE}{QUESTIONS}"})
    assert "acr=2" in response.headers["location"]
    page = browser.gateway.get(browser.sign_in(response, "anna").headers["location"], headers=HTML)
    assert "二十分钟" in page.text


def test_what_a_clerk_typed_waits_until_the_citizen_is_back(browser: Browser) -> None:
    path = f"/hall/visit{QUESTIONS}"
    browser.use("onehall_visit", "karl clerk")
    form = filled_form(browser.gateway.get(path, headers=HTML), path, full_name=WORDS)
    browser.use("", None)
    counter = browser.gateway.post(path, data=form, headers=HTML | {"Referer": f"{BASE}{path}"})
    login = browser.gateway.get(counter.headers["location"], headers=HTML)
    there = browser.sign_in(login, "clerk", "hall")
    page = browser.gateway.get(there.headers["location"], headers=HTML)
    assert "what you typed for the last person" in page.text
    assert "二十分钟" not in page.text
    card = filled_form(page, "/hall/visits", id_number="1")
    browser.rpc.answers["identity.prove_presence"] = {"presence_token": "p"}
    browser.rpc.answers |= {"identity.open_visit": "lena clerk", "identity.end_visit": None}
    assert browser.gateway.post("/hall/visits", data=card, headers=HTML).headers["location"] == "/hall/visit/"
    browser.rpc.answers["identity.open_visit"] = "karl clerk"
    begun = browser.gateway.post("/hall/visits", data=card, headers=HTML)
    again = browser.gateway.get(begun.headers["location"], headers=HTML)
    assert again.url.path == path
    assert "二十分钟" in again.text


@pytest.mark.attack("a form that one person opened is submitted in another person's session")
def test_a_page_of_the_citizen_before_files_nothing_for_the_next(browser: Browser) -> None:
    path = f"/hall/visit{QUESTIONS}"
    browser.use("onehall_visit", "karl clerk")
    form = filled_form(browser.gateway.get(path, headers=HTML), path, full_name=WORDS, ground="home")
    browser.use("onehall_visit", "lena clerk")
    page = browser.gateway.post(path, data=form, headers=HTML)
    assert page.status_code == 409
    assert not browser.rpc.of("cases.save_draft")


def test_json_request_without_a_session_returns_401(browser: Browser) -> None:
    for path in ("/inbox/browsers/remove", "/drafts/d-1", "/account/security/passkey/options"):
        response = browser.gateway.post(path, headers={"Accept": "application/json"})
        assert response.status_code == 401, "a script would take a page for a successful answer"


def test_kiosk_stores_no_unsent_form(browser: Browser) -> None:
    browser.use("onehall_kiosk", "kiosk anna")
    form = filled_form(browser.gateway.get(AT_KIOSK, headers=HTML), AT_KIOSK, full_name=WORDS)
    for cookie, secret, leads_to in (("", None, "/kiosk/sign-in?next="), ("onehall_kiosk", "kiosk berta", "/kiosk/")):
        browser.use(cookie, secret)
        assert browser.gateway.post(AT_KIOSK, data=form, headers=HTML).headers["location"].startswith(leads_to)
    assert browser.rpc.kept == {}


def test_form_post_to_an_oauth_client_has_no_opener_field() -> None:
    posts = {"page": "form_post", "action": "https://rp.example/cb", "fields": [["code", "c"]]}
    browser = Browser(Identity({"identity.answer_authorization": posts}))
    browser.use("onehall_web", "web anna")
    page = browser.gateway.get("/oauth/authorize?client_id=rp", headers=HTML)
    assert "https://rp.example/cb" in page.text
    assert "_opener" not in page.text.partition("https://rp.example/cb")[2].partition("</form>")[0]


@pytest.mark.parametrize("place", ["", "/kiosk"])
@pytest.mark.parametrize(
    "error", [ServiceUnavailable("cases"), InternalError("x"), TooManyAttempts(5), CaseChanged("OH-1", 9)]
)
def test_an_error_leads_back_to_what_was_typed(browser: Browser, error: Exception, place: str) -> None:
    path = AT_KIOSK if place else QUESTIONS
    browser.use(f"onehall_{place[1:] or 'web'}", f"{place[1:] or 'web'} anna")
    typed = filled_form(browser.gateway.get(path, headers=HTML), path, full_name=WORDS, ground="home")
    browser.rpc.answers["cases.save_draft"] = error
    headers = HTML | {"Referer": f"{BASE}{path}"}
    failed = browser.gateway.post(path, data=typed, headers=headers)
    assert failed.status_code >= 409
    back = f"{path}?unsent=back"
    sent_back = filled_form(failed, back)
    # the page itself cannot be shown either, but the URL still allows a retry
    browser.rpc.answers["cases.get_draft"] = ServiceUnavailable("cases")
    again = browser.gateway.post(back, data=sent_back | {"full_name": WORDS}, headers=headers)
    assert again.status_code == 503
    browser.rpc.answers["cases.get_draft"] = FakeDraft().read()
    page = browser.gateway.post(back, data=filled_form(again, back) | {"full_name": WORDS}, headers=headers)
    assert page.status_code == 200
    assert "&lt;b&gt;二十分钟&lt;/b&gt;" in page.text
    assert "We have kept what you typed" in page.text
    assert len(browser.rpc.of("cases.save_draft")) == 1, "nothing is sent again by itself"


def test_form_from_a_post_response_is_restored_on_its_own_page(browser: Browser) -> None:
    sent_to = "/cases/OH-1/actions"
    browser.use("onehall_web", "web officer")
    typed = {"refuse.reason": WORDS, "action": "refuse"}
    response = browser.gateway.post(
        sent_to, data=filled_form(browser.gateway.get("/cases/OH-1", headers=HTML), sent_to, **typed)
    )
    form = filled_form(response, sent_to, sure="yes") | typed
    headers = HTML | {"Referer": f"{BASE}{sent_to}"}
    browser.rpc.answers["cases.act_on_case"] = ServiceUnavailable("cases")
    failed = browser.gateway.post(sent_to, data=form, headers=headers)
    back = f"{sent_to}?unsent=back"
    posted = filled_form(failed, back) | typed
    on = browser.gateway.post(back, data=posted, headers=headers)
    assert (on.status_code, on.headers["location"]) == (307, "/cases/OH-1?unsent=back"), (
        "status 307 makes the browser send the form again"
    )
    assert "二十分钟" in browser.gateway.post(on.headers["location"], data=posted, headers=headers).text
    browser.use("", None)
    login = browser.gateway.post(sent_to, data=form, headers=headers)
    there = browser.gateway.get(browser.sign_in(login, "officer").headers["location"], headers=HTML)
    assert "二十分钟" in browser.gateway.get(there.headers["location"], headers=HTML).text


def test_anonymous_form_is_restored_after_an_error() -> None:
    browser = Browser(Identity({"identity.begin_registration": ServiceUnavailable("identity")}))
    headers = HTML | {"Referer": f"{BASE}/register"}
    typed = {"email": "anna@example.org", "phone": "13800138000"}
    failed = browser.gateway.post("/register", data=typed, headers=headers)
    assert failed.status_code == 503
    page = browser.gateway.post(
        "/register?unsent=back", data=filled_form(failed, "/register?unsent=back"), headers=headers
    )
    assert 'value="anna@example.org"' in page.text


def test_input_stays_on_the_page_if_identity_cannot_store_it(browser: Browser) -> None:
    browser.rpc.answers["identity.keep_unsent_form"] = ServiceUnavailable("identity")
    page = send_late(browser, QUESTIONS, QUESTIONS, full_name="二十分钟")
    assert page.status_code == 503
    assert 'value="二十分钟"' in page.text


def test_form_is_restored_only_for_its_author(browser: Browser) -> None:
    browser.use("onehall_web", "web anna")
    typed = filled_form(browser.gateway.get(QUESTIONS, headers=HTML), QUESTIONS, full_name=WORDS, _sent_to=QUESTIONS)
    browser.use("onehall_web", "web berta")
    assert "二十分钟" not in browser.gateway.post(f"{QUESTIONS}?unsent=back", data=typed, headers=HTML).text
    # the session ends once more, and the form is kept again
    browser.use("", None)
    login = browser.gateway.post(f"{QUESTIONS}?unsent=back", data=typed, headers=HTML)
    page = browser.gateway.get(browser.sign_in(login, "anna").headers["location"], headers=HTML)
    assert "二十分钟" in page.text


def test_input_is_kept_while_identity_is_down(browser: Browser) -> None:
    browser.use("onehall_web", "web anna")
    typed = filled_form(browser.gateway.get(QUESTIONS, headers=HTML), QUESTIONS, full_name="二十分钟")
    browser = Browser(Identity({"identity.get_web_session": ServiceUnavailable("identity")}))
    browser.use("onehall_web", "web anna")
    failed = browser.gateway.post(QUESTIONS, data=typed, headers=HTML | {"Referer": f"{BASE}{QUESTIONS}"})
    assert failed.status_code == 503
    assert 'value="二十分钟"' in failed.text


NEW_KEY = "B" * 43


def change_key(browser: Browser, **settings: Any) -> None:
    """Replace the gateway by one whose cookie key has changed, as operators do. The browser keeps its cookies."""
    cookies = browser.gateway.cookies
    browser.gateway = make_gateway_client(browser.rpc, cookie_key=NEW_KEY, **settings)
    browser.gateway.cookies = cookies


def test_form_survives_a_cookie_key_rotation(browser: Browser) -> None:
    browser.use("onehall_web", "web anna")
    form = filled_form(browser.gateway.get(QUESTIONS, headers=HTML), QUESTIONS, full_name=WORDS, ground="home")
    change_key(browser, other_cookie_key="A" * 43)
    browser.gateway.post(QUESTIONS, data=form, headers=HTML)
    assert len(browser.rpc.of("cases.save_draft")) == 1
    # and if somebody else is signed in by then, it is kept for Anna
    browser.use("onehall_web", "web berta")
    assert browser.gateway.post(QUESTIONS, data=form, headers=HTML).status_code == 409
    assert [opener for opener, _ in browser.rpc.kept.values()] == [["anna", None]]


@pytest.mark.parametrize("next_citizen", ["karl clerk", "lena clerk"])
def test_form_with_an_undecryptable_opener_is_rejected_at_a_counter(browser: Browser, next_citizen: str) -> None:
    path = f"/hall/visit{QUESTIONS}"
    browser.use("onehall_visit", "karl clerk")
    form = filled_form(browser.gateway.get(path, headers=HTML), path, full_name=WORDS, ground="home")
    change_key(browser)
    browser.use("onehall_visit", next_citizen)
    refused = browser.gateway.post(path, data=form, headers=HTML)
    assert refused.status_code == 409
    assert "二十分钟" not in refused.text, "the next citizen sees the screen"
    assert not browser.rpc.of("cases.save_draft")


@pytest.mark.parametrize("is_signed_in", [True, False])
def test_form_with_an_undecryptable_opener_is_not_lost_for_its_author(browser: Browser, *, is_signed_in: bool) -> None:
    browser.use("onehall_web", "web anna")
    form = filled_form(browser.gateway.get(QUESTIONS, headers=HTML), QUESTIONS, full_name="二十分钟", ground="home")
    change_key(browser)
    browser.use("onehall_web", "web anna" if is_signed_in else None)
    headers = HTML | {"Referer": f"{BASE}{QUESTIONS}"}
    refused = browser.gateway.post(QUESTIONS, data=form, headers=headers)
    assert refused.status_code == 409
    assert not browser.rpc.of("cases.save_draft")
    assert ('target="_blank"' in refused.text) is not is_signed_in
    browser.use("onehall_web", "web anna")
    back = f"{QUESTIONS}?unsent=back"
    page = browser.gateway.post(back, data=filled_form(refused, back), headers=headers)
    assert 'value="二十分钟"' in page.text
    browser.gateway.post(QUESTIONS, data=filled_form(page, QUESTIONS), headers=headers)
    assert len(browser.rpc.of("cases.save_draft")) == 1
