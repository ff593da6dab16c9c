"""Names the fields of a licence by their titles in the warnings about its change or renewal."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from gateway.web.warning_texts import WITH_FIELDS, name_field
from onehall.contracts.approval_warnings import (
    CANCELLED_BEFORE,
    HOLDS_LICENCE,
    RENEWAL_EARLY,
    RENEWAL_EXPIRED,
    RENEWAL_UNDATED,
)

ABOUT_THE_CASE: Final = (HOLDS_LICENCE, CANCELLED_BEFORE, RENEWAL_EARLY, RENEWAL_EXPIRED, RENEWAL_UNDATED)
"""The warnings that do not depend on what the officer enters."""


def describe_with_titles(
    warnings: Sequence[str], titles: Mapping[str, dict[str, str]], translate: Catalogue
) -> dict[str, str]:
    """Return the sentences of the warnings about a licence's fields. One sentence names all that a renewal changes."""
    sentences: dict[str, str] = {}
    by_sentence: dict[str, dict[str, str]] = {}
    for warning in warnings:
        kind, _, about = warning.partition(":")
        if kind in WITH_FIELDS:
            by_sentence.setdefault(WITH_FIELDS[kind], {})[warning] = about
    for key, changed in by_sentence.items():
        details = translate("list.comma").join(name_field(name, titles, translate) for name in changed.values())
        sentences |= dict.fromkeys(changed, translate(key, details=details))
    return sentences


def list_titles(file: CaseFile) -> dict[str, dict[str, str]]:
    granted = file["item"].get("result", {}).get("granted", {}).get("properties", {})
    asked = file["item"].get("form", {}).get("properties", {})
    titles = {name: field["x-title"] for name, field in (asked | granted).items()}
    if licence := file.get("licence"):
        titles |= {field["name"]: field["title"] for field in (*licence["fields"], *licence["changes"])}
    return titles
