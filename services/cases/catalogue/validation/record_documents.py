"""The validation rules for documents for which a register's record stands."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from onehall.contracts.questions.question import questions_of
from onehall.contracts.records.record_type import shipped_types
from services.cases.catalogue.record_rules import find_rule
from services.cases.catalogue.validation.error_messages import localize

_FILLABLE: Final = ("text", "date", "month")


def errors_of(
    document: Mapping[str, Any], description: Mapping[str, Any], json_path: str
) -> Iterator[tuple[str, dict[str, str]]]:
    """A city may add types and fields. So only a shipped type's amounts are known here, and a draft checks again."""
    rule = find_rule(document)
    if rule is None:
        return
    path = f"{json_path}.record"
    if document.get("holder") != "applicant" or document.keys() & {"keys", "for_each"}:
        yield path, localize("record-holder")
    for name in sorted({*rule.fills.values(), rule.balance} - {*rule.fields, ""}):
        yield f"{path}.fields", localize("record-field", field=name)
    shipped = shipped_types().get(rule.type)
    amounts = {entry.name for entry in shipped.fields if entry.format == "amount"} if shipped else set()
    if "form" not in description:
        return
    questions = questions_of(description["form"])
    for name, source in rule.fills.items():
        if name not in questions:
            yield f"{path}.fills", localize("result-field", field=name)
        elif source in amounts or questions[name].kind not in _FILLABLE:
            yield f"{path}.fills.{name}", localize("record-fills", field=name)
