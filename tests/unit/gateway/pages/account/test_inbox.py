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
