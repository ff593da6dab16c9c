"""The rules of agreements with partners. This module uses no clock and no database."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.filters import is_part

MAX_REFERENCE: Final = 200
MAX_NAME: Final = 60
LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")

ASSURANCE: Final = 2
"""The level of a person whom a partner has identified. Items that need a higher one can only be filed by the person."""


@dataclass(frozen=True, slots=True)
class FilingAgreement:
    """An agreement by which the organisation `partner` may file cases of these items.

    `reference` is the reference on the signed document. `name` is how applicants and staff know the partner, by
    language.
    """

    partner: str
    reference: str
    name: Mapping[str, str]
    items: tuple[str, ...]
    ends_at: datetime
    ended_at: datetime | None = None


def require_agreement(
    agreement: FilingAgreement, items: Collection[str], departments: Collection[str], now: datetime
) -> None:
    """Check an agreement. `items` and `departments` are those that exist. Raise `InvalidInput` with all errors."""
    errors = []
    # the events of the partner's cases have its name in place of a department's
    if not is_part(agreement.partner) or agreement.partner in departments:
        errors.append(Fault(pointer="/partner", rule="owner", value=agreement.partner))
    if not 0 < len(agreement.reference) <= MAX_REFERENCE:
        errors.append(Fault(pointer="/reference", rule="maxLength", value=MAX_REFERENCE))
    lacking = [language for language in LANGUAGES if not agreement.name.get(language, "").strip()]
    errors += [Fault(pointer=f"/name/{language}", rule="required", value=True) for language in lacking]
    errors += [
        Fault(pointer=f"/name/{language}", rule="maxLength", value=MAX_NAME)
        for language, name in agreement.name.items()
        if len(name) > MAX_NAME
    ]
    if unknown := [language for language in agreement.name if language not in LANGUAGES]:
        errors.append(Fault(pointer=f"/name/{unknown[0]}", rule="enum", value=list(LANGUAGES)))
    if not agreement.items:
        errors.append(Fault(pointer="/item", rule="required", value=None))
    errors += [Fault(pointer="/item", rule="no-such-item", value=item) for item in agreement.items if item not in items]
    if agreement.ends_at <= now:
        errors.append(Fault(pointer="/until", rule="future", value=agreement.ends_at.isoformat()))
    if errors:
        raise InvalidInput(errors)


def view(agreement: FilingAgreement) -> dict[str, Any]:
    return {
        "partner": agreement.partner,
        "reference": agreement.reference,
        "name": dict(agreement.name),
        "items": list(agreement.items),
        "ends_at": _time(agreement.ends_at),
        "ended_at": _time(agreement.ended_at),
    }


def _time(at: datetime | None) -> str | None:
    return None if at is None else at.isoformat().replace("+00:00", "Z")
