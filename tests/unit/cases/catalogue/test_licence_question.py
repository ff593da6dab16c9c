"""A service that acts on a held licence asks which one, and can be published and edited like any other."""

import pytest

from onehall.contracts.doubts import find_doubts
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.decompiler import lift
from services.cases.catalogue.validation.rules import errors_of

SITUATIONS = [{"code": "new", "name": "新办"}, {"code": "end", "name": "注销"}]


def compile_with(effects, **keys):
    terms = {"department": "market-regulation", "region": "511602", "promised_days": 5, "statutory_days": 10, "fee": 0}
    result = {"name": "养殖证", "form": "certificate", "electronic": True, **effects}
    texts = {"name": "养殖证", "summary": "养殖证。", "legal_basis": "《渔业法》"}
    return compile_item({"code": "pond", **texts, **terms, "result": result, **keys}, "pond", online=True)


@pytest.mark.parametrize(
    ("effects", "keys", "position"),
    [
        ({"effect": "replaces", "hand_back": True}, {}, 0),
        ({"effect": "issues", "situation_effects": {"end": "ends"}}, {"situations": SITUATIONS}, 1),
    ],
)
def test_only_the_situation_comes_before_the_choice(effects, keys, position):
    item = compile_with(effects, **keys)
    assert errors_of([item]) == []
    assert item["layout"][position]["fields"] == ["held_licence"]
    assert compile_item(lift(item), "pond", online=True)["form"] == item["form"]


def test_a_service_that_only_issues_has_no_choice():
    assert "held_licence" not in compile_with({"effect": "issues"})["form"]["properties"]


def test_an_effect_needs_its_situation_and_its_question():
    item = compile_with({"effect": "issues"})
    item["result"] |= {"effect": "ends", "situation_effects": {"gone": "issues"}}
    errors = str(errors_of([item]))
    assert "$.result.situation_effects" in errors
    assert "held_licence" in errors


@pytest.mark.parametrize("answer", ["202612290000000025-1", "paper"])
def test_a_choice_is_never_implausible(answer):
    assert find_doubts(compile_with({"effect": "ends"}), {"held_licence": answer, "telephone": "13912340987"}) == []
