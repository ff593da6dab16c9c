"""What pages show when there is nothing yet, and what somebody who was dissatisfied sees first."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.gateway.fakes import RATED, SHOWN, FakeRpc, listed, make_door
from tests.support.gateway.sessions import signed_in

NOTHING: dict[str, Any] = {"items": [], "next": None, "departments": [], "topics": []}
PROMISE = "Thank you. You will get an answer by"


@pytest.mark.parametrize(
    ("address", "called"),
    [("/answers/", "rating.list_published_messages"), ("/bulletins/", "notify.list_bulletins")],
)
def test_before_anybody_searched_there_is_an_example_and_no_search(address: str, called: str) -> None:
    door = make_door(FakeRpc({called: NOTHING, "cases.list_items": NOTHING}))
    first, searched = (door.get(f"{address}{asked}lang=en").text for asked in ("?", "?q=parks&"))
    assert "like this" in first or "For example" in first
    assert "We found nothing" not in first
    assert 'id="q"' not in first
    assert "We found nothing" in searched
    assert 'value="parks"' in searched


def test_whoever_was_dissatisfied_reads_first_by_when_there_is_an_answer() -> None:
    given = RATED["rating"] | {"score": 1, "answer_by": "2026-12-23"}
    rated = RATED | {"rating": given, "may_change": True}
    answers = {
        "cases.get_encounters": SHOWN,
        "rating.list_encounters": listed(rated),
        "rating.rate_encounter": given,
    }
    _, door = signed_in(answers)
    for page in (
        door.post("/cases/OH-1/rating?lang=en", data={"score": "1"}, headers={"Accept-Language": "en"}),
        door.get("/cases/OH-1/rating?lang=en"),
        door.get("/cases/OH-1/encounters?lang=en"),
    ):
        assert PROMISE in page.text, page.text
        assert "23 December" in page.text
