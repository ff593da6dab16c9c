"""Words for enquiries and reports. Their cases are stored as approved, but nobody is told so."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.responses.case_file import CaseFile
from onehall.contracts.collection import ANSWER, COLLECTION_BY_EFFECT
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION

WORDING_FIELD: Final = "_wording"
"""The officer's form posts `find_wording`, so that the page with its warnings need not read the case again."""


def name_outcome(case: Mapping[str, Any]) -> str:
    """Return the code of the word for a case's state: its outcome, or its status while it is open."""
    return str(case.get("outcome") or case["status"])


def find_wording(file: CaseFile) -> str | None:
    """Return the argument of `Catalogue.reworded` for the pages about one case, which may still be open."""
    if "asks_withholding" in file or file["case"].get("collection") == ANSWER:
        return ANSWER
    return find_item_wording(file["item"], file["case"].get("form"))


def find_item_wording(item: Mapping[str, Any], answers: Mapping[str, Any] | None = None) -> str | None:
    """Without `answers`, a service whose situations differ has the usual words."""
    result = item.get("result") or {}
    if not answers and result.get("situation_effects"):
        return None
    answers = answers or {}
    effect = result.get("situation_effects", {}).get(str(answers.get(SITUATION)), result.get("effect"))
    return COLLECTION_BY_EFFECT.get(effect)
