"""What even an unfinished source must satisfy to be saved: it says whose it is, and is not too large."""

from __future__ import annotations

from typing import Any, Final

from chassis.domain.responses.item_editing import MAX_BYTES, MAX_DOCUMENTS, MAX_QUESTIONS, Source
from onehall.contracts import region_code
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.rules.validation import field_error, require_storable

_MAX_DEPTH: Final = 20
_MAX_REGIONS: Final = 200


def refusal(rule: str, value: Any) -> InvalidInput:
    return InvalidInput([field_error("/source", rule, value)])


def require_savable(source: Source, before: Source) -> None:
    require_storable(source, "/source", MAX_BYTES, _MAX_DEPTH)
    for key in ("code", "department", "service"):
        if not isinstance(source, dict) or source.get(key) != before.get(key):
            raise refusal("identity", key)
    if "regions" in source and not _are_overrides(source["regions"]):
        raise refusal("identity", "regions")
    for item in split_by_region(source).values():
        if not region_code.PATTERN.fullmatch(str(item.get("region"))):
            raise refusal("identity", "region")
        if sum(map(_count_questions, _mapping(item.get("asks")).values())) > MAX_QUESTIONS:
            raise refusal("maxQuestions", MAX_QUESTIONS)
        if isinstance(documents := item.get("documents"), dict | list) and len(documents) > MAX_DOCUMENTS:
            raise refusal("maxDocuments", MAX_DOCUMENTS)


def _are_overrides(regions: object) -> bool:
    return 0 < len(_mapping(regions)) <= _MAX_REGIONS and all(
        isinstance(each, dict | None)
        and _mapping(each).keys().isdisjoint(("region", "regions", "service"))
        and all(isinstance(_mapping(each).get(key, ""), str) for key in ("code", "department"))
        for each in _mapping(regions).values()
    )


def _count_questions(questions: object) -> int:
    asked = (each for name, each in _mapping(questions).items() if name != "if")
    return sum(1 + _count_questions(_mapping(each).get("rows")) for each in asked)


def _mapping(value: object) -> dict[str, Any]:
    return value if isinstance(value, dict) else {}
