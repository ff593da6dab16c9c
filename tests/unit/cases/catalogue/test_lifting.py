"""A description becomes a short source with the same digest, and changes of that source take effect."""

from copy import deepcopy

import pytest

from onehall.contracts.questions import Form
from services.cases.catalogue import yaml_loader
from services.cases.catalogue.publishing import digest
from services.cases.catalogue.rules_without_wording import rules_of
from services.cases.catalogue.source import templates
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.decompiler import lift
from services.cases.item_editing.validation_errors import problems_across, problems_of
from tests.support.cases.company_item import company_item

SHIPPED = {each["code"]: each for each in yaml_loader.read_shipped()}
OWNER = {"code": "ours", "department": "civil-affairs", "region": "511602"}


def compiled(source):
    return compile_item(source, source["code"], online=source.get("online", True))


def lifted(description):
    source = lift(description)
    assert digest(compiled(source)) == digest(description)
    # a warning: this premium is paid after the decision, so no step asks for it
    expected = [["fee"]] if description["code"] == "newborn-insurance" else []
    assert [problem["keys"] for problem in problems_of(source)] == expected
    return source


def meaning_of(description):
    form = Form.of(description)
    answers = SHIPPED[description["code"]]["example"]
    return [(each.key, each.question.kind, each.is_asked, each.is_required) for each in form.walk(answers)]


@pytest.mark.parametrize("code", SHIPPED)
def test_a_shipped_item_is_short_and_means_the_same_without_its_old_spelling(code):
    source = lifted(SHIPPED[code])
    assert source.keys().isdisjoint({"form", "layout", "example"})
    assert isinstance(source.get("documents", {}), dict)
    assert not any("next" in step for step in source.get("steps", ()))
    del source["lifted"]
    assert meaning_of(compiled(source)) == meaning_of(SHIPPED[code])
    assert problems_across([source], list(SHIPPED.values())) == {code: problems_of(source)}


@pytest.mark.parametrize("name", [*templates.names(), "company"])
def test_rows_sums_periods_and_steps_are_lifted(name):
    source = lifted(company_item() if name == "company" else compiled(templates.copy(name, OWNER).content))
    source.pop("lifted", None)
    assert "asks" in source
    assert problems_of(source) == []


def test_another_fee_changes_only_the_fee_and_a_reworded_question_no_rule():
    before = SHIPPED["elderly-card"]
    source = lift(before)
    assert {key for key, value in compiled(source | {"fee": 20}).items() if value != before[key]} == {"version", "fee"}
    source["asks"]["领证"]["delivery"]["title"] = "怎么领"
    assert compiled(source)["form"]["properties"]["delivery"]["x-title"]["zh-Hans"] == "怎么领"
    assert rules_of(compiled(source)) == rules_of(before)
    assert lift(before) != source


def test_the_old_spelling_keeps_neither_a_deleted_question_nor_the_length_of_choices():
    source = lift(SHIPPED["elderly-card"])
    del source["asks"]["领证"]["postal_code"]
    source["asks"]["领证"]["delivery"]["choices"] = {"by-a-social-worker": "社工送上门"}
    assert "postal_code" not in str(compiled(source))
    assert problems_of(source) == []


def test_a_signpost_gets_its_procedure_and_english_only_when_it_is_opened():
    signpost = OWNER | {"online": False, "kind": "other", "level": "county", "audience": "any"}
    signpost |= {"name": {"zh-Hans": "养犬登记", "zh-Hant": "養犬登記"}, "promised_days": 3, "statutory_days": 20}
    source = lifted(signpost)
    assert source["name"] == "养犬登记"
    opened = compiled(source | {"online": True})
    assert (opened["name"]["en"], opened["steps"][0]["code"]) == ("养犬登记", "apply")


def test_what_has_no_short_form_stays_long_and_the_rest_is_short():
    item = deepcopy(SHIPPED["elderly-card"])
    item["steps"][1]["next"].append("refuse")
    item["form"]["$defs"] = {"short": {"maxLength": 50}}
    item["form"]["properties"]["address"]["$ref"] = "#/$defs/short"
    source = lifted(item)
    assert (source["form"], source["steps"][1]["next"]) == (item["form"], ["correct", "decide", "refuse"])
    assert (source["fee"], next(iter(source["documents"]))) == (0, "identity")


def test_the_old_spelling_cannot_be_edited_or_give_an_item_to_another_department():
    source = lift(SHIPPED["elderly-card"])
    source["lifted"]["form"]["patch"]["required"] = []
    source["lifted"]["department"] = {"digest": "", "patch": "police"}
    assert "full_name" in compiled(source)["form"]["required"]
    assert [each["keys"] for each in problems_of(source)] == [["lifted", "department"]]
