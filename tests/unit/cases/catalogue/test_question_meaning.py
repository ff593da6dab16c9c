"""What an answer says in the next version of its question."""

import pytest
import yaml

from onehall.contracts.questions import Form
from services.cases.catalogue.question_meaning import carry_answer
from services.cases.catalogue.source.question_compiler import compile_questions
from services.cases.catalogue.source.translations import with_all_languages
from services.cases.catalogue.validation.item_rules import item_schema


def question(written):
    form, _ = compile_questions({"q": {"title": "时间"} | yaml.safe_load(f"{{{written}}}")})
    return list(Form.of(with_all_languages({"form": form}, item_schema())).questions.values())[-1]


@pytest.mark.parametrize(
    ("old", "new", "given", "carried"),
    [
        ("kind: number, unit: 月", "kind: number, unit: 年", 6, None),
        ("kind: number, unit: 月", "kind: decimal, unit: 月", 6, "6"),
        ("kind: number, unit: 元", "kind: amount", 6, "6.00"),
        ("kind: number", "kind: amount", 6, None),
        ("kind: decimal", "kind: number", "6", 6),
        ("kind: decimal", "kind: number", "6.5", None),
        ("kind: amount", "kind: amount, unit: 万元", "5.00", None),
        ("kind: number, unit: 月", "title: 时长, reworded: {时间: 时长}, kind: number, unit: 月", 6, 6),
        ("kind: number, unit: 月", "title: 时长, reworded: {时间: 时长}, kind: number, unit: 年", 6, None),
        ("kind: period", "title: 期间, reworded: {时间: 期间}, kind: period", "2025-01-01", "2025-01-01"),
        ("", "title: 期间, reworded: {时长: 期间, 时间: 时长, 期间: 时间}", "半年", "半年"),
        ("", "title: 地点, reworded: {时间: 时长}", "半年", None),
        ("", "title: 时 间：, hint: 大约", "半年", "半年"),
        ("title: 已婚, kind: yes-no", "title: 未婚, kind: yes-no", False, None),
        ("kind: yes-no", "kind: yes-no", False, False),
        ("choices: {a: 上午}", "choices: {a: 下午}", "a", None),
        ("choices: {a: 上午, b: 下午}", "choices: {b: 上午, a: 下午}", "a", "b"),
        ("choices: [上午]", "choices: [早上], reworded: {上午: 早上}", "上午", "早上"),
        ("choices: {a: 上午}", "", "a", None),
        ("choices: [甲, 乙]", "choices: [甲, 乙], several: true", "甲", ["甲"]),
        ("choices: [甲, 乙], several: true", "choices: [乙], several: true", ["甲", "乙", {}], ["乙"]),
        ("choices: [甲, 乙], several: true", "choices: [甲, 乙]", ["甲", "乙"], None),
    ],
)
def test_an_answer_is_carried_only_if_it_says_the_same(old, new, given, carried):
    assert carry_answer(given, question(old), question(new)) == carried
