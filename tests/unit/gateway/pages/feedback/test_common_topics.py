"""The page with the ratings and messages behind a common topic."""

import pytest

from onehall.contracts.errors import NotFound
from tests.support.gateway.fakes import ITEM
from tests.support.gateway.sessions import signed_in

RATING = {
    "id": "OH-1",
    "case": "OH-1",
    "item": ITEM["code"],
    "score": 1,
    "reasons": ["long-wait"],
    "text": "<b>等了半天</b>",
    "day": "2026-11-03",
    "month": "2026-11",
}
ANONYMOUS = RATING | {"id": "0f", "case": None, "item": None, "day": None, "text": None}
MESSAGE = {"id": "abcd-efgh", "kind": "complaint", "text": "没地方停车", "day": "2026-11-03", "month": "2026-11"}


def opened(result, group):
    known = {"cases.get_names": {"items": {ITEM["code"]: ITEM["name"]}}, "rating.list_said": result}
    rpc, gateway = signed_in(known, roles=["officer", "supervisor"], department="civil-affairs")
    page = gateway.get(f"/work/said?group={group}&month=2026-11", headers={"Accept-Language": "en"})
    return rpc, page


def test_ratings_lead_to_their_cases_by_two_calls():
    topic = {"month": "2026-11", "reason": "long-wait", "items": [RATING, ANONYMOUS], "next": "more"}
    rpc, page = opened(topic, "ratings.long-wait")
    assert rpc.of("rating.list_said") == [("ratings.long-wait", "2026-11", None, 20)]
    assert len([name for name, _, _ in rpc.calls if not name.startswith("identity.")]) == 2
    assert page.text.count('href="/cases/OH-1"') == 1
    assert "&lt;b&gt;等了半天&lt;/b&gt;" in page.text
    assert "Anonymous" in page.text
    assert "/work/said?group=ratings.long-wait&amp;month=2026-11&amp;cursor=more" in page.text


@pytest.mark.parametrize("word", [{"zh-Hans": "停车", "zh-Hant": "停車", "en": "parking"}, "parking"])
def test_messages_lead_to_their_pages(word):
    topic = {"month": "2026-11", "word": word, "items": [MESSAGE], "next": None}
    _, page = opened(topic, "messages.parking")
    assert "parking</h1>" in page.text
    assert 'href="/work/messages/abcd-efgh"' in page.text


def test_an_unknown_group_is_not_found():
    assert opened(NotFound("group", None), "x")[1].status_code == 404
