"""The pages: what they show, in which language, and what their forms send."""

from __future__ import annotations

import asyncio
import re
from datetime import timedelta
from typing import Any
from urllib.parse import quote

import pytest

from chassis.util import clock
from gateway.i18n import CATALOGUES
from gateway.pages.forms.fields import value_of
from gateway.rpc.calls import Call
from gateway.web.input_limits import MAX_COMMENT, MAX_NOTE
from gateway.web.layout import unread_badge
from onehall.contracts.actors import Mandate
from onehall.contracts.errors import (
    ActionNotAllowed,
    CaseAlreadyRated,
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceUnavailable,
    SessionEnded,
    SignInRefused,
)
from services.cases.rules import validation
from services.rating import domain
from tests.support.gateway.applicant_client import KEY, FakeDraft, answer, submit
from tests.support.gateway.fakes import (
    BASE,
    CASE,
    CLOSING,
    EVIDENCE,
    FILE,
    HISTORY,
    ITEM,
    NAME,
    RATED,
    RATING,
    SHOWN,
    UNRATED,
    FakeRpc,
    bearer,
    documents_of,
    listed,
    make_gateway_client,
    web_session,
)
from tests.support.gateway.sessions import EMPTY, MANDATE, acting, acting_for, signed_in
from tests.support.gateway.staff_case import UNEDITED

CLOSED = CASE | {"status": "closed", "decision": "approved", "outcome": "approved"}
RATING_ANSWERS = {
    "cases.get_encounters": SHOWN,
    "rating.list_encounters": listed(UNRATED),
    "rating.rate_encounter": RATING,
}
BROWSER = {"Accept": "text/html"}


@pytest.mark.parametrize(
    "page",
    [
        "/cases",
        "/cases/OH-1",
        "/inbox",
        "/items/residence-permit/apply",
        "/department/",
        "/account/",
        "/account/access-log",
        "/account/mandates",
        "/account/mandates/new",
    ],
)
def test_private_page_redirects_to_sign_in_with_next(page: str) -> None:
    response = make_gateway_client(FakeRpc({"cases.get_item": ITEM})).get(page)
    assert response.status_code == 303
    assert response.headers["location"] == f"/login/start?next={page.replace('/', '%2F')}"


@pytest.mark.parametrize(
    ("button", "referer", "leads_to"),
    [
        ("/drafts/d-1/documents/identity", "/drafts/d-1/documents?attached=1", "/drafts/d-1/documents?attached=1"),
        ("/drafts/d-1/questions/1", "/drafts/d-1/questions/1?change=1", "/drafts/d-1/questions/1?change=1"),
        ("/items/residence-permit/apply", "/items/residence-permit/apply", "/items/residence-permit/apply"),
        ("/cases/OH-1/actions", None, "/cases/OH-1"),
        ("/cases/OH-1/actions", "//elsewhere.example/cases", "/cases/OH-1"),
        ("/cases/OH-1/actions", ".elsewhere.example/cases", "/cases/OH-1"),
    ],
)
def test_post_without_a_session_redirects_to_sign_in_and_back_to_its_page(
    button: str, referer: str, leads_to: str
) -> None:
    client = make_gateway_client(FakeRpc({"cases.get_item": ITEM}))
    headers = {"Referer": f"{BASE}{referer}"} if referer else {}
    location = client.post(button, headers=headers).headers["location"]
    assert location == f"/login/start?next={quote(leads_to, safe='')}"


@pytest.mark.parametrize("place", ["/hall", "/kiosk"])
def test_hall_and_kiosk_redirect_to_their_trailing_slash(place: str) -> None:
    assert make_gateway_client(FakeRpc()).get(place).headers["location"] == f"{place}/"


def test_ended_session_redirects_to_sign_in() -> None:
    _, client = signed_in({"identity.get_web_session": SessionEnded()})
    assert client.get("/cases").headers["location"].startswith("/login/start")


def test_expired_token_is_refreshed() -> None:
    sessions = [web_session(exp=1), web_session()]
    rpc, client = signed_in({"identity.get_web_session": lambda _: sessions.pop(0)})
    assert client.get("/cases").status_code == 200
    assert len(rpc.of("identity.get_web_session")) == 2


def test_session_is_cached() -> None:
    rpc, client = signed_in({})
    for _ in range(3):
        assert client.get("/cases").status_code == 200
    assert len(rpc.of("identity.get_web_session")) == 1


@pytest.mark.parametrize(("language", "word"), [("zh-Hans", "首页"), ("zh-Hant", "首頁"), ("en", "Home")])
def test_language_choice_is_remembered(language: str, word: str) -> None:
    guide = {"life_events": [], "themes": [], "popular": [ITEM | {"online": True}], "total": 1}
    client = make_gateway_client(FakeRpc({"cases.get_guide": guide}))
    for path in (f"/?lang={language}", "/"):
        page = client.get(path, headers={"Accept-Language": "fr"})
        assert f'<html lang="{language}"' in page.text
        assert word in page.text
    assert ITEM["name"][language] in page.text


@pytest.mark.parametrize("page", ["/drafts/d-1/qr", "/cases/OH-1/actions", "/joint/OH-1/withdraw"])
def test_language_chosen_on_a_post_result_page_is_remembered(page: str) -> None:
    client = make_gateway_client(FakeRpc())
    assert client.get(f"{page}?lang=zh-Hant").status_code == 303
    assert client.cookies["onehall_language"] == "zh-Hant"


def test_the_accounts_language_comes_before_the_browsers() -> None:
    session = web_session() | {"locale": "zh-Hant"}
    _, client = signed_in({"identity.get_web_session": session})
    assert '<html lang="zh-Hant"' in client.get("/cases", headers={"Accept-Language": "en"}).text


def test_a_form_is_saved_as_its_schema_wants_it_and_filed_as_it_was_checked() -> None:
    draft = FakeDraft()
    rpc, client = signed_in(draft.answers)
    typed = {"full_name": " 张三 ", "ground": "home", "people": "3", "alone": "false", "since": "", "odd": "1"}
    assert answer(client, typed).headers["location"] == f"/drafts/{KEY}/check"
    assert draft.form == {"full_name": "张三", "ground": "home", "people": 3, "alone": False}
    response = submit(client)
    assert (response.status_code, response.headers["location"]) == (303, "/cases/OH-1?submitted=1")
    assert rpc.of("cases.submit_from_draft") == [(KEY, {"revision": 4, "is_whole": True, "account": {}})]


@pytest.mark.parametrize("key", ["", "  ", "\xa0", "\u2003"])
def test_draft_without_an_idempotency_key_gets_one(key: str) -> None:
    rpc, client = signed_in(FakeDraft().answers)
    client.post("/items/residence-permit/apply", data={"idempotency_key": key})
    ((draft, *_),) = rpc.of("cases.begin_draft")
    assert len(draft) == 36


@pytest.mark.parametrize(
    ("kind", "status"),
    [
        ("multipart/form-data; boundary=b", 401),
        ("multipart/form-data; boundary=b; charset=UTF-8", 401),
        ("multipart/form-data; boundary=b; charset=utf-7", 415),
        ("multipart/form-data; boundary=b; charset=unicode_escape", 415),
        ("multipart/form-data; boundary=b; charset=none-such", 415),
        ("application/x-www-form-urlencoded; charset=utf-16", 415),
    ],
)
def test_forms_are_utf8(kind: str, status: int) -> None:
    rpc = FakeRpc({"identity.sign_in": SignInRefused()})
    body = b'--b\r\nContent-Disposition: form-data; name="username"\r\n\r\n\\ud800\r\n--b--\r\n'
    response = make_gateway_client(rpc).post("/login", content=body, headers={"Content-Type": kind})
    assert response.status_code == status
    assert len(rpc.calls) == (status == 401)


def test_invalid_form_is_shown_again_with_its_values_and_every_error() -> None:
    _, client = signed_in(FakeDraft().answers)
    page = answer(client, {"people": '"><script>', "ground": "home"})
    assert page.status_code == 422
    assert '<a href="#full_name">Full name: Fill this in.</a>' in page.text
    assert "Enter a whole number." in page.text
    assert 'value="&#34;&gt;&lt;script&gt;"' in page.text
    assert 'value="home" checked' in page.text


def test_submission_errors_are_shown_on_the_last_page_with_links() -> None:
    errors = [
        {"pointer": "/form/full_name", "rule": "required", "value": True},
        {"pointer": "/form", "rule": "odd", "value": None},
    ]
    _, client = signed_in(FakeDraft().answers | {"cases.submit_from_draft": InvalidInput(errors)})
    page = submit(client)
    assert page.status_code == 422
    assert '<a href="#full_name">Full name: Fill this in.</a>' in page.text
    assert "This is not right." in page.text
    assert '<p id="full_name-fault"' in page.text, "the link leads to the field with the fault"


def test_a_case_shows_its_history_and_what_may_be_done() -> None:
    _, client = signed_in({"cases.get_case_file": FILE})
    page = client.get("/cases/OH-1", headers={"Accept-Language": "en"})
    assert page.status_code == 200
    assert "Submitted" in page.text
    assert 'name="action" value="withdraw"' in page.text
    assert "/cases/OH-1/rating" not in page.text


def test_an_officer_sees_the_actions_with_a_note() -> None:
    file = FILE | {"actions": ["approve", "refuse"]}
    rpc, client = signed_in({"cases.get_case_file": file, "cases.act_on_case": CASE}, roles=["officer"])
    assert 'id="note"' in client.get("/cases/OH-1").text
    assert client.post("/cases/OH-1/actions", data={"action": "approve", "note": "yes"}).status_code == 303
    assert rpc.of("cases.act_on_case") == [("OH-1", "approve", "yes", None, UNEDITED, [0])]


@pytest.mark.parametrize(
    ("error", "words"),
    [
        ({"pointer": "/note", "rule": "required", "value": True}, "Enter a note."),
        ({"pointer": "/note", "rule": "maxLength", "value": 2_000}, "Use 2000 characters or fewer."),
        ({"pointer": "/action", "rule": "enum", "value": ["accept"]}, "Choose one of the answers shown."),
    ],
)
def test_invalid_note_is_shown_again_with_its_error(error: Any, words: str) -> None:
    file = FILE | {"actions": ["approve"]}
    _, client = signed_in({"cases.get_case_file": file, "cases.act_on_case": InvalidInput([error])}, roles=["officer"])
    note = "写" * 2_001
    page = client.post(
        "/cases/OH-1/actions", data={"action": "approve", "note": note}, headers={"Accept-Language": "en"}
    )
    assert page.status_code == 422
    assert re.search(f'<a href="#note">[^<]+: {re.escape(words)}</a>', page.text)
    assert 'aria-describedby="note-fault"' in page.text
    assert f">{note}</textarea>" in page.text


def test_crlf_counts_as_one_character() -> None:
    rpc, client = signed_in({"cases.act_on_case": CASE, **RATING_ANSWERS})
    client.post("/cases/OH-1/actions", data={"action": "refuse", "refuse.reason": "a\r\nb", "sure": "yes"})
    assert rpc.of("cases.act_on_case") == [("OH-1", "refuse", "a\nb", None, None, [0])]
    lines = "\r\n".join("a" * 500)
    assert client.post("/cases/OH-1/rating", data={"score": "4", "comment": lines}).status_code == 200
    page = client.post("/cases/OH-1/rating", data={"score": "4", "comment": "a" * 1_001})
    assert page.status_code == 422
    assert '<a href="#comment">' in page.text
    assert "1000" in page.text


def test_pages_and_services_have_the_same_limits() -> None:
    assert (MAX_NOTE, MAX_COMMENT) == (validation.MAX_NOTE, domain.MAX_COMMENT)
    file = FILE | {"actions": ["refuse"]}
    _, client = signed_in({"cases.get_case_file": file, **RATING_ANSWERS}, roles=["officer"])
    assert f'maxlength="{MAX_NOTE}"' in client.get("/cases/OH-1").text
    assert f'maxlength="{MAX_COMMENT}"' in client.get("/cases/OH-1/rating").text


@pytest.mark.parametrize(("applicant", "is_own"), [("sub-1", True), ("sub-9", False)])
def test_an_officers_own_case_is_an_applicants_even_when_it_is_closed(applicant: str, is_own: bool) -> None:
    case = CASE | {"applicant": applicant, "status": "closed", "decision": "approved", "outcome": "approved"}
    file = FILE | {"case": case, "actions": []}
    _, client = signed_in({"cases.get_case_file": file, **RATING_ANSWERS}, roles=["officer"])
    assert ('id="next"' in client.get("/cases/OH-1").text) == is_own


@pytest.mark.parametrize(("status", "is_open"), [("submitted", True), ("closed", False), ("withdrawn", False)])
def test_nothing_is_missing_of_a_case_that_has_ended(status: str, is_open: bool) -> None:
    card = {"code": "card", "name": NAME, "required": True, "source": "applicant"}
    documents = documents_of({"code": "card", "types": ["pdf"]}, missing=["card"])
    file = FILE | {"case": CASE | {"status": status}, "item": ITEM | {"documents": [card]}, "documents": documents}
    answers = {"cases.get_case_file": file, "rating.list_encounters": listed(UNRATED)}
    _, client = signed_in(answers)
    assert ('id="document-card"' in client.get("/cases/OH-1").text) == is_open


def test_action_that_is_no_longer_allowed_is_409_with_an_error_summary() -> None:
    _, client = signed_in({"cases.get_case_file": FILE, "cases.act_on_case": ActionNotAllowed("withdraw", "closed")})
    page = client.post("/cases/OH-1/actions", data={"action": "withdraw"})
    assert page.status_code == 409
    assert "govuk-error-summary" in page.text
    assert client.get("/cases/OH-1/actions").headers["location"] == "/cases/OH-1"


def test_a_correction_starts_from_what_was_filed() -> None:
    file = FILE | {
        "actions": ["correct"],
        "history": [HISTORY[0] | {"event": "case.correction-requested", "note": "照片"}],
    }
    rpc, client = signed_in({"cases.get_case_file": file, "cases.act_on_case": CASE})
    page = client.get("/cases/OH-1/correct")
    assert 'value="张三"' in page.text
    assert "照片" in page.text
    assert client.post("/cases/OH-1/correct", data={"full_name": "李四", "ground": "home"}).status_code == 303
    assert rpc.of("cases.act_on_case") == [
        ("OH-1", "correct", None, {"full_name": "李四", "ground": "home"}, None, [0], {"account": {}})
    ]


def test_a_correction_shows_what_was_asked_for_last() -> None:
    card = {"code": "card", "name": {"en": "the old card"}, "required": True, "source": "department"}
    first = HISTORY[0] | {"event": "case.provisionally-accepted", "details": {"missing": [{"document": "card"}]}}
    file = FILE | {
        "actions": ["correct"],
        "case": CASE | {"answer_by": "2026-12-31"},
        "item": ITEM | {"documents": [card]},
        "history": [first, HISTORY[0] | {"event": "case.correction-requested", "note": "照片", "details": {}}],
    }
    _, client = signed_in({"cases.get_case_file": file})
    page = client.get("/cases/OH-1/correct", headers={"Accept-Language": "en"}).text
    assert "照片" in page
    assert "the old card" not in page


def test_staff_read_how_long_the_applicant_has_and_are_not_asked_themselves() -> None:
    case = CASE | {"answer_by": "2026-12-31", "status": "correction_requested"}
    file = FILE | {"case": case, "actions": ["claim"]}
    _, client = signed_in({"cases.get_case_file": file}, roles=["officer"])
    page = client.get("/cases/OH-1", headers={"Accept-Language": "en"}).text
    assert "The applicant must answer by Thursday, 31 December 2026 (that day included)." in page


def case_with_requested_document(
    files: tuple[str, ...] = (), evidence: tuple[str, ...] = (), **described: Any
) -> dict[str, Any]:
    """Return a case in which staff have asked for an optional document. `files` are the states of the files that were
    handed in for it."""
    document = {"code": "paper", "name": NAME, "required": False, "source": "applicant"} | described
    handed_in = [
        {"id": f"f-{n}", "name": "a.pdf", "length": 9, "received": 9, "status": status, "fault": None}
        | {"media_type": "application/pdf"}
        for n, status in enumerate(files)
    ]
    missing = {"missing": [{"document": "paper"}]}
    return FILE | {
        "actions": ["correct"],
        "case": CASE | {"applicant": "sub-1", "answer_by": "2026-12-31", "status": "correction_requested"},
        "item": ITEM | {"documents": [document]},
        "documents": documents_of({"code": "paper", "types": ["pdf"], "files": handed_in}),
        "history": [HISTORY[0] | {"event": "case.correction-requested", "details": missing}],
        "evidence": [EVIDENCE | {"document": "paper", "status": status} for status in evidence],
        "outstanding": [] if {"clean", "received"}.intersection(files) or "used" in evidence else ["paper"],
    }


@pytest.mark.parametrize("source", ["applicant", "department", "platform"])
def test_requested_document_can_be_uploaded_whatever_its_source(source: str) -> None:
    _, client = signed_in({"cases.get_case_file": case_with_requested_document(source=source)})
    for path in ("/cases/OH-1", "/cases/OH-1/correct"):
        page = client.get(path, headers={"Accept-Language": "en"}).text
        assert f'action="{path}/documents/paper"' in page
        assert CATALOGUES["en"]("document.needed") in page.partition('id="documents"')[2]


def test_document_already_fetched_as_evidence_is_not_requested() -> None:
    _, client = signed_in(
        {"cases.get_case_file": case_with_requested_document(evidence=("used",), source="department")}
    )
    assert "/documents/paper" not in client.get("/cases/OH-1/correct").text


@pytest.mark.parametrize(("status", "word"), [("clean", "there"), ("received", "there"), ("refused", "needed")])
def test_a_file_that_was_refused_is_not_handed_in(status: str, word: str) -> None:
    _, client = signed_in({"cases.get_case_file": case_with_requested_document(files=(status,))})
    box = client.get("/cases/OH-1/correct", headers={"Accept-Language": "en"}).text.partition('id="document-paper"')[2]
    assert CATALOGUES["en"](f"document.{word}") in box.partition("</div>")[0]


@pytest.mark.attack("an anonymous rating is traced to its author in the logs")
def test_neither_log_nor_status_reveals_who_has_rated_anonymously(caplog: pytest.LogCaptureFixture) -> None:
    """At a quiet time, everything in the log just before and after a rating would belong to the person who rates."""
    caplog.set_level("INFO")
    seen = []
    for is_anonymous in (True, False):
        answers = {
            "cases.get_case_file": FILE,
            "rating.rate_encounter": RATING | {"is_anonymous": is_anonymous, "code": "x" if is_anonymous else None},
        }
        _, client = signed_in(RATING_ANSWERS | answers)
        caplog.clear()
        client.get("/cases/OH-1")
        client.post(
            "/cases/OH-1/encounters/4/rating", data={"score": "1"} | ({"anonymous": "1"} if is_anonymous else {})
        )
        client.get("/cases/OH-1/gone")
        lines = [record.getMessage() for record in caplog.records if record.name.startswith("gateway")]
        assert "OH-1" not in " ".join(lines)
        seen.append([line.split()[:3] for line in lines])
    assert seen[0] == seen[1]
    assert [status for _, _, status in seen[0]] == ["200", "200", "404"]


def test_rating_a_closed_case() -> None:
    file = FILE | {"case": CLOSED, "history": [*FILE["history"], CLOSING]}
    rpc, client = signed_in({"cases.get_case_file": file, **RATING_ANSWERS})
    assert "/cases/OH-1/rating" in client.get("/cases/OH-1").text
    assert client.get("/cases/OH-1/rating").text.count('name="score"') == 5
    assert client.post("/cases/OH-1/rating", data={"comment": "?"}).status_code == 422
    typed = {"score": "4", "comment": "好", "praise": "quick", "complaint": "too-slow", "window": "3"}
    assert 'href="/cases/OH-1"' in client.post("/cases/OH-1/rating", data=typed).text
    expected = {"score": 4, "comment": "好", "reasons": ["quick"], "about": "service", "window": None}
    ((shown, sequence, given, origin),) = rpc.of("rating.rate_encounter")
    assert (shown, sequence, given) == (SHOWN, 4, expected | {"is_anonymous": False})
    assert (bool(origin["browser"]), origin["is_clerks"]) == (True, False)
    rpc.answers["rating.rate_encounter"] = CaseAlreadyRated("OH-1")
    rpc.answers["rating.list_encounters"] = listed(RATED)
    assert client.post("/cases/OH-1/rating", data=typed).status_code == 303
    assert "/cases/OH-1/rating" not in client.get("/cases/OH-1").text
    # an anonymous rating is not shown, and the page does not ask again
    rpc.answers["rating.list_encounters"] = listed(RATED | {"rating": None})
    assert "/cases/OH-1/rating" not in client.get("/cases/OH-1").text


def message(name: str, event: str, **more: Any) -> dict[str, Any]:
    fields = {"id": name, "at": "2026-11-01T02:03:04+00:00", "event": event, "number": None, "item": None, "page": "/x"}
    words = {"title": ITEM["name"], "subject": ITEM["name"], "body": ITEM["name"]}
    return fields | words | {"read": False, "notice": None} | more


def thread(*messages: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"name": None, "number": None, "message": None, "is_new": True, "messages": list(messages)} | more


def test_inbox_shows_threads_with_the_answer_of_a_department() -> None:
    case = thread(message("2", "case.closed", number="OH-1"), message("1", "case.submitted"), name=NAME, number="OH-1")
    question = thread(message("4", "message.answered"), message("3", "message.received"), message="k7mq-4xhd-w2pn")
    answer = {"k7mq-4xhd-w2pn": {"department": "parks", "text": "周一到周五开放。\n<b>免费</b>"}}
    rpc, client = signed_in(
        {
            "notify.open_inbox": {"items": [case, question], "next": "c", "unread": 2},
            "notify.mark_all_read": None,
            "rating.list_answers": answer,
            "cases.get_named": {"OH-1": "张乐乐"},
        }
    )
    page = client.get("/inbox").text
    assert f"{NAME['zh-Hans']} · 张乐乐 ·" in page, "parents read which child it is about"
    assert page.count("<article") == 2
    assert page.count("<details") == 2
    assert "周一到周五开放。\n&lt;b&gt;免费&lt;/b&gt;" in page, "what people write is shown as text, not as HTML"
    assert rpc.of("rating.list_answers") == [(["k7mq-4xhd-w2pn"],)]
    assert 'href="/cases/OH-1"' in page
    assert "/inbox?cursor=c" in page
    assert client.get("/inbox?cursor=c").status_code == 200
    assert rpc.of("notify.open_inbox") == [(20, None, {}), (20, "c", {})]
    assert 'action="/inbox/read"' in page, "two are new on the next page"
    marked = client.post("/inbox/read")
    assert (marked.status_code, marked.headers["location"], rpc.of("notify.mark_all_read")) == (303, "/inbox", [()])
    rpc.answers["rating.list_answers"] = ServiceUnavailable("rating")
    assert 'href="/x"' in client.get("/inbox").text, "the message itself can still be opened"


def test_unread_count_is_cached_in_a_cookie(monkeypatch: pytest.MonkeyPatch) -> None:
    rpc, client = signed_in({"notify.get_unread": 3, "notify.open_inbox": EMPTY, "cases.get_case_file": FILE})
    client.get("/")
    remembered = client.cookies["onehall_unread"]
    assert remembered.split("-")[-2] == "3"
    for page in ("/privacy", "/"):
        client.get(page)
        assert len(rpc.of("notify.get_unread")) == 1
        assert client.cookies["onehall_unread"] == remembered
    rpc.answers["notify.open_inbox"] = EMPTY | {"unread": 1}
    client.get("/inbox")
    assert client.cookies["onehall_unread"].split("-")[-2] == "1", "one is on the next page of the inbox"
    monkeypatch.setattr("gateway.web.layout.unread_badge.FRESH_SECONDS", 0)
    client.get("/")
    assert len(rpc.of("notify.get_unread")) == 2, "the number is asked for again after a while"
    rpc.answers["notify.get_unread"] = ServiceUnavailable("notify")
    assert client.get("/").status_code == 200


def test_a_case_s_page_marks_its_news_also_if_the_message_comes_late(monkeypatch: pytest.MonkeyPatch) -> None:
    rpc, client = signed_in({"notify.mark_cases_read": 7, "cases.get_case_file": FILE})
    assert 'aria-hidden="true">7<' in client.get("/cases/214").text
    monkeypatch.setattr(unread_badge, "FRESH_SECONDS", 0)
    client.get("/")
    client.get("/")
    (seen,), (repeated,) = rpc.of("notify.mark_cases_read")
    assert repeated == {"214": round(seen["214"], 6)}
    rpc.answers["notify.mark_cases_read"] = ServiceUnavailable("notify")
    client.cookies.delete("onehall_unread")
    assert client.get("/cases/214").status_code == 200


def file_changed(seconds_ago: int) -> dict[str, Any]:
    at = clock.now() - timedelta(seconds=seconds_ago)
    return {**FILE, "history": [{**FILE["history"][0], "at": at.isoformat()}]}


@pytest.mark.parametrize(("unread", "calls"), [(0, 0), (3, 1)])
def test_a_case_s_page_calls_notify_only_if_it_may_have_news(unread: int, calls: int) -> None:
    rpc, client = signed_in(
        {"notify.get_unread": unread, "notify.mark_cases_read": 2, "cases.get_case_file": file_changed(seconds_ago=60)}
    )
    for path in ("/", "/cases/214", "/cases/214", "/cases/214", "/"):
        client.get(path).raise_for_status()
    assert len(rpc.of("notify.mark_cases_read")) == calls
    rpc.answers["cases.get_case_file"] = file_changed(seconds_ago=0)
    client.get("/cases/214").raise_for_status()
    assert len(rpc.of("notify.mark_cases_read")) == calls + 1


def test_news_that_could_not_be_marked_is_marked_at_the_next_view() -> None:
    rpc, client = signed_in({"notify.get_unread": 8, "cases.get_case_file": file_changed(seconds_ago=60)})
    client.get("/")
    rpc.answers["notify.mark_cases_read"] = ServiceUnavailable("notify")
    client.get("/cases/214").raise_for_status()
    rpc.answers["notify.mark_cases_read"] = 7
    assert 'aria-hidden="true">7<' in client.get("/cases/214").text


def test_the_inbox_sends_the_seen_cases_once() -> None:
    rpc, client = signed_in({"notify.open_inbox": EMPTY, "cases.get_case_file": FILE})
    for path in ("/cases/214", "/inbox", "/inbox"):
        client.get(path).raise_for_status()
    assert [list(seen) for _, _, seen in rpc.of("notify.open_inbox")] == [["214"], []]


@pytest.mark.parametrize("typed", ["", "x", "--", "person-1-99-x", "person-1-٣-٣", "somebody-99-99999999999"])
def test_invalid_unread_cookie_is_ignored(typed: str) -> None:
    rpc, client = signed_in({"notify.get_unread": 0})
    client.cookies.set("onehall_unread", quote(typed))
    assert client.get("/").status_code == 200
    assert len(rpc.of("notify.get_unread")) == 1


def test_slow_unread_count_times_out_without_blocking_the_home_page(monkeypatch: pytest.MonkeyPatch) -> None:
    rpc, client = signed_in({})
    send = rpc.send

    async def hang(call: Call) -> Any:
        await asyncio.sleep(5 if call.name == "notify.get_unread" else 0)
        return await send(call)

    monkeypatch.setattr(rpc, "send", hang)
    monkeypatch.setattr(unread_badge, "TIMEOUT_SECONDS", 0.01)
    assert client.get("/").status_code == 200
    assert rpc.of("notify.get_unread") == []


def test_preferences_without_their_topics_are_refused_with_advice() -> None:
    rpc, client = signed_in({"notify.set_preferences": None})
    posted = {"locale": "zh-Hant", "channels": ["inbox"]}
    page = client.post("/inbox/preferences", data=posted, headers=BROWSER | {"Accept-Language": "en"})
    assert page.status_code == 400
    assert "Open the page again" in page.text
    assert rpc.of("notify.set_preferences") == []


def test_an_error_is_a_page_for_a_browser() -> None:
    _, client = signed_in({"cases.get_case_file": NotFound("case", "OH-9")})
    page = client.get("/cases/OH-9", headers=BROWSER)
    assert page.status_code == 404
    assert "<h1" in page.text
    _, client = signed_in({"identity.get_web_session": ServiceUnavailable("identity")})
    page = client.get("/cases", headers=BROWSER)
    assert (page.status_code, page.headers["retry-after"]) == (503, "5")
    assert "<h1" in page.text


OFFICER = {"roles": ["officer"], "department": "civil-affairs"}


def test_only_officers_get_links_to_the_department_pages() -> None:
    link = 'href="/department/letters"'
    for claims, is_led in ((OFFICER, True), ({}, False), ({"roles": ["clerk"]}, False)):
        _, client = signed_in({"cases.list_cases": EMPTY}, **claims)
        assert (link in client.get("/cases").text) is is_led
    _, client = signed_in({"cases.list_subscriptions": NotPermitted("subscribe")})
    assert client.get("/department/", headers=BROWSER).status_code == 403
    assert client.get("/department").headers["location"] == "/department/"


def test_an_officer_of_a_hall_finds_the_departments_other_pages() -> None:
    refused = {"cases.list_subscriptions": NotPermitted("subscribe")}
    _, client = signed_in(refused, roles=["officer"], department="civil-affairs", hall="chengdu-centre")
    page = client.get("/department/", headers=BROWSER)
    assert (page.status_code, 'href="/department/ratings"' in page.text) == (200, True)


ACCESS = {
    "id": "1", "at": "2026-11-01T02:03:04Z", "role": "officer", "name": None, "department": "civil-affairs",
    "channel": "web", "client": "政务服务网", "what": "case", "number": "OH-1", "purpose": "handling",
    "client_id": "another", "hall": None, "detail": None,
}  # fmt: skip


def test_access_log_shows_who_accessed_what_and_why() -> None:
    sender = ACCESS | {"role": "program", "department": None, "client": "消息服务", "what": "contact", "number": None}
    rpc, client = signed_in(
        {"cases.get_called": {}, "identity.list_access_log": {"items": [ACCESS, sender], "next": "more"}}
    )
    page = client.get("/account/access-log?lang=en").text
    for words in (
        "An officer of",
        "Viewed application",
        "OH-1",
        "to work on your request",
        "a program of this platform",
        "消息服务",
    ):
        assert words in page.replace("&#39;", "'")
    assert "cursor=more" in page
    client.get("/account/access-log?number=OH-1&cursor=more")
    assert rpc.of("identity.list_access_log") == [(None, None, None, 20), (None, "OH-1", "more", 20)]


def test_access_log_links_to_the_accessed_object() -> None:
    of_message = ACCESS | {"what": "message", "number": "k7mq-4xhd-w2pn"}
    of_rating = ACCESS | {"what": "rating", "number": "OH-2"}
    _, client = signed_in(
        {"cases.get_called": {}, "identity.list_access_log": {"items": [of_message, of_rating], "next": None}}
    )
    page = client.get("/account/access-log?lang=en").text
    assert 'Read your message <a class="govuk-link" href="/messages/k7mq-4xhd-w2pn">' in page
    assert 'Read your rating of application <a class="govuk-link" href="/cases/OH-2">' in page
    assert page.count("Only this application") == 1


def test_a_name_with_braces_is_shown_as_it_is() -> None:
    odd = ACCESS | {"role": "client", "department": None, "client": "{0.__class__}<b>"}
    _, client = signed_in({"cases.get_called": {}, "identity.list_access_log": {"items": [odd], "next": None}})
    assert "{0.__class__}&lt;b&gt;" in client.get("/account/access-log").text


def test_who_begins_to_act_for_somebody_sees_it_on_every_page_until_they_stop() -> None:
    _, client = signed_in({"identity.get_acting": acting_for()})
    assert client.post("/account/mandates/m-1/act").headers["location"] == "/items/residence-permit"
    for page in ("/", "/cases", "/items/residence-permit", "/items/residence-permit/apply"):
        shown = client.get(f"{page}?lang=en").text
        assert "You are acting for 陈晓明: Residence permit" in shown
    client.post("/account/mandates/stop")
    assert "You are acting for" not in client.get("/cases?lang=en").text


def test_agent_sees_the_principals_cases_but_their_own_inbox_and_access_log() -> None:
    rpc, client = acting({"notify.open_inbox": EMPTY, "identity.list_access_log": EMPTY})
    for page in ("/cases", "/inbox", "/account/access-log"):
        assert client.get(page).status_code == 200
    actors = {name: actor for name, _, actor in rpc.calls if actor is not None}
    cases, inbox = actors["cases.list_by_state"], actors["notify.open_inbox"]
    assert (cases.subject, cases.act, cases.mandate) == ("principal", "sub-1", Mandate(item="residence-permit"))
    assert (inbox.subject, inbox.act) == ("sub-1", None)
    assert actors["identity.list_access_log"] == inbox


@pytest.mark.parametrize("address", ["/items/residence-permit/apply", "/items/residence-permit/apply?anew=1"])
def test_a_form_for_somebody_has_their_data_and_not_the_agents(address: str) -> None:
    rpc, client = acting({})
    assert client.get(address).status_code == 200
    (facts_actor,) = (actor for name, _, actor in rpc.calls if name == "identity.get_known_facts")
    assert facts_actor is not None
    assert (facts_actor.subject, facts_actor.act) == ("principal", "sub-1")


def test_who_may_no_longer_act_for_somebody_is_redirected_and_files_nothing() -> None:
    rpc, client = acting(
        {"identity.get_acting": NotFound("mandate"), "cases.submit_from_draft": {"is_joint": False, "case": CASE}}
    )
    for over in (client.get("/cases"), client.post(f"/drafts/{KEY}/submit", data={"acting": "m-1"})):
        assert (over.status_code, over.headers["location"]) == (303, "/account/mandates?told=over")
        assert 'onehall_acting=""' in over.headers["set-cookie"]
        client.cookies.set("onehall_acting", "m-1")
    assert rpc.of("cases.submit_from_draft") == []


@pytest.mark.parametrize(("cookie", "form"), [("m-1", ""), (None, "m-1"), ("m-1", "m-2")])
def test_a_form_that_was_opened_for_one_person_is_not_filed_for_another(cookie: str | None, form: str) -> None:
    rpc, client = signed_in({"identity.get_acting": acting_for(), **FakeDraft().answers})
    if cookie:
        client.cookies.set("onehall_acting", cookie)
    posted = {"item": "residence-permit", "full_name": "张三", "acting": form}
    for path in ("/items/residence-permit/apply", f"/drafts/{KEY}/questions/1", f"/drafts/{KEY}/submit"):
        response = client.post(path, data=posted)
        assert (response.status_code, response.headers["location"]) == (303, "/account/mandates?told=changed")
    assert rpc.of("cases.save_draft") == rpc.of("cases.submit_from_draft") == []


def test_mandates_show_both_sides_and_what_can_be_done() -> None:
    offered = MANDATE | {"id": "m-2", "status": "offered", "item": None, "number": "202611240000000012"}
    given = MANDATE | {"id": "m-3", "kind": "guardianship", "item": None, "name": "李华"}
    mandates = {"received": [MANDATE, offered], "given": [given]}
    names = {"items": {ITEM["code"]: ITEM["name"]}}
    _, client = signed_in({"identity.list_mandates": mandates, "cases.get_names": names})
    page = client.get("/account/mandates?lang=en").text
    for action in ("m-1/act", "m-2/accept", "m-2/end"):
        assert f'action="/account/mandates/{action}"' in page
    assert 'href="/account/mandates/m-1/end"' in page
    assert "m-3/end" not in page
    assert "Residence permit" in page


def test_who_decides_sees_an_id_number_and_a_phone_whole_and_everybody_else_masked() -> None:
    properties = {name: {"type": "string", "x-title": {"en": name}} for name in ("telephone", "note", "email")}
    properties["id_number"] = {"type": "string", "format": "citizen-id"}
    properties["email"]["format"] = "email"
    item = {**ITEM, "form": {"properties": properties}, "layout": [{"title": {}, "fields": list(properties)}]}
    form = {
        "id_number": "11010519491231002X",
        "telephone": "13812345678",
        "email": "chen@example.org",
        "note": "a note",
    }
    for roles, whole in (([], False), (["officer"], True)):
        file = FILE | {"case": CASE | {"form": form}, "item": item, "history": [], "actions": []}
        client = make_gateway_client(
            FakeRpc({"identity.get_web_session": web_session(roles=roles), "cases.get_case_file": file})
        )
        client.cookies.set("onehall_web", "secret")
        page = client.get(f"/cases/{CASE['number']}", headers={"accept": "text/html"}).text
        for kind, masked in (
            ("id_number", "1101**********002X"),
            ("telephone", "138****5678"),
            ("email", "c***@example.org"),
        ):
            assert (form[kind] in page) is whole, kind
            assert (masked in page) is not whole, kind
        assert "a note" in page


def test_mandate_is_granted_and_its_errors_are_shown() -> None:
    error = InvalidInput([{"pointer": "/agent", "rule": "not", "value": "yourself"}])
    items = {"items": [ITEM], "next": None}
    rpc, client = signed_in({"identity.grant_mandate": error, "cases.list_items": items, "cases.list_cases": EMPTY})
    posted = {"agent": " citizen2 ", "about": "item:residence-permit", "until": "2026-12-01"}
    response = client.post("/account/mandates/new?lang=en", data=posted)
    assert (response.status_code, "You cannot give permission to yourself." in response.text) == (422, True)
    rpc.answers["identity.grant_mandate"] = MANDATE
    assert client.post("/account/mandates/new", data=posted).headers["location"] == "/account/mandates?told=granted"
    assert rpc.of("identity.grant_mandate")[-1] == ("citizen2", "residence-permit", None, "2026-12-01")


@pytest.mark.parametrize(
    ("language", "name"), [("en", "message service"), ("zh-Hant", "訊息服務"), ("zh-Hans", "消息服务")]
)
def test_the_access_log_names_the_platforms_own_clients_in_the_readers_language(language: str, name: str) -> None:
    own = ACCESS | {"role": "program", "department": None, "client": "registered", "client_id": "notify"}
    _, client = signed_in({"cases.get_called": {}, "identity.list_access_log": {"items": [own], "next": None}})
    assert name in client.get(f"/account/access-log?lang={language}").text


def test_access_log_shows_staff_changes_and_the_hall_of_an_access() -> None:
    change = ACCESS | {
        "what": "staff",
        "detail": "granted clerk,officer civil-affairs civic-centre",
        "client_id": "onehall",
    }
    _, client = signed_in(
        {
            "cases.get_called": {},
            "identity.list_access_log": {"items": [change, ACCESS | {"hall": "civic-centre"}], "next": None},
        }
    )
    page = client.get("/account/access-log?lang=en").text
    assert "Now works as: clerk, officer, Civil Affairs, Civic Centre hall" in page
    assert page.count("Civic Centre hall") == 2


def test_escalated_tab_is_shown_only_if_the_worklist_has_escalations() -> None:
    page = {"items": [], "next": None, "counts": {"mine": 0, "unassigned": 100, "escalated": 3}}
    counts = {"rating.get_work_counts": {"message": 7, "rectification": 0}}
    rpc, client = signed_in({"cases.list_work": page, **counts}, roles=["officer", "supervisor"])
    tab = re.compile(r'<a class="oh-work-tabs__tab" href="([^"]+)"[^<]*(?:<span class="oh-work-tabs__count">([^<]+))?')
    tabs = tab.findall(client.get("/work").text)
    assert {path: count for path, count in tabs if count} == {
        "/work?shown=unassigned": "99+",
        "/work?shown=escalated": "3",
    }
    rpc.answers["rating.get_work_counts"] = ServiceUnavailable("rating")
    rpc.answers["cases.list_work"] = page | {"counts": {"mine": 0, "unassigned": 100}}
    response = client.get("/work")
    assert response.status_code == 200
    assert "escalated" not in response.text


@pytest.mark.parametrize("counts", [{}, ServiceUnavailable("rating")])
def test_the_worklist_says_if_other_work_cannot_be_counted(counts) -> None:
    answers = {"cases.list_work": {"items": [], "next": None}, "rating.get_work_counts": counts}
    _, client = signed_in(answers, roles=["officer"])
    shown = client.get("/work", headers={"Accept-Language": "en"}).text
    assert ("It is not known right now" in shown) is (counts != {})


def test_the_worklist_says_that_there_is_no_next_case() -> None:
    answers = {"cases.list_work": {"items": [], "next": None}, "rating.get_work_counts": {}}
    _, client = signed_in(answers, roles=["officer"])
    assert "No other case is free" in client.get("/work?no_next=1", headers={"Accept-Language": "en"}).text


@pytest.mark.parametrize(("following", "leads_to"), [("OH-2", "/cases/OH-2"), (None, "/work?no_next=1")])
def test_the_next_case_is_reserved_by_a_post(following: str | None, leads_to: str) -> None:
    rpc, client = signed_in({"cases.take_next_work": following}, roles=["officer"])
    assert client.post("/work/next", data={"after": "OH-1"}).headers["location"] == leads_to
    client.post("/work/next", data={"after": "OH-1", "acted": "1"})
    assert rpc.of("cases.take_next_work") == [("OH-1", False), ("OH-1", True)]


def test_ticked_cases_or_the_whole_list_go_to_the_ticked_colleagues() -> None:
    people = [{"subject": name, "name": name.title()} for name in ("erin", "fay")]
    work = {"items": [CASE], "next": None, "colleagues": people}
    done = {"given": {"erin": 60, "fay": 40}, "left": [], "next": "abc"}
    answers = {"cases.list_work": work, "cases.assign_cases": done, "rating.get_work_counts": {}}
    rpc, client = signed_in(answers, roles=["officer"])
    assert 'value="OH-1 1"' in client.get("/work?assigned=erin").text
    chosen = {"shown": "mine", "cursor": "", "assigned": "", "to": ["erin", "fay"]}
    for lacking in ({"to": ["erin"]}, {"case": "OH-1 1"}):
        assert client.post("/work/assignments", data=lacking).status_code == 422
    client.post("/work/assignments", data=chosen | {"case": ["OH-1 1", "OH-2 7"]})
    there = client.post("/work/assignments", data=chosen | {"all": "1"}).headers["location"]
    assert there == "/work?shown=mine&cursor=abc&given=100&left=0"
    assert "100" in client.get(there).text
    list_params = {"shown": "mine", "assigned": None, "cursor": None}
    assert rpc.of("cases.assign_cases") == [
        (["erin", "fay"], {"OH-1": 1, "OH-2": 7}),
        (["erin", "fay"], None, list_params),
    ]
    body = {"to": ["erin"], "cases": [{"number": "OH-1", "sequence": 1}]}
    response = client.post("/api/v1/cases/assignments", json=body, headers=bearer(roles=["officer"]))
    assert response.json() == done
    for wrong in ({"to": []}, body | {"shown": "mine"}):
        response = client.post("/api/v1/cases/assignments", json=wrong, headers=bearer(roles=["officer"]))
        assert response.status_code == 422


def test_after_an_act_the_next_case_is_the_most_urgent_of_the_others() -> None:
    file = FILE | {"actions": ["accept"], "assigned": "nobody", "case": CASE | {"applicant": "sub-2"}}
    _, client = signed_in({"cases.get_case_file": file, "cases.act_on_case": CASE}, roles=["officer"])
    assert next_button() in client.get("/cases/OH-1").text
    after = client.post("/cases/OH-1/actions", data={"action": "accept"}).headers["location"]
    assert next_button('<input type="hidden" name="acted" value="1">') in client.get(after).text


def next_button(more: str = "") -> str:
    return f'<input type="hidden" name="after" value="OH-1">{more}<button '


def test_ended_case_shows_no_deadline_and_no_next_steps() -> None:
    steps = [{"code": "check", "name": NAME, "role": "officer", "next": ["issue"]}]
    steps.append({"code": "issue", "name": NAME, "role": "platform"})
    due = {"state": "stopped", "on": None, "days_left": 4, "is_tentative": False}

    def page(status: str) -> str:
        file = FILE | {"case": CASE | {"status": status, "step": "check", "due": due}, "item": ITEM | {"steps": steps}}
        return signed_in({"cases.get_case_file": file})[1].get("/cases/OH-1?lang=en").text

    waiting = ("within 4 days", "Next steps")
    assert all(words in page("suspended") for words in waiting)
    assert not any(words in page("withdrawn") for words in waiting)


@pytest.mark.parametrize(
    ("pattern", "typed", "sent"),
    [
        ("^[0-9]{17}[0-9X]$", "110105 19491231 002x", "11010519491231002X"),
        ("^1[3-9][0-9]{9}$", "138 0000 0000", "13800000000"),
        ("^1[3-9][0-9]{9}$", "１３８００００００００", "13800000000"),
        ("^1[3-9][0-9]{9}$", "12 34", "12 34"),
        (None, "Mary Ann", "Mary Ann"),
        ("^[A-Za-z]+( [A-Za-z]+)*$", "Mary  Ann", "Mary  Ann"),
        ("^[0-9]{1,8}([.][0-9]{1,2})?$", "1280 50", "1280 50"),
    ],
)
def test_a_number_is_taken_as_it_is_usually_typed(pattern: str | None, typed: str, sent: str) -> None:
    assert value_of({"type": "string"} | ({"pattern": pattern} if pattern else {}), [typed]) == sent


@pytest.mark.parametrize(
    ("typed", "sent"),
    [
        ("510229-19710610-4410", "510229197106104410"),
        ("h2048 0113 02", "H20480113"),
        ("prt cb481207", "PRT CB481207"),
        ("?", "?"),
    ],
)
def test_the_number_of_an_identity_document_is_taken_as_it_is_typed(typed: str, sent: str) -> None:
    assert value_of({"type": "string", "format": "identity-document", "x-document": "kind"}, [typed]) == sent
