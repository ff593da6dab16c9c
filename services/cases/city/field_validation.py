"""Normalizes and checks single fields of the directory and of the site settings. Each function returns the value as it
is stored, or raises `InvalidField`."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable
from typing import Any, Final
from urllib.parse import urlsplit

from chassis.domain import opening_hours, places_file
from onehall.contracts import credit_codes, typed
from onehall.contracts.city import Text

Cleaner = Callable[[Any], Any]

MAX_URL_LENGTH: Final = 1_000
_LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
_ENGLISH_FACTOR: Final = 3
"""An English text may have this many times the characters of a Chinese one."""
_BETWEEN_DIGITS: Final = re.compile("[ ()\\-\u2010-\u2015\u2212\u2500\u30fc]+")
_UNSTORABLE: Final = re.compile("[\ud800-\udfff]")


class InvalidField(ValueError):
    """`rule` names a message of `chassis.domain.directory_errors`, and `values` fill it in."""

    def __init__(self, rule: str, **values: object) -> None:
        super().__init__(rule)
        self.rule = rule
        self.values = {name: str(value) for name, value in values.items()}


def is_empty(value: Any) -> bool:
    if isinstance(value, dict):
        return all(map(is_empty, value.values()))
    return not (typed.text(value) if isinstance(value, str) else value)


def line(value: Any, limit: int, *, has_lines: bool = False) -> str:
    if not isinstance(value, str) or _UNSTORABLE.search(value):
        raise InvalidField("invalid")
    cleaned = typed.text(value) if has_lines else " ".join(typed.text(value).split())
    if len(cleaned) > limit:
        raise InvalidField("too-long", limit=limit)
    return cleaned


def text(limit: int, *, has_lines: bool = False) -> Callable[[Any], Text]:
    def clean(value: Any) -> Text:
        if not isinstance(value, dict) or not set(value) <= set(_LANGUAGES):
            raise InvalidField("invalid")
        given = [language for language in _LANGUAGES if not is_empty(value.get(language))]
        if "zh-Hans" not in given:
            raise InvalidField("chinese-required")
        limits = {"en": limit * _ENGLISH_FACTOR}
        return {each: line(value[each], limits.get(each, limit), has_lines=has_lines) for each in given}

    return clean


def words(most: int, limit: int) -> Callable[[Any], list[str]]:
    def clean(value: Any) -> list[str]:
        if not isinstance(value, list):
            raise InvalidField("invalid")
        found = list(dict.fromkeys(filter(None, (line(each, limit) for each in value))))
        if len(found) > most:
            raise InvalidField("too-many", limit=most)
        return found

    return clean


def matching(pattern: str | re.Pattern[str], rule: str) -> Callable[[Any], str]:
    """For codes, which may be typed with full-width characters and blanks."""

    def clean(value: Any) -> str:
        code = typed.compact(line(value, typed.LONGEST))
        if not re.fullmatch(pattern, code):
            raise InvalidField(rule)
        return code

    return clean


def flag(value: Any) -> bool:
    if value is not True:
        raise InvalidField("invalid")
    return True


def phone(value: Any) -> str:
    """`(0826) 555 0100` becomes `0826-555 0100`."""
    plain = unicodedata.normalize("NFKC", line(value, typed.LONGEST)).removeprefix("(")
    number = _BETWEEN_DIGITS.sub(lambda found: "-" if found[0].strip() else " ", plain).strip("- ")
    if not places_file.PHONE.fullmatch(number) or len(re.findall("[0-9]", number)) > 18:
        raise InvalidField("phone")
    return number


def url(value: Any, schemes: tuple[str, ...] = ("https",)) -> str:
    address = line(value, MAX_URL_LENGTH)
    try:
        parts = urlsplit(address)
        is_valid = parts.scheme in schemes and parts.hostname and parts.port != 0 and "@" not in parts.netloc
    except ValueError:
        is_valid = False
    if not is_valid or re.search(r"[\s\\]", address):
        raise InvalidField("url")
    return parts.scheme + address[len(parts.scheme) :]


def credit_code(value: Any) -> str:
    code = credit_codes.credit_code(typed.digits(line(value, typed.LONGEST)))
    if code is None:
        raise InvalidField("credit-code")
    return code


def opening(value: Any) -> Any:
    if not opening_hours.is_valid(value):
        raise InvalidField("opening")
    return value
