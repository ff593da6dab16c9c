"""Detects personal data (PII): finds words in a text that may identify somebody, so that an officer checks them before
the text is published.

It is better to find too many words than too few, because the officer decides.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable
from typing import Final

from chassis.domain.masking.numbers import find_in_groups
from onehall.contracts.id_numbers import id_number

ID_NUMBER, NUMBER, ADDRESS, NAME = "id-number", "number", "address", "name"

# digits in groups, as phones, ID numbers, accounts and case numbers are written
_NUMBER: Final = re.compile(r"(?<![0-9])\+?[0-9](?:[ -]?[0-9]){6,21}(?:[ -]?[Xx](?![A-Za-z]))?")
_CONTACT_HANDLE: Final = re.compile(
    r"[^\s@,，。;；:：]+@[^\s@,，。;；]+\.[A-Za-z]{2,}|(?:微信|QQ|qq|WeChat)号?[:： ]*[\w-]{5,}"
)

# `chassis.domain.masking` finds Chinese names, in texts of any language
_ENGLISH_NAMES: Final = (
    re.compile(r"\b(?:Mr|Mrs|Ms|Miss|Dr)\b\.? ?[A-Z][\w'-]+(?: [A-Z][\w'-]+)?"),
    re.compile(r"\b[Mm]y name is [A-Z][\w'-]+(?: [A-Z][\w'-]+)?"),
)


def find_identifying(texts: Iterable[str]) -> list[tuple[str, str]]:
    """Return the words in these texts that may identify somebody, each with its kind, such as a number. They are in the
    order of the texts, without duplicates. `name_review.py` adds the Chinese names."""
    found: dict[tuple[str, str], None] = {}
    for written in texts:
        # also recognise digits and letters in full width
        text = unicodedata.normalize("NFKC", written)
        for number in _numbers_in(text):
            found[ID_NUMBER if _is_id_number(number) else NUMBER, number] = None
        for match in _CONTACT_HANDLE.finditer(text):
            found[ADDRESS, match[0]] = None
        for pattern in _ENGLISH_NAMES:
            for match in pattern.finditer(text):
                found[NAME, match[0]] = None
    return list(found)


def _numbers_in(text: str) -> list[str]:
    """Return the long numbers in a text. Groups of digits with a dot or a comma between them may be one number, or
    several."""
    plain = [match.span() for match in _NUMBER.finditer(text)]
    others = [
        (start, end)
        for start, end in find_in_groups(text)
        if _is_id_number(text[start:end]) or any(find_in_groups(_NUMBER.sub("#", text[start:end])))
    ]
    return [text[start:end] for start, end in sorted({*plain, *others})]


def _is_id_number(number: str) -> bool:
    return id_number("".join(filter(str.isalnum, number))) is not None
