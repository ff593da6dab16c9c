"""The sentences for the warnings about a licence that is issued, changed or renewed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from gateway.rpc.methods import cases
from gateway.web.page import Page
from onehall.contracts.approval_warnings import (
    CANCELLED_BEFORE,
    DEAD_APPLICANT,
    EXTENDS_LICENCE,
    HOLDS_LICENCE,
    NO_CHANGE,
    OTHER_HOLDER,
    PLACEHOLDER,
    RENEWAL_CHANGES,
    RENEWAL_EARLY,
    RENEWAL_EXPIRED,
    RENEWAL_GAP,
    RENEWAL_UNDATED,
    SAME_LICENCE,
    SHORTENS_LICENCE,
    UNUSED_ANSWER,
)

_WITH_DAY: Final = {
    SHORTENS_LICENCE: "licence.shorter",
    EXTENDS_LICENCE: "licence.longer",
    RENEWAL_EARLY: "licence.renewal-early",
    RENEWAL_EXPIRED: "licence.renewal-expired",
    RENEWAL_GAP: "licence.renewal-gap",
}
_OTHERS: Final = {
    HOLDS_LICENCE: "licence.stays-valid",
    SAME_LICENCE: "licence.same-again",
    RENEWAL_UNDATED: "licence.renewal-undated",
    NO_CHANGE: "licence.no-change",
    OTHER_HOLDER: "licence.other-holder",
    DEAD_APPLICANT: "licence.dead-applicant",
    CANCELLED_BEFORE: "licence.cancelled-before",
}
_WITH_FIELDS: Final = {
    RENEWAL_CHANGES: "licence.renewal-changes",
    UNUSED_ANSWER: "licence.unused-answer",
    PLACEHOLDER: "licence.placeholder",
}
_WITHOUT_FIELD: Final = {"annex": "licence-detail.annex", "holder_name": "licence-detail.holder_name"}
ABOUT_THE_CASE: Final = (HOLDS_LICENCE, CANCELLED_BEFORE, RENEWAL_EARLY, RENEWAL_EXPIRED, RENEWAL_UNDATED)
"""The warnings that do not depend on what the officer enters."""


async def describe_licence_warnings(page: Page, number: str, warnings: Sequence[str]) -> dict[str, str]:
    needs_titles = any(warning.partition(":")[0] in _WITH_FIELDS for warning in warnings)
    titles = list_titles(await page.call(cases.get_case_file, number)) if needs_titles else {}
    return describe_with_titles(warnings, titles, page.translate)


def describe_with_titles(
    warnings: Sequence[str], titles: Mapping[str, dict[str, str]], translate: Catalogue
) -> dict[str, str]:
    """Return the sentences of the warnings about a licence. One sentence names all that a renewal changes."""
    sentences = {}
    by_sentence: dict[str, dict[str, str]] = {}
    for warning in warnings:
        kind, _, about = warning.partition(":")
        if kind in _WITH_DAY:
            sentences[warning] = translate(_WITH_DAY[kind], day=translate.day(about))
        elif kind in _OTHERS:
            sentences[warning] = translate(_OTHERS[kind], number=about)
        elif kind in _WITH_FIELDS:
            by_sentence.setdefault(_WITH_FIELDS[kind], {})[warning] = about
    for key, changed in by_sentence.items():
        details = translate("list.comma").join(_name(name, titles, translate) for name in changed.values())
        sentences |= dict.fromkeys(changed, translate(key, details=details))
    return sentences


def list_titles(file: CaseFile) -> dict[str, dict[str, str]]:
    granted = file["item"].get("result", {}).get("granted", {}).get("properties", {})
    asked = file["item"].get("form", {}).get("properties", {})
    titles = {name: field["x-title"] for name, field in (asked | granted).items()}
    if licence := file.get("licence"):
        titles |= {field["name"]: field["title"] for field in (*licence["fields"], *licence["changes"])}
    return titles


def _name(name: str, titles: Mapping[str, dict[str, str]], translate: Catalogue) -> str:
    if name in titles:
        return translate.pick(titles[name])
    return translate(_WITHOUT_FIELD[name]) if name in _WITHOUT_FIELD else name
