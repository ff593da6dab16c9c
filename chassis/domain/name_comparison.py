"""Compares names of people and companies, wherever one is checked against another.

Width, case and the kind of a separator never count. Some keyboards, passports and registries cannot write separators,
accents or traditional characters, so these count only where both names have them: 陳發 is 陈发, but not 陳髮.
"""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from typing import Final

from onehall.contracts import typed

# no punctuation for Unicode, but typed for an apostrophe, a hyphen or the dot in 阿依古丽·买买提
_LIKE_PUNCTUATION: Final = "`´ʹʻʼʽˈ−∙⋅●ꞏ"
# these stand for a character that is masked or could not be written
_PLACEHOLDERS: Final = "*?"
_TO_BLANK: Final = str.maketrans(dict.fromkeys(_LIKE_PUNCTUATION, " "))
# they choose the shape of a character, not another character
_VARIATION_SELECTORS: Final = re.compile("[\u180b-\u180d\ufe00-\ufe0f\U000e0100-\U000e01ef]")
# the umlaut counts: Müller is not Muller, and in pinyin Lü is not Lu
_ACCENTS: Final = re.compile("(?<=[a-z])[\u0300-\u0307\u0309-\u036f]+")
# letters with a stroke, which Unicode does not decompose: Đặng, Łukasz
_STROKES: Final = str.maketrans("đðłøħŧı", "ddlohti")
_FIRST_CHINESE: Final = "\u3400"
# OpenCC simplifies these, but names keep them in both scripts: 王乾 is not 王干
_IN_BOTH_SCRIPTS: Final = "乾於"
# lists pad short names with them
_BLANKS_IN_CHINESE: Final = re.compile(r"(?<=[\u3400-\u9fff])\s+")


@dataclass(frozen=True, slots=True)
class _Spelling:
    letters: str
    breaks: frozenset[int]
    """The positions of the letters that follow a separator."""


def is_same_name(one: str, other: str) -> bool:
    ours, theirs = _spell(one), _spell(other)
    if not ours.letters or len(ours.letters) != len(theirs.letters):
        return one.strip() == other.strip()
    # Chan Tai Man is Chan Taiman, but Jin Gan is not Jing An
    if not (ours.breaks <= theirs.breaks or theirs.breaks <= ours.breaks):
        return False
    return all(map(_is_same_letter, ours.letters, theirs.letters, strict=True))


def name_key(name: str) -> str:
    """Return a key for an index: the same names have the same key. 陳發 and 陳髮 have it, too."""
    return "".join(map(_to_plain, _spell(name).letters)) or name.strip()


def without_accents(text: str) -> str:
    return unicodedata.normalize("NFC", _ACCENTS.sub("", unicodedata.normalize("NFD", text.translate(_STROKES))))


def _spell(name: str) -> _Spelling:
    text = _VARIATION_SELECTORS.sub("", typed.text(name)).translate(_TO_BLANK)
    # `casefold` may undo the first normalisation
    text = unicodedata.normalize("NFKC", unicodedata.normalize("NFKC", text).casefold())
    letters: list[str] = []
    breaks = set()
    is_after_separator = False
    for character in _BLANKS_IN_CHINESE.sub("", text):
        if _is_separator(character):
            is_after_separator = bool(letters)
            continue
        if is_after_separator and character.isdigit() and letters[-1].isdigit():
            # 8-2 is not 82
            letters.append("-")
        elif is_after_separator:
            breaks.add(len(letters))
        letters.append(character)
        is_after_separator = False
    return _Spelling("".join(letters), frozenset(breaks))


def _is_separator(character: str) -> bool:
    """Characters that Python does not know are letters, because a rare name may have newer or private ones."""
    category = unicodedata.category(character)
    is_blank = character.isspace() or category == "Cf"
    return is_blank or (category.startswith("P") and character not in _PLACEHOLDERS)


def _is_same_letter(one: str, other: str) -> bool:
    return one == other or _to_plain(one) == other or _to_plain(other) == one


def _to_plain(letter: str) -> str:
    if letter < _FIRST_CHINESE:
        return without_accents(letter)
    if letter in _IN_BOTH_SCRIPTS:
        return letter
    # imported here, so that a gateway loads OpenCC's tables only when it needs them
    from chassis.util.chinese_scripts import to_simplified

    return to_simplified(letter)
