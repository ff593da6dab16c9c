"""The eligibility rules in an item's `conditions`: how long ago a day must be, an age, or a certificate that one must
or must not hold.

This module uses no clock and no database. If the answer to a condition is not known, the condition counts as met.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any, Final

from chassis.domain.working_days import add_months, birthday

HOLDS: Final = "holds"
LACKS: Final = "lacks"

TOO_EARLY: Final = "too-early"
TOO_LATE: Final = "too-late"
NOT_HELD: Final = "not-held"
HELD: Final = "held"


@dataclass(frozen=True, slots=True)
class UnmetCondition:
    """A condition that the person does not meet. `starts` is the first day on which they will meet it, if there is one.

    `field` is the field of the form whose answer decides the condition. `certificate_type` is the kind of certificate
    that decides it.
    """

    reason: str
    otherwise: Mapping[str, str]
    field: str | None = None
    starts: date | None = None
    certificate_type: str | None = None


def condition_fields(conditions: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the fields of the form that decide conditions, each once and in their order."""
    return list(dict.fromkeys(each["field"] for each in conditions if "field" in each))


def certificate_types_of(conditions: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the kinds of certificates that decide conditions."""
    return list(dict.fromkeys(each[rule] for each in conditions for rule in (HOLDS, LACKS) if rule in each))


def unmet_conditions(
    conditions: Sequence[Mapping[str, Any]], days: Mapping[str, date], held: Mapping[str, bool], today: date
) -> Iterator[UnmetCondition]:
    """Yield the conditions that are not met.

    `days` maps fields of the form to their dates, if these are known. `held` says for each kind of certificate whether
    the person holds it.
    """
    for condition in conditions:
        message = condition["otherwise"]
        name, day = condition.get("field"), days.get(condition.get("field", ""))
        if day is not None:
            first, last = _window(condition, day)
            if today < first:
                yield UnmetCondition(TOO_EARLY, message, name, starts=first)
            elif last is not None and today > last:
                yield UnmetCondition(TOO_LATE, message, name)
        elif HOLDS in condition and not held.get(condition[HOLDS], True):
            yield UnmetCondition(NOT_HELD, message, certificate_type=condition[HOLDS])
        elif LACKS in condition and held.get(condition[LACKS], False):
            yield UnmetCondition(HELD, message, certificate_type=condition[LACKS])


def _window(condition: Mapping[str, Any], day: date) -> tuple[date, date | None]:
    """Return the first day on which the condition holds, and the last one if there is one."""
    if "months_ago" in condition:
        return add_months(day, condition["months_ago"]), None
    age: Mapping[str, int] = condition["age"]
    # a person still has that age on the day before the next birthday
    last = birthday(day, age["to"] + 1) - timedelta(days=1) if "to" in age else None
    return birthday(day, age.get("from", 0)), last
