"""The documents with which people identify themselves: the citizen identity number, or another document for people who
have none.

A document has a kind and a number, and a passport also the country that issued it. We store it as one text: a passport
is `DEU C01X00T47`, and every other document is its number. No text can belong to two kinds.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Mapping
from datetime import date
from typing import Final, Literal, get_args

from onehall.contracts import id_numbers, typed
from onehall.contracts.countries import COUNTRIES

Kind = Literal[
    "id_number",
    "home_return_permit",
    "home_return_permit_foreigner",
    "taiwan_permit",
    "permanent_resident_card",
    "passport",
]
KINDS: Final[tuple[Kind, ...]] = get_args(Kind)
ID_NUMBER: Final = "id_number"
PASSPORT: Final = "passport"
RESIDENT_CARD: Final = "permanent_resident_card"

# Exit and Entry Administration: a person keeps this number for life. On cards issued before 2013 (for Taiwan 2008) two
# more digits count the renewals, and some cards of Taiwan have the issuing office in brackets. Without these parts a
# renewed card has the same number.
_HOME_RETURN_PERMIT = re.compile("([HM][0-9]{8})(?:[0-9]{2})?")
_HOME_RETURN_PERMIT_FOREIGNER = re.compile("([HM]A[0-9]{7})(?:[0-9]{2})?")
_TAIWAN_PERMIT = re.compile("([0-9]{8})(?:[0-9]{2})?")
_ISSUING_OFFICE = re.compile(r"[(（]\w[)）]\s*$")
# since December 2023 this number is made like a citizen's number, and begins with 9. Before, it had the three letters
# of a country and twelve digits
_OLD_RESIDENT_CARD = re.compile("([A-Z]{3}[0-9]{12})")
# ICAO Doc 9303, part 4: at most nine characters. In the machine-readable zone `<` fills the rest
_PASSPORT = re.compile("(?=.*[0-9])([A-Z0-9]{4,9})<*")
# the data page of a German passport has `D`, where all others have three letters
_WITH_COUNTRY = re.compile(r"\s*([A-Z]{3}|D)[\s/:<]+(.+)", re.IGNORECASE | re.DOTALL)
_SHORTER: Final = {"D": "DEU"}


def spelled(kind: str, number: str, country: str | None = None) -> str | None:
    """Normalize an identity document to the one text that we store for it. Return None if there can be no such
    document.

    `country` is the country of a passport, as three letters (ISO 3166-1). It may stand before the number instead.
    """
    if kind == PASSPORT:
        return _passport(number, country)
    return _NORMALIZERS[kind](number) if kind in _NORMALIZERS else None


def is_renewable(kind: str, one: str, other: str) -> bool:
    """Return whether two numbers of this kind of document can belong to the same person. A renewed passport has a new
    number. A permanent resident card got one when its numbers changed in December 2023. All other numbers stay the same
    for life."""
    is_old = [bool(_OLD_RESIDENT_CARD.fullmatch(number)) for number in (one, other)]
    return one == other or kind == PASSPORT or (kind == RESIDENT_CARD and is_old[0] != is_old[1])


def recognized(text: str) -> tuple[Kind, str] | None:
    """Find out which kind of identity document has this number. Return the kind, and the one text that we store for the
    document, or None."""
    return next(((kind, normalized) for kind in KINDS if (normalized := spelled(kind, text))), None)


def parts(kind: str, text: str) -> dict[str, str]:
    """Split the text that we store for an identity document into its `kind`, its `number`, and for a passport the
    `country`."""
    if kind != PASSPORT:
        return {"kind": kind, "number": text}
    country, number = text.split(" ")
    return {"kind": kind, "number": number, "country": country}


def birth_date(kind: str, text: str) -> date | None:
    """Return the day of birth if the number of an identity document contains it, or None."""
    has_birth_date = kind == ID_NUMBER or (kind == RESIDENT_CARD and text.startswith("9"))
    return id_numbers.birth_date(text) if has_birth_date else None


def _matching(pattern: re.Pattern[str]) -> Callable[[str], str | None]:
    def number(text: str) -> str | None:
        found = pattern.fullmatch(typed.digits(text).upper())
        return found[1] if found else None

    return number


def _taiwan_permit(text: str) -> str | None:
    return _matching(_TAIWAN_PERMIT)(_ISSUING_OFFICE.sub("", text))


def _resident_card(text: str) -> str | None:
    number = id_numbers.as_typed(text)
    is_one = number.startswith("9") and id_numbers.is_made_like_one(number)
    return number if is_one else _matching(_OLD_RESIDENT_CARD)(text)


def _passport(text: str, country: str | None) -> str | None:
    with_country = None if country else _WITH_COUNTRY.fullmatch(unicodedata.normalize("NFKC", text[: typed.LONGEST]))
    issuer, its_number = with_country.groups() if with_country else (country or "", text)
    issuer, number = typed.compact(issuer).upper(), _matching(_PASSPORT)(its_number)
    issuer = _SHORTER.get(issuer, issuer)
    return f"{issuer} {number}" if number and issuer in COUNTRIES else None


_NORMALIZERS: Final[Mapping[str, Callable[[str], str | None]]] = {
    ID_NUMBER: id_numbers.id_number,
    "home_return_permit": _matching(_HOME_RETURN_PERMIT),
    "home_return_permit_foreigner": _matching(_HOME_RETURN_PERMIT_FOREIGNER),
    "taiwan_permit": _taiwan_permit,
    RESIDENT_CARD: _resident_card,
}
