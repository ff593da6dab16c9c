"""The editor gets all problems of a source at once, each at its key and in words that need no YAML."""

import re

from services.cases.catalogue import yaml_loader
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.source.decompiler import lift
from services.cases.catalogue.validation.error_messages import _SENTENCES
from services.cases.item_editing.validation_errors import _wording, problems_across, problems_of

DOG = {"code": "dog", "name": "养犬登记", "department": "civil-affairs", "region": "511602"}
DOG |= {"promised_days": 3, "statutory_days": 20}


def in_chinese(problems):
    return {tuple(each["keys"]): each["message"]["zh-Hans"] for each in problems}


def test_all_problems_stand_at_their_keys_without_codes():
    questions = {
        "q1": "犬名",
        "q2": {"title": "体型", "choices": {}},
        "q3": {"title": "犬龄", "if": {"q1": "c1"}},
        "q4": {"title": "用途", "if": {"q9": "c1"}},
        "q5": {"kind": "date"},
    }
    source = DOG | {"asks": {"1.犬[必填]": questions}, "fee": "二十", "regions": {"510104": {"promised_days": 30}}}
    source |= {"documents": {"card": {"name": "免疫证", "for_each": "q8"}}, "steps": [{"name": "核查", "days": "两天"}]}
    found, section = in_chinese(problems_of(source)), ("asks", "1.犬[必填]")
    assert found.keys() == {
        ("fee",),
        (*section, "q2", "choices"),
        (*section, "q3", "if"),
        (*section, "q4", "if"),
        (*section, "q5", "title"),
        ("documents", "card", "for_each"),
        ("steps", 0, "days"),
        ("regions", "510104", "promised_days"),
    }
    assert found[*section, "q3", "if"].startswith("“犬名”没有选项")
    assert [each for each in found.values() if re.search("[a-z]", each) or "请" not in each] == []


def test_a_missing_key_is_named_and_a_warning_does_not_block():
    assert {("name",), ("promised_days",)} < in_chinese(problems_of({"code": "dog"})).keys()
    (slow,) = problems_of(DOG | {"steps": [{"name": "公示", "min_days": 7}, "审批"], "keywords": ["猫、狗"]})
    assert (slow["keys"], slow["is_warning"]) == (["promised_days"], True)


def test_a_question_that_a_certificate_states_may_be_without_its_title_for_a_moment():
    source = lift(yaml_loader.shipped().get("residence-permit").description)
    del source["asks"]["本人"]["full_name"]["title"]
    assert in_chinese(problems_of(source)) == {("asks", "本人", "full_name", "title"): "请填写这一项"}


def test_what_was_valid_before_hides_no_later_error():
    found = [
        problems_of(DOG | {"asks": {"犬": {"q1": {"title": "犬名", "max": most}}}}) for most in (1, True, 1.0, 1.0)
    ]
    assert [bool(each) for each in found] == [False, True, True, True]


def test_a_circular_proof_has_its_links_beginning_with_the_draft():
    vaccine = DOG | {"code": "vaccine", "name": "犬只免疫"}
    vaccine["documents"] = {"licence": {"name": "养犬证", "proofs": ["dog-result"]}}
    dog = DOG | {"documents": {"card": {"name": "免疫证", "proofs": ["vaccine-result"]}}}
    assert problems_of(dog) == []
    (problem,) = problems_across([dog], compile_source(vaccine, online=True))["dog"]
    assert problem["keys"] == ["documents", "card"]
    links = [(each["item"]["zh-Hans"], each["document"]["zh-Hans"]) for each in problem["circle"]]
    assert links == [("养犬登记", "免疫证"), ("犬只免疫", "养犬证")]


def test_what_a_draft_breaks_in_another_item_names_that_item():
    source = lift(yaml_loader.shipped().get("newborn-insurance").description)
    source["asks"]["孩子"]["q1"] = "血型"
    message = in_chinese(problems_across([source], yaml_loader.read_shipped())[source["code"]])[()]
    assert yaml_loader.shipped().get("birth").name["zh-Hans"] in message
    assert "“血型”" in message


def test_a_question_cannot_be_deleted_while_a_kept_rule_requires_it():
    rule = {"if": {"required": ["telephone"]}, "then": {"required": ["gone"]}}
    assert "已经删除" in in_chinese(problems_of(DOG | {"rules": [rule]}))["rules", 0]


def test_the_editors_wording_names_only_messages_and_arguments_that_exist():
    sentences = _SENTENCES | {"other-item": ("{item}{error}",), "strange": ("{why}",), "source": ("{why}",)}
    for key, texts in _wording().items():
        assert all(each in sentences[key.partition(".")[0]][0] for each in re.findall("{.*?}", "".join(texts))), key
