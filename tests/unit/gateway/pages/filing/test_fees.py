"""The fees of an application are shown before the button that files it."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.filing.costs import costs_in
from services.cases.catalogue.yaml_loader import shipped
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, submit
from tests.support.gateway.channels import visiting
from tests.support.gateway.fakes import documents_of
from tests.support.gateway.sessions import signed_in

translate = CATALOGUES["en"]
BIRTH = shipped().get("birth").description
FREE = {"amount": "0", "text": {"en": "No fee"}}
YEARLY = {"amount": "400", "text": {"en": "400 yuan a year"}, "per": "year"}
ONCE = {"amount": "20.50", "text": {"en": "20.50 yuan"}, "per": "once"}


def part(fee: dict[str, Any] | None, item: str = "card", **more: bool) -> dict[str, Any]:
    return {"item": item, "name": {"en": item}, "fee": fee, "is_chosen": True, "is_optional": False} | more


def costs_of(*parts: dict[str, Any]) -> Any:
    return costs_in({"item": {}, "costs": list(parts)}, translate)


@pytest.mark.parametrize(
    ("fees", "total"),
    [
        ([YEARLY, ONCE], "400 yuan a year, 20.50 yuan once"),
        ([YEARLY, YEARLY, FREE], "800 yuan a year"),
        ([ONCE, ONCE, None], "41 yuan once, and a fee that is not published"),
        ([YEARLY, {"amount": "5", "text": {"en": "5 yuan"}}], ""),
        ([YEARLY, FREE], ""),
        ([None, None], ""),
    ],
)
def test_amounts_are_added_up_only_for_the_same_period(fees: list[dict[str, Any] | None], total: str) -> None:
    """A single fee needs no sum, and nobody knows the sum if a fee does not say what its amount is for."""
    assert costs_of(*map(part, fees)).total == total


def test_an_unknown_fee_is_not_free() -> None:
    costs = costs_of(part(None))
    assert costs.lines == [("card", translate("costs.unknown"))]
    assert costs_of(part(FREE)).lines == []
    assert costs_of(part({"en": "By agreement"})).lines == [("card", "By agreement")], "the fee of an older item"


def test_only_what_was_chosen_is_paid() -> None:
    costs = costs_of(part(FREE, "register"), part(ONCE, is_chosen=False, is_optional=True))
    assert (costs.lines, costs.shown) == ([], "-")


def joint(*parts: dict[str, Any]) -> tuple[FakeDraft, dict[str, Any]]:
    draft = FakeDraft(BIRTH, BIRTH["example"], documents=documents_of())
    return draft, draft.answers | {"cases.get_draft": lambda *_: draft.read() | {"costs": list(parts)}}


def test_fees_of_all_parts_are_shown_before_the_button() -> None:
    _, answers = joint(part(FREE, "register"), part(YEARLY, "insurance"))
    _, gateway = signed_in(answers)
    page = gateway.get(f"/drafts/{KEY}/check", headers=EN).text
    assert (
        page.index("400 yuan a year")
        < page.index(translate("costs.others-free"))
        < page.index(translate("apply.submit"))
    )


def test_an_answer_that_changes_the_costs_is_not_filed_before_they_were_read() -> None:
    """Somebody adds a part that costs something on the last page, and presses the button at once."""
    chosen = [False]

    def fees(*_: Any) -> dict[str, Any]:
        return draft.read() | {"costs": [part(FREE, "register"), part(ONCE, is_chosen=chosen[0], is_optional=True)]}

    draft, answers = joint()
    rpc, gateway = signed_in(answers | {"cases.get_draft": fees})
    assert translate("costs.none") in gateway.get(f"/drafts/{KEY}/check", headers=EN).text

    def save(*arguments: Any) -> dict[str, Any]:
        chosen[0] = True
        return draft.save(*arguments)

    rpc.answers["cases.save_draft"] = save
    refused = submit(gateway)
    assert refused.status_code == 409
    assert translate("costs.changed") in refused.text
    assert "20.50 yuan" in refused.text
    assert not rpc.of("cases.submit_from_draft")
    assert submit(gateway).status_code == 303


def test_a_clerk_reads_the_fee_out() -> None:
    draft = FakeDraft(form={"full_name": "张三", "ground": "home"})
    found = draft.answers | {"cases.get_draft": lambda *_: draft.read() | {"costs": [part(ONCE)]}}
    _, gateway = visiting(**found)
    page = gateway.get(f"/hall/visit/drafts/{KEY}/form", headers=EN).text
    assert page.index(translate("costs.fee", fee="20.50 yuan")) < page.index(translate("counter.submit-and-accept"))


@pytest.mark.parametrize(
    ("fee", "words"),
    [
        ({"amount": "30", "text": {"en": "Pay within 30 days"}}, "30 yuan. Pay within 30 days"),
        ({"amount": "20.5", "text": {"en": "In advance"}, "per": "year"}, "20.50 yuan a year. In advance"),
        ({"amount": "40", "text": {"en": "Instead of 400 yuan"}}, "40 yuan. Instead of 400 yuan"),
        ({"amount": "1200", "text": {"en": "¥1,200.00 in advance"}}, "¥1,200.00 in advance"),
    ],
)
def test_the_amount_of_a_fee_is_shown_once(fee: dict[str, Any], words: str) -> None:
    assert costs_of(part(fee)).lines == [("card", words)]
    item = shipped().get("sole-trader").description | {"fee": fee}
    _, gateway = signed_in({"cases.get_item": item})
    assert f"<dd>{words}</dd>" in gateway.get("/items/sole-trader", headers=EN).text


def test_a_fee_without_an_amount_has_the_words_of_the_guide() -> None:
    assert costs_of(part(None, "dog", fee_note={"en": "By weight"})).lines == [("dog", "By weight")]


def test_an_offer_sends_nobody_to_ask_for_a_fee_but_shows_a_known_one() -> None:
    offered: Any = {"item": {"list_offer": {"title": "Winter"}}}
    assert costs_in(offered | {"costs": [part(None)]}, translate) is None
    assert costs_in(offered | {"costs": [part(ONCE)]}, translate) == costs_of(part(ONCE))
