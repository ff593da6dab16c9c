"""The inbox says first what has happened to a case."""

import re

import pytest

from tests.support.gateway.fakes import NAME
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
