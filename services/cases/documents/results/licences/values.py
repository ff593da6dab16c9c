"""Carries what a licence states into the form of another service, and into its successor.

Each service names its fields by itself, so fields are matched by the fact that they ask for, or by their titles.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from onehall.contracts.questions.question import Question, questions_of
from services.cases.catalogue.applicant_facts import MARK, SOMEBODY_ELSE
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.question_meaning import carry_answer
from services.cases.catalogue.result_fields import PUBLIC, Fields, known_in
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.plan import ResultPlan

_ASKED_AS: Final = "x-asked-as"
"""The Chinese title of the question, where `x-title` is the official label."""
_ON_BLANK: Final = "x-on-blank"
"""Marks the questions of an online form, which often repeat those of the service."""
_NEW_VALUE: Final = re.compile(
    "^(?:拟?变更后|新)[的：]?|[（(]变更后[）)]$|：(?:拟?变更后|申请变更)的?(?:登记)?(?:内容|事项|信息)?$"
)


@dataclass(frozen=True, slots=True)
class Stated:
    """Values, and the schemas of their fields."""

    values: dict[str, Any]
    schemas: Fields

    @classmethod
    def of(cls, content: Content, item: ServiceItem) -> Stated:
        schemas = {**list_fields(item), **content.schemas}
        values = {name: value for name, value in content.fields.items() if name in schemas}
        return cls(values, {name: schemas[name] for name in values})

    def without(self, names: Collection[str]) -> Stated:
        kept = [name for name in self.values if name not in names]
        return Stated({name: self.values[name] for name in kept}, {name: self.schemas[name] for name in kept})


def find_day_fields(item: ServiceItem) -> Mapping[str, str]:
    """Return the fields with the first day (`from`) and the last day (`until`) of the item's result."""
    return ResultPlan.of(item).day_fields


def keep_days(item: ServiceItem, result: Result) -> dict[str, str]:
    """Return a licence's first and last day as values of this item's fields for them."""
    days = {"from": result.valid_from, "until": result.valid_until}
    known = known_in(item.description)
    return {
        name: day.isoformat()
        for bound, name in find_day_fields(item).items()
        if (day := days[bound]) and known[name].get("format") == "date"
    }


def list_fields(item: ServiceItem, without: Collection[str] = ()) -> Fields:
    """Return the fields that an item asks for or grants, under the titles that a result prints."""
    return list_planned(ResultPlan.of(item), without)


def list_granted(plan: ResultPlan) -> Fields:
    return list_planned(plan, without=plan.item.form.questions)


def list_planned(plan: ResultPlan, without: Collection[str] = ()) -> Fields:
    labels = plan.item.description.get("result", {}).get("labels", {})
    fields = {}
    for name, field in plan.known_fields.items():
        if name not in without and field.get("x-kind") != "rows":
            title = field["x-title"]
            fields[name] = field | {"x-title": labels.get(name) or title, _ASKED_AS: title["zh-Hans"]}
    for document in plan.item.online_forms:
        for name in fields.keys() & document.questions:
            fields[name][_ON_BLANK] = True
    return fields


def match(stated: Fields, asked: Fields) -> dict[str, str]:
    """Return the stated field that each asked one is about. What is ambiguous has no match."""
    pairs = [
        (_rank(stated[old], asked[new]), (old == new, _ON_BLANK not in asked[new]), old, new)
        for old in stated
        for new in asked
    ]
    pairs = sorted((pair for pair in pairs if pair[0]), reverse=True)
    matched: dict[str, str] = {}
    while pairs:
        best = pairs[0]
        old, new = best[2:]
        rivals = [pair for pair in pairs if pair[2] == old or pair[3] == new]
        if sum(pair[:2] == best[:2] for pair in rivals) == 1:
            matched[new] = old
        pairs = [pair for pair in pairs if pair not in rivals]
    return matched


def _rank(old: Mapping[str, Any], new: Mapping[str, Any]) -> int:
    """A form may ask for 地址 and for 变更后的地址, and then the latter is what the successor states."""
    titles = _list_titles(old)
    if any(_NEW_VALUE.sub("", title) in titles for title in _list_titles(new) - titles):
        return 3
    if old.get(MARK) and new.get(MARK):
        if old[MARK] != new[MARK]:
            return 0
        if old[MARK] != SOMEBODY_ELSE:
            return 2
    return int(bool(titles & _list_titles(new)))


def _list_titles(field: Mapping[str, Any]) -> set[str]:
    return {field["x-title"]["zh-Hans"], field[_ASKED_AS]}


def carry(stated: Stated, asked: Fields) -> dict[str, Any]:
    """Return the stated values as answers to these fields. One in another unit, or no longer a choice, is left out."""
    before = questions_of({"properties": stated.schemas})
    after = questions_of({"properties": asked})
    answers = {}
    for new, old in match(stated.schemas, asked).items():
        question = replace(after[new], schema={**asked[new], "x-title": before[old].title})
        if (value := carry_answer(stated.values[old], before[old], question)) is not None:
            answers[new] = value
    return answers


def carry_rows(content: Content, item: ServiceItem) -> dict[str, list[dict[str, Any]]]:
    """Return the tables of an annex as rows of the groups with the same titles. One that does not fit is left out,
    because nobody might notice that its last rows are missing."""
    tables = {table["schema"]["x-title"]["zh-Hans"]: table for table in content.annex}
    answers = {}
    for group in item.form.groups:
        table = tables.get(group.title["zh-Hans"])
        if table is None or len(table["rows"]) > group.max_rows:
            continue
        before = _list_columns(questions_of(table["schema"]["items"]))
        after = _list_columns(group.columns)
        rows = (Stated(dict(row), {name: before[name] for name in row}) for row in table["rows"])
        answers[group.name] = [carry(row, after) for row in rows]
    return answers


def _list_columns(columns: Mapping[str, Question]) -> Fields:
    return {name: {**column.schema, _ASKED_AS: column.title.get("zh-Hans")} for name, column in columns.items()}


def update(stated: Stated, asked: Fields, given: Mapping[str, Any], added: Collection[str] = ()) -> Stated:
    """Return what a successor states. `given` values replace those that they match, and the `added` ones follow if they
    match none. A field keeps its name and title, because other services read it as evidence."""
    values = dict(stated.values)
    schemas = dict(stated.schemas)
    matched = match(stated.schemas, {name: field for name, field in asked.items() if name in given})
    for new, old in matched.items():
        values[old] = given[new]
        if f"{new}_other" not in given:
            values.pop(f"{old}_other", None)
        kept = (_ASKED_AS, "x-title", "x-identifies", MARK, PUBLIC)
        schemas[old] = asked[new] | {key: schemas[old][key] for key in kept if key in schemas[old]}
    for name in added:
        if name in matched or name not in asked or match(stated.schemas, {name: asked[name]}):
            continue
        free = name
        while free in values:
            free += "_"
        values[free] = given[name]
        schemas[free] = asked[name]
    return Stated(values, {name: schemas[name] for name in values})
