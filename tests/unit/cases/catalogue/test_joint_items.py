"""Joint items that must not be published."""

import copy

import pytest

from services.cases.casework.joint_case_file import differing_answers
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.joint_parts import Part, asked_of, parts_of
from services.cases.catalogue.validation import rules
from services.cases.catalogue.yaml_loader import shipped

ITEMS = {item.code: item.description for item in shipped().all()}


@pytest.fixture
def birth():
    return copy.deepcopy(ITEMS["birth"])


def errors_of(birth, **changed):
    others = [changed.get(code, item) for code, item in ITEMS.items() if code != "birth"]
    return [str(error) for error in rules.errors_of([birth], others)]


def test_shipped_joint_item_is_valid(birth):
    assert errors_of(birth) == []


def unknown_part(birth):
    birth["parts"][1]["item"] = "dog-licence"


def part_that_is_joint(birth):
    birth["parts"][1]["item"] = "birth"


def part_twice(birth):
    birth["parts"].append(copy.deepcopy(birth["parts"][1]))


def unknown_need(birth):
    birth["parts"][2]["needs"] = ["sole-trader"]


def dependency_cycle(birth):
    birth["parts"][2].pop("only_if")
    birth["parts"][0]["needs"] = ["newborn-social-card"]


def need_of_what_may_not_be_filed(birth):
    birth["parts"][1]["needs"] = ["newborn-social-card"]


def condition_without_choices(birth):
    birth["parts"][2]["only_if"] = {"child_name": ["王"]}


def unanswered(birth):
    del birth["parts"][1]["fields"]["parent_name"]


def answered_only_sometimes(birth):
    birth["parts"][0]["fields"]["child_sex"] = "card_delivery"


def unknown_field(birth):
    birth["parts"][1]["fields"]["colour"] = "child_name"


def fixed_and_asked(birth):
    birth["parts"][1]["fixed"] = {"parent_name": "陈小梅"}


def document_without_its_kind(birth):
    del birth["parts"][1]["fields"]["parent_id_document"]


def looser(birth):
    birth["form"]["properties"]["child_name"]["maxLength"] = 101


def other_pattern(birth):
    del birth["form"]["properties"]["birth_certificate_number"]["pattern"]


def unused(birth):
    for part in birth["parts"]:
        part["fields"] = {name: field for name, field in part["fields"].items() if field != "father_name"}


def untranslated(birth):
    del birth["name"]["en"]


def one_part(birth):
    birth["parts"] = birth["parts"][:1]


def steps_of_its_own(birth):
    birth["steps"] = ITEMS["elderly-card"]["steps"]


def fixed_against_its_form(birth):
    birth["parts"][1]["fields"].pop("telephone")
    birth["parts"][1]["fixed"] = {"telephone": "none"}


@pytest.mark.parametrize(
    ("broken", "reason"),
    [
        (unknown_part, "dog-licence is not an item"),
        (part_that_is_joint, "birth is not an item"),
        (part_twice, "newborn-insurance is listed more than once"),
        (unknown_need, "waits for sole-trader, which is not a part"),
        (dependency_cycle, "birth-registration → newborn-social-card → birth-registration"),
        (need_of_what_may_not_be_filed, "not always filed with it"),
        (condition_without_choices, "child_name is not another field"),
        (unanswered, "requires parent_name, but the joint form does not always answer it"),
        (answered_only_sometimes, "requires child_sex, but the joint form does not always answer it"),
        (unknown_field, "no field colour"),
        (fixed_and_asked, "parent_name, or it is answered twice"),
        (document_without_its_kind, "newborn-insurance refuses in parent_id_number: x-document"),
        (looser, "child_name accepts answers that birth-registration refuses in child_name: maxLength"),
        (other_pattern, "birth_certificate_number: pattern"),
        (unused, "father_name is asked, but no part uses the answer"),
        (untranslated, "not translated into en"),
        (one_part, r"$.parts"),
        (steps_of_its_own, "birth"),
        (fixed_against_its_form, "newborn-insurance: /form/telephone does not meet format"),
    ],
)
def test_a_broken_joint_item_is_not_published(birth, broken, reason):
    broken(birth)
    assert any(reason in error for error in errors_of(birth)), errors_of(birth)


def test_a_part_that_changes_under_a_joint_item_is_not_published_either():
    changed = copy.deepcopy(ITEMS["newborn-insurance"]) | {"version": 4}
    changed["form"]["required"].append("colour")
    changed["form"]["properties"]["colour"] = changed["form"]["properties"]["insured_name"]
    changed["layout"][0]["fields"].append("colour")
    changed["example"]["colour"] = "red"
    others = [item for code, item in ITEMS.items() if code != "newborn-insurance"]
    assert any("requires colour" in str(error) for error in rules.errors_of([changed], others))


def test_documents_with_the_same_code_in_two_parts_must_be_compatible(birth):
    insurance = copy.deepcopy(ITEMS["newborn-insurance"])
    cards = next(each for each in insurance["documents"] if each["code"] == "parents-identity-cards")
    cards["accept"] = ["ofd"]
    assert any("accept no common file type" in error for error in errors_of(birth, **{"newborn-insurance": insurance}))
    cards["accept"], cards["proofs"] = ["pdf"], ["photograph"]
    assert any("mean different papers" in error for error in errors_of(birth, **{"newborn-insurance": insurance}))


def test_answers_are_passed_to_the_parts_that_ask_for_them():
    form = ITEMS["birth"]["example"] | {"card_delivery": "post", "postal_address": "广安区建安北路8号"}
    card = parts_of(ITEMS["birth"])[2]
    assert card.form_of(form, ITEMS[card.item]["form"])["postal_address"] == "广安区建安北路8号"
    assert "postal_address" not in card.form_of(form | {"card_delivery": "counter"}, ITEMS[card.item]["form"])
    assert card not in asked_of(parts_of(ITEMS["birth"]), form | {"with_card": False})


def one_after_the_other():
    """Return a form in which each question depends on the answer before it."""
    second, third = ({"type": "string", "x-show-if": {name: ["yes"]}} for name in ("first", "second"))
    return {"type": "object", "properties": {"first": {"type": "string"}, "second": second, "third": third}}


def test_what_depends_on_a_question_that_is_not_asked_is_not_asked_either():
    names = ("first", "second", "third")
    part = Part.of({"item": "a", "fields": dict(zip(names, names, strict=True))})
    form, schema = dict.fromkeys(names, "yes"), one_after_the_other()
    assert part.form_of(form, schema) == form
    assert part.form_of(form | {"first": "no"}, schema) == {"first": "no"}


def test_a_part_that_does_not_ask_a_question_has_no_other_answer_to_it():
    title = {"en": "Address"}
    fields = {"first": "delivery", "second": "address"}
    parts = [{"item": code, "fields": fields} for code in ("a", "b")]
    joint = ServiceItem({"form": {"properties": {"address": {"x-title": title}}}, "parts": parts})
    items = {code: ServiceItem({"form": one_after_the_other()}) for code in ("a", "b")}
    asked, unasked = {"first": "yes", "second": "1 Long Road"}, {"first": "no"}
    assert differing_answers(joint, {"a": asked, "b": unasked}, items) == []
    moved = asked | {"second": "2 Long Road"}
    assert [each["parts"] for each in differing_answers(joint, {"a": asked, "b": moved}, items)] == [["a", "b"]]
