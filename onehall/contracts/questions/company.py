"""The standard questions about a company, which the compiler of items adds and the editor shows."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

COMPANY_ANSWERS: Final = ("company_name", "credit_code", "company_address", "representative")


def company_answers(source: Mapping[str, Any]) -> dict[str, bool]:
    """Return the questions that an item's source names or implies, and whether each is required.

    An imported service for businesses asks all of them. They are optional unless the item names them and is for
    organisations alone, because a person may have no company.
    """
    audience, named = source.get("audience"), source.get("applicant", ())
    if named is False:
        return {}
    is_business = audience == "organisation" or (audience == "any" and "营业执照" in str(source.get("documents")))
    taken = {name for section in source.get("asks", {}).values() for name in section or ()}
    return {
        name: name in named and audience == "organisation"
        for name in COMPANY_ANSWERS
        if name in named or (is_business and "generated" in source and name not in taken)
    }
