"""Which confirmed warnings a case file prints."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from onehall.contracts import approval_warnings as warnings

PRINTED: Final = frozenset(
    {
        warnings.UNVERIFIED,
        warnings.NOT_RECORDED,
        warnings.OTHER_PERSON,
        warnings.EMPLOYEE,
        warnings.MEMBER_AS_HOLDER,
        warnings.NO_HOLDER,
        warnings.NO_SUBJECT,
        warnings.UNKNOWN_VALUE,
        warnings.UNKNOWN_LIMIT,
        warnings.PERIOD_OVER,
        warnings.FORM_MISSING,
        warnings.UNREAD_FORM,
        warnings.DOCUMENT_MISSING,
        warnings.DISPUTED,
        warnings.PHOTO_MISSING,
        warnings.NEGATIVE,
        warnings.SHORTENS_LICENCE,
        warnings.EXTENDS_LICENCE,
        warnings.OTHER_HOLDER,
        warnings.DEAD_APPLICANT,
        warnings.RENEWAL_EARLY,
        warnings.RENEWAL_EXPIRED,
        warnings.RENEWAL_GAP,
        warnings.RENEWAL_UNDATED,
        warnings.RENEWAL_CHANGES,
        warnings.NO_CHANGE,
        warnings.UNUSED_ANSWER,
        warnings.PLACEHOLDER,
        warnings.LATE_RENEWAL,
        warnings.DEEMED_RENEWED,
        warnings.NOT_PASSED,
        warnings.DEREGISTERED,
        warnings.STATED_COMPANY,
    }
)
"""These say nothing about any other case. Every other kind is internal: anybody can type somebody's ID number, and
would learn from the kind alone that this person was paid, refused or listed."""


def list_kinds(confirmed: Iterable[str]) -> list[str]:
    """Drop what follows the colon, such as the number of another case."""
    return list(dict.fromkeys(warning.partition(":")[0] for warning in confirmed))
