"""The inbox says first what has happened to a case."""

import re

import pytest

from tests.support.gateway.fakes import NAME, web_session
from tests.support.gateway.sessions import signed_in

MESSAGE = {"number": "OH-1", "notice": None, "at": "2026-12-01T02:00:00Z", "body": "Text"}


@pytest.mark.parametrize(
    ("events", "headline", "invites"),
    [
        (["rating.reminded", "rating.invited", "case.approved", "case.accepted"], "case.approved", True),
        (["case.reopened", "rating.invited", "case.refused"], "case.reopened", False),
        (["rating.invited"], "rating.invited", True),
    ],
)
def test_an_invitation_to_rate_is_a_link_below_the_decision(events: list[str], headline: str, invites: bool) -> None:
    messages = [MESSAGE | {"id": event, "event": event, "title": event} for event in events]
    thread = {"name": NAME, "number": "OH-1", "message": None, "is_new": True, "messages": messages}
    _, gateway = signed_in({"notify.open_inbox": {"items": [thread], "next": None, "unread": 0}, "cases.get_named": {}})
    page = gateway.get("/inbox").text
    assert re.findall(r'id="thread-[^"]+"><a [^>]*href="/cases/OH-1">([^<]+)', page) == [headline]
    assert ('href="/cases/OH-1/rating"' in page) == invites


@pytest.mark.parametrize(
    ("number", "is_new", "previews"), [("OH-1", True, ["Second"]), (None, True, ["First"]), ("OH-1", False, [])]
)
def test_a_thread_shows_at_most_a_preview_and_folds_its_text(
    number: str | None, is_new: bool, previews: list[str]
) -> None:
    body = "First\n\nSecond\n\nThird"
    message = MESSAGE | {"id": "1", "event": "case.accepted", "title": "Title", "number": number, "body": body}
    thread = {"name": None, "number": number, "message": None, "is_new": is_new, "messages": [message]}
    _, gateway = signed_in({"notify.open_inbox": {"items": [thread], "next": None, "unread": 0}, "cases.get_named": {}})
    shown, _, folded = gateway.get("/inbox").text.partition("<article")[2].partition("<details")
    assert re.findall("First|Second|Third", shown) == previews
    assert body in folded


@pytest.mark.parametrize(
    ("event", "page"),
    [
        ("mandate.offered", "/account/mandates"),
        ("account.guardianship-waiting", "/account/mandates"),
        ("work.guardianship-to-check", "/hall/guardianships"),
        ("draft.expiring", "/cases?for-person=mother"),
    ],
)
def test_a_message_without_a_case_leads_to_its_page(event: str, page: str) -> None:
    message = MESSAGE | {"id": "1", "event": event, "title": "Title", "number": None, "page": page}
    thread = {"name": None, "number": None, "message": None, "is_new": True, "messages": [message]}
    _, gateway = signed_in({"notify.open_inbox": {"items": [thread], "next": None, "unread": 0}, "cases.get_named": {}})
    assert f'href="{page}">Title' in gateway.get("/inbox").text


def test_an_agents_thread_says_whose_case_it_is() -> None:
    message = MESSAGE | {"id": "1", "event": "case.accepted", "title": "Title"}
    thread = {"name": NAME, "number": "OH-1", "message": None, "is_new": True, "messages": [message]}
    mother = {"id": "m-1", "kind": "acts", "name": "周桂芳", "item": None, "number": None, "account": "mother"}
    answers = {
        "identity.get_web_session": web_session() | {"family": [mother]},
        "notify.open_inbox": {"items": [thread | {"on_behalf_of": "mother"}], "next": None, "unread": 0},
        "cases.get_named": {},
    }
    _, gateway = signed_in(answers)
    assert "周桂芳" in gateway.get("/inbox").text.partition("<article")[2].partition("</article>")[0]


@pytest.mark.parametrize(
    ("event", "page"),
    [("work.signature-wanted", "/cases/OH-1/proposal"), ("work.signer-lacking", "/department/signing")],
)
def test_a_message_to_staff_leads_to_the_same_page_as_its_email(event: str, page: str) -> None:
    message = MESSAGE | {"id": "1", "event": event, "title": "Title", "page": page}
    thread = {"name": NAME, "number": "OH-1", "message": None, "is_new": True, "messages": [message]}
    _, gateway = signed_in({"notify.open_inbox": {"items": [thread], "next": None, "unread": 0}, "cases.get_named": {}})
    assert f'href="{page}">Title' in gateway.get("/inbox").text
