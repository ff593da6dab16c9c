"""The rules for certificates that replace each other: which one of them is valid, and until when.

Certificates of one holder and kind that state the same in the fields `replaces_by` follow each other. Only one is
valid: that of the latest application. If it is revoked by the office, the one before it is valid again. This module
uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from services.cases.documents.results.domain import RENEWED, SUPERSEDED, VALID, Content, Result, last_day


@dataclass(frozen=True, slots=True)
class HeldCertificate:
    """A certificate, with what decides its position among the others.

    `since` is the time when its application was filed, or when an officer has decided that it counts more than a newer
    one. `replaced_by` is the id of the certificate that has replaced it. `is_decided` says that the approval is still
    the last decision on its case, and that no check has found its declarations untrue.
    """

    result: Result
    content: Content
    since: datetime
    replaced_by: str | None
    is_decided: bool

    @property
    def order(self) -> tuple[Any, ...]:
        return self.since, self.result.number, self.result.serial

    @property
    def is_restorable(self) -> bool:
        """Return whether the certificate is only invalid because another one has replaced it."""
        return self.is_decided and (self.result.status, self.result.end_reason) == (SUPERSEDED, RENEWED)

    def is_over(self, day: date) -> bool:
        return self.result.valid_until is not None and self.result.valid_until < day


def predecessors(held: Sequence[HeldCertificate], last: str) -> list[HeldCertificate]:
    """Return the certificates that this one has replaced, directly or through others."""
    found: list[HeldCertificate] = []
    replacing, left = {last}, list(held)
    while following := [each for each in left if each.replaced_by in replacing]:
        found += following
        replacing = {each.result.id for each in following}
        left = [each for each in left if each.result.id not in replacing]
    return found


def find_restored(
    held: Sequence[HeldCertificate], undone: str, today: date, *, keeps_day: bool = False
) -> Result | None:
    """Return the certificate that is valid again after `undone` was revoked. This is the latest one that has not
    expired, or the latest one if all have expired. It gets the latest last day of all candidates; with `keeps_day` it
    keeps its own."""
    restorable = [each for each in predecessors(held, undone) if each.is_restorable]
    if not restorable:
        return None
    last = max(restorable, key=lambda each: (not each.is_over(today), each.order)).result
    until = last.valid_until if keeps_day else latest([each.result.valid_until for each in restorable])
    return replace(last, status=VALID, ended_at=None, end_reason=None, valid_until=until)


def newer_than(held: Sequence[HeldCertificate], order: tuple[Any, ...], today: date) -> HeldCertificate | None:
    """Return the valid certificate of a later application, if there is one."""
    newer = [each for each in held if each.result.status == VALID and not each.is_over(today) and each.order > order]
    return max(newer, key=lambda each: each.order, default=None)


def last_day_after(
    issued_on: date, months: int | None, previous: Sequence[HeldCertificate], renewed: date | None = None
) -> date | None:
    """Return the last day of a certificate that replaces the `previous` ones.

    A renewal begins where the old certificate ends: `renewed` is its last day. Nobody loses a day that they had.
    """
    own = last_day(max(issued_on, renewed or issued_on), months)
    return latest([own, *(each.result.valid_until for each in previous)])


def latest(ends: Sequence[date | None]) -> date | None:
    """Return the latest of several last days. None means no expiry, and is later than any day."""
    known = [end for end in ends if end is not None]
    return max(known) if len(known) == len(ends) else None
