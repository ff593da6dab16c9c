"""The validity of a result is one choice."""

from __future__ import annotations

from tests.support.gateway.item_editor import Drafts

ASKS = {
    "占用": {"use": {"title": "时间", "kind": "time-period"}, "places": {"title": "位置", "rows": {"part": "部位"}}}
}


def test_each_choice_replaces_the_previous_one() -> None:
    drafts = Drafts(asks=ASKS)
    page = drafts.open("procedure").send({"result.annex": ["places.part"]})
    for choice, keys in (
        ("months", ["valid_months"]),
        ("officer", ["asks"]),
        ("unlimited", []),
        ("answers", ["validity"]),
    ):
        page = page.send({"result.validity": choice})
        assert (list(drafts.source["result"]), drafts.errors) == (["annex", *keys], [])
    assert drafts.source["result"]["validity"] == {"from": "use_from", "until": "use_to"}


def test_a_pasted_validity_is_the_choice_of_the_officer() -> None:
    drafts = Drafts(result={"valid_months": 12})
    drafts.open("procedure").paste("granted", "有效期限")
    assert list(drafts.source["result"]) == ["asks"]
    assert (list(drafts.source["result"]["asks"]), drafts.errors) == (["valid_from", "valid_until"], [])


def test_two_last_days_and_unknown_answers_are_errors() -> None:
    drafts = Drafts(asks=ASKS, result={"valid_months": 12, "validity": {"until": "places"}, "annex": ["places.gone"]})
    assert sorted(".".join(keys[1:]) for keys, _ in drafts.errors) == ["annex", "validity", "validity.until"]
