"""The fields of an item's result: answers of its form that the result states, and what the office has granted."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from chassis.domain.question_kinds import get_field_kind
from onehall.contracts.questions import Condition, kind_of
from onehall.contracts.questions.question import questions_of
from onehall.contracts.validity_titles import find_bound

NUMBER: Final = "x-number"
"""The keyword of a field that the platform fills with the next number. Its value says how numbers look."""
AT_MOST: Final = "x-at-most"
"""The keyword of a granted field that names the answer which is its upper limit."""
LIMITS_PAYMENT: Final = "x-limits-payment"
"""The keyword of an answer that is the upper limit of the payment which the officer enters."""
UNIQUE: Final = "x-unique"
"""The keyword of a granted field whose value no other result of the same kind may have."""
PUBLIC: Final = "x-public"
"""The keyword of a field that everybody sees who verifies a result."""
VALID_UNTIL: Final = "valid_until"
"""The granted field with the last day of a result. It is no part of the content, because that day may change."""
LICENCE_NUMBER: Final = "licence_number"
"""The granted field that a confirmed family adds, beside `VALID_UNTIL`."""
_TITLE_OF_NUMBER: Final = re.compile("(?:许可证?|证书|证照|执照|登记证|备案|(?<!身份)证)(?:编号|号码?)$")
_IN_YUAN: Final = re.compile("[（(](?:人民币)?元[)）/]|金额(?!.*[万亿美欧港]元)")
_TITLE_OF_REFERENCE: Final = re.compile("^编号$|文号$")

Fields = dict[str, dict[str, Any]]


def granted_in(description: Mapping[str, Any]) -> Fields:
    """Return the fields that are filled in when a case is approved, each with its JSON Schema."""
    granted = description.get("result", {}).get("granted", {})
    fields: Fields = granted.get("properties", {})
    return {name: fields[name] for name in granted.get("x-order", ()) if name in fields} | fields


def find_granted_days(description: Mapping[str, Any]) -> dict[str, str]:
    """Return the granted fields that are a result's first day (`from`) and its last one (`until`)."""
    return select_days(granted_in(description))


def select_days(granted: Fields) -> dict[str, str]:
    found: dict[str, str] = {}
    for name, field in granted.items():
        bound = find_bound(name, field["x-title"].get("zh-Hans", ""))
        if bound and kind_of(field) == "date" and found.get(bound) != VALID_UNTIL:
            found[bound] = name
    return found


def list_office_numbers(description: Mapping[str, Any], stated: Mapping[str, dict[str, Any]]) -> set[str]:
    """Return the result's own numbers, and other references that only the office gives. The editor invents the names
    of its fields, so the title tells. A successor has `stated` fields of another service, which may use the same name
    for something else."""
    result_name = description.get("result", {}).get("name", {}).get("zh-Hans", "")
    names = set()
    for name, granted in granted_in(description).items():
        field = stated.get(name, granted)
        title = field["x-title"].get("zh-Hans", "")
        ending = _TITLE_OF_NUMBER.search(title)
        # 负责人资格证书编号 is the number of another document
        is_own = name == LICENCE_NUMBER or (ending and title[: ending.start()] in result_name)
        if is_own or NUMBER in field or _TITLE_OF_REFERENCE.search(title):
            names.add(name)
    return names


def is_free_entry(field: Mapping[str, Any]) -> bool:
    """Return whether the field takes a text or a number, as opposed to a choice or a date."""
    return get_field_kind(field).is_free_entry


def is_amount(field: Mapping[str, Any]) -> bool:
    """Return whether the field is for an amount in yuan. Its Chinese title says so, also in items that are published
    already."""
    is_number_of_result = NUMBER in field or field.get(UNIQUE)
    return (
        is_free_entry(field)
        and not is_number_of_result
        and _IN_YUAN.search(field["x-title"].get("zh-Hans", "")) is not None
    )


def select_amounts(fields: Fields) -> list[str]:
    return [name for name, field in fields.items() if field.get("x-kind") == "amount" or is_amount(field)]


def known_in(description: Mapping[str, Any]) -> Fields:
    """Return every field that a result of this item may have, also one of a previous version."""
    return {**description.get("form", {}).get("properties", {}), **granted_in(description)}


def label_of(description: Mapping[str, Any], name: str) -> dict[str, str]:
    """Return what a result calls a field: its official label, or else its title in the form."""
    label: dict[str, str] | None = description.get("result", {}).get("labels", {}).get(name)
    return label or known_in(description)[name]["x-title"]


def stated_in(description: Mapping[str, Any]) -> Fields:
    """Return the fields that a result has today, in its order."""
    known, granted = known_in(description), granted_in(description)
    names = (*description.get("result", {}).get("fields", ()), *(name for name in granted if name != VALID_UNTIL))
    return {name: known[name] for name in names}


def list_inputs(description: Mapping[str, Any], name: str) -> list[str]:
    """Return the fields from which one is computed in the end, and on which it is asked. There are none if it is
    entered."""
    known = known_in(description)
    question = questions_of({"properties": {name: known[name]}})[name]
    if not question.computed:
        return []
    operands = [operand for operand in map(str, question.computed[1]) if not operand.lstrip("-")[:1].isdigit()]
    inputs = []
    for operand in (*operands, *question.asked_if.names):
        # a column stands for its rows
        used = operand.partition(".")[0]
        inputs += list_inputs(description, used) if "x-computed" in known.get(used, ()) else [used]
    return inputs


def list_approval_inputs(description: Mapping[str, Any]) -> set[str]:
    """Return the fields that a result states or follows from, and those that reveal a second claim."""
    result = description.get("result", {})
    printed = [*result.get("annex", ()), *result.get("validity", {}).values()]
    return trace_inputs(description, printed, granted_in(description))


def trace_inputs(description: Mapping[str, Any], printed: Iterable[str], granted: Fields) -> set[str]:
    """Return the inputs of a result that has these fields besides the answers that its item states."""
    names = [*description.get("result", {}).get("fields", ()), *printed]
    names += [name for counted in description.get("counts_once", ()) for name in counted["answers"]]
    for name, field in granted.items():
        names += [name, field.get(AT_MOST, name)]
    known = known_in(description)
    found: set[str] = set()
    while names:
        name = names.pop().partition(".")[0]
        if name in known and name not in found:
            found.add(name)
            names += [*list_inputs(description, name), *Condition.of_field(known[name]).names]
    return found


def list_decisive(item: Mapping[str, Any]) -> set[str]:
    """Return the questions that an approval needs, or on which documents and steps depend."""
    names = list_approval_inputs(item)
    for entry in (*item.get("documents", ()), *item.get("steps", ())):
        names.update(Condition.of_entry(entry).names)
        if "for_each" in entry:
            names.add(entry["for_each"])
    return names


def names_in(description: Mapping[str, Any]) -> Iterator[str]:
    """Yield the fields of a result that may contain a name. Lists and emails show this name, so fields with a person's
    number or with the code of a choice are left out."""
    answers = description.get("form", {}).get("properties", {})
    for name in description.get("result", {}).get("fields", ()):
        field = answers.get(name)
        is_text = field and get_field_kind(field).is_text and not field.keys() & {"const", "format"}
        if not is_text or field.get("x-identifies"):
            continue
        fact = field.get("x-known", "name")
        if fact == "name" or (fact == "company-name" and name in description["form"].get("required", ())):
            yield name


def schema_of_granted(description: Mapping[str, Any]) -> dict[str, Any]:
    """Return the JSON Schema for what an office sends with an approval. Numbers are not in it: the platform alone gives
    them."""
    granted = description.get("result", {}).get("granted", {})
    return make_granted_schema(granted_in(description), granted.get("required", ()))


def make_granted_schema(granted: Fields, required: Iterable[str]) -> dict[str, Any]:
    return {
        "type": "object",
        "additionalProperties": False,
        "required": list(required),
        "properties": {name: field for name, field in granted.items() if NUMBER not in field},
    }
