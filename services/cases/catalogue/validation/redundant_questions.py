"""Finds questions whose answer the platform knows already. They count as strange proofs
(docs/editors/answers.md).

The rule is narrow, because a false positive would keep a valid item from being published. It checks only sections about
the applicant, and only facts that no field of the form has as its `x-known`.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from onehall.contracts.questions import kind_of
from services.cases.catalogue.applicant_facts import BIRTH_DATE, ID_NUMBER, MAIL, MARK, NAME, PHONE

_ABOUT_APPLICANT: Final = re.compile("申请人|申报人|申领人|办理人|本人")
"""The words with which the title of a section begins if the section is about the applicant."""

_BY_KIND: Final[Mapping[str, str]] = {"id-number": ID_NUMBER, "email": MAIL}
_BY_TITLE: Final[Mapping[str, re.Pattern[str]]] = {
    NAME: re.compile("(申请人|申报人|申领人|办理人|本人)?(的)?姓名"),
    PHONE: re.compile("(申请人|申报人|申领人|办理人|本人)?(的)?(联系电话|手机号码?|手机|电话|电话号码)"),
    BIRTH_DATE: re.compile("(申请人|申报人|申领人|办理人|本人)?(的)?(出生日期|出生年月日?)"),
}
"""Titles of fields that ask for a known fact. The whole title must match, in simplified characters as in official
forms."""


def find_unmarked(description: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each field that asks for a known fact but has no `x-known`, together with that fact."""
    fields: Mapping[str, Any] = description["form"]["properties"]
    marked = {field.get(MARK) for field in fields.values()}
    for section in description["layout"]:
        names = [name for name in section["fields"] if name in fields]
        if not _is_about_applicant(section, [fields[name].get(MARK) for name in names]):
            continue
        for name in names:
            fact = _asked_fact(fields[name])
            # if another field is marked with the fact, this field asks about another person
            if fact and MARK not in fields[name] and fact not in marked:
                yield name, fact


def _is_about_applicant(section: Mapping[str, Any], marks: Collection[str | None]) -> bool:
    title = section["title"].get("zh-Hans", "")
    return NAME in marks or ID_NUMBER in marks or _ABOUT_APPLICANT.match(title) is not None


def _asked_fact(field: Mapping[str, Any]) -> str | None:
    if field["type"] != "string":
        return None
    title = field["x-title"].get("zh-Hans", "").strip()
    by_title = (fact for fact, pattern in _BY_TITLE.items() if pattern.fullmatch(title))
    return _BY_KIND.get(kind_of(field)) or next(by_title, None)
