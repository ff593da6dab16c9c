"""What pages show when there is nothing yet, and what somebody who was dissatisfied sees first."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.gateway.fakes import RATED, SHOWN, FakeRpc, listed, make_gateway_client
from tests.support.gateway.sessions import signed_in

NOTHING: dict[str, Any] = {"items": [], "next": None, "departments": [], "topics": []}
PROMISE = "Thank you. You will get an answer by"


@pytest.mark.parametrize(
    ("address", "called"),
    [("/answers/", "rating.list_published_messages"), ("/bulletins/", "notify.list_bulletins")],
)
def test_empty_list_shows_an_example_and_no_search_box(address: str, called: str) -> None:
    client = make_gateway_client(FakeRpc({called: NOTHING, "cases.list_items": NOTHING}))
    first, searched = (client.get(f"{address}{query}lang=en").text for query in ("?", "?q=parks&"))
    assert "like this" in first or "For example" in first
    assert "We found nothing" not in first
    assert 'id="q"' not in first
    assert "We found nothing" in searched
    assert 'value="parks"' in searched


def test_negative_rating_shows_the_reply_deadline() -> None:
    given = RATED["rating"] | {"score": 1, "answer_by": "2026-12-23"}
    rated = RATED | {"rating": given, "may_change": True}
    answers = {
        "cases.get_encounters": SHOWN,
        "rating.list_encounters": listed(rated),
        "rating.rate_encounter": given,
    }
    _, client = signed_in(answers)
    for page in (
        client.post("/cases/OH-1/rating?lang=en", data={"score": "1"}, headers={"Accept-Language": "en"}),
        client.get("/cases/OH-1/rating?lang=en"),
        client.get("/cases/OH-1/encounters?lang=en"),
    ):
        assert PROMISE in page.text, page.text
        assert "23 December" in page.text
