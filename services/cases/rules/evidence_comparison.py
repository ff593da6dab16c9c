"""Compares the applicant's form with the evidence (校验核对).

Nothing is refused because of a difference. It is shown to the officer and to the applicant, who corrects the form or
explains the difference. This module uses no clock and no database.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal, InvalidOperation
from enum import StrEnum
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name, without_accents
from onehall.contracts import id_numbers, typed

Simplify = Callable[[str], str]
"""Converts Chinese text to simplified characters."""


class Outcome(StrEnum):
    """The outcome of comparing one field. It is `missing` if the form, the evidence or both have no value."""

    SAME = "same"
    DIFFERS = "differs"
    MISSING = "missing"


class Method(StrEnum):
    """The methods of comparing two values of a field."""

    TEXT = "text"
    NAME = "name"
    DATE = "date"
    NUMBER = "number"


@dataclass(frozen=True, slots=True)
class FieldComparison:
    """One compared field, with its original values in the form (`said`) and in the evidence (`found`). A value is None
    if it is missing there."""

    field: str
    evidence_field: str
    outcome: Outcome
    said: str | None
    found: str | None


@dataclass(frozen=True, slots=True)
class DocumentComparison:
    fields: tuple[FieldComparison, ...] = ()
    is_holder_compared: bool = False

    @property
    def outcome(self) -> Outcome:
        """Only `same` proves anything. It is `missing` if the holder or a field was not compared, or nothing was."""
        outcomes = {compared.outcome for compared in self.fields}
        if Outcome.DIFFERS in outcomes:
            return Outcome.DIFFERS
        return Outcome.SAME if self.is_holder_compared and outcomes == {Outcome.SAME} else Outcome.MISSING


def compare(
    pairs: Mapping[str, str],
    form: Mapping[str, Any],
    evidence: Mapping[str, Any],
    methods: Mapping[str, Method],
    simplify: Simplify,
) -> tuple[FieldComparison, ...]:
    """Compare a form with evidence, field by field.

    `pairs` maps fields of the form to fields of the evidence. `methods` maps fields of the evidence to how they are
    compared.
    """
    return tuple(
        _compared(
            field, other, _text(form.get(field)), _text(evidence.get(other)), methods.get(other, Method.TEXT), simplify
        )
        for field, other in pairs.items()
    )


def differences(compared: tuple[FieldComparison, ...]) -> tuple[FieldComparison, ...]:
    return tuple(each for each in compared if each.outcome is Outcome.DIFFERS)


def is_same(entered: str, found: str, method: Method, simplify: Simplify) -> bool:
    """Return whether both values mean the same. Width, case, spaces, kinds of apostrophes, hyphens and dots, and the
    format of dates do not count.

    Some keyboards and registries cannot write accents, the dot in 阿依古丽·买买提, or traditional characters. So these
    do not count if exactly one value has them. Two traditional texts are compared as they are, because 發 and 髮 are
    different characters there but the same one in simplified script.
    """
    if method is Method.NAME:
        return is_same_name(entered, found)
    # a shortcut for comparisons with thousands of addresses or plates: no spelling of a text changes its digits
    if method is Method.TEXT and _digits(entered) != _digits(found):
        return False
    one, other = _normal(entered, method), _normal(found, method)
    if one == other:
        return True
    if method in (Method.DATE, Method.NUMBER):
        return False
    for plain in (without_accents, _without_dots, simplify):
        plain_one, plain_other = plain(one), plain(other)
        if (plain_one == one) is not (plain_other == other):
            one, other = plain_one, plain_other
    return one == other


def list_text_keys(value: str, simplify: Simplify) -> set[str]:
    """Return the keys for an index. Texts that are the same by `Method.TEXT` have at least one key in common.

    Nearly every text has one key. But `is_same` may simplify it with or without its dots and accents, and simplifying
    depends on the neighbours: 乾·隆 becomes 干·隆, while the word 乾隆 stays.
    """
    spellings = {_normal(value, Method.TEXT)}
    for plain in (without_accents, _without_dots):
        spellings |= set(map(plain, spellings))
    return {_without_dots(without_accents(simplify(spelling))) for spelling in spellings}


def _compared(
    field: str, evidence_field: str, entered: str | None, found: str | None, method: Method, simplify: Simplify
) -> FieldComparison:
    if entered is None or found is None:
        outcome = Outcome.MISSING
    else:
        outcome = Outcome.SAME if is_same(entered, found, method, simplify) else Outcome.DIFFERS
    return FieldComparison(field, evidence_field, outcome, entered, found)


def _text(value: object) -> str | None:
    """Return a JSON value as text. Blank text is None, and so are lists and objects, which cannot be compared."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, int | float | str):
        return str(value).strip() or None
    return None


def _normal(value: str, method: Method) -> str:
    plain = _without_widths(_VARIATION_SELECTORS.sub("", typed.text(value)).translate(_SIGNS)).translate(_SIGNS)
    text = _DOTS.sub("·", _SPACES.sub(" ", _WIDE_GAPS.sub("", plain)).strip())
    match method:
        case Method.DATE:
            return _date(text) or text
        case Method.NUMBER:
            return _number(text) or text
    if text[:6].isdigit() and (id_number := id_numbers.id_number(text)):
        return id_number.lower()
    return text


def _digits(value: str) -> str:
    return _NO_DIGITS.sub("", unicodedata.normalize("NFKC", value))


def _without_widths(value: str) -> str:
    """Remove differences of width and case. NFKC runs twice, because `casefold` may undo the first normalisation."""
    return unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", value).casefold())


_CHINESE: Final = "\u3400-\u4dbf\u4e00-\u9fff\uf900-\ufaff\u3001-\u303f\U00020000-\U0003ffff"
_NO_DIGITS: Final = re.compile("[^0-9]+")
_SPACES: Final = re.compile(r"\s+")
# signs that look alike, and that keyboards, word processors and registries substitute for each other. Some of them
# would be decomposed by NFKC
_SIGNS: Final = dict.fromkeys(map(ord, "`´‘’‛′ʹʻʼʽˈ՚＇"), "'") | dict.fromkeys(map(ord, "‐‑‒–—―−﹘﹣－"), "-")
# variation selectors choose the shape of a character, not another character
_VARIATION_SELECTORS: Final = re.compile("[\u180b-\u180d\ufe00-\ufe0f\U000e0100-\U000e01ef]")
# spaces inside Chinese text have no meaning
_WIDE_GAPS: Final = re.compile(rf"(?<=[{_CHINESE}])\s+|\s+(?=[{_CHINESE}])")
# the dot in names such as 阿依古丽·买买提, in the variants that keyboards and older systems write; NFKC has unified
# some of them
_DOTS: Final = re.compile(rf"(?<=[{_CHINESE}])\s*[·•‧∙⋅・●⸱ꞏ.]\s*(?=[{_CHINESE}])")


def _without_dots(text: str) -> str:
    return text.replace("·", "")


_DATES: Final = re.compile(
    r"(?P<year>\d{4})(?:(?P<month>\d\d)(?P<day>\d\d)|[-/.年](?P<m>\d{1,2})[-/.月](?P<d>\d{1,2})日?)"
    r"(?:t[0-9:.+z-]*)?"
)


def _date(text: str) -> str | None:
    found = _DATES.fullmatch(text.replace(" ", ""))
    if found is None:
        return None
    parts = (found["year"], found["month"] or found["m"], found["day"] or found["d"])
    try:
        return date(*map(int, parts)).isoformat()
    except ValueError:
        return None


def _number(text: str) -> str | None:
    try:
        number = Decimal(text.replace(",", ""))
    except InvalidOperation:
        return None
    return f"{number.normalize():f}" if number.is_finite() and abs(number.adjusted()) < _MAX_DIGITS else None


_MAX_DIGITS: Final = 40
"""The maximum number of digits of a number that is compared.

Without it, a number with a large exponent could fill the memory when it is written out.
"""
