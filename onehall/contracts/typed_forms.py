"""Normalizes the answers to a form, by what the schema of the form says about each field.

Another spelling is used only if the schema accepts it, and does not accept the text as it was typed. An accepted text
stays as it is. Only invisible characters are removed, and code points for private use are replaced.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterator, Mapping
from typing import Any, Final

from onehall.contracts import typed
from onehall.contracts.credit_codes import credit_code
from onehall.contracts.id_numbers import id_number
from onehall.contracts.identity_documents import recognized
from onehall.contracts.questions import decimals
from onehall.contracts.questions.question import DECIMALS, kind_of
from onehall.contracts.questions.question import ONE_LINE as ONE_LINE
from onehall.contracts.telephones import telephone


def _identity_document(text: str) -> str | None:
    document = recognized(text)
    return document[1] if document else None


def _telephone(text: str) -> str | None:
    found = telephone(text)
    return str(found) if found else None


_SPELLING_KEYWORDS: Final = frozenset(("pattern", "format", "enum", "const", "anyOf", "oneOf", "allOf"))
_Parsers = Mapping[str, Callable[[str], str | None]]
TIME_PARSERS = {"day-time": typed.day_time, "month": typed.month}
_FORMATS: Final[_Parsers] = {
    "bank-card": typed.possible_bank_card,
    "date": typed.day,
    "email": typed.mail_address,
    "citizen-id": id_number,
    "credit-code": credit_code,
    "identity-document": _identity_document,
    "telephone": _telephone,
}
_LETTERS: Final = re.compile("[A-Za-z]")
_BETWEEN_GROUPS: Final = re.compile("[()\u2010-\u2015\u2212\u2500\u30fc\ufe58-]")
_LABEL: Final = re.compile(r"^(?:no|nr|编号|編號|号码|號碼|票号|票號)(?:[.:]\s*|\s+)(?=[0-9])", re.IGNORECASE)
_FROM_ABROAD: Final = re.compile("^[+]860?")
"""Matches how landline numbers begin in many address books: with the country code. Within the country, they begin with
a zero instead."""
_SHORTEST_CODE: Final = 6
_LOCAL_NUMBER_DIGITS: Final = 8
"""How many digits a telephone number has without its area code."""
_MAX_DIGITS: Final = 15
"""How many digits a number may have to be stored as a number. Not all JSON parsers read longer ones in the same way
(RFC 8259, section 6)."""


def as_meant(schema: Any, answer: Any, parsers: _Parsers = TIME_PARSERS) -> Any:
    """Return the answers to a form in the spelling that the person probably meant. `schema` is that of the form, and
    `answer` is what was filled in. This also works for a single field. `parsers` has the parser of each `x-kind`.

    A text that can mean nothing in its field stays as it was typed, so that the schema refuses it.
    """
    if not isinstance(schema, Mapping):
        return answer
    match answer:
        case str():
            return _text_as_meant(schema, answer, parsers)
        case int() if schema.get("x-kind") in DECIMALS and not isinstance(answer, bool):
            return _text_as_meant(schema, str(answer), parsers)
        case dict():
            fields, others = schema.get("properties", {}), schema.get("additionalProperties")
            return {name: as_meant(fields.get(name, others), part, parsers) for name, part in answer.items()}
        case list():
            return [as_meant(schema.get("items"), part, parsers) for part in answer]
    return answer


def accepts(schema: Mapping[str, Any], text: str) -> bool:
    """Whether a field of a form accepts this spelling of a text. Its length is checked elsewhere."""
    normalize = _FORMATS.get(schema.get("format", ""))
    return (
        ("pattern" not in schema or matches(schema["pattern"], text))
        and (normalize is None or normalize(text) == text)
        and ("enum" not in schema or text in schema["enum"])
        and ("const" not in schema or text == schema["const"])
        and all(accepts(each, text) for each in schema.get("allOf", ()))
        and all(any(accepts(each, text) for each in schema[name]) for name in ("anyOf", "oneOf") if name in schema)
    )


def matches(pattern: str, text: str) -> bool:
    """Whether a text matches a pattern by the rules of ECMA-262, which JSON Schema uses (6.3.3). There, a final `$` is
    the very end of the text, while in Python it is also the position before a last line break."""
    exact = pattern[:-1] + r"\Z" if pattern.endswith("$") and not pattern.endswith(r"\$") else pattern
    return re.search(exact, text) is not None


def asks_for_phone(schema: Mapping[str, Any]) -> bool:
    return kind_of(schema) == "phone"


def is_one_line(schema: Mapping[str, Any]) -> bool:
    return int(schema.get("maxLength", ONE_LINE + 1)) <= ONE_LINE


def _text_as_meant(schema: Mapping[str, Any], answer: str, parsers: _Parsers) -> Any:
    plain = typed.text(answer.replace("\t", " ") if is_one_line(schema) else answer)
    if schema.get("type") in ("integer", "number"):
        return _number(plain, is_whole=schema["type"] == "integer")
    if schema.get("x-kind") in DECIMALS:
        return plain if (number := decimals.parse(plain, schema)) is None else decimals.canonical(number, schema)
    if parse := parsers.get(schema.get("x-kind", "")):
        return parse(plain) or plain
    if _SPELLING_KEYWORDS.isdisjoint(schema) or accepts(schema, plain) or len(plain) > typed.LONGEST:
        return plain
    return next((each for each in _spellings(schema, plain) if accepts(schema, each)), plain)


def _number(plain: str, *, is_whole: bool) -> float | str:
    amount = typed.amount(plain)
    if amount is None or len(amount) > _MAX_DIGITS or (is_whole and "." in amount):
        return plain
    return float(amount) if "." in amount else int(amount)


def _spellings(schema: Mapping[str, Any], plain: str) -> Iterator[str]:
    """Yield the spellings that a typed text may stand for. Those with the fewest changes come first."""
    normalize = _FORMATS.get(schema.get("format", ""))
    if normalize is not None:
        yield normalize(plain) or plain
        return
    if asks_for_phone(schema):
        yield from _phone_numbers(plain)
        return
    narrow = unicodedata.normalize("NFKC", plain)
    if narrow != (number := _LABEL.sub("", narrow)):
        # `No. 0012345678` is a number after a word, and no code that begins with NO
        yield from (number, _BETWEEN_GROUPS.sub("", typed.compact(number)))
    yield from (narrow, narrow.upper())
    code = typed.compact(plain)
    bare = _BETWEEN_GROUPS.sub("", code)
    # where a few digits are enough, `1280 50` and `1000-2000` may be two numbers
    is_long = _is_number(code) and not accepts(schema, bare[: _SHORTEST_CODE - 1])
    if is_long or len(plain.split()) == 1:
        yield from (code, code.upper(), code.lower())
    phone = typed.phone(plain)
    known = (phone and typed.phone_at_home(phone), phone, id_number(plain), typed.amount(plain), typed.day(plain))
    yield from filter(None, known)
    if is_long:
        yield from (bare, bare.upper(), _FROM_ABROAD.sub("0", bare))


def _phone_numbers(plain: str) -> Iterator[str]:
    """Yield the spellings of a telephone number.

    The digits of an extension never join those of the number, because that would reach nobody.
    """
    dialled, short = telephone(plain), typed.compact(plain)
    if dialled:
        yield str(dialled)
    if dialled and not dialled.extension:
        yield from (dialled.number.replace("-", ""), typed.phone(plain) or plain)
    yield unicodedata.normalize("NFKC", plain)
    if len(short) <= _LOCAL_NUMBER_DIGITS:
        yield short


def _is_number(text: str) -> bool:
    """Whether blanks in a text can be left out, because it is a number or Chinese. Between other words, blanks have a
    meaning."""
    return not _LETTERS.search(text) or 3 * sum(map(str.isdecimal, text)) >= len(text)
