"""The comparison of evidence with the form, on the page of a case."""

from __future__ import annotations

from typing import Any

from gateway.i18n import Catalogue
from gateway.masking import is_identifier, mask


def described(evidence: dict[str, Any], translate: Catalogue, *, masked: bool) -> dict[str, Any] | None:
    """Return the comparison as the page shows it, or `None` if nothing was compared. Applicants see their own ID
    numbers masked, as in the preview of the form."""
    check = evidence["check"]
    if not check["fields"]:
        return None
    fields = [
        {
            "name": each["field"],
            "label": translate.pick(each["title"]),
            "outcome": each["outcome"],
            "said": _value(each, "said", translate, masked=masked),
            "found": _value(each, "found", translate, masked=masked),
        }
        for each in check["fields"]
    ]
    return {"fields": fields, "differs": check["differs"], "reason": check["reason"]}


def _value(field: dict[str, Any], side: str, translate: Catalogue, *, masked: bool) -> str:
    value = field[side]
    if value is None:
        return translate("check.nothing")
    shown = translate.pick(field["values"].get(value)) or value
    is_number = field["field"].endswith("id_number") or is_identifier(field["field"], {})
    return mask(shown) if masked and is_number else shown
