"""Input normalization: normalizes what people type, paste and scan, so that every value has one spelling, wherever it
comes in.

A text that can mean only one thing is accepted as that. If it can mean nothing, the result is `None`, and the caller
reports the validation error.
"""

from __future__ import annotations

import re
import unicodedata
from datetime import date
from urllib.parse import unquote

from onehall.contracts.errors import Fault, InvalidInput

LONGEST = 300
"""How many characters a text may have to be read as a number, an email address or a code. None of these is longer."""
LONGEST_COPY = 2_000
"""How many characters a text may have in which we look for the number of a case. Such a text may be a whole link."""

# format characters that are invisible. The joiners and marks that Arabic, Indic and emoji text needs are kept
_MEANINGLESS = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f\u00ad\u200b\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufeff]")
# what people write between the parts of a number: blanks, and every dash of a keyboard or a word processor
_DASHES = "\\-\u00ad\u2010-\u2015\u2212\u2500\u30fc\ufe58\ufe63\uff0d"
_BETWEEN_DIGITS = re.compile(rf"[\s().{_DASHES}]")

_NO_CODE = re.compile("[^0-9a-z]")
# the day of filing, a running number and a check digit
_CASE_NUMBER = re.compile("20[0-9]{2}(?:0[1-9]|1[0-2])(?:0[1-9]|[12][0-9]|3[01])[0-9]{10}")
_CASE_DIGITS = 18
# a group of digits, and what connects it with the group before
_GROUP = re.compile(rf"[\s().{_DASHES}]{{0,3}}([0-9]+)")
# a certificate's number is that of its case with a count, `202612220000000030-1`
_COUNT = re.compile("-[0-9]{1,4}(?![0-9])")

# GBK's FE50 to FEA0 were decoded to U+E815 to U+E864, which are code points for private use, and many systems and fonts
# still do this. Python's codec knows most of these characters.
_OF_GBK = bytes(byte for last in (*range(0x50, 0x7F), *range(0x80, 0xA1)) for byte in (0xFE, last)).decode("gb18030")
# characters that have got a code point of their own in Unicode and GB 18030-2022 since then
_PRIVATE_USE = "\ue78d\ue78e\ue78f\ue790\ue791\ue792\ue793\ue794\ue795\ue796\ue7c7\ue7c8\ue7e7"
_PRIVATE_USE += "\ue816\ue817\ue818\ue831\ue83b\ue855\ue81e\ue826\ue82b\ue82c\ue832\ue843\ue854\ue864"
_STANDARD = "\ufe10\ufe12\ufe11\ufe13\ufe14\ufe15\ufe16\ufe17\ufe18\ufe19\u1e3f\u01f9\u303e"
_STANDARD += (
    "\U00020087\U00020089\U000200cc\U000215d7\U0002298f\U000241fe\u9fb4\u9fb5\u9fb6\u9fb7\u9fb8\u9fb9\u9fba\u9fbb"
)
_REPLACED = dict(enumerate(_OF_GBK, start=0xE815)) | str.maketrans(_PRIVATE_USE, _STANDARD)

_MAINLAND = "+86"
_MAINLAND_PHONE = re.compile(r"1[3-9][0-9]{9}")
# `+49 (0)170...`: the zero is dialled only within the country
_TRUNK_ZERO = re.compile(r"^(\s*(?:\+|00)[\s0-9]{1,5})\(0\)")
# ITU-T E.164, section 6.2.1: at most fifteen digits with the country code, which does not begin with zero
_PHONE_ABROAD = re.compile(r"\+[1-9][0-9]{6,14}")

_CURRENCY = re.compile(r"^(?:[¥￥]|RMB|CNY|人民币)|(?:元|圆|RMB|CNY)$", re.IGNORECASE)
_BETWEEN_THOUSANDS = re.compile(r"[\s,]+")
# a comma that does not stand before three digits may be a decimal comma
_AMOUNT = re.compile(r"-?(?:[0-9]+|[0-9]{1,3}(?:,[0-9]{3})+)(?:\.[0-9]+)?")

_DAY = re.compile(
    r"([0-9]{4})(?:([-/.])([0-9]{1,2})\2([0-9]{1,2})|年([0-9]{1,2})月([0-9]{1,2})[日号號]?|([0-9]{2})([0-9]{2}))"
)
_MONTH = re.compile("([0-9]{4})(?:[-/.年]([0-9]{1,2})月?|([0-9]{2}))")
_DAY_TIME = re.compile(
    r"(.*[日号號]|.*(?=[T\s]))[T\s]?([01]?[0-9]|2[0-3])(?:[:时時点點]([0-5][0-9])(?:分|:00)?|[时時点點])"
)
_BANK_CARD = re.compile("[0-9]{13,19}")
_MIDNIGHT = ("0:00", "00:00", "0:00:00", "00:00:00")
"""The times that spreadsheets append to a date. They are removed, because nobody has typed them."""
_FIRST_YEAR = 1800
"""The earliest year that is accepted in a date. Nobody needs an older document for a service, and a browser sends the
year 0049 if somebody types `49`."""

MAX_MAIL_ADDRESS = 254  # RFC 5321, section 4.5.3.1.3, without the angle brackets
_ATOM = r"[^\s@,;:<>()\[\]\\\".]+"
_MAIL_ADDRESS = re.compile(rf"{_ATOM}(?:\.{_ATOM})*@[\w-]+(?:\.[\w-]+)*")

# blanks, and characters that nobody sees
_BLANKS = "".join(
    map(
        chr,
        (
            *range(0x09, 0x0E),
            *(0x20, 0x85, 0xA0, 0xAD, 0x1680, 0x3000, 0xFEFF),
            *range(0x2000, 0x2010),
            *range(0x2028, 0x2030),
            *range(0x205F, 0x2070),
        ),
    )
)


def text(typed: str) -> str:
    """Return a text in the form in which we store it: without invisible characters, and without characters that older
    systems encode in their own way."""
    return _MEANINGLESS.sub("", characters(typed).replace("\r\n", "\n")).strip()


def without_blanks_around(password: str) -> str:
    """Return a password without the blanks around it, which are often pasted with it from a chat, a mail or a table.
    Blanks inside it stay."""
    return password.strip(_BLANKS)


def characters(written: str) -> str:
    """Replace characters that older systems encode with code points for private use by the right ones. Everything else
    stays."""
    return written.translate(_REPLACED)


def compact(typed: str) -> str:
    """Return an identifier or a code with half-width characters, and without blanks and invisible characters.

    The result is empty if the text is too long for any identifier.
    """
    if len(typed) <= LONGEST and typed.isascii() and typed.isprintable():
        return typed.replace(" ", "")
    plain = unicodedata.normalize("NFKC", typed) if len(typed) <= LONGEST else ""
    return "".join(char for char in plain if not char.isspace() and unicodedata.category(char) not in ("Cc", "Cf"))


def digits(typed: str) -> str:
    """Return a number that was written in groups without the characters between the groups, such as blanks and
    hyphens."""
    return _BETWEEN_DIGITS.sub("", compact(typed))


def code(typed: str) -> str:
    """Return only the letters and digits, in lower case, of a code that was written down or read out:
    `abcdefghjkmn`."""
    return _NO_CODE.sub("", compact(typed).lower())


def case_number(typed: str, pointer: str = "/number") -> str:
    """Return the number of the case that a text names, whatever was copied with it: quotes, a full stop, a word before
    it, or a whole link. A text that names none is returned unchanged, because it may be another code.

    If it names several cases, nobody can know which one is meant: raise `InvalidInput`, with the `pointer` of the
    field.
    """
    named = _cases_in(typed) if len(typed) <= LONGEST_COPY else set()
    if len(named) > 1:
        raise InvalidInput([Fault(pointer=pointer, rule="oneCase", value=None)])
    return named.pop() if named else typed


def is_case_number(text: str) -> bool:
    """Whether `text` is the number of a case. It must be a text that `case_number` has returned."""
    return _CASE_NUMBER.fullmatch(text) is not None


def _cases_in(typed: str) -> set[str]:
    """Return the numbers of cases in a text, whether they are written in one piece or in groups of digits."""
    plain = _MEANINGLESS.sub("", unicodedata.normalize("NFKC", unquote(typed)))
    found: set[str] = set()
    begun: list[str] = []
    end = 0
    for group in _GROUP.finditer(plain):
        # a number may begin with any group, for example after a day
        longer = (each + group[1] for each in begun if group.start() == end and len(each) < _CASE_DIGITS)
        begun = [*longer, group[1]]
        end = group.end()
        number = next(filter(_CASE_NUMBER.fullmatch, begun), None)
        if number and not _COUNT.match(plain, end):
            found.add(number)
            begun = []
    return found


def phone(typed: str) -> str | None:
    """Return a phone number in the form of E.164, with the country code, so that a message can be sent to it from
    anywhere. Return None if it is no phone number."""
    number = digits(_TRUNK_ZERO.sub(r"\1", unicodedata.normalize("NFKC", typed[:LONGEST])))
    number = f"+{number[2:]}" if number.startswith("00") else number
    # `+86 0138...`: the zero is dialled only within the country
    domestic = number.removeprefix(_MAINLAND).removeprefix("0")
    if _MAINLAND_PHONE.fullmatch(domestic) or _MAINLAND_PHONE.fullmatch(domestic := number.removeprefix("86")):
        return _MAINLAND + domestic
    return number if _PHONE_ABROAD.fullmatch(number) and not number.startswith(_MAINLAND) else None


def phone_at_home(number: str) -> str:
    """Return a phone number as people in this country write it. `number` must be one that `phone` has returned."""
    return number.removeprefix(_MAINLAND)


def amount(typed: str) -> str | None:
    """Return an amount of money without its currency, and without the commas or blanks between thousands. Return None
    if it is no number."""
    plain = unicodedata.normalize("NFKC", text(typed)) if len(typed) <= LONGEST else ""
    number = _BETWEEN_THOUSANDS.sub(",", _CURRENCY.sub("", plain).strip().replace("\u2212", "-"))
    return number.replace(",", "") if _AMOUNT.fullmatch(number) else None


def day(typed: str) -> str | None:
    """Return a date in the form of ISO 8601, or None if it is no date. The year must come first, because `03/04/2026`
    can mean two days."""
    before, _, last = typed.strip().rpartition(" ")
    found = _DAY.fullmatch(compact(before if last in _MIDNIGHT else typed))
    if found is None:
        return None
    year, month, number = (int(part) for part in found.group(1, 3, 4, 5, 6, 7, 8) if part)
    try:
        return date(year, month, number).isoformat() if year >= _FIRST_YEAR else None
    except ValueError:
        return None


def month(typed: str) -> str | None:
    """Return a month such as `2027-01`, or None if it is none."""
    found = _MONTH.fullmatch(compact(typed))
    first = day(f"{found[1]}-{found[2] or found[3]}-1") if found else None
    return first and first[:7]


def day_time(typed: str) -> str | None:
    """Return a day with a local time, such as `2027-01-05T08:30`, or None if it is none."""
    found = _DAY_TIME.fullmatch(unicodedata.normalize("NFKC", typed).strip()) if len(typed) <= LONGEST else None
    return f"{on}T{found[2]:0>2}:{found[3] or '00'}" if found and (on := day(found[1])) else None


def bank_card(typed: str) -> str | None:
    """Return the digits of a card's number, or None if its check digit is wrong (Luhn, ISO/IEC 7812-1)."""
    if not _BANK_CARD.fullmatch(number := digits(typed)):
        return None
    total = sum(sum(divmod(int(digit) * (1 + place % 2), 10)) for place, digit in enumerate(reversed(number)))
    return None if total % 10 else number


def possible_bank_card(typed: str) -> str | None:
    """Like `bank_card`, but also accept a UnionPay number with a wrong check digit: some issued cards have one."""
    number = digits(typed)
    if number.startswith("62") and _BANK_CARD.fullmatch(number):
        return number
    return bank_card(typed)


def mail_address(typed: str) -> str | None:
    """Return an email address, or None if the text is not exactly one. It may have characters outside ASCII (RFC 6531).
    Addresses that need quotes (RFC 5321, section 4.1.2) are refused."""
    # blanks inside the address are kept, because a blank may stand where a character is missing
    email = text(unicodedata.normalize("NFKC", typed)) if len(typed) <= LONGEST else ""
    # Chinese keyboards write this full stop, which means a dot in a domain name (RFC 3490, section 3.1)
    email = email.replace("\u3002", ".")
    # `=?` begins an encoded word (RFC 2047), which can contain anything
    is_one = len(email) <= MAX_MAIL_ADDRESS and _MAIL_ADDRESS.fullmatch(email) is not None and "=?" not in email
    return email if is_one and all(unicodedata.category(char)[0] != "C" for char in email) else None
