"""The rules for external references: the numbers that others have for a case. This module uses no clock and no
database."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection
from datetime import date, timedelta
from typing import Final

from onehall.contracts import id_numbers, typed
from onehall.contracts.errors import Fault, InvalidInput

MAX_LENGTH: Final = 100

_ID_NUMBER: Final = re.compile("(?=([0-9]{17}[0-9Xx]))")
_MIN_AGE: Final = timedelta(days=5 * 366)
"""Digits in a reference count as an ID number only if the day of birth in them is at least this long ago. Many systems
build their numbers from a region, the day and a count. One in eleven of these could be the ID number of a small
child."""


def require_reference(value: object, today: date, documents: Collection[str] = (), pointer: str = "/reference") -> str:
    """Return the number without blanks around it. Raise `InvalidInput` if it cannot be one.

    It must not contain an ID number, because it appears in lists, in URLs and in the logs of others. `documents` are
    the numbers of the applicant's identity documents, as far as they are known.
    """
    reference = typed.text(value) if isinstance(value, str) else ""
    error = None
    if not search_key(reference):
        error = Fault(pointer=pointer, rule="required", value=None)
    elif len(reference) > MAX_LENGTH:
        error = Fault(pointer=pointer, rule="maxLength", value=MAX_LENGTH)
    elif "\n" in reference or "\t" in reference:
        error = Fault(pointer=pointer, rule="characters", value="text")
    elif _has_id_number(reference, today) or _names(reference, documents):
        error = Fault(pointer=pointer, rule="not", value="id-number")
    if error is not None:
        raise InvalidInput([error])
    return reference


def search_key(reference: str) -> str:
    """Return the text by which a number is found: its letters and digits only. People leave out dashes and blanks when
    they type it from paper."""
    return "".join(each for each in unicodedata.normalize("NFKC", reference).casefold() if each.isalnum())


def _names(reference: str, documents: Collection[str]) -> bool:
    """Return whether the reference contains the number of one of these documents. The country before a passport's
    number is ignored."""
    return any(search_key(each.rpartition(" ")[2]) in search_key(reference) for each in documents)


def _has_id_number(reference: str, today: date) -> bool:
    found = (each.upper() for each in _ID_NUMBER.findall(search_key(reference)))
    return any(id_numbers.is_id_number(each) and id_numbers.birth_date(each) < today - _MIN_AGE for each in found)
