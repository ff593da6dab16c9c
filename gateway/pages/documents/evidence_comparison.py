"""The comparison of evidence with the form, on the page of a case."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal

from chassis.domain.responses.evidence import CaseEvidence, ComparedField, DraftEvidence
from gateway.i18n import Catalogue
from gateway.web.masking import is_identifier, mask


def find_identifying(item: Mapping[str, Any], document: str) -> dict[str, str]:
    """Map the answers that identify a person to the fields of this document that they are compared with."""
    questions = item.get("form", {}).get("properties", {})
    pairs = {entry.get("code"): entry.get("compare", {}) for entry in item.get("documents", ())}.get(document, {})
    return {answer: field for answer, field in pairs.items() if is_identifier(answer, questions.get(answer, {}))}


def described(
    evidence: CaseEvidence | DraftEvidence, item: Mapping[str, Any], translate: Catalogue, *, masked: bool
) -> dict[str, Any] | None:
    """Return the comparison as the page shows it, or `None` if nothing was compared. Applicants see their own ID
    numbers masked, as in the preview of the form."""
    check = evidence["check"]
    if not check["fields"]:
        return None
    questions = item.get("form", {}).get("properties", {})
    fields = [
        {
            "name": each["field"],
            "label": translate.pick(each["title"]),
            "outcome": each["outcome"],
            "said": _value(each, questions, "said", translate, masked=masked),
            "found": _value(each, questions, "found", translate, masked=masked),
        }
        for each in check["fields"]
    ]
    return {"fields": fields, "differs": check["differs"], "reason": check["reason"]}


def _value(
    field: ComparedField,
    questions: Mapping[str, Any],
    side: Literal["said", "found"],
    translate: Catalogue,
    *,
    masked: bool,
) -> str:
    value = field[side]
    if value is None:
        return translate("check.nothing")
    shown = translate.pick(field["values"].get(value)) or value
    is_number = field["field"].endswith("id_number") or is_identifier(field["field"], questions.get(field["field"], {}))
    return mask(shown) if masked and is_number else shown
